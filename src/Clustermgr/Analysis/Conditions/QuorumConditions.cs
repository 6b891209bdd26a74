using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Conditions for leadership and quorum. A sidecar without peers cannot decide most of them.</summary>
internal static class QuorumConditions
{
    /// <summary>A newly elected leader may not respond for 10 s.</summary>
    public static readonly TimeSpan NewLeaderRespondsWithin = TimeSpan.FromSeconds(12);

    public static IEnumerable<Condition> Find(ClientAnalysis analysis)
    {
        var quorum = FindQuorumLost(analysis);
        var isLeaderless = IsLeaderless(analysis.Raft, quorum.Holds);
        return
        [
            FindBlind(analysis.Snapshot),
            quorum,
            ConditionKind.NoLeader.Decide(isLeaderless, () => DescribeNoLeader(analysis)),
            FindUnlistedLeader(analysis.Raft, hasLeader: isLeaderless is false && !quorum.Holds),
            .. FindNoQuorumMargin(analysis.Raft),
            FindTwoLeaders(analysis.Snapshot),
            FindDisagreement(analysis.Raft),
            FindVoterMismatch(analysis.Raft),
        ];
    }

    private static Condition FindBlind(ClusterSnapshot snapshot) =>
        ConditionKind.ClusterBlind.Decide(
            snapshot is { AreAllMembersDown: true, Settings.Role: LoneSidecar, LastVoters: not { Voters.Length: 1 } }
                ? null
                : snapshot.AreAllMembersDown,
            () =>
                [
                    snapshot.Members.All(member => member.Outcome == Outcome.Auth)
                        ? "Every member refuses the exporter's secret."
                        : "No member responds: all are down, or the exporter cannot reach them.",
                ]
        );

    private static Condition FindQuorumLost(ClientAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (snapshot.AreAllMembersDown || snapshot.LinearizableReadUp is true)
        {
            return snapshot.AreAllMembersDown ? ConditionKind.QuorumLost.Unknown : ConditionKind.QuorumLost.No;
        }

        var (following, voters) = CountVoters(analysis.Raft, NewLeaderRespondsWithin);
        // A member that rejects the secret is running, and can vote.
        following += snapshot.Members.Count(member =>
            member.Outcome == Outcome.Auth && snapshot.At - member.Since >= NewLeaderRespondsWithin
        );
        var majority = Leadership.MajorityOf(voters);
        if (snapshot.Settings.Role is not LoneSidecar && following < majority)
        {
            return ConditionKind.QuorumLost.Yes([
                $"{(following == 0 ? "None" : $"Only {following}")} of {voters} voters "
                    + $"{(following > 1 ? "answer" : "answers")}; {majority} are needed.",
                .. DescribeMissing(analysis.Raft, []),
                .. DescribeImpact(analysis),
            ]);
        }

        // Ignore a failed read until 10 s after the election: reads always fail while there is no leader.
        if (
            analysis is { Snapshot.LinearizableReadUp: false, Raft.Leader: { Up: true } leader }
            && !(snapshot.LinearizableReadAt - (leader.TermSince ?? leader.Since) < TimeSpan.FromSeconds(10))
        )
        {
            return ConditionKind.QuorumLost.Yes([
                $"{leader.Name} leads, and reads that need a quorum fail.",
                .. DescribeImpact(analysis),
            ]);
        }

        // If the exporter started while there was no leader, the list of voters is unknown.
        return snapshot.Settings.Role is LoneSidecar || following is null || snapshot.LastVoters is null
            ? ConditionKind.QuorumLost.Unknown
            : ConditionKind.QuorumLost.No;
    }

    private static bool? IsLeaderless(MemberAnalysis analysis, bool isQuorumLost) =>
        analysis switch
        {
            { Snapshot.AreAllMembersDown: true } => null,
            _ when analysis.Leader is { Up: true } || isQuorumLost => false,
            { ReportedLeader: null or 0 } => true,
            // The leader that the sidecar's member reports may be dead; only a quorum read proves otherwise.
            { Snapshot: { Settings.Role: LoneSidecar, LinearizableReadUp: var isUp } } => isUp is true ? false : null,
            _ when Leadership.FindMember(analysis.Snapshot, analysis.ReportedLeader.Value) is not null => true,
            // The members report a leader that this exporter does not poll, and that may be healthy.
            _ => CountVoters(analysis).Following is not null
                && (analysis.Snapshot.LinearizableReadUp is not true || analysis.FindUnlistedLeader() is null),
        };

