using Clustermgr.Analysis.Clients;
using Clustermgr.Sources;
using Clustermgr.Sources.Canary;

namespace ClustermgrExporter.History;

/// <summary>Tracks the availability of client writes or reads: one state per minute for six hours, and the last period
/// of failures.</summary>
internal sealed class ClientHealth(Func<CanaryTries, CanaryHistory> getTries, SavedHealth? saved)
{
    public const int Minutes = 360;

    /// <summary>The possible states of a minute. If several apply, the last in <see cref="Order"/> wins.</summary>
    public const char NoData = '.',
        Works = 'y',
        Unobserved = '?',
        FailsAtTimes = 's',
        Fails = 'n';

    private const string Order = ".y?sn";

    /// <summary>Client failures less than this far apart are merged into one period.</summary>
    private static readonly TimeSpan MaxFailureGap = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan NoticedWithin = TimeSpan.FromSeconds(10);

    private readonly char[] _minutes = (saved?.Minutes ?? "").PadLeft(Minutes, NoData)[^Minutes..].ToCharArray();
    private ClientCan _answer;
    private DateTimeOffset? _canaryFailedAt;
    private DateTimeOffset _canaryFirstFailedAt;
    private bool _hadQuorum;

    /// <summary>The last observations before and during the latest loss of the quorum. An estimate stays between
    /// them.</summary>
    private DateTimeOffset? _quorumLostAfter,
        _quorumLackedAt,
        _observedAt;

    /// <summary>The end of the period before <see cref="Failure"/>, which no later period may overlap.</summary>
    private DateTimeOffset _previousEnd;

    /// <summary>The most recent period of client failures; null if there has been none.</summary>
    public TimeRange? Failure { get; private set; } = saved?.Failure;

    public bool IsFailing { get; private set; } = saved?.Failure is not null;

    public SavedHealth Save() => new(new(_minutes), IsFailing ? Failure : null);

    /// <summary>Shifts the per-minute history. <paramref name="minutes"/> is negative if the clock was set
    /// back.</summary>
    public void Advance(long minutes, bool isObserved)
    {
        var moved = (int)Math.Min(Math.Abs(minutes), Minutes);
        if (!isObserved)
        {
            Mark(1, Unobserved);
        }
        if (moved > 0)
        {
            Array.Copy(_minutes, minutes > 0 ? moved : 0, _minutes, minutes > 0 ? 0 : moved, Minutes - moved);
            Array.Fill(_minutes, NoData, minutes > 0 ? Minutes - moved : 0, moved);
        }
        if (!isObserved)
        {
            Mark(1, Unobserved);
        }
    }

    /// <summary>Ends the current failure period after a long gap in the data, so the next failure starts a new
    /// one.</summary>
    public void Interrupt() => IsFailing = false;

    /// <param name="counted">When the requests of real clients have failed; null unless they still do.</param>
    /// <param name="minutes">The number of minutes that have begun since the last call.</param>
    /// <param name="since">The time since which the cluster has been observed without a gap.</param>
    /// <returns>Whether client availability differs from the last known value.</returns>
    public bool Observe(
        ClientAnswer? answer,
        TimeRange? counted,
        ClusterSnapshot snapshot,
        long minutes,
        DateTimeOffset since,
        DateTimeOffset now
    )
    {
        TrackQuorum(snapshot);
        var (fails, at) = counted is null ? FindFailure(answer, snapshot) : (true, counted.From);
        at = at < since ? since : at;
        if (fails is true)
        {
            Extend(at ?? now, counted?.To ?? now, isEstimated: counted is null);
        }
        else if (fails is false && IsFailing && Failure!.To >= since && at >= Failure.From)
        {
            Failure = Failure with { To = at.Value };
        }
        _canaryFailedAt = fails is true && counted is null ? _canaryFailedAt : null;

        IsFailing = fails ?? IsFailing;
        if (answer is null)
        {
            return false;
        }
        Mark(
            (int)Math.Clamp(minutes, 1, Minutes),
            answer.Answer switch
            {
                ClientCan.Yes => Works,
                ClientCan.Sometimes => FailsAtTimes,
                _ => Fails,
            }
        );
        var changed = answer.Answer != _answer;
        _answer = answer.Answer;
        return changed;
    }

