namespace Clustermgr.Analysis.Incidents;

/// <summary>An action that an operator can take. The names are the values of the API field "deed".</summary>
public enum RemediationAction
{
    StopMember,
    StartMember,

    /// <summary>Check power and network of a member's unreachable host.</summary>
    PowerMember,

    /// <summary>Restore connectivity between a member and the other members.</summary>
    ConnectMember,

    /// <summary>Restore connectivity from the exporter to a member.</summary>
    ReachMember,

    /// <summary>Set readonly to false in a member's configuration file, and restart the member.</summary>
    OpenMember,

    ConnectExporter,

    GiveSecret,

    /// <summary>Check power and network of an IDC whose hosts are all unreachable.</summary>
    RestoreIdc,
    StartBlobnodes,
    StartProxy,
    StartScheduler,
    RestartScheduler,
    StartKafka,
    EnableSwitch,
    DisableSwitch,
    AddDisks,
    AddHost,
    FreeSpace,
    RestartAccess,

    Wait,

    /// <summary>Make read-only disks writable, so that a repair can move units to them.</summary>
    OpenDisks,
    FollowRepair,

    /// <summary>Mark all disks of a permanently lost host as broken.</summary>
    GiveUpHost,
    RestartBlobnode,
    RestartProxy,

    /// <summary>Check power and network of the unreachable host of a blobnode, proxy or scheduler.</summary>
    PowerHost,

    /// <summary>Check the firewall of a host that sends heartbeats but accepts no connections.</summary>
    ConnectHost,

    /// <summary>Check the connection to clustermgr from a running host whose heartbeats do not arrive.</summary>
    ConnectClustermgr,
    CheckLoad,
    MountDisks,

    /// <summary>Mark a lost or hung disk as broken.</summary>
    GiveUpDisk,

    /// <summary>No cause is known: follow the runbook.</summary>
    FindCause,

    /// <summary>Check the log of a process that keeps failing, or that registers but does not listen.</summary>
    CheckLog,

    /// <summary>Check the kernel log and SMART data of disks, which are given as host:port:path.</summary>
    CheckDevice,

    /// <summary>Check the disk controller of a host whose disks all have the same fault.</summary>
    CheckController,

    /// <summary>Make a disk read-only.</summary>
    CloseDisk,
    DropDisk,

    /// <summary>Watch a suspect disk until it works or counts as hung.</summary>
    WatchDisk,

    /// <summary>Find the disk that makes a blobnode fail shard requests.</summary>
    FindDisk,

    /// <summary>Restore connectivity from an access service to the blobnodes.</summary>
    ConnectAccess,

    /// <summary>Correct or complete the members in the exporter's configuration.</summary>
    ListMembers,

    /// <summary>Find out why no volume can be allocated.</summary>
    CheckVolumes,

    /// <summary>Change to a code mode that needs only the IDCs that are left.</summary>
    ChangeCodeMode,

    /// <summary>Restart a blobnode without a disk that clustermgr has refused.</summary>
    UnloadDisk,

    TransferLeadership,
}
