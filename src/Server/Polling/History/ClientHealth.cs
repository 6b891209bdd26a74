namespace ClustermgrExporter.Polling.History;

/// <summary>Whether clients could write, or read: in each minute of six hours, and when they last failed.</summary>
internal sealed class ClientHealth(Func<CanaryTries, CanaryHistory> getTries, SavedHealth? saved)
{
    public const int Minutes = 360;

    /// <summary>What is known of a minute. Of two values, the one that is later in <see cref="Order"/> stays.</summary>
    public const char NoData = '.',
        Works = 'y',
        Unobserved = '?',
        FailsAtTimes = 's',
        Fails = 'n';

    private const string Order = ".y?sn";

    /// <summary>Failures that are closer together count as one period.</summary>
    private static readonly TimeSpan ReturnsWithin = TimeSpan.FromMinutes(1);

    private readonly char[] _minutes = (saved?.Minutes ?? "").PadLeft(Minutes, NoData)[^Minutes..].ToCharArray();
    private ClientCan _answer;
    private DateTimeOffset? _failedAt;

    /// <summary>The last period of failures; null before the first.</summary>
    public TimeRange? Failure { get; private set; } = saved?.Failure;

    public bool IsFailing { get; private set; } = saved?.Failure is not null;

    public SavedHealth Save() => new(new(_minutes), IsFailing ? Failure : null);

    /// <summary>Moves on by some minutes; back if the clock was set back.</summary>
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

    /// <summary>After a long time without data, a failure is a new one.</summary>
    public void Interrupt() => IsFailing = false;

    /// <param name="minutes">How many have begun since the last call.</param>
    /// <param name="since">Since when the cluster is observed without interruption.</param>
    /// <returns>Whether the answer is another than the last known one.</returns>
    public bool Observe(
        ClientAnswer? answer,
        ClusterSnapshot snapshot,
        long minutes,
        DateTimeOffset since,
        DateTimeOffset now
    )
    {
        var (fails, at) = FindFailure(answer, snapshot, now);
        at = at < since ? since : at;
        if (fails is true)
        {
            var continues = Failure is { } last && (IsFailing || (at - last.To).Duration() < ReturnsWithin);
            Failure = new(continues ? Failure!.From : at, now);
        }
        else if (fails is false && IsFailing && Failure!.To >= since)
        {
            Failure = Failure with { To = at };
        }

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

    /// <summary>By the canary's own requests where there is one, since its verdict follows two requests later: a change
    /// is put halfway between a request that worked and one that failed. They say nothing while the exporter reaches
    /// nothing.</summary>
    private (bool? Fails, DateTimeOffset Since) FindFailure(
        ClientAnswer? answer,
        ClusterSnapshot snapshot,
        DateTimeOffset now
    )
    {
        var tries = snapshot.Canaries.IsEmpty ? null : snapshot.CanaryTries.Select(getTries).ToList();
        var tried = tries
            ?.Select(one => one.Last)
            .OfType<CanaryAttempt>()
            .Where(last => last.IsAnswered || !snapshot.IsBlind)
            .ToList();
        if (tried?.FindAll(last => last.Error.Length > 0) is [_, ..] failed)
        {
            var began = failed.Min(last => last.At - last.Took);
            _failedAt = failed.Max(last => last.At);
            return (true, Between(tries!.Select(one => one.LastSuccess).Where(at => at <= began).Max(), began));
        }
        if (tries is null or [])
        {
            return (answer is null ? null : answer.Answer != ClientCan.Yes, now);
        }
        return tried is [_, ..] ? (false, Between(_failedAt, snapshot.At)) : (null, now);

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

/// <param name="Minutes">A character for each, the oldest first.</param>
/// <param name="Failure">The one that has not ended.</param>
internal sealed record SavedHealth(string Minutes, TimeRange? Failure = null);
