using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

/// <summary>The first stage of the analysis: members, leader and quorum. Unknown values are null.</summary>
/// <param name="Members">The health of each member, in configured order.</param>
/// <param name="Peers">The leader's peer list, sorted by node id; empty without a leader.</param>
/// <param name="SafeToRestart">Whether each member is safe to restart, in configured order.</param>
/// <param name="MemberFault">The current or latest period in which members disrupted heartbeats.</param>
public sealed record MemberAnalysis(
    LeaderView View,
    ImmutableArray<MemberHealth> Members,
    ImmutableArray<PeerView> Peers,
    VoterList? VoterList,
    int? QuorumMargin,
    ImmutableArray<bool?> SafeToRestart,
    MemberFault? MemberFault
)
{
    /// <summary>A running blobnode, proxy or scheduler sends a heartbeat within this time.</summary>
    internal static readonly TimeSpan HeartbeatsWithin = TimeSpan.FromSeconds(70);

    public ClusterSnapshot Snapshot => View.Snapshot;

    public ClusterMemory Memory => View.Memory;

    public MemberRecord? Leader => View.Leader;

    public ulong? ReportedLeader => View.ReportedLeader;

    /// <summary>The number of leaders that members report; over 1 is a raft fault. Null in a sidecar.</summary>
    public int? Leaders => Snapshot.Settings.Role is LoneSidecar ? null : Leadership.FindNamedLeaders(Snapshot)?.Count;

    public int? MemberCount => VoterList?.Voters.Length + VoterList?.Learners.Length;

    public int? Voters => VoterList?.Voters.Length;

    public int? Quorum => Voters is { } voters ? Leadership.MajorityOf(voters) : null;

    public ImmutableArray<string> Partitioned =>
        [.. Members.Where(member => member.Raft == RaftStanding.Partitioned).Select(member => member.Name)];

    /// <summary>When the host of a member was last unreachable; null if none has been.</summary>
    public DateTimeOffset? HostLastDownAt =>
        Members.Any(member => member.IsHostDown) ? Snapshot.At : Memory.MemberHostLastDownAt;

    public int MembersUp => Snapshot.Members.Count(member => member.Up);

    public static MemberAnalysis Analyze(ClusterSnapshot snapshot, ClusterMemory memory) =>
        Analyze(new(snapshot, memory, Leadership.FindLeader(snapshot)));

    public static MemberAnalysis Analyze(LeaderView view)
    {
        var snapshot = view.Snapshot;
        var members = ImmutableArray.CreateRange(snapshot.Members, member => MemberHealth.Decide(view, member));
        var peers = PeerView.FromLeader(view, members);

        // A sidecar ignores a remembered voter list: a leader that it does not poll may have changed it.
        var voters = snapshot.Settings.Role is LoneSidecar && peers.IsEmpty ? null : snapshot.LastVoters;
        return new(
            view,
            members,
            peers,
            voters,
            voters is null ? null : QuorumRules.GetMargin(snapshot, members, peers, voters),
            ImmutableArray.CreateRange(snapshot.Members, member => QuorumRules.IsSafeToRestart(view, peers, member)),
            FindFault(snapshot, view.Memory, members)
        );
    }

    public MemberHealth GetHealth(MemberRecord member) => MemberHealth.Find(Members, member);

    /// <summary>Whether heartbeats read at the given time may have expired because of a faulty member.</summary>
    public bool AreHeartbeatsUnreliable(DateTimeOffset readAt) => readAt - MemberFault?.LastSeen < HeartbeatsWithin;

    public bool IsAway(ulong id) => MemberHealth.IsAway(Snapshot, Members, id);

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
        this is { Leader: null, ReportedLeader: { } named and not 0, Snapshot.Settings.Role: not LoneSidecar }
        && Snapshot.Members.All(member =>
            member.Outcome == Outcome.OtherCluster || (member.NodeId is { } node && node != named)
        )
            ? DescribeLeader()?.Member
            : null;

    private static MemberFault? FindFault(
        ClusterSnapshot snapshot,
        ClusterMemory memory,
        ImmutableArray<MemberHealth> members
    )
    {
        var isFaulty =
            snapshot.LinearizableReadUp is false
            || snapshot.Members.Count(member => member.NeedsStart) * 2 > members.Length
            || members.Any(member => member.MayDisruptHeartbeats);
        if (!isFaulty)
        {
            return memory.MemberFault;
        }

        var expired =
            memory.MemberFault is { } last && snapshot.At - last.LastSeen < HeartbeatsWithin
                ? last.ExpiredBefore?.RemoveAll(url => snapshot.Hosts.Find(url) is { ExpiredSince: null })
            : memory.WasPolled
                ? [.. snapshot.Hosts.Suspects.Where(host => host.ExpiredSince is not null).Select(host => host.Url)]
            : null;
        return new(snapshot.At, expired);
    }
}
