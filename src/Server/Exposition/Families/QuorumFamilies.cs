using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Client;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

internal static class QuorumFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Lines(
            "clustermgr_cluster_info",
            "",
            "Labels of the cluster from the configuration; the value is always 1.",
            "labels in the configuration. Absent if there are none.",
            (lines, analysis) =>
            {
                if (!analysis.Snapshot.Settings.Labels.IsEmpty)
                {
                    lines.AddInfo(analysis.Snapshot.Settings.Labels);
                }
            }
        ),
        PerCluster(
            "clustermgr_cluster_members",
            "Members in the leader's list, learners included.",
            Absent,
            analysis => analysis.Raft.MemberCount
        ),
        PerCluster(
            "clustermgr_cluster_voters",
            "Members in the leader's list that vote.",
            Absent,
            analysis => analysis.Raft.Voters
        ),
        PerCluster("clustermgr_cluster_quorum", "Majority of the voters.", Absent, analysis => analysis.Raft.Quorum),
        PerCluster(
            "clustermgr_cluster_quorum_margin",
            "Fault tolerance: voters that answer and are not partitioned, minus the majority.",
            $"Negative: no quorum. {AbsentWithoutMembers}",
            analysis => analysis.Raft.QuorumMargin
        ),
        PerCluster(
            "clustermgr_cluster_leaders",
            "Distinct leaders that members name in the highest term.",
            "0: none. 2 or more: raft is broken. Absent if the exporter polls only one member, and while no member "
                + "answers.",
            analysis => analysis.Raft.Leaders
        ),
        Lines(
            "clustermgr_leader_unlisted_info",
            "host",
            "The leader that the members name, if the exporter's configuration does not list it.",
            "leader_host. Absent if the leader is listed, if the exporter polls only one member, and while a listed "
                + "member has never answered.",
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
            "1 if a client that queries the member can write.",
            "0 if not: clustermgr_client_write_obstacle_info says why. The access service asks a random member every "
                + "3 s, and writes only if read_only is false and writable_space is above 0. Absent while the member "
                + "does not answer or reports no disk.",
            analysis => analysis.Snapshot.Members.Zip(analysis.Clients.WritesByMember),
            (lines, memberWrites) => lines.Add(memberWrites.Second?.CanWrite, memberWrites.First.Name)
        ),
        PerCluster(
            "clustermgr_cluster_can_write",
            "1 if clients can write to the cluster, 0 if not, 0.5 if intermittently, or not in every IDC.",
            "The canary's result, or else inferred from the members and the proxies. Absent while neither is "
                + "known, and if the exporter polls only one member.",
            analysis =>
                analysis.Snapshot.Settings.Sidecar
                    ? default
                    : analysis.Clients.Writes?.Answer switch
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
            "Why a client that queries the member cannot write.",
            "kind is no_quorum (no leader is elected), cut_off (the member is partitioned from the other "
                + "members), removed (the "
                + "leader does not list it), hosts (an IDC has fewer live hosts than a stripe needs), space (the disks "
                + "are full), read_only_disks (all are), volumes (none can be allocated, and disks have expired), "
                + "no_volume (there is none, or all are locked), or read_only. idc says where hosts or disks are "
                + "missing, a line for each. Absent while clients can write.",
            analysis => analysis.Snapshot.Members.Zip(analysis.Clients.WritesByMember),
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
            "1 if a majority of healthy, caught-up voters remains without the member.",
            "0 if not, or if no leader answers that could confirm it. Absent until a leader has listed the voters, "
                + "while it depends on a voter that never answered, and on a follower's sidecar that has not found "
                + "its peers.",
            analysis => analysis.Snapshot.Members.Zip(analysis.Raft.SafeToRestart),
            (lines, member) => lines.Add(member.Second, member.First.Name)
        ),
    ];

    private const string Absent =
        "Absent until a leader has listed the voters. A sidecar has it only while that member leads.";

    private const string AbsentWithoutMembers = Absent + " Also absent while no member answers.";
}
