using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

/// <summary>Counts the voters that work, and tells how many more the cluster can lose.</summary>
public static class QuorumRules
{
    /// <summary>With a margin: a leader reports a dead peer as active, and may serve reads, for up to 20 s.</summary>
    private static readonly TimeSpan StaysActiveFor = TimeSpan.FromSeconds(30);

    /// <summary>Counts the voters that respond to /stat themselves and are not partitioned. Null if some voters may not
    /// be polled, or if no member responds.</summary>
    /// <param name="grace">How long a member still counts after it stops responding.</param>
    public static int? CountAnswering(
        ClusterSnapshot snapshot,
        ImmutableArray<MemberHealth> members,
        VoterList list,
        TimeSpan grace = default
    )
    {
        if (!snapshot.PolledOnce || snapshot.AreAllMembersDown)
        {
            return null;
        }
        var voters = list.Voters.Select(voter => Leadership.FindMember(snapshot, voter)).ToList();
        // An unmatched voter may be a configured member that has never responded. If there are more such voters than
        // such members, some voters are not polled, and the count is unknown.
        return voters.Count(voter => voter is null) > FindUnidentified(snapshot).Count()
            ? null
            : voters.Count(voter =>
                voter is not null
                && (voter.Up || snapshot.At - voter.Since < grace)
                && MemberHealth.Find(members, voter).Raft != RaftStanding.Partitioned
            );
    }

    /// <summary>The configured members whose node id is unknown; each may be any unmatched voter.</summary>
    public static IEnumerable<MemberRecord> FindUnidentified(ClusterSnapshot snapshot) =>
        snapshot.Members.Where(member =>
            member is { NodeId: null, Outcome: not Outcome.OtherCluster }
            && MemberIdentity.FindSameMember(snapshot, member, member.Forwarded) is null
        );

    public static int CountActiveVoters(ImmutableArray<PeerView> peers) =>
        peers.Count(peer => peer is { Active: true, IsVoter: true });

    /// <summary>How many more voters may fail; negative if no quorum is visible. If quorum reads still succeed long
    /// after members stopped responding to the exporter, the leader's count of active voters is used.</summary>
    public static int? GetMargin(
        ClusterSnapshot snapshot,
        ImmutableArray<MemberHealth> members,
        ImmutableArray<PeerView> peers,
        VoterList list
    )
    {
        var quorum = Leadership.MajorityOf(list.Voters.Length);
        var answering = CountAnswering(snapshot, members, list);
        var isQuorumProven =
            answering < quorum
            && snapshot.LinearizableReadUp is true
            && snapshot.Members.All(member => member.Up || member.Since + StaysActiveFor < snapshot.LinearizableReadAt);
        return (isQuorumProven ? Math.Max(answering!.Value, CountActiveVoters(peers)) : answering) - quorum;
    }

    /// <summary>Whether a sidecar reaches none of the other members although quorum reads through its own member still
    /// succeed. The cluster is then healthy, and a firewall blocks the sidecar.</summary>
    public static bool IsOnlySidecarBlocked(MemberAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (
            snapshot is not { Settings.Role: SidecarWithPeers(var own), LinearizableReadUp: true }
            || snapshot.Members.FirstOrDefault(member => member.Name == own)
                is not { Up: true, Reading.Raft: { Leader: not 0 } raft }
        )
        {
            return false;
        }
        // A leader keeps serving reads for a while after it loses the majority. A follower does not, but its new leader
        // may serve them seconds before it answers /stat.
        var isPausing = snapshot.Members.Any(member => member.Outcome == Outcome.Timeout);
        var proof = raft.State == RaftState.Leader ? StaysActiveFor : TimeSpan.FromSeconds(isPausing ? 15 : 1);
        return snapshot.Members.All(member =>
                member.Name == own
                || (
                    member is { Up: false, Outcome: not Outcome.Auth }
                    && member.Since + proof < snapshot.LinearizableReadAt
                )
            ) && snapshot.LastVoters is not { Voters.Length: 1 };
    }

    /// <summary>Returns a lower and an upper bound for the number of healthy voters. A leader reports a dead peer as
    /// active for up to 20 s, so each unidentified member that is down reduces the lower bound.</summary>
    public static (int Sure, int Possible) CountHealthy(ClusterSnapshot snapshot, IReadOnlyCollection<PeerView> voters)
    {
        var healthy = voters.Count(voter => voter.IsHealthy is true);
        var unseen = voters.Count(voter => voter is { IsHealthy: true, IsLeader: false, Member: null });
        var dead =
            unseen == 0 ? 0 : FindUnidentified(snapshot).Count(member => !member.Up && member.Outcome != Outcome.Auth);
        return (healthy - Math.Min(dead, unseen), healthy + voters.Count(voter => voter.IsHealthy is null));
    }

    /// <summary>Whether a majority of healthy voters remains without this member, and each is fit to become leader.
    /// False while no leader responds. Null if the result depends on a leader that is not polled, or on a voter that
    /// has never responded to the exporter.</summary>
    public static bool? IsSafeToRestart(LeaderView view, ImmutableArray<PeerView> peers, MemberRecord member)
    {
        var (snapshot, _, leader) = view;
        if (!snapshot.PolledOnce || snapshot.AreAllMembersDown)
        {
            return null;
        }
        if (leader is null)
        {
            return snapshot.Settings.Role is LoneSidecar || snapshot.LastVoters is null ? null : false;
        }
        if (!leader.Up)
        {
            return false;
        }
        // The result is unknown if two members report the same node id: either may be the real voter.
        if (
            peers.IsEmpty
            || member.NodeId is not { } nodeId
            || snapshot.Members.Count(other => other.Reading is not null && other.NodeId == nodeId) > 1
        )
        {
            return null;
        }
        if (
            member.Name == leader.Name
            && (
                !peers.Any(peer => peer is { IsLeader: false, IsVoter: true, IsHealthy: not false })
                || peers.Any(peer => peer is { IsLeader: false, IsVoter: true, IneligibleReason: not null })
            )
        )
        {
            return false;
        }
        return KeepsQuorum(
            snapshot,
            peers,
            peer => peer.Row.Id == nodeId,
            trustsLeader: snapshot.Settings.Role is LoneSidecar
        );
    }

    /// <summary>Whether a majority of healthy voters remains when some peers stop. Null if that depends on a voter that
    /// has not responded.</summary>
    /// <param name="trustsLeader">True to count a voter that is not polled, if the leader reports it as active.</param>
    internal static bool? KeepsQuorum(
        ClusterSnapshot snapshot,
        ImmutableArray<PeerView> peers,
        Func<PeerView, bool> stops,
        bool trustsLeader
    )
    {
        var rest = peers.Where(peer => peer.IsVoter && !stops(peer)).ToList();
        var majority = Leadership.MajorityOf(peers.Count(peer => peer.IsVoter));
        var (sure, possible) = CountHealthy(snapshot, rest);
        if (!trustsLeader)
        {
            // The leader reports a crashed voter as active for 25 s, so count only voters that respond themselves.
            var answering = rest.Count(peer => peer is { IsHealthy: true, Member: not null });
            sure = Math.Min(sure, answering + FindUnidentified(snapshot).Count(other => other.Outcome == Outcome.Auth));
        }
        return sure < majority && possible >= majority ? null : sure >= majority;
    }
}
