using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Admin;

/// <summary>Refuses a write unless the members have a quorum, a leader with a peer list, and form one
/// cluster.</summary>
public static class QuorumGuard
{
    private const string TwoClustersHint = "they belong to two clusters; name members of one only";

    private const string ElectionHint = $"an election may be in progress, so try again in 20 s, or {TwoClustersHint}";

    /// <summary>Returns null if the linearizable read succeeded, which proves a quorum; otherwise an
    /// objection.</summary>
    public static Objection? Check(Answer<SwitchReading> probe) =>
        probe.Outcome switch
        {
            Outcome.Ok => null,
            Outcome.NoLeader or Outcome.ReadIndex or Outcome.Timeout => new Objection(
                $"without a quorum nothing can be stored, and a linearizable read just failed "
                    + $"({probe.Detail}); restore the failed members first"
            ),
            _ => new Objection($"it is unknown whether there is a quorum ({probe.Detail})"),
        };

    /// <summary>Returns null if the last refresh allows writes and found the leader's peer list.</summary>
    public static Objection? CheckPeerList(ClusterView view) =>
        view.WriteRefusal is { } refusal ? new Objection(refusal) : CheckPeerList(view.Analysis);

    /// <summary>Returns null if the leader responded with its peer list; otherwise an objection.</summary>
    public static Objection? CheckPeerList(ClusterAnalysis analysis)
    {
        if (analysis is { Raft.Leader.Up: true, Raft.Peers.IsEmpty: false })
        {
            return null;
        }
        if (analysis.Raft.ReportedLeader is 0)
        {
            return new Objection("no leader is known; wait until one is elected, 10 to 20 s after a loss");
        }
        var named = analysis
            .Snapshot.Members.FirstOrDefault(member => Leadership.NamesCurrentLeader(analysis.Snapshot, member))
            ?.Reading?.LeaderHost;
        return new Objection(
            "only the leader's own list shows the members, and "
                + (string.IsNullOrEmpty(named) ? "no member answers as leader" : $"the leader {named} does not answer")
        );
    }

    /// <summary>Returns an error if the configured members appear to belong to different clusters, or null. A write
    /// could otherwise reach the wrong cluster.</summary>
    public static string? DetectTwoClusters(ClusterAnalysis analysis) =>
        FindConflictingPeers(analysis)
        ?? FindConflictingCommits(analysis.Snapshot)
        ?? DescribeForeignFollower(analysis);

    /// <summary>Returns an error if two members list the same node ID with different addresses, or null.</summary>
    private static string? FindConflictingPeers(ClusterAnalysis analysis)
    {
        var hosts = new Dictionary<ulong, (string Host, string Member)>();
        foreach (var member in analysis.Snapshot.Members.Where(member => member.Up))
        {
            foreach (var peer in member.Reading!.Raft.Peers)
            {
                if (hosts.TryAdd(peer.Id, (peer.Host, member.Name)) || hosts[peer.Id].Host == peer.Host)
                {
                    continue;
                }
                return $"{hosts[peer.Id].Member} lists node {peer.Id} at {hosts[peer.Id].Host}, {member.Name} at "
                    + $"{peer.Host}: {TwoClustersHint}";
            }
        }
        return null;
    }

    /// <summary>Returns an error if a member's commit index contradicts the leader's, or null. Two clusters can have
    /// the same leader ID and term by chance, but not the same commits.</summary>
    private static string? FindConflictingCommits(ClusterSnapshot snapshot) =>
        snapshot.Commits.FirstOrDefault(pair => pair.Value.ContradictsSince is not null)
            is { Key: { Leader: { } leader, Member: var member } }
            ? $"{member} has another address for its leader than {leader}, and other metadata: {TwoClustersHint}"
            : null;

    /// <summary>Returns an error if a member follows a different leader than the responding one, or null. A removed
    /// member that still runs, or a learner that missed an election, follows its old leader forever; this is accepted
    /// if another follower is in the leader's list. Leader addresses are not compared, because each member reads them
    /// from its own configuration.</summary>
    private static string? DescribeForeignFollower(ClusterAnalysis analysis)
    {
        var followers = analysis
            .Snapshot.Members.Where(member => member is { Up: true, Reading.Raft.Leader: not 0 })
            .OrderBy(member => member.Reading!.Raft.Term)
            .ToList();
        if (analysis.Raft.Leader is not { Up: true, Reading.Raft: { Peers.Length: > 0 } leads } leader)
        {
            return followers is [var oldest, .., var newest] && GetTerm(oldest) < GetTerm(newest)
                ? $"{Follows(oldest)} in term {GetTerm(oldest)}, and {Follows(newest)} in term {GetTerm(newest)}: "
                    + ElectionHint
                : null;
        }
        followers.RemoveAll(member => member.Reading!.Raft.State != RaftState.Follower);
        var at = $"{leader.Name} (node {leads.NodeId}) leads in term {leads.Term}";
        var listed = leads.Peers.ToDictionary(peer => peer.Id, peer => peer.Learner is true);
        if (
            followers.Find(member => GetTerm(member) == leads.Term && member.Reading!.Raft.Leader != leads.NodeId) is
            { } rival
        )
        {
            return $"{Follows(rival)} in the same term, and {at}: {TwoClustersHint}";
        }
        if (
            followers.Find(member =>
                GetTerm(member) < leads.Term && listed.GetValueOrDefault(member.Reading!.Raft.NodeId, true) is false
            ) is
            { } behind
        )
        {
            return $"{Follows(behind)} in term {GetTerm(behind)}, and {at}: {ElectionHint}";
        }
        return
            followers is [var first, ..] && !followers.Exists(member => listed.ContainsKey(member.Reading!.Raft.NodeId))
            ? $"{Follows(first)}, and {at} without it among its peers: it was removed, or {TwoClustersHint}"
            : null;

        static ulong GetTerm(MemberRecord member) => member.Reading!.Raft.Term;

        static string Follows(MemberRecord member) =>
            $"{member.Name} (node {member.Reading!.Raft.NodeId}) follows node {member.Reading.Raft.Leader}";
    }
}
