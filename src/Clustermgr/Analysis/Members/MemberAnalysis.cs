namespace Clustermgr.Analysis.Members;

/// <summary>A period in which members may have lost or blocked heartbeats.</summary>
/// <param name="Began">DateTimeOffset.MinValue if the fault already existed at the first poll.</param>
public sealed record MemberFault(DateTimeOffset Began, DateTimeOffset LastSeen);

/// <param name="Member">The member label, or else the host that a follower reports; null if unknown.</param>
/// <param name="Answers">Whether the leader itself responds; null if the exporter does not poll it.</param>
public sealed record LeaderFacts(string? Member, ulong NodeId, ulong Term, bool? Answers);

/// <summary>The first stage of the analysis: members, leader and quorum. Each later stage derives from the one before,
/// and computes its values when they are first read. Unknown values are null.</summary>
public class MemberAnalysis
{
    /// <summary>A running blobnode, proxy or scheduler sends a heartbeat within this time.</summary>
    internal static readonly TimeSpan HeartbeatsWithin = TimeSpan.FromSeconds(70);

    public required ClusterSnapshot Snapshot { get; init; }

    public ClusterMemory Memory { get; init; } = ClusterMemory.None;

    /// <summary>Whether most clusters of this exporter stopped responding together with this one.</summary>
    public bool IsExporterPartitioned { get; init; }

    public MemberRecord? Leader
    {
        get => field ??= Leadership.FindLeader(Snapshot);
        init;
    }

    /// <summary>The leader's node id as the responding members report it in the highest term: 0 for no leader, null if
    /// no member responds. Followers keep reporting a dead leader for 10 to 20 s.</summary>
    public ulong? ReportedLeader => field ??= Leadership.FindNamedLeaders(Snapshot)?.FirstOrDefault();

    /// <summary>The number of distinct leaders that members report; over 1 is a raft fault. Null in a
    /// sidecar.</summary>
    public int? Leaders => Snapshot.Settings.Sidecar ? null : Leadership.FindNamedLeaders(Snapshot)?.Count;

    /// <summary>The health of each member, in configured order.</summary>
    public ImmutableArray<MemberHealth> Members =>
        field.IsDefault ? field = [.. Snapshot.Members.Select(member => MemberHealth.Decide(this, member))] : field;

    /// <summary>The leader's peer list, sorted by node id; empty without a leader.</summary>
    public ImmutableArray<PeerView> Peers
    {
        get => field.IsDefault ? field = PeerView.FromLeader(this) : field;
        init;
    }

    public int? MemberCount => VoterList?.Voters.Length + VoterList?.Learners.Length;

    public int? Voters => VoterList?.Voters.Length;

    public int? Quorum => Voters is { } voters ? Leadership.MajorityOf(voters) : null;

    public int? QuorumMargin
    {
        get => field ??= VoterList is { } list ? QuorumRules.GetMargin(this, list) : null;
        init;
    }

    /// <summary>Whether each member is safe to restart, in configured order; null if unknown.</summary>
    public ImmutableArray<bool?> SafeToRestart
    {
        get =>
            field.IsDefault
                ? field = [.. Snapshot.Members.Select(member => QuorumRules.IsSafeToRestart(this, member))]
                : field;
        init;
    }

    public ImmutableArray<string> Partitioned =>
        [.. Members.Where(member => member.Raft == RaftStanding.Partitioned).Select(member => member.Name)];

    /// <summary>The current or latest period in which members disrupted heartbeats; null if there was none.</summary>
    public MemberFault? MemberFault
    {
        get => field ??= FindFault();
        init;
    }

    public int MembersUp => Snapshot.Members.Count(member => member.Up);

    /// <summary>A sidecar ignores a remembered voter list: a leader that it does not poll may have changed
    /// it.</summary>
    private VoterList? VoterList => Snapshot.Settings.Sidecar && Peers.IsEmpty ? null : Snapshot.LastVoters;

    public MemberHealth GetHealth(MemberRecord member) => Members.First(health => health.Name == member.Name);

    /// <summary>Whether heartbeats read at the given time may have expired because of a faulty member.</summary>
    public bool AreHeartbeatsUnreliable(DateTimeOffset readAt) => readAt - MemberFault?.LastSeen < HeartbeatsWithin;

    /// <summary>Whether the member with this node id is down or partitioned. An unmatched id counts as down if a
    /// configured member has never responded, since it may be that member's id.</summary>
    public bool IsAway(ulong id) =>
        Leadership.FindMember(Snapshot, id) is { } polled
            ? !GetHealth(polled).IsPresent
            : Snapshot.Members.Any(member => member is { Up: false, Outcome: not null, NodeId: null });

    public (int Up, int All) CountMembers()
    {
        var removed = Members.Count(member => member.Raft == RaftStanding.Removed);
        return (MembersUp - removed, Members.Length - removed);
    }

    /// <summary>The number of entries by which a member trails the leader's commit index, per the leader.</summary>
    public ulong? GetLag(MemberRecord member) => Peers.FirstOrDefault(peer => peer.Row.Id == member.NodeId)?.LagEntries;

    public LeaderFacts? DescribeLeader()
    {
        if (Leader is { Up: true, Reading.Raft: var raft } leader)
        {
            return new(leader.Name, raft.NodeId, raft.Term, true);
        }

        if (ReportedLeader is not ({ } node and not 0))
        {
            return null;
        }

        var polled = Snapshot.Members.FirstOrDefault(member => member.NodeId == node);
        var host = Snapshot
            .Members.FirstOrDefault(member => Leadership.NamesCurrentLeader(Snapshot, member))
            ?.Reading?.LeaderHost;
        return new(
            polled?.Name ?? (host?.Length > 0 ? host : null),
            node,
            Leadership.HighestTerm(Snapshot)!.Value,
            polled is null ? null : false
        );
    }

    /// <summary>The leader's address, if the leader is certainly not among the configured members; otherwise null.
    /// Always null in a sidecar, which is configured with only one member.</summary>
    public string? FindUnlistedLeader() =>
        this is { Leader: null, ReportedLeader: { } named and not 0, Snapshot.Settings.Sidecar: false }
        && Snapshot.Members.All(member =>
            member.Outcome == Outcome.OtherCluster || (member.NodeId is { } node && node != named)
        )
            ? DescribeLeader()?.Member
            : null;

    private MemberFault? FindFault()
    {
        var isFaulty =
            Snapshot.LinearizableReadUp is false
            || Snapshot.Members.Count(member => member.NeedsStart) * 2 > Members.Length
            || Members.Any(member => member.MayDisruptHeartbeats);
        if (!isFaulty)
        {
            return Memory.MemberFault;
        }

        var began =
            Memory.MemberFault is { } last && Snapshot.At - last.LastSeen < HeartbeatsWithin ? last.Began
            : Memory.WasPolled ? Snapshot.At
            : DateTimeOffset.MinValue;
        return new(began, Snapshot.At);
    }
}
