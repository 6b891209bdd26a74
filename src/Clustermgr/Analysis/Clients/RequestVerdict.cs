using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>What the writes, or the reads, of one access service or of all show. Each verdict is computed from the
/// previous one. A reading counts for its time, not for its requests, because clients that fail often slow down.
/// </summary>
public sealed record RequestVerdict
{
    public static readonly RequestVerdict None = new();

    /// <summary>From this share on, all requests count as failing.</summary>
    internal const double NearlyAll = 0.9;

    /// <summary>The seconds that remain of each window without a burst: with it, 3 and 12 minutes by default.</summary>
    private const int ShortWindow = 140,
        LongWindow = 680;

    /// <summary>The seconds that tell whether some requests fail, or all.</summary>
    private const int LevelWindow = 40;

    /// <summary>Requests that fail for this many seconds without a break are more than one wave.</summary>
    private const int SettledWindow = 120;

    /// <summary>Requests must succeed for this long to end a failure, because it can come in waves.</summary>
    private static readonly TimeSpan CleanAfter = TimeSpan.FromMinutes(2);

    /// <summary>Whether the recent requests fail, even in a burst. Null if they are too few to tell.</summary>
    public ClientCan? Answer { get; private init; }

    public RequestCount Recent { get; private init; }

    public bool Fails => Answer > ClientCan.Yes;

    /// <summary>Whether the newest sample has requests that fail, and the newest reading fails too.</summary>
    public bool FailsNow { get; private init; }

    /// <summary>Whether more than a burst has failed, and the recovery has not been seen since.</summary>
    public bool IsSustained => SustainedSince is not null;

    /// <summary>Whether the failures may be more than a burst. A new process cannot tell yet.</summary>
    internal bool MayBeSustained => IsSustained || (Fails && IsStarting);

    internal DateTimeOffset? SustainedSince { get; private init; }

    /// <summary>Whether requests succeeded within the last half minute, and none of them counts as failing.</summary>
    public bool IsFresh { get; private init; }

    /// <summary>Whether requests succeed, and enough were counted to rule out waves of failures.</summary>
    public bool IsClean =>
        !IsSustained
        && Recent.FailedShare < Settings.FailingShare
        && Readings.Sum(reading => reading.Seconds) >= ShortWindow;

    /// <summary>This verdict without the windows, which keep a page steady, but are no measurement. The newest reading
    /// decides whether requests fail, and <see cref="Current"/> how many.</summary>
    internal RequestVerdict Latest =>
        this with
        {
            Answer =
                !Fails && !NewestReading.Fails(Settings.FailingShare) ? Answer
                : NewestReading.FailedShare < Settings.FailingShare ? ClientCan.Yes
                : Current.FailedShare >= NearlyAll ? ClientCan.No
                : ClientCan.Sometimes,
            Recent = Current,
            IsFresh = IsFresh || (Fails && !FailsNow && NewestReading.FailedShare < Settings.FailingShare),
        };

    /// <inheritdoc cref="TrafficWindow.GetCurrent"/>
    internal RequestCount Current { get; private init; }

    /// <summary>Whether some requests have failed within half a minute, so that a good reading may be luck.</summary>
    internal bool MayBeLucky => Fails && Current.Fails(Settings.FailingShare);

    /// <summary>Whether one good reading is no recovery, because failures have come back after one, or have only just
    /// dipped below the failing share.</summary>
    internal bool KeepsReturning =>
        Recent.All > 0
        && (IsSustained || Fails)
        && (CountWaves() > 1 || NewestReading.ShowsFault(Settings.FailingShare / 2));

    private RequestCount NewestReading { get; init; }

    private PagingSettings Settings { get; init; } = PagingSettings.Default;

    private DateTimeOffset? ReadAt { get; init; }

    /// <summary>Whether the exporter is too young to have filled the short window. The rest of a burst would then weigh
    /// too much.</summary>
    private bool IsStarting { get; init; }

    /// <summary>Newest first.</summary>
    private ImmutableArray<Reading> Readings { get; init; } = [];

    /// <summary>Requests that are too few to judge, and join the next sample.</summary>
    private Reading? Unfinished { get; init; }

    /// <summary>The newest sample that had requests.</summary>
    private RequestCount Newest { get; init; }

    private double BurstSeconds => Settings.GetDelay(PageTrigger.RequestsFail).TotalSeconds;

    /// <summary>Whether the readings after a time still fail without their worst ones, in either window.</summary>
    internal bool ExceedsBurst(DateTimeOffset after)
    {
        return FailsWithoutWorst(ShortWindow) || FailsWithoutWorst(LongWindow);

        bool FailsWithoutWorst(int window)
        {
            // Short readings go first: a burst may follow a pause, which makes its first reading long.
            var worstFirst = Take(Readings, window + BurstSeconds)
                .Where(reading => reading.From > after)
                .OrderByDescending(reading => reading.Count.FailedShare / reading.Seconds)
                .ToList();
            var rest = worstFirst[Take(worstFirst, BurstSeconds).Count..];
            // A reading that took longer than a burst to fill shows low traffic, so it counts if most of it failed.
            var slow = worstFirst.Where(reading =>
                (reading.To - reading.From).TotalSeconds > BurstSeconds && reading.Count.FailedShare > 0.5
            );
            // One failing reading may be the rest of a burst; more are a fault.
            var mayBeBurst = IsStarting && rest.Count(reading => IsFailing(reading.Count)) < 2;
            return rest.Union(slow).Sum(reading => reading.Count.Failed) >= RequestCount.MinFailures
                && GetFailedShare(rest, mayBeBurst ? ShortWindow : 0) >= Settings.FailingShare;
        }
    }

