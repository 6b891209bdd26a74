namespace Clustermgr.Configuration;

/// <summary>An area that needs its own kind of work, worst first. Each is an alert of the rules.</summary>
public enum PageKind
{
    DataAtRisk,
    QuorumDown,
    AllClientsFail,
    SomeClientsFail,
    MemberFault,
    HostsDown,
    OutOfSpace,
    DiskHung,
    DiskBroken,
    RepairBlocked,
    MonitoringBlind,
}
