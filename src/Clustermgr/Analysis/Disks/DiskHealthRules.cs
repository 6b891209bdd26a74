using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

public static class DiskHealthRules
{
    public static readonly TimeSpan HungAfter = TimeSpan.FromSeconds(30);

    /// <summary>The time needed to detect a slow disk: two measurement windows, the first sample and a
    /// margin.</summary>
    public static readonly TimeSpan SlowAfter = TimeSpan.FromMinutes(2);

    internal const int HungSamples = 3;

    /// <summary>A bad sector spoils a few shards. With this many, a repair cannot rely on the disk.</summary>
    private const int WidespreadBadShards = 1000;
    private const double SlowFactor = 5;
    private const double SlowFloorMilliseconds = 100;

    /// <summary>Neither a busy disk nor a slower type of device takes this long.</summary>
    private const double VerySlowMilliseconds = 500;

    public static bool IsHung(DiskIo io) =>
        io.Stalls.Any(stall => stall.Samples >= HungSamples && io.ReadAt - stall.Since >= HungAfter);

    internal static bool IsStalled(DiskIo io) => io.Stalls.Any(stall => stall.Samples >= HungSamples);

    internal static bool IsWidespread(DiskDamage? damage) => damage?.BadShards >= WidespreadBadShards;

    internal static bool MayBeUnhealthy(DiskIo io) => IsStalled(io) || io.Damage is not null || IsAboveFloor(io);

    /// <param name="peers">The medians of similar disks; null skips the check for a slow disk.</param>
    internal static DiskHealth Decide(DiskIo? io, IoWindow? peers, bool isFinal = false) =>
        io switch
        {
            null => DiskHealth.Unmeasured,
            _ when IsHung(io) => DiskHealth.Hung,
            _ when isFinal && IsStalled(io) => DiskHealth.Suspect,
            _ when IsWidespread(io.Damage) => DiskHealth.Corrupt,
            { Last: { } last, Previous: { } previous }
                when peers is { } median && IsAboveFloor(io) && Exceeds(last, median) && Exceeds(previous, median) =>
                DiskHealth.Slow,
            { Damage: not null } => DiskHealth.Corrupt,
            { Last: not null, ReadFailure: null } => DiskHealth.Ok,
            _ => DiskHealth.Unmeasured,
        };

    internal static bool IsVerySlow(DiskIo io) =>
        io is { Last.Milliseconds: >= VerySlowMilliseconds, Previous.Milliseconds: >= VerySlowMilliseconds };

    private static bool IsAboveFloor(DiskIo io) =>
        io is { Last.Milliseconds: > SlowFloorMilliseconds, Previous.Milliseconds: > SlowFloorMilliseconds };

    /// <summary>The latency limit scales with load: a disk with twice its peers' IOPS may take twice as long.</summary>
    private static bool Exceeds(IoWindow own, IoWindow peers) =>
        own.Milliseconds > SlowFactor * peers.Milliseconds * Math.Max(1, own.PerSecond / peers.PerSecond);
}
