using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Admin;

public static class PeerLookup
{
    public static PeerView? Find(ClusterAnalysis analysis, ulong id) =>
        analysis.Raft.Peers.FirstOrDefault(peer => peer.Row.Id == id);

    public static string Describe(ClusterAnalysis analysis, ulong id) =>
        (Leadership.FindMember(analysis.Snapshot, id)?.Name ?? Find(analysis, id)?.Row.Host) is { Length: > 0 } name
            ? $"node {id} ({name})"
            : $"node {id}";

    public static string FormatIds(ClusterAnalysis analysis) =>
        string.Join(", ", analysis.Raft.Peers.Select(peer => peer.Row.Id.ToString(CultureInfo.InvariantCulture)));

    public static List<PeerView> GetVoters(ClusterAnalysis analysis) =>
        [.. analysis.Raft.Peers.Where(peer => peer.IsVoter)];

    /// <summary>Counts the healthy voters. Uses the leader's raw active flag, because one poll cannot smooth
    /// it.</summary>
    public static int CountHealthy(ClusterAnalysis analysis, IEnumerable<PeerView> voters) =>
        QuorumRules.CountHealthy(analysis.Snapshot, [.. voters.Where(voter => voter.IsInContact)]).Sure;

    public static string Summarize(ClusterAnalysis analysis)
    {
        var leader = analysis.Raft.Leader is { Up: true, Reading.Raft: var raft }
            ? $"{Describe(analysis, raft.NodeId)} leads in term {raft.Term}"
            : "the leader is not known here";
        if (analysis.Raft.Voters is not { } voters)
        {
            return leader;
        }
        var learners = analysis.Raft.MemberCount - voters;
        var others = learners > 0 ? $" and {Pluralizer.Count(learners.Value, "learner")}" : "";
        return $"{leader}; {Pluralizer.Count(voters, "voter")}{others}, quorum {analysis.Raft.Quorum}";
    }
}
