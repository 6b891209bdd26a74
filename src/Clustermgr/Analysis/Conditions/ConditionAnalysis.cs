using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources;

namespace Clustermgr.Analysis.Conditions;

/// <summary>The sixth stage of the analysis: evaluates each condition once for alerts, pages, API and CLI.</summary>
public sealed class ConditionAnalysis
{
    /// <param name="whole">In a sidecar's view of its own member, the analysis of all members. Disk, host and task
    /// conditions use it, because a network partition does not change them.</param>
    public ConditionAnalysis(VolumeAnalysis volumes, ClientAnalysis clients, ConditionAnalysis? whole = null)
    {
        (Volumes, Clients) = (volumes, clients);
        var all = whole ?? this;
        Outages = whole?.Outages ?? CrashLoops.Advance(clients);
        Conditions = !CanDecide
            ? []
            : IdleVolumeShortage.Excuse(
                [
                    .. QuorumConditions.Find(clients),
                    .. MemberConditions.Find(Raft, all.Raft),
                    .. ClientConditions.FindRejections(clients),
                    .. ClientConditions.FindUncounted(all.Clients),
                    .. ClientConditions.FindCanaries(all.Clients),
                    .. IncompleteWrites.Find(all.Clients),
                    SlowClients.Find(all.Clients.Requests),
                    ClientConditions.FindNoBlobnodeAnswers(all.Clients),
                    .. VolumeConditions.Find(all.Clients, all.Volumes),
                    .. UnreadConditions.Find(all.Clients),
                    .. HostConditions.Find(all.Clients),
                    .. CrashLoops.Find(Outages.Values),
                    .. DiskHealthConditions.Find(all.Storage),
                    .. DiskConditions.Find(all.Storage),
                    .. TaskConditions.Find(all.Storage),
                ],
                all.Clients,
                all.Volumes
            );
        Holding = [.. Conditions.Where(condition => condition.Holds)];
    }

    public MemberAnalysis Raft => Clients.Raft;

    public HostAnalysis Services => Clients.Services;

    public DiskAnalysis Storage => Clients.Storage;

    public VolumeAnalysis Volumes { get; }

    public ClientAnalysis Clients { get; }

    public ClusterSnapshot Snapshot => Raft.Snapshot;

    public ClusterMemory Memory => Raft.Memory;

    /// <summary>The processes that are down, or were within the last minutes.</summary>
    public ImmutableDictionary<ProcessKey, OutageSeries> Outages { get; }

    /// <summary>Empty until <see cref="CanDecide"/> is true; the rules keep the last values for a minute.</summary>
    public ImmutableArray<Condition> Conditions { get; }

    /// <summary>False until all members were polled and peer activity is known: partial data looks like a
    /// fault.</summary>
    public bool CanDecide =>
        Snapshot.PolledOnce && !Raft.Peers.Any(peer => peer is { Active: null, Row.Active: false });

    public ImmutableArray<Condition> Holding { get; }

    public bool IsLeaderless => Holds(ConditionKind.QuorumLost) || Holds(ConditionKind.NoLeader);

    /// <summary>Whether clients lack a leader too. A leader that only rejects the exporter still serves quorum
    /// reads through the other members.</summary>
    public bool IsLeaderlessForClients =>
        Holds(ConditionKind.QuorumLost)
        || (
            Holds(ConditionKind.NoLeader)
            && !(Snapshot.LinearizableReadUp is true && Snapshot.LinearizableReadAt > GetBegin(ConditionKind.NoLeader))
        );

    public IEnumerable<PastCondition> NoLongerKnown =>
        Memory.Conditions.Where(past => GetState(past.Condition) == ConditionState.Unknown);

    /// <summary>The current state of a condition; null if only an alerting rule evaluates it.</summary>
    public ConditionState? GetState(Condition condition) =>
        (
            Conditions.FirstOrDefault(condition.IsSameAs)
            ?? Conditions.FirstOrDefault(other => other.Kind == condition.Kind && other.Subject == Subject.Cluster)
        )?.State;

    /// <summary>When this exporter first saw the condition become true; the current time for a new condition.</summary>
    public DateTimeOffset GetBegin(Condition condition) =>
        Memory.Conditions.FirstOrDefault(past => past.Condition.IsSameAs(condition))?.Began ?? Snapshot.At;

    public DateTimeOffset GetBegin(ConditionKind kind) =>
        Memory.Conditions.FirstOrDefault(past => past.Condition.Kind == kind)?.Began ?? Snapshot.At;

    public bool Holds(ConditionKind kind, Subject? subject = null) =>
        !Holding.IsEmpty
        && Holding.Any(condition => condition.Kind == kind && (subject is null || condition.Subject == subject));

    public IEnumerable<Condition> FindHolding(ConditionKind kind) => Holding.Where(condition => condition.Kind == kind);
}
