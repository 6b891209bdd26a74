using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using static Clustermgr.Analysis.Conditions.ConditionKind;

namespace Clustermgr.Analysis.Incidents;

/// <summary>All root causes, by priority: each condition is attributed to the first cause that explains it.</summary>
internal static class Causes
{
    private static readonly ImmutableArray<ConditionKind> OfClients =
        [ClientsCannotWrite, CanaryCannotWrite, ClientsCannotRead, WriteRequestsFail, ReadRequestsFail],
        OfWrites = [ClientsCannotWrite, CanaryCannotWrite, WriteRequestsFail],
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
            TermChurn,
        ],
        OfHosts =

        [
            BlobnodeDown,
            DisksSilent,
            NoAllocatableVolumes,
            NoIdleVolumes,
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
        // Conditions that clustermgr's statistics wrongly show while heartbeats of running hosts are lost.
        OfStatistics = [NoAllocatableVolumes, NoVolumes, WritableSpaceCritical],
        OfRepair = [DiskBroken, DiskRepairing, VolumeAtRisk, VolumeOneLossLeft];

    private static readonly ImmutableArray<WriteObstacle> Unexplained = [WriteObstacle.Canary, WriteObstacle.Requests];

    public static readonly ImmutableArray<CauseRow> All =
    [
        new(
            new("exporter_cut_off"),
            MemberCauses.FindPartitionedExporter,
            [ClusterBlind, .. OfClients, .. OfRaft, .. OfHosts, ServiceOffline]
        )
        {
            Page = PageKind.MonitoringBlind,
            Impact = Impact.None,
            ImpactText = Messages.TheExporterIsBlind,
            FixedWhen = Messages.FixedClustersAnswer,
        },
        new(Cause.MembersMisconfigured, SetupCauses.Find, [ClusterBlind, LeaderNotListed, VoterMismatch, MemberDown])
        {
            Page = PageKind.MonitoringBlind,
            Impact = Impact.None,
            ImpactText = Messages.CheckTheSetup,
            FixedWhen = Messages.FixedMembersAnswer,
        },
        new(new("cluster_silent"), MemberCauses.FindRejectedSecret, [ClusterBlind, NoLeader, MemberAuthRefused])
        {
            Page = PageKind.MonitoringBlind,
            Impact = Impact.None,
            ImpactText = Messages.OnlyMonitoringIsAffected,
            FixedWhen = Messages.FixedMembersAnswer,
        },
        new(
            new("cluster_silent"),
            MemberCauses.FindUnresponsiveCluster,
            [ClusterBlind, MemberAuthRefused, QuorumLost, .. OfClients, .. OfRaft, .. OfHosts, ServiceOffline]
        )
        {
            Page = PageKind.QuorumDown,
            Impact = Impact.ClientsSoon,
            ImpactText = Messages.WritesMayBeAtRisk,
            Obstacles = [WriteObstacle.NoQuorum, .. Unexplained],
            Never = Messages.NeverRestartServices,
            MayLackQuorum = true,
            FixedWhen = Messages.FixedMembersAnswer,
        },
        new(new("member_slow"), MemberCauses.FindSlow, [SlowProcess, NoLeader, MemberDown])
        {
            Page = PageKind.MemberFault,
            Impact = Impact.LessRedundancy,
            FixedWhen = Messages.FixedFast,
        },
        new(new("member_slow"), MemberCauses.FindStuck, [NoLeader, MemberDown, .. OfClients, .. OfStatistics])
        {
            Page = PageKind.MemberFault,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.Hangs, .. Unexplained],
            Never = Messages.NeverTouchHealthyBlobnodes,
            FixedWhen = Messages.FixedFast,
        },
        new(new("election"), MemberCauses.FindElection, OfRaft)
        {
            Page = PageKind.QuorumDown,
            Impact = Impact.None,
            Obstacles = [WriteObstacle.NoQuorum],
            Never = Messages.NeverRestartMember,
            FixedWhen = Messages.FixedLeaderElected,
        },
        new(
            new("quorum_lost"),
            MemberCauses.FindLostQuorum,
            [
                QuorumLost,
                MemberHangs,
                HeartbeatsWait,
                SchedulerLeaderDown,
                StaleData,
                .. OfClients,
                .. OfRaft,
                .. OfStatistics,
                VolumeAtRisk,
            ]
        )
        {
            Page = PageKind.QuorumDown,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.NoQuorum, WriteObstacle.CutOff, .. Unexplained],
            Never = Messages.NeverRestartServices,
            MayLackQuorum = true,
            FixedWhen = Messages.FixedQuorum,
        },
        new(
            new("member_hangs"),
            MemberCauses.FindHung,
            [MemberHangs, HeartbeatsWait, .. OfClients, .. OfRaft, .. OfStatistics]
        )
        {
            Page = PageKind.MemberFault,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.Hangs, .. Unexplained],
            Never = Messages.NeverTouchHealthyBlobnodes,
            FixedWhen = Messages.FixedWritesAndQuorum,
        },
        new(
            new("member_vanished"),
            analysis => MemberCauses.FindUnreachable(analysis, blocksHeartbeats: true),
            [HeartbeatsWait, .. OfClients, .. OfRaft, .. OfStatistics]
        )
        {
            Page = PageKind.MemberFault,
            Impact = Impact.LessRedundancy,
            Obstacles = [WriteObstacle.Vanished, .. Unexplained],
            Never = Messages.NeverTouchWaitingBlobnodes,
            FixedWhen = Messages.FixedWritesAndQuorum,
        },
        new(new("member_cut_off"), MemberCauses.FindPartitioned, [.. OfClients, .. OfRaft, .. OfStatistics])
        {
            Page = PageKind.MemberFault,
            IsLocal = true,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.CutOff, .. Unexplained],
            Never = Messages.NeverRestartMemberOrBlobnode,
            FixedWhen = Messages.FixedWritesAndQuorum,
        },
        new(new("member_removed"), MemberCauses.FindRemoved, [VoterMismatch, .. OfClients, .. OfRaft])
        {
            Page = PageKind.MemberFault,
            IsLocal = true,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.Removed, .. Unexplained],
            FixedWhen = Messages.FixedMemberStopped,
        },
        new(new("member_read_only"), MemberCauses.FindReadOnly, [ReadOnlyMember, .. OfClients])
        {
            Page = PageKind.MemberFault,
            IsLocal = true,
            Impact = Impact.None,
            Obstacles = [WriteObstacle.ReadOnly],
            FixedWhen = Messages.FixedNoneReadOnly,
        },
        new(new("member_uncounted"), MemberCauses.FindUncounted, [MemberUncounted, .. OfClients])
        {
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.Uncounted],
            FixedWhen = Messages.FixedMemberCounted,
        },
        new(Cause.HostsReturn, HostCauses.FindReturningHosts, [.. OfClients, .. OfStatistics])
        {
            Impact = Impact.LessRedundancy,
            Obstacles = [WriteObstacle.Returning, WriteObstacle.Hosts, WriteObstacle.Volumes],
            IsRecovery = true,
            FixedWhen = Messages.FixedWrites,
        },
        new(new(NoBlobnodeAnswers.Name), HostCauses.FindSilentBlobnodes, [NoBlobnodeAnswers])
        {
            Impact = Impact.ClientsSoon,
            FixedWhen = Messages.FixedHeartbeats,
        },
        new(
            new("idc_down"),
            HostCauses.FindDeadIdcs,
            [ProxiesDown, SchedulerLeaderDown, .. OfClients, .. OfHosts, ServiceOffline]
        )
        {
            Page = PageKind.HostsDown,
            Impact = Impact.LessRedundancy,
            Obstacles =
            [
                WriteObstacle.Hosts,
                WriteObstacle.Volumes,
                WriteObstacle.CodeModes,
                WriteObstacle.Proxies,
                .. Unexplained,
            ],
            Never = Messages.NeverSetBrokenEarly,
            FixedWhen = Messages.FixedIdcHeartbeats,
            IsProbed = true,
        },
        new(
            new("proxies_down"),
            HostCauses.FindIdcsWithoutProxy,
            [ProxiesDown, ServiceOffline, ConnectionsBlocked, .. OfClients]
        )
        {
            Page = PageKind.SomeClientsFail,
            IsLocal = true,
            Impact = Impact.SomeClients,
            Obstacles = [WriteObstacle.Proxies, .. Unexplained],
            FixedWhen = Messages.FixedProxyAnswers,
            IsProbed = true,
        },
        new(new("kafka_away"), StorageCauses.FindHungKafka, [DeletionsFail, .. OfClients])
        {
            Impact = Impact.SomeClients,
            Obstacles = Unexplained,
            Never = Messages.NeverRestartWithoutKafka,
            FixedWhen = Messages.FixedWritesAndReads,
        },
        new(new("kafka_away"), StorageCauses.FindKafkaAway, [DeletionsFail])
        {
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverRestartWithoutKafka,
            FixedWhen = Messages.FixedDeletions,
        },
        new(Cause.AccessFails, StorageCauses.FindUnresponsiveAccess, [AccessUnresponsive, .. OfClients])
        {
            Page = PageKind.SomeClientsFail,
            IsLocal = true,
            Impact = Impact.SomeClients,
            IsProbed = true,
            Obstacles = Unexplained,
            FixedWhen = Messages.FixedWritesAndReads,
        },
        new(new("connections_blocked"), HostCauses.FindBlockedHosts, [ConnectionsBlocked, .. OfClients])
        {
            Page = PageKind.HostsDown,
            Impact = Impact.LessRedundancy,
            Obstacles = Unexplained,
            FixedWhen = Messages.FixedWritesAndReads,
        },
        new(new("hosts_down"), HostCauses.FindFailedBlobnodes, [.. OfClients, .. OfHosts])
        {
            Page = PageKind.HostsDown,
            Impact = Impact.LessRedundancy,
            Obstacles = [WriteObstacle.Hosts, WriteObstacle.Volumes, WriteObstacle.CodeModes, .. Unexplained],
            Never = Messages.NeverSetBrokenEarly,
            FixedWhen = Messages.FixedHeartbeats,
            IsProbed = true,
        },
        new(new("disk_lost"), HostCauses.FindLostDisks, [.. OfClients, .. OfHosts])
        {
            Page = PageKind.HostsDown,
            Impact = Impact.LessRedundancy,
            Obstacles = [WriteObstacle.Hosts, WriteObstacle.Volumes],
            Never = Messages.NeverRestartWithDeadDisk,
            FixedWhen = Messages.FixedDiskLoaded,
        },
        new(
            new("disk_hung"),
            DiskCauses.FindHung,
            [DiskHung, DiskSuspect, NoAllocatableVolumes, VolumeAtRisk, VolumeOneLossLeft, .. OfClients]
        )
        {
            Page = PageKind.DiskHung,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.Volumes, WriteObstacle.NoVolume, WriteObstacle.CodeModes, .. Unexplained],
            Never = Messages.NeverRestartWithDeadDisk,
            FixedWhen = Messages.FixedDiskWorksOrBroken,
            IsProbed = true,
        },
        new(
            new("shards_fail"),
            analysis => DiskCauses.FindFailingShards(analysis.Storage.FailingShards),
            [ShardRequestsFail, .. OfClients]
        )
        {
            Page = PageKind.HostsDown,
            Impact = Impact.LessRedundancy,
            Obstacles = Unexplained,
            Never = Messages.NeverRestartWithDeadDisk,
            FixedWhen = Messages.FixedShards,
        },
        new(
            new("too_few_disks"),
            RepairCauses.FindTooFewDisks,
            [NoSpareDisk, NoAllocatableVolumes, RepairStalled, RepairReserveLow, .. OfWrites, .. OfRepair]
        )
        {
            Page = PageKind.OutOfSpace,
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.Hosts, WriteObstacle.Volumes, WriteObstacle.CodeModes, .. Unexplained],
            Never = Messages.NeverPullBrokenDisk,
            FixedWhen = Messages.FixedWrites,
        },
        new(
            new("disks_full"),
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
                .. OfWrites,
                .. OfRepair,
            ]
        )
        {
            Page = PageKind.OutOfSpace,
            Impact = Impact.ClientsSoon,
            Obstacles =
            [
                WriteObstacle.Space,
                WriteObstacle.Hosts,
                WriteObstacle.Volumes,
                WriteObstacle.CodeModes,
                .. Unexplained,
            ],
            FixedWhen = Messages.FixedWrites,
        },
        new(
            new("hosts_slow"),
            analysis => HostCauses.FindSlowHosts(analysis, serveClients: true),
            [SlowProcess, ClientsSlow, .. OfClients]
        )
        {
            Page = PageKind.HostsDown,
            Impact = Impact.LessRedundancy,
            Obstacles = Unexplained,
            FixedWhen = Messages.FixedFast,
        },
        new(
            new("disk_slow"),
            analysis => DiskCauses.FindSlow(analysis, slowsClients: true),
            [DiskSlow, ClientsSlow, .. OfClients]
        )
        {
            Impact = Impact.LessRedundancy,
            ImpactText = Messages.ClientsAreSlow,
            Obstacles = Unexplained,
            FixedWhen = Messages.FixedDiskDropped,
        },
        new(Cause.HostsReturn, StorageCauses.FindReturningVolumes, [NoAllocatableVolumes, .. OfWrites])
        {
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.NoVolume, WriteObstacle.CodeModes, .. Unexplained],
            IsRecovery = true,
            FixedWhen = Messages.FixedVolumes,
        },
        new(Cause.NoVolumes, StorageCauses.FindNoVolumes, [NoAllocatableVolumes, .. OfWrites])
        {
            Impact = Impact.SomeClients,
            Obstacles = Unexplained,
            FixedWhen = Messages.FixedWrites,
        },
        new(new(NoAllocatableVolumes.Name), StorageCauses.FindVolumesRunningOut, [NoAllocatableVolumes, .. OfWrites])
        {
            Impact = Impact.ClientsSoon,
            Obstacles = [WriteObstacle.NoVolume, WriteObstacle.CodeModes],
            FixedWhen = Messages.FixedVolumes,
        },
        new(Cause.Unknown, StorageCauses.FindUnexplained, OfClients)
        {
            Impact = Impact.SomeClients,
            Obstacles = Unexplained,
            FixedWhen = Messages.FixedWritesAndReads,
        },
        new(
            new("repair_off"),
            RepairCauses.FindSwitchedOff,
            [RepairOffWithBrokenDisks, RepairStalled, TaskSwitchUnexpected, .. OfRepair]
        )
        {
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverPullBeforeRepaired,
            FixedWhen = Messages.FixedDisksRepaired,
        },
        new(
            new("repair_without_target"),
            RepairCauses.FindWithoutTarget,
            [RepairHasNoTarget, RepairLacksHost, RepairStalled, .. OfRepair]
        )
        {
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverPullBrokenDisk,
            FixedWhen = Messages.FixedRepairMoves,
        },
        new(
            new("scheduler_down"),
            RepairCauses.FindDeadScheduler,
            [SchedulerLeaderDown, ServiceOffline, RepairStalled, DropStalled, .. OfRepair]
        )
        {
            Impact = Impact.LessRedundancy,
            FixedWhen = Messages.FixedSchedulerAnswers,
        },
        new(new("drop_without_target"), RepairCauses.FindDropsWithoutTarget, [DropStalled])
        {
            Impact = Impact.ClientsSoon,
            ImpactText = Messages.VolumesMayGetLocked,
            FixedWhen = Messages.FixedDropMoves,
        },
        new(new("drop_waiting"), RepairCauses.FindWaitingDrops, [DropStalled])
        {
            Impact = Impact.None,
            ImpactText = Messages.NoClientImpact,
            Never = Messages.NeverPullBeforeEmpty,
            FixedWhen = Messages.FixedUnitsMove,
        },
        new(new("repair_stalled"), RepairCauses.FindStalled, [RepairStalled, DropStalled, .. OfRepair])
        {
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverPullBrokenDisk,
            FixedWhen = Messages.FixedUnitsMove,
        },
        new(new("disks_broken"), DiskCauses.FindFailed, [DiskHung, .. OfRepair])
        {
            Page = PageKind.DiskBroken,
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverPullBeforeRepaired,
            FixedWhen = Messages.FixedDisksRepaired,
        },
        new(new("disk_corrupt"), DiskCauses.FindCorrupt, [DiskCorrupt, VolumeAtRisk, VolumeOneLossLeft])
        {
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverPullBeforeEmpty,
            FixedWhen = Messages.FixedDiskDropped,
        },
        new(new("disk_slow"), analysis => DiskCauses.FindSlow(analysis, slowsClients: false), [DiskSlow])
        {
            Impact = Impact.None,
            FixedWhen = Messages.FixedDiskDropped,
        },
        new(new("hosts_slow"), analysis => HostCauses.FindSlowHosts(analysis, serveClients: false), [SlowProcess])
        {
            Impact = Impact.None,
            FixedWhen = Messages.FixedFast,
        },
        new(new("service_down"), HostCauses.FindOfflineServices, [ServiceOffline])
        {
            Impact = Impact.LessRedundancy,
            FixedWhen = Messages.FixedLive,
        },
        new(new("member_vanished"), analysis => MemberCauses.FindUnreachable(analysis, blocksHeartbeats: false), OfRaft)
        {
            Page = PageKind.MemberFault,
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverRestartAnotherMember,
            FixedWhen = Messages.FixedMemberFollows,
        },
        new(new("member_down"), MemberCauses.FindDown, OfRaft)
        {
            Page = PageKind.MemberFault,
            Impact = Impact.LessRedundancy,
            Never = Messages.NeverRestartAnotherMember,
            FixedWhen = Messages.FixedMemberFollows,
        },
    ];

    public static readonly ILookup<Cause, CauseRow> RowsByCause = All.ToLookup(row => row.Cause);
}
