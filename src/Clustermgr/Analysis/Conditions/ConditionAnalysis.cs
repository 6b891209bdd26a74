namespace Clustermgr.Analysis.Conditions;

/// <summary>The sixth stage of the analysis: each condition, decided once for alerts, pages, API and command
/// line.</summary>
public class ConditionAnalysis : ClientAnalysis
{
    /// <summary>Empty until <see cref="CanDecide"/>: the rules keep the last values for a minute.</summary>
    public ImmutableArray<Condition> Conditions => field.IsDefault ? field = CanDecide ? Decide() : [] : field;

    /// <summary>False until every member was polled and it is known which peers are active: partial data looks like a
    /// fault.</summary>
    public bool CanDecide => Snapshot.PolledOnce && !Peers.Any(peer => peer is { Active: null, Row.Active: false });

    public IEnumerable<Condition> Holding => Conditions.Where(condition => condition.Holds);

    public bool IsLeaderless => Holds(ConditionKind.QuorumLost) || Holds(ConditionKind.NoLeader);

    /// <summary>The conditions that held, and are unknown now.</summary>
    public IEnumerable<PastCondition> NoLongerKnown =>
        Memory.Conditions.Where(past => GetState(past.Condition) == ConditionState.Unknown);

    /// <summary>The analysis of all members, of which this one may show only a sidecar's own.</summary>
    public virtual ConditionAnalysis Whole => this;

    /// <returns>Null if only a rule decides the condition.</returns>
    public ConditionState? GetState(Condition condition) =>
        (
            Conditions.FirstOrDefault(condition.IsSameAs)
            ?? Conditions.FirstOrDefault(other => other.Kind == condition.Kind && other.Subject == Subject.Cluster)
        )?.State;

    /// <summary>Since when a condition has held, as far as this program has seen.</summary>
    public DateTimeOffset GetBegin(Condition condition) =>
        Memory.Conditions.FirstOrDefault(past => past.Condition.IsSameAs(condition))?.Began ?? Snapshot.At;

    /// <param name="subject">Null for any.</param>
    public bool Holds(ConditionKind kind, Subject? subject = null) =>
        FindHolding(kind).Any(condition => subject is null || condition.Subject == subject);

    internal IEnumerable<Condition> FindHolding(ConditionKind kind) =>
        Holding.Where(condition => condition.Kind == kind);

    /// <summary>Disks, hosts and tasks look the same from every side of a split network.</summary>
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
