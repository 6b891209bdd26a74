namespace Clustermgr.Analysis.Disks;

/// <summary>The total usage of a set of disks. A total is null if a disk in use does not report its value; values
/// missing from failed or dropped disks count as 0.</summary>
public readonly record struct DiskUse(int Disks, double? Size, double? Used, double? UsedChunks, double? FreeChunks)
{
    public double? UsableChunks { get; init; } = 0;

    /// <summary>The used share of the bytes, from 0 to 1; null if the size is unknown.</summary>
    public double? Share => Size > 0 ? Used / Size : null;

    /// <summary>The used share of the chunks, from 0 to 1. Chunks, not bytes, limit where a unit can be
    /// placed.</summary>
    public double? ChunkShare => UsedChunks + FreeChunks is > 0 and var all ? UsedChunks / all : null;

    public static DiskUse Of(IEnumerable<ListedDisk> disks) =>
        disks.Aggregate(new DiskUse(0, 0, 0, 0, 0), (sum, listed) =>
            new(
                sum.Disks + 1,
                sum.Size + Get(listed, listed.Disk.Size),
                sum.Used + Get(listed, listed.Disk.Used),
                sum.UsedChunks + Get(listed, listed.Disk.UsedChunks),
                sum.FreeChunks + Get(listed, listed.Disk.FreeChunks)
            )
            {
                UsableChunks = sum.UsableChunks + listed.UsableChunks,
            }
        );

    private static double? Get(ListedDisk disk, long? figure) => figure ?? (disk.IsInUse ? null : 0);
}
