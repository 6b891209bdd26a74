namespace Clustermgr.Analysis.Members;

/// <summary>How many voters answer, and which members are safe to restart.</summary>
public static class QuorumRules
{
    /// <summary>A leader calls a dead peer active for up to 20 s, and may answer reads for as long.</summary>
    private static readonly TimeSpan HeardFor = TimeSpan.FromSeconds(30);

    /// <summary>Voters that answer /stat themselves and are not cut off from the leader; null when some voters may not
    /// be polled here, or when none answers.</summary>
    /// <param name="grace">For how long a member that stopped answering still counts.</param>
    public static int? CountAnswering(MemberAnalysis analysis, VoterList list, TimeSpan grace = default)
    {
        var snapshot = analysis.Snapshot;
        if (!snapshot.PolledOnce || snapshot.IsBlind)
        {
            return null;
        }
        var voters = list.Voters.Select(voter => Leadership.FindMember(snapshot, voter)).ToList();
        // A voter whose id is unknown here may be a configured member that was never up. If there are more such voters
        // than such members, some voters are not polled here and the number is unknown.
        return voters.Count(voter => voter is null) > FindUnidentified(snapshot).Count()
            ? null
            : voters.Count(voter =>
                voter is not null
                && (voter.Up || snapshot.At - voter.Since < grace)
                && analysis.GetHealth(voter).Raft != RaftStanding.Partitioned
            );
    }

    /// <summary>Configured members whose node id is unknown: each may be any voter that no other member is.</summary>
    public static IEnumerable<MemberRecord> FindUnidentified(ClusterSnapshot snapshot) =>
        snapshot.Members.Where(member =>
            member is { NodeId: null, Outcome: not Outcome.OtherCluster }
            && MemberIdentity.FindSameMember(snapshot, member, member.Forwarded) is null
        );

    /// <summary>Voters that the leader hears, itself included.</summary>
    public static int CountHeard(ImmutableArray<PeerView> peers) =>
        peers.Count(peer => peer is { Active: true, IsVoter: true });

    /// <summary>How many more voters may fail; negative when no quorum is visible. If reads reach one long after the
    /// others stopped answering here, the leader knows who they are.</summary>
    public static int? GetMargin(MemberAnalysis analysis, VoterList list)
    {
        var (snapshot, peers) = (analysis.Snapshot, analysis.Peers);
        var quorum = Leadership.MajorityOf(list.Voters.Length);
        var answering = CountAnswering(analysis, list);
        var isQuorumProven =
            answering < quorum
            && snapshot.LinearizableReadUp is true
            && snapshot.Members.All(member => member.Up || member.Since + HeardFor < snapshot.LinearizableReadAt);
        return (isQuorumProven ? Math.Max(answering!.Value, CountHeard(peers)) : answering) - quorum;
    }

    /// <summary>Whether no peer of a sidecar answers it, and yet a read through its own member has reached a quorum
    /// since: a firewall is in the way, and the cluster works.</summary>
    public static bool IsOnlyViewImpaired(MemberAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (
            snapshot is not { Settings.Beside: { } own, LinearizableReadUp: true }
            || snapshot.Members.FirstOrDefault(member => member.Name == own)
                is not { Up: true, Reading.Raft: { Leader: not 0 } raft }
        )
        {
            return false;
        }
        // Only a leader answers reads for a while without a majority.
        var proof = raft.State == RaftState.Leader ? HeardFor : TimeSpan.FromSeconds(1);
        return snapshot.Members.All(member =>
                member.Name == own
                || (
                    member is { Up: false, Outcome: not Outcome.Auth }
                    && member.Since + proof < snapshot.LinearizableReadAt
                )
            ) && snapshot.LastVoters is not { Voters.Length: 1 };
    }

    /// <summary>Healthy voters: those that surely are, and with them those that may be. A member that never answered
    /// and may be dead may be any voter that is not polled here: a leader calls a dead one active for up to 20
    /// s.</summary>
    public static (int Sure, int Possible) CountHealthy(ClusterSnapshot snapshot, IReadOnlyCollection<PeerView> voters)
    {
        var healthy = voters.Count(voter => voter.IsHealthy is true);
        var unseen = voters.Count(voter => voter is { IsHealthy: true, IsLeader: false, Member: null });
        var dead =
            unseen == 0 ? 0 : FindUnidentified(snapshot).Count(member => !member.Up && member.Outcome != Outcome.Auth);
        return (healthy - Math.Min(dead, unseen), healthy + voters.Count(voter => voter.IsHealthy is null));
    }

    /// <summary>
    /// Whether a majority of healthy voters remains without this member, and whichever of them is elected may lead.
    /// False while no leader answers, since the health of the others is unknown then. Null when only a leader that is
    /// not polled here would know, and while a voter that never answered here is needed.
    /// </summary>
    public static bool? IsSafeToRestart(MemberAnalysis analysis, MemberRecord member)
    {
        var (snapshot, leader, peers) = (analysis.Snapshot, analysis.Leader, analysis.Peers);
        if (!snapshot.PolledOnce || snapshot.IsBlind)
        {
            return null;
        }
        if (leader is null)
        {
            return snapshot.Settings.Sidecar || snapshot.LastVoters is null ? null : false;
        }
        if (!leader.Up)
        {
            return false;
        }
        // Two members may answer with one id, and either may be the real one.
        if (
            peers.IsEmpty
            || member.NodeId is not { } away
            || snapshot.Members.Count(other => other.Reading is not null && other.NodeId == away) > 1
        )
        {
            return null;
        }
        if (
            member.Name == leader.Name
            && (
                !peers.Any(peer => peer is { IsLeader: false, IsVoter: true, IsHealthy: not false })
                || peers.Any(peer => peer is { IsLeader: false, IsVoter: true, Handicap: not null })
            )
        )
        {
            return false;
        }
        var rest = peers.Where(peer => peer.IsVoter && peer.Row.Id != away).ToList();
        var majority = Leadership.MajorityOf(peers.Count(peer => peer.IsVoter));
        var (sure, possible) = CountHealthy(snapshot, rest);
        if (!snapshot.Settings.Sidecar)
        {
            // The leader calls a voter active for 25 s after a crash: only its own answer proves that it runs.
            var answering = rest.Count(peer => peer is { IsHealthy: true, Member: not null });
            sure = Math.Min(sure, answering + FindUnidentified(snapshot).Count(other => other.Outcome == Outcome.Auth));
        }
        return sure < majority && possible >= majority ? null : sure >= majority;
    }
}
