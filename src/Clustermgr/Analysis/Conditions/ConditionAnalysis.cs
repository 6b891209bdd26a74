namespace Clustermgr.Analysis.Conditions;

/// <summary>The sixth stage of the analysis: evaluates each condition once for alerts, pages, API and CLI.</summary>
public class ConditionAnalysis : ClientAnalysis
{
    /// <summary>Empty until <see cref="CanDecide"/> is true; the rules keep the last values for a minute.</summary>
    public ImmutableArray<Condition> Conditions => field.IsDefault ? field = CanDecide ? Decide() : [] : field;

    /// <summary>False until all members were polled and peer activity is known: partial data looks like a
    /// fault.</summary>
    public bool CanDecide => Snapshot.PolledOnce && !Peers.Any(peer => peer is { Active: null, Row.Active: false });

    public IEnumerable<Condition> Holding => Conditions.Where(condition => condition.Holds);

    public bool IsLeaderless => Holds(ConditionKind.QuorumLost) || Holds(ConditionKind.NoLeader);

    public IEnumerable<PastCondition> NoLongerKnown =>
        Memory.Conditions.Where(past => GetState(past.Condition) == ConditionState.Unknown);

    /// <summary>The analysis of all members. Differs from this instance only in a sidecar's one-member view.</summary>
    public virtual ConditionAnalysis Whole => this;

    /// <summary>The current state of a condition; null if only an alerting rule evaluates it.</summary>
    public ConditionState? GetState(Condition condition) =>
        (
            Conditions.FirstOrDefault(condition.IsSameAs)
            ?? Conditions.FirstOrDefault(other => other.Kind == condition.Kind && other.Subject == Subject.Cluster)
        )?.State;

    /// <summary>When this exporter first saw the condition become true; the current time for a new condition.</summary>
    public DateTimeOffset GetBegin(Condition condition) =>
        Memory.Conditions.FirstOrDefault(past => past.Condition.IsSameAs(condition))?.Began ?? Snapshot.At;

    public bool Holds(ConditionKind kind, Subject? subject = null) =>
        FindHolding(kind).Any(condition => subject is null || condition.Subject == subject);

    public IEnumerable<Condition> FindHolding(ConditionKind kind) => Holding.Where(condition => condition.Kind == kind);

    /// <summary>Disk, host and task conditions use all members' data: a network partition does not change
    /// them.</summary>
    private ImmutableArray<Condition> Decide() =>
        [
            .. QuorumConditions.Find(this),
            .. MemberConditions.Find(this),
            .. ClientConditions.FindRejections(this),
            .. ClientConditions.FindCanaries(Whole),
            .. VolumeConditions.Find(Whole),
            .. HostConditions.Find(Whole),
            .. DiskHealthConditions.Find(Whole),
            .. DiskConditions.Find(Whole),
            .. TaskConditions.Find(Whole),
        ];
}
