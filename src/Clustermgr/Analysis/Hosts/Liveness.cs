namespace Clustermgr.Analysis.Hosts;

/// <summary>The state of a blobnode, proxy or scheduler, from its heartbeat and its probes.</summary>
public enum Liveness
{
    /// <summary>The heartbeat is live, and no probe contradicts it.</summary>
    Healthy,

    /// <summary>The process responds. Its heartbeat is expired due to a faulty member or an outdated listing.</summary>
    Running,

    /// <summary>The process responds, but its heartbeat stays expired although no member is faulty.</summary>
    Disconnected,

    /// <summary>The process refuses connections.</summary>
    Down,

    /// <summary>The process accepts connections but does not respond.</summary>
    Hung,

    /// <summary>The host is unreachable, and its heartbeat has expired or is about to expire.</summary>
    HostDown,

    /// <summary>The heartbeat is live, but the process accepts no connections.</summary>
    NotAccepting,

    /// <summary>The blobnode responds, but has not loaded a disk that clustermgr lists as normal.</summary>
    DiskLost,

    /// <summary>The process repeatedly takes over a second to respond.</summary>
    Slow,

    /// <summary>The heartbeat has expired, and probes cannot confirm the failure. The process counts as down.</summary>
    Unverified,

    /// <summary>Neither the heartbeat nor the probes can be trusted at the moment.</summary>
    Unknown,

    /// <summary>An address that stays registered without a disk in use: its disks are broken, repaired or dropped, or
    /// its blobnode has moved to another address.</summary>
    Retired,

    /// <summary>The blobnode's heartbeat stays live, but it refuses connections. A blobnode registers before it
    /// listens, so this is a slow start or a crash loop.</summary>
    Starting,

    /// <summary>The heartbeat is live, but a different program responds at the address.</summary>
    Foreign,
}
