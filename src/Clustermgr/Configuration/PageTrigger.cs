namespace Clustermgr.Configuration;

/// <summary>A reason to page, with its own delay. The names are the keys of paging.delays.</summary>
public enum PageTrigger
{
    ClusterBlind,
    QuorumLost,
    NoLeader,
    LeaderFlapping,
    MemberHangs,
    MemberIsolated,
    NoQuorumMargin,
    ApplyStalled,
    TwoLeadersInOneTerm,
    LeaderDisagreement,
    CanaryFails,
    RequestsFail,
    AccessDown,
    ClientsCannotWrite,
    ProxiesDown,
    NoAllocatableVolumes,
    ExpiredSurge,
    BrokenInTwoIdcs,
    VolumeAtRisk,
    DiskBroken,
    DiskHung,
    SchedulerLeaderDown,
    RepairOffWithBrokenDisks,
    RepairHasNoTarget,
}
