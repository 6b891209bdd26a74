using System.Collections.Immutable;

namespace Clustermgr.Sources.Access;

/// <summary>The requests between two reads of the counters.</summary>
/// <param name="At">When the second read began.</param>
public readonly record struct TrafficSample(DateTimeOffset At, TimeSpan Length, Traffic Traffic);

/// <summary>A sliding window of requests, oldest first.</summary>
public sealed record TrafficWindow(ImmutableArray<TrafficSample> Samples)
{
    public static readonly TrafficWindow None = new([]);

    /// <summary>At low traffic, a sum reaches this far back to find enough requests.</summary>
    public static readonly TimeSpan MaxReach = TimeSpan.FromMinutes(5);

    public static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>The time between two readings.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>How much of the sum is kept for the next process.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromMinutes(12);

    public const int EnoughRequests = 50;

    public DateTimeOffset? NewestAt => Samples.IsEmpty ? null : Samples[^1].At;

    public TrafficWindow Add(TrafficSample sample, TimeSpan retention) =>
        new([.. Samples.SkipWhile(old => sample.At - old.At >= retention), sample]);

    /// <summary>The last minute, or more at low traffic.</summary>
    public RequestCount GetRecent(Func<Traffic, RequestCount> kind, DateTimeOffset now) =>
        Sum(kind, now, Minute, EnoughRequests).Count;

    /// <summary>Sums the newest samples, until they cover both a length of time and a number of requests.</summary>
    public (RequestCount Count, TimeSpan Length) Sum(
        Func<Traffic, RequestCount> kind,
        DateTimeOffset now,
        TimeSpan length,
        int minRequests
    )
    {
        var (count, covered) = (default(RequestCount), TimeSpan.Zero);
        for (var i = Samples.Length - 1; i >= 0 && now - Samples[i].At < MaxReach; i--)
        {
            // The half second keeps timer jitter from adding a sample.
            if (
                count.All >= minRequests
                && (now - Samples[i].At >= length || covered.TotalSeconds + 0.5 >= length.TotalSeconds)
            )
            {
                break;
            }

            (count, covered) = (count.Add(kind(Samples[i].Traffic)), covered + Samples[i].Length);
        }

        return (count, covered);
    }
}
