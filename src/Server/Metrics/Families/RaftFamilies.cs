using Clustermgr.Analysis;
using Clustermgr.Formatting;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>Metrics from the fields raft_status and read_only of each member's own /stat response.</summary>
internal static class RaftFamilies
{
    private static readonly string[] States = ["leader", "follower"];

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        EachStat(
            "clustermgr_raft_state",
            "member state",
            "1 for the member's current raft state, 0 for the other states.",
            "raft_status.raft_state. The states `candidate`, pre_candidate and `unknown` are left out while "
                + "their value is 0.",
            (lines, member, stat) =>
            {
                var state = LabelNames.ToLabel(stat.Raft.State);
                foreach (var candidate in States.Contains(state) ? States : [.. States, state])
                {
                    lines.Add(candidate == state, member, candidate);
                }
            }
        ),
        PerStat(
            "clustermgr_raft_has_leader",
            "1 if the member reports a leader. After the leader dies, this stays 1 for 10 to 20 s.",
            "raft_status.leader is not 0.",
            stat => stat.Raft.Leader != 0
        ),
        PerStat(
            "clustermgr_raft_leader_node_id",
            "Node id of the leader that the member reports, 0 for none.",
            "raft_status.leader.",
            stat => stat.Raft.Leader
        ),
        PerStat(
            "clustermgr_raft_vote_node_id",
            "Node id that the member voted for in this term, 0 for none.",
            "raft_status.vote.",
            stat => stat.Raft.Vote
        ),
        PerStat(
            "clustermgr_raft_transferee_node_id",
            "Node id that leadership is being transferred to, 0 for none.",
            "raft_status.transferee.",
            stat => stat.Raft.Transferee
        ),
        PerStat("clustermgr_raft_term", "Raft term. It increases with each election.", "raft_status.term.", stat =>
            stat.Raft.Term
        ),
        PerStat(
            "clustermgr_raft_commit_index",
            "Highest log index known to be committed.",
            "raft_status.commit.",
            stat => stat.Raft.Commit
        ),
        PerStat(
            "clustermgr_raft_applied_index",
            "Highest log index that the state machine has applied.",
            "raft_status.applied.",
            stat => stat.Raft.Applied
        ),
        PerStat(
            "clustermgr_raft_storage_applied_index",
            "Highest log index that raft has handed to clustermgr to apply.",
            "raft_status.raft_applied.",
            stat => stat.Raft.RaftApplied
        ),
        PerStat(
            "clustermgr_raft_applying_batches",
            "Batches of log entries that wait to be applied, at most 128.",
            "raft_status.applying_length. Needs CubeFS v3.3 or later.",
            stat => stat.Raft.ApplyingLength
        ),
        PerMember(
            "clustermgr_raft_leader_changes_total",
            "Changes of leader that this member has reported since the exporter started.",
            "Always present.",
            member => member.LeaderChanges
        ),
        PerStat(
            "clustermgr_read_only",
            "1 if the member's own configuration makes it read-only. Each member has its own setting.",
            "read_only.",
            stat => stat.ReadOnly
        ),
    ];
}
