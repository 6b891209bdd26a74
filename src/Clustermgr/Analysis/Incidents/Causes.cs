namespace Clustermgr.Analysis;

/// <summary>What can be broken, in the order in which it is looked for: the first cause that explains a condition takes
/// it.</summary>
internal static class Causes
{
    private const string OfClients = "clients_cannot_write canary_cannot_write clients_cannot_read",
        OfRaft =
            "no_leader no_quorum_margin member_down member_isolated member_forwarding peer_lagging peer_not_replicating "
            + "peer_snapshot apply_stalled leader_disagreement leader_flapping term_churn member_unwatched",
        OfHosts =
            "disks_silent expired_surge broken_in_two_idcs no_allocatable_volumes no_volumes writable_space_critical "
            + "no_spare_host repair_reserve_low repair_lacks_host repair_has_no_target idc_bottleneck "
            + "host_short_of_chunks volume_at_risk volume_one_loss_left",
        OfHeartbeats = $"{OfHosts} service_offline",
        OfRepair = "disk_broken another_disk_broken broken_in_two_idcs volume_at_risk volume_one_loss_left";

    private const string ServicesStay = "restart a blobnode, proxy, scheduler or access service: none would start",
        ClientsWrite = "clients write again, and two members follow one leader";

    public static readonly ImmutableArray<Cause> All =
    [
        new("exporter_cut_off", MemberCauses.FindCutOffExporter, "cluster_blind", OfClients, OfRaft, OfHeartbeats)
        {
            Harm = Harm.None,
            Whom = "The exporter is blind",
            OnlySeems = true,
            FixedWhen = "the clusters answer",
        },
        new("cluster_silent", MemberCauses.FindRejectedSecret, "cluster_blind member_auth_refused")
        {
            Harm = Harm.None,
            Whom = "Only monitoring is affected",
            FixedWhen = "members answer, and follow one leader",
        },
        new(
            "cluster_silent",
            MemberCauses.FindSilentCluster,
            "cluster_blind member_auth_refused quorum_lost",
            OfClients,
            OfRaft,
            OfHeartbeats
        )
        {
            Harm = Harm.ClientsSoon,
            Whom = "Writes may fail soon",
            Obstacles = [WriteObstacle.NoQuorum, WriteObstacle.Canary],
            Never = ServicesStay,
            FixedWhen = "members answer, and follow one leader",
        },
        new("election", MemberCauses.FindElection, OfRaft)
        {
            Harm = Harm.None,
            Obstacles = [WriteObstacle.NoQuorum],
            Never = "restart a member meanwhile",
            FixedWhen = "a member leads",
        },
        new(
            "quorum_lost",
            MemberCauses.FindLostQuorum,
            "quorum_lost member_hangs heartbeats_wait scheduler_leader_down stale_data",
            OfClients,
            OfRaft,
            OfHeartbeats
        )
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.NoQuorum, WriteObstacle.CutOff, WriteObstacle.Canary],
            Never = ServicesStay,
            FixedWhen = "a majority of the members follows one leader",
        },
        new(
            "member_hangs",
            MemberCauses.FindHanging,
            "member_hangs heartbeats_wait proxies_down",
            OfClients,
            OfRaft,
            OfHeartbeats
        )
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.Hangs, WriteObstacle.Canary],
            OnlySeems = true,
            Never = "restart a blobnode, or set a disk broken: they are well",
            FixedWhen = ClientsWrite,
        },
        new(
            "member_vanished",
            analysis => MemberCauses.FindVanished(analysis, blocksHeartbeats: true),
            "heartbeats_wait",
            OfClients,
            OfRaft,
            OfHeartbeats
        )
        {
            Harm = Harm.LessRedundancy,
            Obstacles = [WriteObstacle.Vanished, WriteObstacle.Canary],
            OnlySeems = true,
            Never = "restart a blobnode, or set a disk broken: they are back within 15 minutes by themselves",
            FixedWhen = ClientsWrite,
        },
        new("member_cut_off", MemberCauses.FindCutOff, OfClients, OfRaft, OfHeartbeats)
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.CutOff, WriteObstacle.Canary],
            OnlySeems = true,
            Never = "restart another member, or a blobnode",
            FixedWhen = ClientsWrite,
        },
        new("member_removed", MemberCauses.FindRemoved, "voter_mismatch", OfClients, OfRaft)
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.Removed, WriteObstacle.Canary],
            FixedWhen = "it does not answer any more; then take it out of all configurations",
        },
        new("member_read_only", MemberCauses.FindReadOnly, "read_only_member", OfClients)
        {
            Harm = Harm.None,
            Obstacles = [WriteObstacle.ReadOnly],
            FixedWhen = "no member is read-only",
        },
        new("hosts_return", StorageCauses.FindReturningHosts, "scheduler_leader_down", OfClients, OfHeartbeats)
        {
            Harm = Harm.LessRedundancy,
            Obstacles = [WriteObstacle.Returning, WriteObstacle.Hosts, WriteObstacle.Volumes],
            OnlySeems = true,
            FixedWhen = "clients write again",
        },
        new("idc_down", StorageCauses.FindDeadIdcs, "proxies_down scheduler_leader_down", OfClients, OfHeartbeats)
        {
            Harm = Harm.LessRedundancy,
            Obstacles =
            [
                WriteObstacle.Hosts,
                WriteObstacle.Volumes,
                WriteObstacle.CodeModes,
                WriteObstacle.Proxies,
                WriteObstacle.Canary,
            ],
            Never = "set a disk broken while its host can come back: that cannot be undone",
            FixedWhen = "its hosts send heartbeats; clients write within 6 minutes",
        },
        new("proxies_down", StorageCauses.FindIdcsWithoutProxy, "proxies_down service_offline", OfClients)
        {
            Harm = Harm.SomeClients,
            Obstacles = [WriteObstacle.Proxies, WriteObstacle.Canary],
            FixedWhen = "a proxy there answers",
        },
        new("kafka_away", StorageCauses.FindKafkaAway, "deletions_fail")
        {
            Harm = Harm.LessRedundancy,
            Never = "restart a proxy or a scheduler: none starts without Kafka",
            FixedWhen = "deletions work",
        },
        new("hosts_down", StorageCauses.FindSilentHosts, OfClients, OfHosts)
        {
            Harm = Harm.LessRedundancy,
            Obstacles = [WriteObstacle.Hosts, WriteObstacle.Volumes, WriteObstacle.CodeModes, WriteObstacle.Canary],
            Never = "set a disk broken while its host can come back: that cannot be undone",
            FixedWhen = "they send heartbeats; clients write within 6 minutes",
        },
        new(
            "too_few_disks",
            RepairCauses.FindTooFewDisks,
            "no_spare_disk no_allocatable_volumes repair_stalled repair_reserve_low",
            OfClients,
            OfRepair
        )
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.Hosts, WriteObstacle.Volumes, WriteObstacle.CodeModes, WriteObstacle.Canary],
            Never = "pull a disk that is broken or repairing",
            FixedWhen = "clients write again",
        },
        new(
            "disks_full",
            StorageCauses.FindFullDisks,
            "no_allocatable_volumes writable_space_critical writable_space_runway host_short_of_chunks idc_bottleneck "
                + "repair_has_no_target repair_lacks_host repair_reserve_low repair_stalled no_spare_host",
            OfClients,
            OfRepair
        )
        {
            Harm = Harm.ClientsSoon,
            Obstacles =
            [
                WriteObstacle.Space,
                WriteObstacle.Hosts,
                WriteObstacle.Volumes,
                WriteObstacle.CodeModes,
                WriteObstacle.Canary,
            ],
            FixedWhen = "clients write again",
        },
        new("access_fails", StorageCauses.FindFailingAccess, OfClients)
        {
            Harm = Harm.SomeClients,
            Obstacles = [WriteObstacle.Canary],
            FixedWhen = "four writes and reads in a row work",
        },
        new(
            "repair_off",
            RepairCauses.FindSwitchedOff,
            "repair_off_with_broken_disks repair_stalled task_switch_unexpected",
            OfRepair
        )
        {
            Harm = Harm.LessRedundancy,
            FixedWhen = "the disks are repaired",
        },
        new(
            "repair_without_target",
            RepairCauses.FindWithoutTarget,
            "repair_has_no_target repair_lacks_host repair_stalled",
            OfRepair
        )
        {
            Harm = Harm.LessRedundancy,
            Never = "pull a disk that is broken or repairing",
            FixedWhen = "units leave the broken disks",
        },
        new(
            "scheduler_down",
            RepairCauses.FindDeadScheduler,
            "scheduler_leader_down service_offline repair_stalled drop_stalled",
            OfRepair
        )
        {
            Harm = Harm.LessRedundancy,
            FixedWhen = "the scheduler answers",
        },
        new("drop_without_target", RepairCauses.FindDropsWithoutTarget, "drop_stalled")
        {
            Harm = Harm.ClientsSoon,
            Whom = "Volumes may get locked",
            FixedWhen = "disk_drop is enabled again, and units leave the disk",
        },
        new("drop_waiting", RepairCauses.FindWaitingDrops, "drop_stalled")
        {
            Harm = Harm.None,
            Whom = "No client impact",
            Never = "pull a disk before it is empty",
            FixedWhen = "units leave the disk",
        },
        new("repair_stalled", RepairCauses.FindStalled, "repair_stalled drop_stalled", OfRepair)
        {
            Harm = Harm.LessRedundancy,
            Never = "pull a disk that is broken or repairing",
            FixedWhen = "units leave the disk",
        },
        new("disks_broken", RepairCauses.FindBroken, OfRepair)
        {
            Harm = Harm.LessRedundancy,
            Never = "pull a disk before its repair has ended",
            FixedWhen = "they are repaired",
        },
        new("service_down", StorageCauses.FindOfflineServices, "service_offline")
        {
            Harm = Harm.LessRedundancy,
            FixedWhen = "it is live",
        },
        new("member_vanished", analysis => MemberCauses.FindVanished(analysis, blocksHeartbeats: false), OfRaft)
        {
            Harm = Harm.LessRedundancy,
            Never = "restart another member meanwhile",
            FixedWhen = "it answers, and follows the leader",
        },
        new("member_down", MemberCauses.FindDown, OfRaft)
        {
            Harm = Harm.LessRedundancy,
            Never = "restart another member meanwhile",
            FixedWhen = "it answers, and follows the leader",
        },
    ];
}
