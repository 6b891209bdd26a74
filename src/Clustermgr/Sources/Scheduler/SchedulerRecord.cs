namespace Clustermgr.Sources.Scheduler;

/// <summary>The schedulers' answers about the background tasks; empty when no scheduler is asked.</summary>
public sealed record SchedulerRecord
{
    public static readonly SchedulerRecord None = new();

    /// <summary>Ok when the last round was answered, else how the last host that was asked failed. Null before the
    /// first round and when no host is known.</summary>
    public Outcome? Outcome { get; init; }

    /// <summary>What went wrong when <see cref="Outcome"/> is not Ok; why no host is asked when it is null.</summary>
    public string Detail { get; init; } = "";

    /// <summary>scheme://host:port of the scheduler that leads, or of one that forwards to it; "" before the first
    /// answer.</summary>
    public string Host { get; init; } = "";

    /// <summary>True when <see cref="Host"/> forwards to a leader that is neither registered nor configured.</summary>
    public bool IsForwarded { get; init; }

    /// <summary>False when another scheduler answers, and the leading one does not: nothing is repaired then, since no
    /// other takes over. Null when none answers.</summary>
    public bool? LeaderAnswers { get; init; }

    /// <summary>Whether it did not answer when another scheduler last did.</summary>
    public bool IsLeaderSilent { get; private init; }

    /// <summary>Since when none answers; null while one does.</summary>
    public DateTimeOffset? SilentSince { get; private init; }

    /// <summary>Null before the first answer and once it is stale.</summary>
    public SchedulerReading? Reading { get; init; }

    public DateTimeOffset? ReadAt { get; init; }

    /// <summary>Which scheduler leads, in a few words.</summary>
    public Message Describe() =>
        LeaderAnswers switch
        {
            true => IsForwarded ? Messages.SchedulerForwards(Host) : Messages.SchedulerLeads(Host),
            false => Messages.SchedulerLeaderDown,
            null when Outcome is { } outcome => Messages.SchedulerDoesNotAnswer(
                Detail.Length > 0 ? Detail : LabelNames.ToLabel(outcome)
            ),
            null => Detail.Length > 0 ? Message.Verbatim(Detail) : Messages.NotPolledYet,
        };

    /// <summary>Returns the record after a failed round; earlier values stay until they are stale.</summary>
    /// <param name="leaderAnswers">False when another scheduler answers; null when none does.</param>
    public SchedulerRecord WithFailure(
        Outcome? outcome,
        string detail,
        DateTimeOffset at,
        bool? leaderAnswers = null
    ) =>
        this with
        {
            Outcome = outcome,
            Detail = detail,
            LeaderAnswers = leaderAnswers,
            SilentSince = leaderAnswers is null ? SilentSince ?? at : null,
            IsLeaderSilent = leaderAnswers is false || (leaderAnswers is null && IsLeaderSilent),
        };
}
