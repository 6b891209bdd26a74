namespace Clustermgr.Analysis.Conditions;

/// <summary>Who leads, and whether a majority works together. Beside one member an exporter knows little of this; rules
/// add up what several such exporters say.</summary>
internal static class QuorumConditions
{
    /// <summary>A new leader may not answer for 10 s.</summary>
    private static readonly TimeSpan NewLeaderIsSilent = TimeSpan.FromSeconds(12);

    public static IEnumerable<Condition> Find(ClusterAnalysis analysis)
    {
        var quorum = FindQuorumLost(analysis);
        return
        [
            FindBlind(analysis.Snapshot),
            quorum,
            FindNoLeader(analysis, quorum.State == ConditionState.Yes),
            .. FindNoQuorumMargin(analysis),
            FindTwoLeaders(analysis.Snapshot),
            FindDisagreement(analysis),
            FindVoterMismatch(analysis.Snapshot),
        ];
    }

    private static Condition FindBlind(ClusterSnapshot snapshot) =>
        ConditionKind.ClusterBlind.Decide(
            !snapshot.IsBlind ? false
                : snapshot.Settings.Sidecar && snapshot.LastVoters is not { Voters.Length: 1 } ? null
                : true,
            () =>
                snapshot.Members.All(member => member.Outcome == Outcome.Auth)
                    ? "Every member refuses the exporter's secret."
                    : "No member answers its exporter: all are down, or the exporter cannot reach them."
        );

    private static Condition FindQuorumLost(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (snapshot.IsBlind || snapshot.LinearizableReadUp is true)
        {
            return snapshot.IsBlind ? ConditionKind.QuorumLost.Unknown : ConditionKind.QuorumLost.No;
        }
        var (following, voters) = CountVoters(snapshot, NewLeaderIsSilent);
        // A member that rejects our secret is alive and can vote.
        following += snapshot.Members.Count(member =>
            member.Outcome == Outcome.Auth && snapshot.At - member.Since >= NewLeaderIsSilent
        );
        var majority = Quorum.MajorityOf(voters);
        var areTooFew = !snapshot.Settings.Sidecar && following < majority;
        // The last read may be older than the leader: those of an election fail.
        if (
            !areTooFew
            && snapshot.LinearizableReadUp is false
            && analysis.Leader is { Up: true } leader
            && !(snapshot.LinearizableReadAt - (leader.TermSince ?? leader.Since) < TimeSpan.FromSeconds(10))
        )
        {
            return ConditionKind.QuorumLost.Yes(
                $"{leader.Name} leads, and reads that need a quorum fail. {DescribeImpact(analysis)}".TrimEnd()
            );
        }
        return ConditionKind.QuorumLost.Decide(
            areTooFew ? true
                // After a restart without a leader it is not known who votes.
                : snapshot.Settings.Sidecar || following is null || snapshot.LastVoters is null ? null
                : false,
            () =>
                (
                    $"{(following == 0 ? "None" : $"Only {following}")} of {voters} voters "
                    + $"{(following > 1 ? "answer" : "answers")}; {majority} are needed. "
                    + $"{DescribeMissing(analysis, [])}{DescribeImpact(analysis)}"
                ).TrimEnd()
        );
    }

    private static Condition FindNoLeader(ClusterAnalysis analysis, bool isQuorumLost)
    {
        var snapshot = analysis.Snapshot;
        return ConditionKind.NoLeader.Decide(
            snapshot.IsBlind ? null
                : analysis.Leader is { Up: true } || isQuorumLost ? false
                : snapshot.Settings.Sidecar ? IsAloneWithoutLeader(analysis)
                // A leader that is named and not watched may be well.
                : analysis.NamedLeader is null or 0
                    || snapshot.Members.Any(member => member.NodeId == analysis.NamedLeader)
                    || !(
                        CountVoters(snapshot).Following is null
                        || (snapshot.LinearizableReadUp is true && ClusterFacts.GetUnlistedLeader(analysis) is not null)
                    ),
            () => DescribeNoLeader(analysis)
        );
    }

