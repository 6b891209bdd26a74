using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

internal enum AlarmState
{
    /// <summary>The newest reading does not fail.</summary>
    Quiet,

    /// <summary>The newest reading fails, but the failures so far are no more than a burst.</summary>
    Burst,

    /// <summary>More than a burst has failed, and the newest reading fails.</summary>
    Failing,

    /// <summary>More than a burst has failed. The newest reading does not fail, but another wave may follow.</summary>
    Recovering,
}

/// <summary>Decides when failing requests page. There is one alarm for the writes and one for the reads, of each access
/// service and of all services together. With the default settings:
/// <list type="number">
/// <item>The counters give a sample every 10 s. Samples are joined into readings of at least ten requests. A reading
/// fails if 5% of its requests have failed (paging.failing_percent).</item>
/// <item>A burst is the worst 40 s of the readings (the delay requests_fail). The failures exceed a burst if the rest
/// of the last 3 minutes, or of the last 12, has ten failures and fails by 5% on average. A total outage does so after
/// 50 s. <see cref="ExceedsBurst"/> has the two exceptions, for low traffic and for a young exporter.</item>
/// <item>The requests page while the state is Failing and the newest sample fails: see <see cref="Pages"/>. The page
/// has no further delay, but a <see cref="Paging.PageHold"/> can keep it back.</item>
/// <item>The alarm ends when less than 5% have failed for two minutes.</item>
/// </list>
/// </summary>
internal sealed record RequestAlarm
{
    public static readonly RequestAlarm None = new();

    /// <summary>The seconds of the two windows, without the burst that each is extended by.</summary>
    internal const int ShortWindow = 140,
        LongWindow = 680;

    /// <summary>Requests that fail for this many seconds without a break are more than one wave.</summary>
    private const int SteadyWindow = 120;

    /// <summary>Requests must succeed for this long to end the alarm, because failures can come in waves.</summary>
    private static readonly TimeSpan CleanAfter = TimeSpan.FromMinutes(2);

    public AlarmState State { get; private init; }

    public bool IsRaised => State is AlarmState.Failing or AlarmState.Recovering;

    /// <summary>Null unless <see cref="IsRaised"/>.</summary>
    public DateTimeOffset? RaisedAt { get; private init; }

    /// <summary>Whether the newest sample and the newest reading both fail, and are not stale.</summary>
    public bool FailsNow => State is AlarmState.Burst or AlarmState.Failing && IsSampleFailing;

    public bool Pages => IsRaised && FailsNow;

    /// <summary>Whether the exporter is too young to have filled the short window.</summary>
    public bool IsStarting { get; private init; }

    /// <summary>The readings of the long window since the last alarm has ended, newest first.</summary>
    public ImmutableArray<RequestReading> Readings { get; private init; } = [];

    /// <summary>The newest sample that had requests.</summary>
    public RequestCount NewestSample { get; private init; }

    public double FailingShare => Settings.FailingShare;

    private PagingSettings Settings { get; init; } = PagingSettings.Default;

    private double BurstSeconds => Settings.GetDelay(PageTrigger.RequestsFail).TotalSeconds;

    private DateTimeOffset? SampledAt { get; init; }

    private bool IsSampleFailing { get; init; }

    /// <summary>Requests that are too few for a reading, and join the next sample.</summary>
    private RequestReading? Unfinished { get; init; }

    /// <summary>Applies the samples of the window that are new.</summary>
    /// <param name="kind">Selects the writes or the reads.</param>
    public RequestAlarm Advance(TrafficWindow window, Func<Traffic, RequestCount> kind, ClusterSnapshot snapshot)
    {
        var next = this with
        {
            Settings = snapshot.Settings.Paging,
            IsStarting = (snapshot.At - snapshot.BeganAt).TotalSeconds < ShortWindow + BurstSeconds,
        };
        foreach (var sample in window.Samples.Where(sample => !(sample.At <= SampledAt)))
        {
            next = next.AddSample(sample.At, kind(sample.Traffic));
        }
        return snapshot.At - next.SampledAt < Thresholds.RequestsStaleAfter
            ? next
            : next with
            {
                IsSampleFailing = false,
            };
    }