    /// <summary>Whether each reading of the last two minutes of requests fails, in part or entirely.</summary>
    internal bool KeepsFailing(bool entirely) =>
        Readings
            .TakeWhile(reading => reading.Count.FailedShare >= (entirely ? NearlyAll : Settings.FailingShare))
            .Sum(reading => reading.Seconds) >= SettledWindow;

    internal RequestVerdict Advance(TrafficWindow window, Func<Traffic, RequestCount> kind, ClusterSnapshot snapshot)
    {
        if (window.Samples.IsEmpty)
        {
            return None;
        }
        var (now, share) = (snapshot.At, snapshot.Settings.Paging.FailingShare);
        var next = this with
        {
            Settings = snapshot.Settings.Paging,
            IsStarting = (now - snapshot.BeganAt).TotalSeconds < ShortWindow + BurstSeconds,
        };
        foreach (var sample in window.Samples.Where(sample => !(sample.At <= ReadAt)))
        {
            next = next.Add(sample.At, kind(sample.Traffic));
        }

        var recent = window.GetRecent(kind, now);
        var newest = recent.All > 0 ? next.Newest : default;
        var fails =
            (next.IsSustained && newest.FailedShare >= share)
            || (recent.Fails(share) && SumLast(TrafficWindow.Minute).FailedShare >= share);
        var areAll = fails && GetFailedShare(Take(next.Readings, LevelWindow)) >= NearlyAll;
        return next with
        {
            Answer =
                areAll ? ClientCan.No
                : fails ? ClientCan.Sometimes
                : recent.FailedShare < share || newest.FailedShare < share ? ClientCan.Yes
                : null,
            Recent = recent,
            NewestReading = window.GetNewest(kind, now),
            Current = window.GetCurrent(kind, now, share).Count,
            FailsNow = next.FailsNow && now - next.ReadAt < Thresholds.RequestsStaleAfter,
            IsFresh = !fails && SumLast(TrafficWindow.HalfMinute).FailedShare < share,
        };

        RequestCount SumLast(TimeSpan length) => window.Sum(kind, now, length, minRequests: 0).Count;
    }

    private RequestVerdict Add(DateTimeOffset at, RequestCount count)
    {
        if (count.All == 0)
        {
            return this with { ReadAt = at, FailsNow = false };
        }
        var reading = new Reading(Unfinished?.From ?? at, at, count.Add(Unfinished?.Count ?? default), GetSeconds(at));
        var next = reading.Count.All < RequestCount.MinFailures ? this with { Unfinished = reading } : Finish(reading);
        return next with
        {
            ReadAt = at,
            Newest = count,
            FailsNow = IsFailing(count) && next.Readings is [var newest, ..] && IsFailing(newest.Count),
        };
    }

    private RequestVerdict Finish(Reading reading)
    {
        var next = this with
        {
            Unfinished = null,
            Readings = [.. Take(Readings.Prepend(reading), LongWindow + BurstSeconds)],
        };
        if (IsFailing(reading.Count))
        {
            return !IsSustained && next.ExceedsBurst(after: default) ? next with { SustainedSince = reading.To } : next;
        }
        // After a recovery, the old failures must not turn the next stray error into a page.
        var hasRecovered =
            IsSustained
            && GetFailedShare([.. next.Readings.TakeWhile(old => reading.To - old.To < CleanAfter)])
                < Settings.FailingShare;
        return hasRecovered ? next with { SustainedSince = null, Readings = [reading] } : next;
    }

    /// <summary>A reading counts for the time since the previous one, but for a burst at most. The rounding removes
    /// the jitter of timers.</summary>
    private double GetSeconds(DateTimeOffset at)
    {
        var interval = TrafficWindow.Interval.TotalSeconds;
        var elapsed = Readings is [var last, ..] ? Math.Round((at - last.To).TotalSeconds) : interval;
        return Math.Clamp(elapsed, 1, Math.Max(BurstSeconds, interval));
    }

    private int CountWaves()
    {
        var failing = Take(Readings, TrafficWindow.MaxReach.TotalSeconds)
            .ConvertAll(reading => reading.Count.ShowsFault(Settings.FailingShare));
        return failing.Where((fails, index) => fails && (index == 0 || !failing[index - 1])).Count();
    }

    private bool IsFailing(RequestCount count) => count.FailedShare >= Settings.FailingShare;

    /// <summary>Takes readings until they cover a time.</summary>
    private static List<Reading> Take(IEnumerable<Reading> readings, double seconds)
    {
        List<Reading> taken = [];
        foreach (var reading in readings)
        {
            if (seconds <= 0)
            {
                break;
            }
            taken.Add(reading);
            seconds -= reading.Seconds;
        }
        return taken;
    }

    private static double? GetFailedShare(List<Reading> readings, double minSeconds = 0) =>
        readings.Count == 0
            ? null
            : readings.Sum(reading => reading.Count.FailedShare * reading.Seconds)
                / Math.Max(minSeconds, readings.Sum(reading => reading.Seconds));

    /// <summary>Consecutive samples that have at least ten requests together.</summary>
    private sealed record Reading(DateTimeOffset From, DateTimeOffset To, RequestCount Count, double Seconds);
}