    private void TrackQuorum(ClusterSnapshot snapshot)
    {
        var hasQuorum = !snapshot.AreAllMembersDown && snapshot.LinearizableReadUp is not false;
        _quorumLostAfter = _hadQuorum && !hasQuorum ? _observedAt : _quorumLostAfter;
        _quorumLackedAt = hasQuorum ? _quorumLackedAt : snapshot.At;
        (_hadQuorum, _observedAt) = (hasQuorum, snapshot.At);
    }

    private void Extend(DateTimeOffset from, DateTimeOffset to, bool isEstimated)
    {
        if (Failure is { } last && (IsFailing || (from >= last.From && from - last.To < MaxFailureGap)))
        {
            from = from < last.From ? from : last.From;
            isEstimated &= last.Estimated;
        }
        else
        {
            _previousEnd = Failure?.To is { } end && end < to ? end : default;
        }
        from = from > _previousEnd ? from : _previousEnd;
        Failure = new(from, to > from ? to : from) { Estimated = isEstimated };
    }

    /// <summary>Determines whether clients fail, apart from their counted requests. Prefers the canary's raw results,
    /// because its verdict lags two requests behind. Unanswered requests are ignored while no member is reachable.
    /// </summary>
    /// <returns>The time of the change, halfway between a successful and a failed request; null without a canary.
    /// </returns>
    private (bool? Fails, DateTimeOffset? Since) FindFailure(ClientAnswer? answer, ClusterSnapshot snapshot)
    {
        var tries = snapshot.Canaries.IsEmpty ? null : snapshot.CanaryTries.Select(getTries).ToList();
        var tried = tries
            ?.Select(history => history.Last)
            .OfType<CanaryAttempt>()
            .Where(last => last.IsAnswered || !snapshot.AreAllMembersDown)
            .ToList();
        if (tried?.FindAll(last => last.Error.Length > 0) is [_, ..] failed)
        {
            var began = _canaryFirstFailedAt = _canaryFailedAt is null
                ? failed.Min(last => last.At - last.Took)
                : _canaryFirstFailedAt;
            _canaryFailedAt = failed.Max(last => last.At);
            var worked = tries!.Select(history => history.LastSuccess).Where(at => at <= began).Max();
            // The polls may notice a lost quorum a little after the canary. Only then can the estimate move back.
            return (
                true,
                _quorumLostAfter > worked && _quorumLostAfter < began + NoticedWithin
                    ? snapshot.ToWallClock(_quorumLostAfter < began ? _quorumLostAfter : began)
                    : Between(snapshot.At - began < NoticedWithin ? null : worked, began)
            );
        }
        if (tries is null or [])
        {
            return (answer is null ? null : answer.Answer != ClientCan.Yes, null);
        }
        return tried is [_, ..]
            ? (
                false,
                _canaryFailedAt is null
                    ? null
                    : Between(
                        _hadQuorum && _quorumLackedAt > _canaryFailedAt ? _quorumLackedAt : _canaryFailedAt,
                        snapshot.At
                    )
            )
            : (null, null);

        DateTimeOffset Between(DateTimeOffset? from, DateTimeOffset to) =>
            snapshot.ToWallClock(to - ((to - (from ?? to)) / 2));
    }

    private void Mark(int minutes, char value)
    {
        foreach (ref var minute in _minutes.AsSpan(^minutes))
        {
            minute =
                Order.IndexOf(value, StringComparison.Ordinal) > Order.IndexOf(minute, StringComparison.Ordinal)
                    ? value
                    : minute;
        }
    }
}
