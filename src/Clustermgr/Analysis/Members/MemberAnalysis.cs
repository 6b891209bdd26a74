namespace Clustermgr.Analysis.Members;

/// <summary>A period in which members may have lost or blocked heartbeats.</summary>
/// <param name="Began">The least value if the fault was there when polling began.</param>
public sealed record MemberFault(DateTimeOffset Began, DateTimeOffset LastSeen);

/// <param name="Member">The member label, else the host that a follower reports; null if neither is known.</param>
/// <param name="Answers">Whether the leader itself answers; null if it is not polled.</param>
public sealed record LeaderFacts(string? Member, ulong NodeId, ulong Term, bool? Answers);

/// <summary>The first stage of the analysis: members, leader and quorum. Each later stage derives from the one before,
/// and computes its values when they are first read. Unknown values are null.</summary>
public class MemberAnalysis
{
    /// <summary>A running process sends a heartbeat within this time.</summary>
    internal static readonly TimeSpan HeartbeatsWithin = TimeSpan.FromSeconds(70);

    public required ClusterSnapshot Snapshot { get; init; }

    public ClusterMemory Memory { get; init; } = ClusterMemory.None;

    /// <summary>Whether most clusters of this exporter stopped responding together with this one.</summary>
    public bool IsExporterPartitioned { get; init; }

    /// <inheritdoc cref="Leadership.FindLeader"/>
    public MemberRecord? Leader
    {
        get => field ??= Leadership.FindLeader(Snapshot);
        init;
    }

    /// <summary>Node id of the leader that answering members report in the highest term: 0 for none, null if no member
    /// answers. Followers report a dead leader for 10 to 20 s.</summary>
    public ulong? NamedLeader => field ??= Leadership.FindNamedLeaders(Snapshot)?.FirstOrDefault();

    /// <summary>The number of distinct leaders that they report; 2 or more is a broken raft. Null in sidecar
    /// mode.</summary>
    public int? Leaders => Snapshot.Settings.Sidecar ? null : Leadership.FindNamedLeaders(Snapshot)?.Count;

    /// <summary>In configured order.</summary>
    public ImmutableArray<MemberHealth> Members =>
        field.IsDefault ? field = [.. Snapshot.Members.Select(member => MemberHealth.Decide(this, member))] : field;

    /// <summary>The leader's list, by ascending id; empty without a leader.</summary>
    public ImmutableArray<PeerView> Peers
    {
        get => field.IsDefault ? field = PeerView.FromLeader(this) : field;
        init;
    }

    /// <summary>Voters and learners.</summary>
    public int? MemberCount => VoterList?.Voters.Length + VoterList?.Learners.Length;

    public int? Voters => VoterList?.Voters.Length;

    public int? Quorum => Voters is { } voters ? Leadership.MajorityOf(voters) : null;

    /// <inheritdoc cref="QuorumRules.GetMargin"/>
    public int? QuorumMargin
    {
        get => field ??= VoterList is { } list ? QuorumRules.GetMargin(this, list) : null;
        init;
    }

    /// <summary>By member, in configured order.</summary>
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

    /// <summary>The current or the latest fault; null before the first.</summary>
    public MemberFault? MemberFault
    {
        get => field ??= FindFault();
        init;
    }

    public int MembersUp => Snapshot.Members.Count(member => member.Up);

    /// <summary>A sidecar does not use a remembered list: a leader that is not polled here may have changed it.</summary>
    private VoterList? VoterList => Snapshot.Settings.Sidecar && Peers.IsEmpty ? null : Snapshot.LastVoters;

    public MemberHealth GetHealth(MemberRecord member) => Members.First(health => health.Name == member.Name);

    /// <summary>Whether heartbeats that were read at that time may have expired because of a member.</summary>
    public bool AreHeartbeatsDistorted(DateTimeOffset readAt) => readAt - MemberFault?.LastSeen < HeartbeatsWithin;

    /// <summary>Whether the member with this node id is down or partitioned. A member that never answered may have any
    /// id that no other member has.</summary>
    public bool IsAway(ulong id) =>
        Leadership.FindMember(Snapshot, id) is { } polled
            ? !GetHealth(polled).IsPresent
            : Snapshot.Members.Any(member => member is { Up: false, Outcome: not null, NodeId: null });

    /// <summary>How many members answer, of how many. A removed member that still runs counts for neither.</summary>
    public (int Up, int All) CountMembers()
    {
        var removed = Members.Count(member => member.Raft == RaftStanding.Removed);
        return (MembersUp - removed, Members.Length - removed);
    }

    /// <summary>How far a member's log is behind the leader's commit, as the leader reports it.</summary>
    public ulong? GetLag(MemberRecord member) => Peers.FirstOrDefault(peer => peer.Row.Id == member.NodeId)?.LagEntries;

    public LeaderFacts? DescribeLeader()
    {
        if (Leader is { Up: true, Reading.Raft: var raft } leader)
        {
            return new(leader.Name, raft.NodeId, raft.Term, true);
        }

        if (NamedLeader is not ({ } node and not 0))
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

    /// <summary>The leader's address, if every configured member is known to be another node. Null for a sidecar, whose
    /// peers are unlisted by design.</summary>
    public string? FindUnlistedLeader() =>
        this is { Leader: null, NamedLeader: { } named and not 0, Snapshot.Settings.Sidecar: false }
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
            || Members.Any(member => member.MayDistortHeartbeats);
        if (!isFaulty)
        {
            return Memory.MemberFault;
        }

        return Memory.MemberFault is { } last && Snapshot.At - last.LastSeen < HeartbeatsWithin
            ? last with
            {
                LastSeen = Snapshot.At,
            }
            : new(Memory.WasPolled ? Snapshot.At : DateTimeOffset.MinValue, Snapshot.At);
    }
}
