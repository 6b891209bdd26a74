using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>What the writes, or the reads, of one access service or of all show. Each verdict is computed from the
/// previous one. A reading without requests says nothing, so the windows count readings, not time.</summary>
public sealed record RequestVerdict
{
    public static readonly RequestVerdict None = new();

    /// <summary>From this share on, all requests count as failing.</summary>
    internal const double NearlyAll = 0.9;

    /// <summary>The readings that remain of each window without its worst: with those, 3 and 12 minutes.</summary>
    private const int ShortWindow = 14,
        LongWindow = 68;

    /// <summary>Requests must succeed for this long to end a failure, because it can come in waves.</summary>
    private static readonly TimeSpan CleanAfter = TimeSpan.FromMinutes(2);

    /// <summary>What the views show, even for a burst. Null if the recent requests are too few to tell.</summary>
    public ClientCan? Answer { get; private init; }

    public RequestCount Recent { get; private init; }

    public bool Fails => Answer > ClientCan.Yes;

    /// <summary>Whether the newest reading has requests, and they fail.</summary>
    public bool FailsNow { get; private init; }

    /// <summary>Whether more than a burst has failed, and the recovery has not been seen since.</summary>
    public bool IsSustained { get; private init; }

    /// <summary>Whether requests succeeded within the last half minute, and none of them counts as failing.</summary>
    public bool IsFresh { get; private init; }

    /// <summary>Whether requests succeed, and enough were counted to rule out waves of failures.</summary>
    public bool IsClean => !IsSustained && Recent.FailedShare < Settings.FailingShare && Readings.Length >= ShortWindow;

    private PagingSettings Settings { get; init; } = PagingSettings.Default;

    private DateTimeOffset? ReadAt { get; init; }

    private ImmutableArray<(DateTimeOffset At, RequestCount Count)> Readings { get; init; } = [];

    private int BurstReadings =>
        (int)Math.Ceiling(Settings.GetDelay(PageTrigger.RequestsFail) / TrafficWindow.Interval);

    /// <summary>Whether the readings after a time still fail without their worst ones, in either window.</summary>
    internal bool ExceedsBurst(DateTimeOffset after)
    {
        return FailsWithoutWorst(ShortWindow) || FailsWithoutWorst(LongWindow);

        bool FailsWithoutWorst(int window) =>
            Readings
                .TakeLast(window + BurstReadings)
                .Where(reading => reading.At > after)
                .OrderByDescending(reading => reading.Count.Failed)
                .Skip(BurstReadings)
                .Aggregate(default(RequestCount), (sum, reading) => sum.Add(reading.Count))
                .Fails(Settings.FailingShare);
    }

    internal RequestVerdict Advance(TrafficWindow window, Func<Traffic, RequestCount> kind, ClusterSnapshot snapshot)
    {
        if (window.Samples.IsEmpty)
        {
            return None;
        }
        var (now, share) = (snapshot.At, snapshot.Settings.Paging.FailingShare);
        var next = this with { Settings = snapshot.Settings.Paging };
        foreach (var sample in window.Samples.Where(sample => !(sample.At <= ReadAt)))
        {
            next = next.Add(sample.At, kind(sample.Traffic));
        }

        var recent = window.GetRecent(kind, now);
        var newest = recent.All > 0 ? next.Readings.LastOrDefault() : default;
        var fails =
            (next.IsSustained && newest.Count.FailedShare >= share)
            || (recent.Fails(share) && SumLast(TrafficWindow.Minute).FailedShare >= share);
        var areAll = fails && next.SumAfter(newest.At - (3.5 * TrafficWindow.Interval)).Fails(NearlyAll);
        return next with
        {
            Answer =
                areAll ? ClientCan.No
                : fails ? ClientCan.Sometimes
                : recent.FailedShare < share || newest.Count.FailedShare < share ? ClientCan.Yes
                : null,
            Recent = recent,
            FailsNow = next.FailsNow && now - next.ReadAt < Thresholds.RequestsStaleAfter,
            IsFresh = !fails && SumLast(TrafficWindow.Minute / 2).FailedShare < share,
        };

        RequestCount SumLast(TimeSpan length) => window.Sum(kind, now, length, minRequests: 0).Count;
    }

    private RequestVerdict Add(DateTimeOffset at, RequestCount count)
    {
        var next = this with
        {
            ReadAt = at,
            FailsNow = count.FailedShare >= Settings.FailingShare,
            Readings = count.All == 0 ? Readings : [.. Readings.TakeLast(LongWindow + BurstReadings - 1), (at, count)],
        };
        if (next.FailsNow)
        {
            return next with { IsSustained = IsSustained || next.ExceedsBurst(after: default) };
        }
        // After a recovery, the old failures must not turn the next stray error into a page.
        var hasRecovered = IsSustained && next.SumAfter(at - CleanAfter).FailedShare < Settings.FailingShare;
        return hasRecovered ? next with { IsSustained = false, Readings = [next.Readings[^1]] } : next;
    }

    /// <summary>Sums the readings after a time, and older ones until there are enough requests to judge.</summary>
    private RequestCount SumAfter(DateTimeOffset time)
    {
        var sum = default(RequestCount);
        for (var i = Readings.Length - 1; i >= 0 && (Readings[i].At > time || sum.All < RequestCount.MinFailures); i--)
        {
            sum = sum.Add(Readings[i].Count);
        }
        return sum;
    }
}
