namespace Clustermgr.Sources.Disks;

public sealed record DiskBatch(ImmutableArray<DiskReading> Disks, ulong Marker) : IListBatch
{
    public bool IsEmpty => Disks.IsEmpty;

    /// <summary>The number of rows dropped and strings truncated because of size limits.</summary>
    public int Cuts { get; init; }
}