    /// <summary>A sidecar's leader is usually elsewhere, with a sidecar of its own.</summary>
    private static Condition FindUnlistedLeader(MemberAnalysis analysis, bool hasLeader) =>
        hasLeader && analysis.Snapshot.Settings.Role is CentralExporter && analysis.FindUnlistedLeader() is { } leader
            ? ConditionKind.LeaderNotListed.Yes(
                $"The configuration lacks the leader, {leader}.",
                "Without it, hosts, disks and space are unknown."
            )
            : ConditionKind.LeaderNotListed.No;

    private static IEnumerable<Sentence> DescribeNoLeader(ClientAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var works =
            snapshot.LinearizableReadUp is true
            && analysis.Raft.ReportedLeader is not (null or 0)
            && (
                analysis.Raft.Leader is not { } silent
                || snapshot.LinearizableReadAt - silent.Since > NewLeaderRespondsWithin
            );
        return
        [
            .. snapshot.Members.Select(member =>
                member switch
                {
                    { Up: false } => Sentence.From(Messages.IsNotResponding(member.Name)),
                    { Reading.Raft.Leader: > 0 } => $"{member.Name} reports a leader that is not responding.",
                    _ => $"{member.Name} knows no leader.",
                }
            ),
            .. works
                ? ["Quorum reads still succeed: the leader works, but does not respond to this exporter."]
                : DescribeImpact(analysis),
        ];
    }