    /// <summary>Whether the readings after a time still fail without the worst ones, in either window.</summary>
    public bool ExceedsBurst(DateTimeOffset after = default)
    {
        return FailsWithoutBurst(ShortWindow) || FailsWithoutBurst(LongWindow);

        bool FailsWithoutBurst(int window)
        {
            // Short readings go first: a burst may follow a pause, which makes the burst's first reading long.
            var worstFirst = Readings
                .TakeSeconds(window + BurstSeconds)
                .Where(reading => reading.From > after)
                .OrderByDescending(reading => reading.Count.FailedShare / reading.Seconds)
                .ToList();
            var rest = worstFirst[worstFirst.TakeSeconds(BurstSeconds).Count..];
            // At low traffic, one reading takes longer than a burst. Its failures count if they are the majority.
            var slow = worstFirst.Where(reading =>
                (reading.To - reading.From).TotalSeconds > BurstSeconds && reading.Count.FailedShare > 0.5
            );
            // A young exporter has few readings, so one that is left over from a burst would weigh too much.
            var mayBeBurst = IsStarting && rest.Count(reading => IsFailing(reading.Count)) < 2;
            return rest.Union(slow).Sum(reading => reading.Count.Failed) >= RequestCount.MinFailures
                && rest.GetFailedShare(mayBeBurst ? ShortWindow : 0) >= FailingShare;
        }
    }

    /// <summary>Whether each reading of the last two minutes of requests has this share of failures.</summary>
    public bool FailsSteadily(double share) =>
        Readings.TakeWhile(reading => reading.Count.FailedShare >= share).Sum(reading => reading.Seconds)
        >= SteadyWindow;

    /// <summary>The transition function. The new reading is already the first of <see cref="Readings"/>.</summary>
    private RequestAlarm Transition(RequestReading reading) =>
        (IsRaised, IsFailing(reading.Count)) switch
        {
            (false, false) => this with { State = AlarmState.Quiet },
            (false, true) when !ExceedsBurst() => this with { State = AlarmState.Burst },
            (_, true) => this with { State = AlarmState.Failing, RaisedAt = RaisedAt ?? reading.To },
            (true, false) when !HasRecovered(reading.To) => this with { State = AlarmState.Recovering },
            // The old failures are forgotten, or they would turn the next stray error into a page.
            (true, false) => this with { State = AlarmState.Quiet, RaisedAt = null, Readings = [reading] },
        };

    private bool HasRecovered(DateTimeOffset now) =>
        Readings.TakeWhile(reading => now - reading.To < CleanAfter).ToList().GetFailedShare() < FailingShare;

    private bool IsFailing(RequestCount count) => count.FailedShare >= FailingShare;

    private RequestAlarm AddSample(DateTimeOffset at, RequestCount count)
    {
        var next = this with { SampledAt = at, IsSampleFailing = IsFailing(count) };
        if (count.All == 0)
        {
            return next;
        }
        var reading = new RequestReading(
            Unfinished?.From ?? at,
            at,
            count.Add(Unfinished?.Count ?? default),
            Weigh(at)
        );
        if (reading.Count.All < RequestCount.MinFailures)
        {
            return next with { NewestSample = count, Unfinished = reading };
        }
        next = next with
        {
            NewestSample = count,
            Unfinished = null,
            Readings = [.. Readings.Prepend(reading).TakeSeconds(LongWindow + BurstSeconds)],
        };
        return next.Transition(reading);
    }

    /// <summary>A reading counts for the seconds since the previous reading, but for a burst at most. The rounding
    /// removes the jitter of timers.</summary>
    private double Weigh(DateTimeOffset at)
    {
        var interval = TrafficWindow.Interval.TotalSeconds;
        var elapsed = Readings is [var last, ..] ? Math.Round((at - last.To).TotalSeconds) : interval;
        return Math.Clamp(elapsed, 1, Math.Max(BurstSeconds, interval));
    }
}
