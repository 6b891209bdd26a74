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

    public static readonly TimeSpan HalfMinute = Minute / 2;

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

    /// <summary>The newest reading: one sample, or as many as have ten requests together.</summary>
    public RequestCount GetNewest(Func<Traffic, RequestCount> kind, DateTimeOffset now) =>
        Sum(kind, now, length: default, RequestCount.MinFailures).Count;

    /// <summary>Returns the requests whose share of failures people see: those of the last minute, without the sample
    /// in which the failures began. If nothing has succeeded for half a minute, only that time counts. The newest
    /// reading stands alone once the failures have ended.</summary>
    public (RequestCount Count, TimeSpan Length) GetCurrent(
        Func<Traffic, RequestCount> kind,
        DateTimeOffset now,
        double share
    )
    {
        var newest = Sum(kind, now, length: default, RequestCount.MinFailures);
        if (newest.Count.All == 0 || FindRun(kind, share) is not var (first, last))
        {
            return newest;
        }

        var end = Samples[^1].At;
        var inner = Samples[first..last]
            .Skip(1)
            .Aggregate(default(RequestCount), (sum, sample) => sum.Add(kind(sample.Traffic)));
        // One clean reading ends a total outage. If only some requests have failed, that reading may be luck.
        if (
            !newest.Count.ShowsFault(share)
            && (inner is { Failed: > 0, Succeeded: 0 } || end - Samples[last].At > HalfMinute - (Interval / 2))
        )
        {
            return newest;
        }
        var sinceBegin = end - Samples[first].At;
        return SumLast(HalfMinute) is { Count.Succeeded: 0 } total ? total : SumLast(Minute);

        (RequestCount Count, TimeSpan Length) SumLast(TimeSpan length) =>
            Sum(kind, end, sinceBegin < length ? sinceBegin : length, RequestCount.MinFailures);
    }

    /// <summary>Returns when the current run of failing requests began and ended; null if there is none. In the first
    /// and the last sample of a run, the failures are taken to lie at its inner edge.</summary>
    public (DateTimeOffset From, DateTimeOffset To)? FindLastFailure(Func<Traffic, RequestCount> kind, double share)
    {
        List<(TrafficSample Sample, double Share)> run = [];
        for (var (i, clean) = (Samples.Length - 1, 0L); i >= 0 && clean < RequestCount.MinFailures; i--)
        {
            var count = kind(Samples[i].Traffic);
            if (count.ShowsFault(share))
            {
                run.Add((Samples[i], count.FailedShare!.Value));
                clean = 0;
            }
            else
            {
                clean += count.All;
            }
        }
        if (run is not [var last, ..])
        {
            return null;
        }
        var (first, level) = (run[^1], run.Count == 1 ? 1 : run.Max(failing => failing.Share));
        // Failures that began in the previous sample, too late to reach the share there, fill all of the first one.
        var hasBegunEarlier = kind(Samples.LastOrDefault(sample => sample.At < first.Sample.At).Traffic).Failed > 1;
        var from = first.Sample.At - (first.Sample.Length * (hasBegunEarlier ? 1 : first.Share / level));
        return (
            from,
            run.Count == 1 ? last.Sample.At : last.Sample.At - (last.Sample.Length * (1 - (last.Share / level)))
        );
    }

    /// <summary>Finds the first and the last sample of the newest failures that are less than a minute apart; null
    /// without failures in the last minute.</summary>
    private (int First, int Last)? FindRun(Func<Traffic, RequestCount> kind, double share)
    {
        (int First, int Last)? run = null;
        for (var i = Samples.Length - 1; i >= 0 && Samples[run?.First ?? ^1].At - Samples[i].At < Minute; i--)
        {
            run = kind(Samples[i].Traffic).ShowsFault(share) ? (i, run?.Last ?? i) : run;
        }
        return run;
    }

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