    private static string DescribeNoLeader(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var members = snapshot.Members.Select(member =>
            !member.Up ? $"{member.Name} is not responding. "
            : member.Reading?.Raft.Leader is null or 0 ? $"{member.Name} knows no leader. "
            : $"{member.Name} names a leader that does not answer. "
        );
        var impact =
            snapshot.LinearizableReadUp is true
            && analysis.NamedLeader is not (null or 0)
            && (analysis.Leader is not { } silent || snapshot.LinearizableReadAt - silent.Since > NewLeaderIsSilent)
                ? "Reads reach a quorum all the same: a leader works, and only its answers are missing here."
                : DescribeImpact(analysis);
        return $"{string.Concat(members)}{impact}".TrimEnd();
    }

    /// <summary>Whether the one member that is polled here knows no leader. One that it names may be dead.</summary>
    private static bool? IsAloneWithoutLeader(ClusterAnalysis analysis) =>
        analysis.NamedLeader is null or 0 ? true
        : analysis.Snapshot.LinearizableReadUp is true ? false
        : null;

    /// <summary>Two voters have no margin either. If no more are configured, somebody wanted it so.</summary>
    private static IEnumerable<Condition> FindNoQuorumMargin(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var (answering, voters) = CountVoters(snapshot);
        // A member that hung and was then cut off still reports the leader for some seconds.
        var unheard = analysis.Peers.Count(peer =>
            peer is { Active: false, IsVoter: true, Follows: true, LagEntries: > 0 }
        );
        // The leader also hears who refuses our secret, and who is not watched here.
        var following = Math.Max((answering ?? 0) - unheard, Quorum.CountHeard(analysis.Peers));
        var isKnown = analysis.Leader is { Up: true };
        var (isBare, areTwo) = (following == Quorum.MajorityOf(voters), following == 2 && voters == 2);
        var isReduced = areTwo && snapshot.Members.Length > voters;
        return
        [
            ConditionKind.NoQuorumMargin.Decide(
                isKnown ? isBare && (following < voters || isReduced) : null,
                () =>
                    isReduced
                        ? $"Only two of {snapshot.Members.Length} members vote, and both are needed. Add a voter."
                        : (
                            $"{following} of {voters} voters are in the quorum: no fault tolerance. "
                            + DescribeMissing(analysis, analysis.Peers)
                        ).TrimEnd()
            ),
            ConditionKind.TwoVoters.Decide(
                isKnown ? areTwo && !isReduced : null,
                () => "Only two members vote, and both are needed: two fail more often than one. Add a third one."
            ),
        ];
    }

    private static Condition FindTwoLeaders(ClusterSnapshot snapshot)
    {
        var rivals = snapshot
            .Members.Where(member => member is { Up: true, Reading.Raft.State: RaftState.Leader })
            .GroupBy(member => member.Reading!.Raft.Term)
            .FirstOrDefault(term => term.Select(member => member.NodeId).Distinct().Count() > 1);
        return ConditionKind.TwoLeadersInOneTerm.Decide(
            snapshot.Settings.Sidecar || snapshot.IsBlind ? null : rivals is not null,
            () =>
                $"{string.Join(" and ", rivals!.Select(member => member.Name))} lead in term {rivals!.Key}. Raft allows one "
                + "leader a term: their metadata may diverge."
        );
    }

    private static Condition FindDisagreement(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var term = Leadership.HighestTerm(snapshot);
        return ConditionKind.LeaderDisagreement.Decide(
            snapshot.Settings.Sidecar || analysis.Leaders is null ? null : analysis.Leaders > 1,
            () =>
                $"Members disagree on the leader in term {term}. "
                + string.Join(
                    ", ",
                    snapshot
                        .Members.Where(member =>
                            member is { Up: true, Reading.Raft: { Leader: not 0 } raft } && raft.Term == term
                        )
                        .Select(member => $"{member.Name} names node {member.Reading!.Raft.Leader}")
                )
                + "."
        );
    }

