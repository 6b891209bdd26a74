using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The metrics about the raft peers, as the leader sees them.</summary>
internal static class PeerFamilies
{
    private static readonly string[] States = ["probe", "replicate", "snapshot"];

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        PerPeer(
            "clustermgr_raft_peer_match_index",
            "Highest log index known to be stored by the peer.",
            "peers[].match.",
            peer => peer.Row.Match
        ),
        PerPeer("clustermgr_raft_peer_next_index", "Log index to be sent to the peer next.", "peers[].next.", peer =>
            peer.Row.Next
        ),
        PerPeer(
            "clustermgr_raft_peer_lag_entries",
            "Log entries that a follower lags behind: the leader's commit index minus the follower's match index.",
            "raft_status.commit, peers[].match. Absent for a peer that has not answered since the leader was elected.",
            peer => peer.LagEntries
        ),
        PerPeer(
            "clustermgr_raft_peer_active",
            "1 if the peer is active, 0 once the leader has reported it as inactive for 15 s.",
            "peers[].active. The exporter waits 15 s, because that field is often false for a moment. An inactive "
                + "peer may have no series in the exporter's first 15 s.",
            peer => peer.Active
        ),
        PerFollower(
            "clustermgr_raft_peer_paused",
            "1 while the leader has paused sending log entries to the peer.",
            "peers[].paused.",
            row => row.Paused
        ),
        PerPeer(
            "clustermgr_raft_peer_learner",
            "1 if the peer is a learner, which does not vote.",
            "peers[].is_learner.",
            peer => peer.Row.Learner
        ),
        PerFollower(
            "clustermgr_raft_peer_inflight_messages",
            "Messages sent to the peer and not yet acknowledged.",
            "peers[].inflight_count.",
            row => row.InflightMessages
        ),
        PerFollower(
            "clustermgr_raft_peer_inflight_full",
            "1 if the limit of unacknowledged messages is reached.",
            "peers[].is_inflight_full.",
            row => row.InflightFull
        ),
        PerFollower(
            "clustermgr_raft_peer_pending_snapshot_index",
            "Log index of the snapshot that is being sent to the peer.",
            "peers[].pending_snapshot. Absent outside a snapshot transfer.",
            row => row.PendingSnapshot is 0 ? null : row.PendingSnapshot
        ),
        Each(
            "clustermgr_raft_peer_state",
            "peer host state",
            "1 for the peer's current replication state, 0 for the other states.",
            $"peers[].state. The state `unknown` is left out while its value is 0. {NoLeaderNorOwnRow}",
            GetFollowers,
            (lines, row) =>
            {
                var state = LabelNames.ToLabel(row.State);
                foreach (var candidate in States.Contains(state) ? States : [.. States, state])
                {
                    lines.Add(candidate == state, $"{row.Id}", row.Host, candidate);
                }
            }
        ),
    ];

    private const string NoLeader = "Absent while no member answers as leader.";

    // On real clusters a healthy leader may report itself as inactive or in StateProbe.
    private const string NoLeaderNorOwnRow =
        "Absent while no member answers as leader. Absent for the leader, whose value is unreliable.";

    private static FamilyRenderer<ClusterAnalysis> PerPeer(
        string name,
        string help,
        string notes,
        Func<PeerView, SampleValue> value,
        string absent = NoLeader
    ) =>
        Each(
            name,
            "peer host",
            help,
            $"{notes} {absent}",
            analysis => analysis.Raft.Peers,
            (lines, peer) => lines.Add(value(peer), $"{peer.Row.Id}", peer.Row.Host)
        );

    private static FamilyRenderer<ClusterAnalysis> PerFollower(
        string name,
        string help,
        string notes,
        Func<PeerReading, SampleValue> value
    ) => PerPeer(name, help, notes, peer => peer.IsLeader ? default : value(peer.Row), NoLeaderNorOwnRow);

    private static IEnumerable<PeerReading> GetFollowers(ClusterAnalysis analysis) =>
        analysis.Raft.Peers.Where(peer => !peer.IsLeader).Select(peer => peer.Row);
}
