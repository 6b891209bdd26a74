namespace Clustermgr.Sources;

/// <summary>The numbers behind the facts, with where they come from. Those of the alerts are in the rules.</summary>
public static class Thresholds
{
    /// <summary>
    /// CheckQuorum clears a peer's active flag every election timeout and the next heartbeat answer sets it: false for
    /// one second on healthy followers, and for about 10 s after an election. Longer than that is real.
    /// </summary>
    public static readonly TimeSpan InactiveAfter = TimeSpan.FromSeconds(15);

    /// <summary>With slow polls, two short flickers in a row must not count as silence.</summary>
    public const int InactiveReadings = 3;

    /// <summary>A follower within this many entries of the leader's commit has caught up: one batch of
    /// writes.</summary>
    public const ulong CaughtUpLagEntries = 1000;

    /// <summary>Until then a new leader's list follows that of the one before.</summary>
    public static readonly TimeSpan ElectionEndsWithin = TimeSpan.FromMinutes(1);

    /// <summary>Figures of disks, which come from the leader, outlive an election.</summary>
    public static readonly TimeSpan FiguresLast = TimeSpan.FromMinutes(5);

    /// <summary>Members compute their figures of disks every five minutes.</summary>
    public static readonly TimeSpan RefreshesWithin = TimeSpan.FromMinutes(6);

    /// <summary>A heartbeat that was sent to a machine without power is given up by TCP after 15 minutes.</summary>
    public static readonly TimeSpan HeartbeatsWaitFor = TimeSpan.FromMinutes(16);

    /// <summary>Committed entries that wait for a shorter time before they are applied are normal.</summary>
    public static readonly TimeSpan AppliesWithin = TimeSpan.FromMinutes(2);

    /// <summary>The same for a member that was never seen to apply any: it may have been stalled for long.</summary>
    public static readonly TimeSpan FirstAppliesWithin = TimeSpan.FromSeconds(2);

    /// <summary>Below this share of the median of free chunks a host is short of them.</summary>
    public const double SparseHostShare = 0.1;

    /// <summary>Number of polls after which another reason of a down member is reported.</summary>
    public const int ReportAfterPolls = 3;

    /// <summary>Maximum number of disks that are not normal that one cluster may expose.</summary>
    public const int MaxDiskRows = 500;

    /// <summary>Maximum number of disks that are read of each state but normal.</summary>
    public const int MaxListedDisks = 10_000;

    /// <summary>Maximum length of one text from a member, in UTF-8 bytes. A host name has at most 253, and no text of
    /// clustermgr itself is longer.</summary>
    public const int MaxTextBytes = 256;

    /// <summary>Maximum number of IDCs in one answer. Volumes span one to three.</summary>
    public const int MaxIdcs = 64;

    /// <summary>Maximum number of services that one cluster may expose; clustermgr has five.</summary>
    public const int MaxServices = 32;

    /// <summary>Maximum number of schedulers, and of proxies, that are asked in each IDC.</summary>
    public const int MaxAskedHosts = 8;

    /// <summary>A repair or drop without a finished job for this long is shown as standing still. The alert waits
    /// longer.</summary>
    public static readonly TimeSpan StalledAfter = TimeSpan.FromMinutes(10);

    public const int MaxHosts = 100_000;

    /// <summary>Maximum number of jobs that are shown of a disk whose repair or drop is stalled.</summary>
    public const int MaxJobsOfDisk = 5;

    /// <summary>Maximum number of unlocking volumes that one cluster may expose.</summary>
    public const int MaxUnlockingVolumes = 20;

    /// <summary>Maximum number of hosts with few free chunks that one cluster may expose.</summary>
    public const int MaxSparseHosts = 64;

    /// <summary>Maximum number of IDCs, and of offline hosts, of one service.</summary>
    public const int MaxServiceRows = 64;
}
