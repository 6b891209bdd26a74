namespace Clustermgr.Sources.Stat;

/// <summary>The volume_stat section: the number of volumes in each state.</summary>
public sealed record VolumeReading
{
    public long? Total { get; init; }
    public long? Idle { get; init; }
    public long? Allocatable { get; init; }
    public long? Active { get; init; }
    public long? Locked { get; init; }
    public long? Unlocking { get; init; }
}
