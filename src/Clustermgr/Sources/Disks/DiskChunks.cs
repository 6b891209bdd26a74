namespace Clustermgr.Sources.Disks;

public readonly record struct DiskChunks(ulong Id, string Path, long Used, long Free)
{
    public bool IsReadonly { get; init; }

    /// <inheritdoc cref="DiskReading.UsableChunks"/>
    internal long Usable { get; init; }

    internal DateTimeOffset? CreatedAt { get; init; }

    public long Size { get; init; }

    /// <summary>The fraction of chunks in use, rounded to three decimals; null if the disk has no chunks.</summary>
    public double? UsedShare => Used + (double)Free is > 0 and var all ? Math.Round(1000.0 * Used / all) / 1000 : null;
}