    /// <summary>Two voters have no fault tolerance. If only two members are configured, that counts as
    /// intended.</summary>
    private static IEnumerable<Condition> FindNoQuorumMargin(MemberAnalysis analysis)
    {
        var members = analysis.Members.Length;
        var (answering, voters) = CountVoters(analysis);
        // A member that was hung and then partitioned still reports the leader for some seconds.
        var inactive = analysis.Peers.Count(peer =>
            peer is { Active: false, IsVoter: true, Follows: true, LagEntries: > 0 }
        );
        // The leader also counts members that reject the exporter's secret, or are not polled here.
        var following = Math.Max((answering ?? 0) - inactive, QuorumRules.CountActiveVoters(analysis.Peers));
        var isKnown = analysis.Leader is { Up: true };
        var (isBare, areTwo) = (following == Leadership.MajorityOf(voters), following == 2 && voters == 2);
        var isReduced = areTwo && members > voters;
        return
        [
            ConditionKind.NoQuorumMargin.Decide(isKnown ? isBare && (following < voters || isReduced) : null, () =>
                isReduced
                    ? [$"Only two of {members} members vote, and both are needed.", "Add a voter."]
                    :
                    [
                        $"{following} of {voters} voters are in the quorum: no fault tolerance.",
                        .. DescribeMissing(analysis, analysis.Peers),
                    ]
            ),
            ConditionKind.TwoVoters.Decide(isKnown ? areTwo && !isReduced : null, () =>
                [
                    "Only two members vote, and both are needed: this is less reliable than a single member.",
                    "Add a third one.",
                ]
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
            snapshot.Settings.Role is LoneSidecar || snapshot.AreAllMembersDown ? null : rivals is not null,
            () =>
                [
                    $"{string.Join(" and ", rivals!.Select(member => member.Name))} lead in term {rivals!.Key}.",
                    "Raft allows one leader a term: their metadata may diverge.",
                ]
        );
    }

    private static Condition FindDisagreement(MemberAnalysis analysis)
    {
        var claims = analysis
            .Snapshot.Members.Where(member => Leadership.NamesCurrentLeader(analysis.Snapshot, member))
            .Select(member => $"{member.Name} names node {member.Reading!.Raft.Leader}");
        return ConditionKind.LeaderDisagreement.Decide(analysis.Leaders is { } leaders ? leaders > 1 : null, () =>
            [
                $"Members disagree on the leader in term {Leadership.HighestTerm(analysis.Snapshot)}.",
                $"{string.Join(", ", claims)}.",
            ]
        );
    }

    private static Condition FindVoterMismatch(MemberAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (snapshot.Settings.UnfoundMembers is not "" and var unfound)
        {
            return ConditionKind.VoterMismatch.Yes(
                $"The sidecar of {snapshot.OwnMember ?? snapshot.Members[0].Name} cannot reach {unfound} "
                    + "on its own member's port, so its view is incomplete.",
                "Open that port, list all members, or set discover_peers: false."
            );
        }

        if (
            !snapshot.AreAllMembersDown
            && UnlistedMembers.Find(snapshot) is [_, ..] unlisted
            && (snapshot.LastVoters is null || UnlistedMembers.MayHaveQuorum(snapshot))
        )
        {
            return ConditionKind.VoterMismatch.Yes(
                $"The configuration lacks {string.Join(", ", unlisted)}.",
                "Without all voters the quorum cannot be evaluated."
            );
        }
        if (snapshot.Settings.Role is LoneSidecar || snapshot.LastVoters is not { } list || snapshot.AreAllMembersDown)
        {
            return ConditionKind.VoterMismatch.Unknown;
        }

        // A member that is listed twice has a separate alert.
        var isListedTwice = snapshot.Members.Any(member =>
            MemberIdentity.FindSameMember(snapshot, member, member.Forwarded) is not null
        );
        var watched =
            snapshot.Members.Select(member => member.NodeId).OfType<ulong>().Distinct().Count()
            + snapshot.Members.Count(member => member.NodeId is null);
        var stranger = analysis.Members.FirstOrDefault(member =>
            member.Record is { Up: true, NodeId: { } node }
                ? !list.Voters.Contains(node) && !list.Learners.Contains(node)
                : member.IsRetired
        );
        var isCountWrong = watched != list.Voters.Length && watched != list.Voters.Length + list.Learners.Length;
        return ConditionKind.VoterMismatch.Decide(!isListedTwice && (stranger is not null || isCountWrong), () =>
            stranger is not null
                ? [$"{stranger.Name} is polled, but is no longer a member of this cluster."]
                :
                [
                    $"The leader lists {list.Voters.Length} voters, and {watched} members are polled.",
                    "Without all voters the quorum cannot be evaluated.",
                ]
        );
    }

    /// <summary>Counts the voters that respond and are not partitioned, and all voters. Until a leader has listed the
    /// voters, all configured members count as voters.</summary>
    private static (int? Following, int Voters) CountVoters(MemberAnalysis analysis, TimeSpan grace = default) =>
        analysis.Snapshot.LastVoters is { } list
            ? (QuorumRules.CountAnswering(analysis.Snapshot, analysis.Members, list, grace), list.Voters.Length)
            : (analysis.Members.Count(member => member.IsPresent), analysis.Members.Length);

    private static IEnumerable<string> DescribeImpact(ClientAnalysis analysis) =>
        analysis.ForAlerts.Reads is { Answer: not ClientCan.Yes }
            ? []
            : ["Reads work while the blobnodes keep running; writes stop within six minutes of the loss."];

    /// <param name="peers">The leader's peer list, used to name voters that this exporter does not poll.</param>
    private static IEnumerable<Sentence> DescribeMissing(MemberAnalysis analysis, ImmutableArray<PeerView> peers)
    {
        var down = analysis.Members.RemoveAll(member =>
            member.Record.Up
            || member.IsRetired
            || (member.Record.NodeId is { } node && analysis.Snapshot.LastVoters?.Voters.Contains(node) is false)
        );
        return
        [
            .. analysis
                .Members.Where(member => member.IsHung)
                .Select(member => Sentence.From(Messages.Hangs(member.Name))),
            .. down.Where(member => !member.IsHung)
                .Select(member => Sentence.From(Messages.IsNotResponding(member.Name))),
            // Name unpolled peers only if all down members have a known id: otherwise they may be the same nodes.
            .. peers
                .Where(peer =>
                    peer is { IsVoter: true, IsInContact: false, Member: null }
                    && down.All(member => member.Record.NodeId is not null)
                )
                .Select(peer => $"Node {peer.Row.Id} ({peer.Row.Host}) is not responding."),
            .. analysis
                .Members.Where(member => member is { Record.Up: true, IsPresent: false })
                .Select(member => $"{member.Name} is partitioned from the leader."),
        ];
    }
}
