using Clustermgr.Client;
using Clustermgr.Formatting;

namespace Clustermgr.Sources.Scheduler;

public sealed record SchedulerRecord : ISourceRecord
{
    public static readonly SchedulerRecord None = new();

    /// <summary>The outcome of the last round; null before the first round and while no scheduler is known.</summary>
    public Outcome? Outcome { get; init; }

    /// <summary>The error text of a failed round, or the reason why no scheduler is known.</summary>
    public string Detail { get; init; } = "";

    /// <summary>The URL of the leading scheduler or of one that forwards to it; empty before the first
    /// response.</summary>
    public string Host { get; init; } = "";

    /// <summary>True when <see cref="Host"/> forwards to a leader that is neither registered nor configured.</summary>
    public bool IsForwarded { get; init; }

    /// <summary>Whether the leading scheduler responds; null if no scheduler does. Repairs stop while the leader is
    /// down, because schedulers have no failover.</summary>
    public bool? LeaderAnswers { get; init; }

    /// <summary>Whether the leading scheduler was down the last time that any scheduler responded.</summary>
    public bool WasLeaderDown { get; init; }

    /// <summary>When all schedulers stopped responding; null while any responds.</summary>
    public DateTimeOffset? SilentSince { get; init; }

    /// <summary>Null before the first response and once the response is stale.</summary>
    public SchedulerReading? Reading { get; init; }

    public DateTimeOffset? ReadAt { get; init; }

    /// <summary>Null before the first response, and once that of every scheduler is stale.</summary>
    public TaskErrors? Errors { get; init; }

    /// <summary>Null before the first response, and once the response is stale.</summary>
    public SchedulerWork? Work { get; init; }

    public Message Describe() =>
        LeaderAnswers switch
        {
            true => IsForwarded ? Messages.SchedulerForwards(Host) : Messages.SchedulerLeads(Host),
            false => Messages.SchedulerLeaderDown,
            null when Outcome is { } outcome => Messages.SchedulerDoesNotAnswer(
                Detail.Length > 0 ? Message.ForError(Detail) : Message.ForState(LabelNames.ToLabel(outcome))
            ),
            null => Detail.Length > 0 ? Message.Verbatim(Detail) : Messages.NotPolledYet,
        };

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot)
    {
        var (record, interval) = (snapshot.Scheduler, snapshot.Settings.SchedulerInterval);
        if (snapshot.IsStale(record.Errors?.ReadAt, interval))
        {
            record = record with { Errors = null };
        }
        if (snapshot.IsStale(record.Work?.ReadAt + SchedulerWork.Interval, interval))
        {
            record = record with { Work = null };
        }
        if (snapshot.IsStale(record.ReadAt, interval))
        {
            record = record with { Reading = null, ReadAt = null };
        }
        return ReferenceEquals(record, snapshot.Scheduler) ? snapshot : snapshot with { Scheduler = record };
    }

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot.Settings.SchedulerInterval > TimeSpan.Zero ? snapshot : snapshot with { Scheduler = None };
}
