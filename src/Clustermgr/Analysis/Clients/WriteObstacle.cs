namespace Clustermgr.Analysis.Clients;

/// <summary>The reason why a client cannot write, most urgent first.</summary>
public enum WriteObstacle
{
    NoQuorum,

    /// <summary>A hung member blocks heartbeats, so clustermgr considers running hosts dead.</summary>
    Hangs,

    /// <summary>A member's host is unreachable. Heartbeats to that host block, so running hosts are considered
    /// dead.</summary>
    Vanished,

    /// <summary>A member is partitioned from the other members, and considers all disks expired.</summary>
    CutOff,

    /// <summary>A removed member is still running, receives no heartbeats, and considers all disks expired.</summary>
    Removed,

    /// <summary>An IDC has fewer live hosts than an erasure-coded stripe needs there.</summary>
    Hosts,

    /// <summary>All hosts are live again, but members refresh their space statistics only every five minutes.</summary>
    Returning,

    Space,

    ReadOnlyDisks,

    /// <summary>No volume can be allocated, and the volumes that the proxies hold have expired disks.</summary>
    Volumes,

    /// <summary>The cluster has no volumes, or all of them are locked.</summary>
    NoVolume,

    /// <summary>The proxies have run out of volumes of a code mode, and cannot allocate more.</summary>
    CodeModes,

    /// <summary>Canary writes fail, and no cause is known.</summary>
    Canary,

    /// <summary>Requests of real clients fail, or their access service is dead, and no other cause is known.</summary>
    Requests,

    /// <summary>All proxies of an IDC are offline, so clients in that IDC cannot write, and reads may fail.</summary>
    Proxies,

    /// <summary>An operator has set a member to read_only.</summary>
    ReadOnly,

    /// <summary>A member has started empty, and reports no space until it counts the disks.</summary>
    Uncounted,
}
