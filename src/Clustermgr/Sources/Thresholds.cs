namespace Clustermgr.Sources;

/// <summary>The thresholds and limits of the analysis. Alert thresholds are in the alerting rules.</summary>
public static class Thresholds
{
    /// <summary>How long a peer must be inactive to count as such. Raft's CheckQuorum clears the active flag every
    /// election timeout, so it is false for a second on healthy followers, and for about 10 s after an
    /// election.</summary>
    public static readonly TimeSpan InactiveAfter = TimeSpan.FromSeconds(15);

    /// <summary>Also required for inactivity, so that slow polls that hit two brief dips do not count.</summary>
    public const int InactiveReadings = 3;

    /// <summary>A follower within this many entries of the leader's commit has caught up: one batch of
    /// writes.</summary>
    public const ulong CaughtUpLagEntries = 1000;

    /// <summary>If a leader responds within this time of the previous one, the peers' inactivity carries
    /// over.</summary>
    public static readonly TimeSpan ElectionEndsWithin = TimeSpan.FromMinutes(1);

    /// <summary>How long the leader's last disk statistics stay valid, so that they survive an election.</summary>
    public static readonly TimeSpan StatisticsStaleAfter = TimeSpan.FromMinutes(5);

    /// <summary>Members recompute their disk statistics every five minutes; this adds a margin.</summary>
    public static readonly TimeSpan StatisticsRefreshDelay = TimeSpan.FromMinutes(6);

    /// <summary>TCP takes 15 minutes to abandon a heartbeat sent to a powered-off host; this adds a margin.</summary>
    public static readonly TimeSpan HeartbeatTcpTimeout = TimeSpan.FromMinutes(16);

    /// <summary>A member is stalled if it applies none of its committed entries for this long.</summary>
    public static readonly TimeSpan AppliesWithin = TimeSpan.FromMinutes(2);

    /// <summary>The stall threshold for a member never seen to apply an entry, which may have been stalled long before
    /// the first poll.</summary>
    public static readonly TimeSpan FirstAppliesWithin = TimeSpan.FromSeconds(2);

    /// <summary>A host is low on space if its share of free chunks is below this fraction of the median
    /// host's.</summary>
    public const double SparseHostShare = 0.1;

    /// <summary>The number of polls for which a down member's new failure reason must persist to be logged.</summary>
    public const int ReportAfterPolls = 3;

    /// <summary>Maximum number of disks that are not normal that one cluster may expose.</summary>
    public const int MaxDiskRows = 500;

    /// <summary>Maximum number of disks that are read per state, except for normal disks.</summary>
    public const int MaxListedDisks = 10_000;

    /// <summary>Maximum number of IDCs in one response. Volumes span one to three.</summary>
    public const int MaxIdcs = 64;

    /// <summary>Maximum number of services that one cluster may expose; clustermgr has five.</summary>
    public const int MaxServices = 32;

    /// <summary>Maximum number of schedulers, and of proxies, that are queried in each IDC.</summary>
    public const int MaxPolledHosts = 8;

    /// <summary>A repair or drop is shown as stalled after this long without progress. The alert waits
    /// longer.</summary>
    public static readonly TimeSpan StalledAfter = TimeSpan.FromMinutes(10);

    /// <summary>The request rates of an access service outlast two failed reads.</summary>
    public static readonly TimeSpan RequestsStaleAfter = TimeSpan.FromSeconds(35);

    public const int MaxHosts = 100_000;

    /// <summary>Maximum number of jobs shown for a disk whose repair or drop is stalled.</summary>
    public const int MaxJobsOfDisk = 5;

    public const int MaxUnlockingVolumes = 20;

    public const int MaxSparseHosts = 64;

    /// <summary>Maximum number of IDCs, and of offline hosts, of one service.</summary>
    public const int MaxServiceRows = 64;
}
