using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The metrics about the quorum, and about whether clients can write.</summary>
internal static class QuorumFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Lines(
            "clustermgr_cluster_info",
            "",
            "Labels of the cluster from the configuration.",
            "Absent unless you set clusters[].labels.",
            (lines, analysis) =>
            {
                if (!analysis.Snapshot.Settings.Labels.IsEmpty)
                {
                    lines.AddInfo(analysis.Snapshot.Settings.Labels);
                }
            }
        ),
        PerCluster("clustermgr_cluster_members", "Members in the leader's list, learners included.", Absent, analysis =>
            analysis.Raft.MemberCount
        ),
        PerCluster("clustermgr_cluster_voters", "Members in the leader's list that vote.", Absent, analysis =>
            analysis.Raft.Voters
        ),
        PerCluster("clustermgr_cluster_quorum", "Number of voters that make a majority.", Absent, analysis =>
            analysis.Raft.Quorum
        ),
        PerCluster(
            "clustermgr_cluster_quorum_margin",
            "Fault tolerance: how many more voters can fail before quorum is lost. Take the maximum of all sidecars.",
            "A voter counts as failed if it is unresponsive or partitioned. A negative value means that the quorum is "
                + "lost, or that this sidecar is partitioned. Absent until a leader has listed the voters, and while "
                + "no member answers.",
            analysis => analysis.AllMembers.Raft.QuorumMargin
        ),
        PerCluster(
            "clustermgr_cluster_leaders",
            "Number of different leaders that the members report for the newest term.",
            "0 means no leader. 2 or more means that raft is broken. Absent if the exporter polls only one member, "
                + "and while no member answers.",
            analysis => analysis.Raft.Leaders
        ),
        Lines(
            "clustermgr_leader_unlisted_info",
            "host",
            "Address of a leader that is missing from the exporter's configuration.",
            "leader_host. Absent if the configuration lists the leader, or lists only one member. Also absent until "
                + "every configured member has answered once.",
            (lines, analysis) =>
            {
                if (analysis.Raft.FindUnlistedLeader() is { } leader)
                {
                    lines.Add(true, leader);
                }
            }
        ),
        Each(
            "clustermgr_clients_can_write",
            "member",
            "1 if this member tells access services that the cluster is writable, 0 if not.",
            "If the value is 0, clustermgr_client_write_obstacle_info has the reason. Writable means that read_only "
                + "is false and writable_space is above 0. Absent while the member does not answer, and in a "
                + "cluster without disks.",
            analysis => analysis.Snapshot.Members.Zip(analysis.Clients.ShownByMember),
            (lines, memberWrites) => lines.Add(memberWrites.Second?.CanWrite, memberWrites.First.Name)
        ),
        PerCluster(
            "clustermgr_cluster_can_write",
            "1 if clients can write to the cluster, 0.5 if only some writes succeed, 0 if none do.",
            "It is also 0 while at least 90% of writes fail, measured over a minute. After repeated failures, the "
                + "value stays below 1 until two minutes pass without a failure. The value comes from the canary and "
                + "from the requests of real clients. If neither is configured, the value is inferred from the health "
                + "of members and proxies. Absent while the exporter cannot tell, for example in a sidecar that has "
                + "lost its network.",
            analysis =>
                !SeesClients(analysis.AllMembers.Snapshot)
                    ? default
                    : analysis.AllMembers.Clients.ForViews.Writes?.Answer switch
                    {
                        null => default(double?),
                        ClientCan.Yes => 1,
                        ClientCan.Sometimes => 0.5,
                        _ => 0,
                    }
        ),
        Each(
            "clustermgr_client_write_obstacle_info",
            "member kind idc",
            "Why this member tells access services that the cluster is not writable.",
            "`kind` is no_quorum (no leader is elected), cut_off (the member is partitioned from the other "
                + "members), `removed` (the leader does not list it), `hosts` (an IDC has fewer live hosts than a "
                + "volume needs), `space` (the disks are full), read_only_disks (all disks are read-only), "
                + "`volumes` (no volume can be allocated, and disks have expired), no_volume (all volumes are "
                + "locked, or none exists), `uncounted` (the member has started empty), or read_only. Each IDC that "
                + "lacks hosts or disks has its own series.",
            analysis => analysis.Snapshot.Members.Zip(analysis.Clients.ShownByMember),
            (lines, memberWrites) =>
            {
                if (memberWrites.Second is { CanWrite: false, Obstacle: { } obstacle, Idcs: var idcs })
                {
                    foreach (var idc in idcs.DefaultIfEmpty(""))
                    {
                        lines.Add(true, memberWrites.First.Name, LabelNames.ToLabel(obstacle), idc);
                    }
                }
            }
        ),
        Each(
            "clustermgr_member_safe_to_restart",
            "member",
            "1 if enough healthy, caught-up voters remain for a quorum while this member restarts.",
            "The value is 0 while no leader answers. Absent until a leader has listed the voters. Also absent if the "
                + "result depends on the health of a voter that the exporter has never reached.",
            analysis => analysis.Snapshot.Members.Zip(analysis.Raft.SafeToRestart),
            (lines, member) => lines.Add(member.Second, member.First.Name)
        ),
        Each(
            "clustermgr_other_member_safe_to_restart",
            "member",
            "Same as clustermgr_member_safe_to_restart, for a member whose sidecar is down.",
            "Absent while the member's own sidecar answers, and if the exporter is not a sidecar.",
            analysis =>
                analysis
                    .AllMembersIfMajority.Snapshot.Members.Zip(analysis.AllMembersIfMajority.Raft.SafeToRestart)
                    .Where(member => analysis.StandsInFor(member.First)),
            (lines, member) => lines.Add(member.Second, member.First.Name)
        ),
    ];

    private const string Absent =
        "Absent until a leader has listed the voters. A sidecar has this series only while its own "
        + "member is the leader.";

    /// <summary>A sidecar that reaches neither members nor blobnodes has lost its own network.</summary>
    private static bool SeesClients(ClusterSnapshot snapshot) =>
        snapshot.Settings.Role is not LoneSidecar
        && (!snapshot.IsCutOff || snapshot.Hosts.Reached.Any(place => place.Service == ServiceRecord.Blobnode));
}
