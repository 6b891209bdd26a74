using static Clustermgr.Analysis.ConditionKind;

namespace Clustermgr.Analysis;

/// <summary>What can be broken, in the order in which it is looked for: the first cause that explains a condition takes
/// it.</summary>
internal static class Causes
{
    private static readonly ImmutableArray<ConditionKind> OfClients =
        [ClientsCannotWrite, CanaryCannotWrite, ClientsCannotRead],
        OfRaft =

        [
            NoLeader,
            NoQuorumMargin,
            MemberDown,
            MemberIsolated,
            MemberForwarding,
            PeerLagging,
            PeerNotReplicating,
            PeerSnapshot,
            ApplyStalled,
            LeaderDisagreement,
            LeaderFlapping,
            TermChurn,
            MemberUnwatched,
        ],
        OfHosts =

        [
            DisksSilent,
            ExpiredSurge,
            BrokenInTwoIdcs,
            NoAllocatableVolumes,
            NoVolumes,
            WritableSpaceCritical,
            NoSpareHost,
            RepairReserveLow,
            RepairLacksHost,
            RepairHasNoTarget,
            IdcBottleneck,
            HostShortOfChunks,
            VolumeAtRisk,
            VolumeOneLossLeft,
        ],
        OfHeartbeats = [.. OfHosts, ServiceOffline],
        OfRepair = [DiskBroken, AnotherDiskBroken, BrokenInTwoIdcs, VolumeAtRisk, VolumeOneLossLeft];

    private const string ServicesStay = "restart a blobnode, proxy, scheduler or access service: none would start",
        ClientsWrite = "clients write again, and two members follow one leader";

