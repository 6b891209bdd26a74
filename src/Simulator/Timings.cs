namespace ClustermgrSimulator;

/// <summary>The range of a random delay, from <paramref name="Min"/> up to but excluding
/// <paramref name="Max"/>.</summary>
public readonly record struct Delay(TimeSpan Min, TimeSpan Max)
{
    public static Delay Exactly(double seconds) => Between(seconds, seconds);

    public static Delay Between(double minSeconds, double maxSeconds) => new(Whole(minSeconds), Whole(maxSeconds));

    private static TimeSpan Whole(double seconds) => TimeSpan.FromMilliseconds(Math.Round(seconds * 1000));
}

/// <summary>The delays and timeouts of a simulated cluster. The defaults were observed on real clusters.</summary>
public sealed record Timings
{
    /// <summary>Raft's randomized election timeout: how long a voter keeps following a leader that it cannot
    /// reach.</summary>
    public Delay GiveUp { get; init; } = Delay.Between(10, 20);

    /// <summary>Raft's leader lease: a voter that had contact with the leader within this time votes for no other
    /// member.</summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The interval between the election attempts of a member without a leader.</summary>
    public Delay Campaign { get; init; } = Delay.Between(10, 20);

    /// <summary>The time from the deciding vote to the new leader's first heartbeat.</summary>
    public Delay Election { get; init; } = Delay.Between(0.2, 0.9);

    /// <summary>The interval of raft's quorum check: a leader steps down unless a majority responded within
    /// it.</summary>
    public TimeSpan CheckQuorum { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time from the start of the simulation to the first leader's first quorum check.</summary>
    public Delay FirstCheck { get; init; } = Delay.Between(0.5, 10);

    /// <summary>How long a healthy peer shows as inactive after each quorum check, until its next heartbeat
    /// response.</summary>
    public Delay HeartbeatAnswer { get; init; } = Delay.Between(0, 0.4);

    /// <summary>The time from an election until the new leader serves /stat and linearizable reads. If it reaches
    /// <see cref="ReadTimeout"/>, waiting /stat requests fail with status 908.</summary>
    public Delay LeaderReads { get; init; } = Delay.Between(2, 6);

    /// <summary>The time from an election until a follower serves linearizable reads.</summary>
    public Delay FollowerReads { get; init; } = Delay.Between(0, 8);

    /// <summary>The time from restored connectivity until a member follows the leader again.</summary>
    public Delay Rejoin { get; init; } = Delay.Between(0.05, 0.4);

    /// <summary>The time from a process start until the member takes part in raft.</summary>
    public Delay Boot { get; init; } = Delay.Between(0.2, 1.0);

    /// <summary>The time from a leadership transfer request until the target is elected.</summary>
    public Delay Transfer { get; init; } = Delay.Between(0.05, 0.3);

    /// <summary>How long installing a raft snapshot takes. Meanwhile the member forwards every request to the
    /// leader.</summary>
    public Delay Snapshot { get; init; } = Delay.Between(6, 12);

    /// <summary>The timeout after which a linearizable read fails with status 908, and a write with 906.</summary>
    public TimeSpan ReadTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The timeout after which a request that was forwarded to an unresponsive leader fails with status
    /// 502.</summary>
    public TimeSpan ForwardTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The latency of every response. Zero by default, so that tests get responses without advancing the
    /// clock.</summary>
    public Delay Latency { get; init; }

    /// <summary>How often a blobnode sends the heartbeat for its disks.</summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long TCP retransmits to an unreachable host before it gives up.</summary>
    public Delay GiveUpSending { get; init; } = Delay.Between(300, 930);

    /// <summary>The age of each blobnode's last heartbeat at the start of the simulation.</summary>
    public Delay LastHeartbeat { get; init; } = Delay.Between(0, 30);

    /// <summary>The time from when no volume is allocatable until the proxies next try to allocate one.</summary>
    public TimeSpan NextAllocation { get; init; } = TimeSpan.FromSeconds(50);

    /// <summary>The time that a disk repair or drop takes to move one volume unit.</summary>
    public TimeSpan RepairJob { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long clustermgr still lists a dead proxy as live.</summary>
    public TimeSpan ProxyExpiry { get; init; } = TimeSpan.FromSeconds(180);

    /// <summary>How long any other dead service is still listed as live. On a real cluster, the disks of a blobnode can
    /// expire first.</summary>
    public TimeSpan ServiceExpiry { get; init; }

    /// <summary>clustermgr's heartbeat_expire_interval_s: a disk expires after this long without a heartbeat.</summary>
    public TimeSpan HeartbeatExpiry { get; init; } = TimeSpan.FromSeconds(60);
}
