namespace Clustermgr.Sources.Disks;

public sealed record DiskList(DateTimeOffset ReadAt, ImmutableArray<DiskReading> Rows, bool Truncated)
{
    /// <summary>The number of rows dropped and strings truncated because of size limits.</summary>
    public int Cuts { get; init; }
}