    private static Condition FindVoterMismatch(ClusterSnapshot snapshot)
    {
        if (snapshot.Settings.UnfoundMembers is not "" and var unfound)
        {
            return ConditionKind.VoterMismatch.Yes(
                $"The sidecar of {snapshot.Settings.Beside ?? snapshot.Members[0].Name} cannot reach {unfound} "
                    + "on its own member's port, so its view is incomplete. Open that port, list all members, or set "
                    + "discover_peers: false."
            );
        }

        if (snapshot.Settings.Sidecar || snapshot.LastVoters is not { } list || snapshot.IsBlind)
        {
            return ConditionKind.VoterMismatch.Unknown;
        }
        // A member that is listed twice has an alert of its own.
        var isListedTwice = snapshot.Members.Any(member =>
            MemberIdentity.FindSameMember(snapshot, member, member.Forwarded) is not null
        );
        var watched =
            snapshot.Members.Select(member => member.NodeId).OfType<ulong>().Distinct().Count()
            + snapshot.Members.Count(member => member.NodeId is null);
        var stranger = snapshot.Members.FirstOrDefault(member =>
            member is { Up: true, NodeId: { } node }
                ? !list.Voters.Contains(node) && !list.Learners.Contains(node)
                : ClusterFacts.IsRetired(snapshot, member)
        );
        return ConditionKind.VoterMismatch.Decide(
            !isListedTwice
                && (
                    stranger is not null
                    || (watched != list.Voters.Length && watched != list.Voters.Length + list.Learners.Length)
                ),
            () =>
                stranger is not null
                    ? $"{stranger.Name} is watched, and is no member of this cluster any more."
                    : $"The leader lists {list.Voters.Length} voters, and {watched} members are watched. Without all "
                        + "voters the quorum cannot be evaluated."
        );
    }

    /// <summary>Voters that answer and are not cut off, of all; of the members that are watched, if no leader has
    /// listed the voters yet.</summary>
    private static (int? Following, int Voters) CountVoters(ClusterSnapshot snapshot, TimeSpan grace = default) =>
        snapshot.LastVoters is { } list
            ? (Quorum.CountAnswering(snapshot, list, grace), list.Voters.Length)
            : (
                snapshot.Members.Count(member => member.Up && !Leadership.HasLostLeader(snapshot, member)),
                snapshot.Members.Length
            );

    /// <summary>Nothing where worse is known.</summary>
    private static string DescribeImpact(ClusterAnalysis analysis) =>
        analysis.Reads is { Answer: not ClientCan.Yes }
            ? ""
            : "Reads work while the blobnodes keep running; writes stop within six minutes of the loss.";

    /// <summary>Not those that were removed from the cluster.</summary>
    /// <param name="peers">Of these, voters that are not watched here are named too.</param>
    private static string DescribeMissing(ClusterAnalysis analysis, ImmutableArray<PeerView> peers)
    {
        var snapshot = analysis.Snapshot;
        var hanging = snapshot
            .Members.Zip(analysis.Unresponsive)
            .Where(member => member.Second == Unresponsiveness.Hangs)
            .Select(member => member.First)
            .ToList();
        var silent = snapshot.Members.Where(member =>
            !member.Up && !(member.NodeId is { } node && snapshot.LastVoters?.Voters.Contains(node) is false)
        );
        // One that never answered may be any that no other member is.
        var unwatched = peers.Where(peer =>
            peer is { IsVoter: true, IsHeard: false, Member: null } && silent.All(member => member.NodeId is not null)
        );
        return ConditionText.Each(hanging.Select(member => member.Name), "hangs")
            + ConditionText.Each(
                silent
                    .Except(hanging)
                    .Select(member => member.Name)
                    .Concat(unwatched.Select(peer => $"Node {peer.Row.Id} ({peer.Row.Host})")),
                "is not responding"
            )
            + ConditionText.Each(
                snapshot
                    .Members.Where(member => member.Up && Leadership.HasLostLeader(snapshot, member))
                    .Select(member => member.Name),
                "is partitioned from the leader"
            );
    }
}