    public static readonly ImmutableArray<Cause> All =
    [
        new(
            "exporter_cut_off",
            MemberCauses.FindCutOffExporter,
            [ClusterBlind, .. OfClients, .. OfRaft, .. OfHeartbeats]
        )
        {
            Harm = Harm.None,
            Whom = "The exporter is blind",
            OnlySeems = true,
            FixedWhen = "the clusters answer",
        },
        new("cluster_silent", MemberCauses.FindRejectedSecret, [ClusterBlind, MemberAuthRefused])
        {
            Harm = Harm.None,
            Whom = "Only monitoring is affected",
            FixedWhen = "members answer, and follow one leader",
        },
        new(
            "cluster_silent",
            MemberCauses.FindSilentCluster,
            [ClusterBlind, MemberAuthRefused, QuorumLost, .. OfClients, .. OfRaft, .. OfHeartbeats]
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
            [
                QuorumLost,
                MemberHangs,
                HeartbeatsWait,
                SchedulerLeaderDown,
                StaleData,
                .. OfClients,
                .. OfRaft,
                .. OfHeartbeats,
            ]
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
            [MemberHangs, HeartbeatsWait, ProxiesDown, .. OfClients, .. OfRaft, .. OfHeartbeats]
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
            [HeartbeatsWait, .. OfClients, .. OfRaft, .. OfHeartbeats]
        )
        {
            Harm = Harm.LessRedundancy,
            Obstacles = [WriteObstacle.Vanished, WriteObstacle.Canary],
            OnlySeems = true,
            Never = "restart a blobnode, or set a disk broken: they are back within 15 minutes by themselves",
            FixedWhen = ClientsWrite,
        },
        new("member_cut_off", MemberCauses.FindCutOff, [.. OfClients, .. OfRaft, .. OfHeartbeats])
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.CutOff, WriteObstacle.Canary],
            OnlySeems = true,
            Never = "restart another member, or a blobnode",
            FixedWhen = ClientsWrite,
        },
        new("member_removed", MemberCauses.FindRemoved, [VoterMismatch, .. OfClients, .. OfRaft])
        {
            Harm = Harm.ClientsSoon,
            Obstacles = [WriteObstacle.Removed, WriteObstacle.Canary],
            FixedWhen = "it does not answer any more; then take it out of all configurations",
        },
        new("member_read_only", MemberCauses.FindReadOnly, [ReadOnlyMember, .. OfClients])
        {
            Harm = Harm.None,
            Obstacles = [WriteObstacle.ReadOnly],
            FixedWhen = "no member is read-only",
        },
        new("hosts_return", StorageCauses.FindReturningHosts, [SchedulerLeaderDown, .. OfClients, .. OfHeartbeats])
        {
            Harm = Harm.LessRedundancy,
            Obstacles = [WriteObstacle.Returning, WriteObstacle.Hosts, WriteObstacle.Volumes],
            IsRecovery = true,
            OnlySeems = true,
            FixedWhen = "clients write again",
        },
        new("idc_down", StorageCauses.FindDeadIdcs, [ProxiesDown, SchedulerLeaderDown, .. OfClients, .. OfHeartbeats])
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
        new("proxies_down", StorageCauses.FindIdcsWithoutProxy, [ProxiesDown, ServiceOffline, .. OfClients])
        {
            Harm = Harm.SomeClients,
            Obstacles = [WriteObstacle.Proxies, WriteObstacle.Canary],
            FixedWhen = "a proxy there answers",
        },
        new("kafka_away", StorageCauses.FindKafkaAway, [DeletionsFail])
        {
            Harm = Harm.LessRedundancy,
            Never = "restart a proxy or a scheduler: none starts without Kafka",
            FixedWhen = "deletions work",
        },
        new("hosts_down", StorageCauses.FindSilentHosts, [.. OfClients, .. OfHosts])
        {
            Harm = Harm.LessRedundancy,
            Obstacles = [WriteObstacle.Hosts, WriteObstacle.Volumes, WriteObstacle.CodeModes, WriteObstacle.Canary],
            Never = "set a disk broken while its host can come back: that cannot be undone",
            FixedWhen = "they send heartbeats; clients write within 6 minutes",
        },
        new(
            "too_few_disks",
            RepairCauses.FindTooFewDisks,
            [NoSpareDisk, NoAllocatableVolumes, RepairStalled, RepairReserveLow, .. OfClients, .. OfRepair]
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
            [
                NoAllocatableVolumes,
                WritableSpaceCritical,
                WritableSpaceRunway,
                HostShortOfChunks,
                IdcBottleneck,
                RepairHasNoTarget,
                RepairLacksHost,
                RepairReserveLow,
                RepairStalled,
                NoSpareHost,
                .. OfClients,
                .. OfRepair,
            ]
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
            [RepairOffWithBrokenDisks, RepairStalled, TaskSwitchUnexpected, .. OfRepair]
        )
        {
            Harm = Harm.LessRedundancy,
            FixedWhen = "the disks are repaired",
        },
        new(
            "repair_without_target",
            RepairCauses.FindWithoutTarget,
            [RepairHasNoTarget, RepairLacksHost, RepairStalled, .. OfRepair]
        )
        {
            Harm = Harm.LessRedundancy,
            Never = "pull a disk that is broken or repairing",
            FixedWhen = "units leave the broken disks",
        },
        new(
            "scheduler_down",
            RepairCauses.FindDeadScheduler,
            [SchedulerLeaderDown, ServiceOffline, RepairStalled, DropStalled, .. OfRepair]
        )
        {
            Harm = Harm.LessRedundancy,
            FixedWhen = "the scheduler answers",
        },
        new("drop_without_target", RepairCauses.FindDropsWithoutTarget, [DropStalled])
        {
            Harm = Harm.ClientsSoon,
            Whom = "Volumes may get locked",
            FixedWhen = "disk_drop is enabled again, and units leave the disk",
        },
        new("drop_waiting", RepairCauses.FindWaitingDrops, [DropStalled])
        {
            Harm = Harm.None,
            Whom = "No client impact",
            Never = "pull a disk before it is empty",
            FixedWhen = "units leave the disk",
        },
        new("repair_stalled", RepairCauses.FindStalled, [RepairStalled, DropStalled, .. OfRepair])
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
        new("service_down", StorageCauses.FindOfflineServices, [ServiceOffline])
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
