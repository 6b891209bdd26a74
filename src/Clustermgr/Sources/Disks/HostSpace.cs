namespace Clustermgr.Sources.Disks;

/// <param name="Host">The blobnode's URL.</param>
/// <param name="Disks">The number of writable disks.</param>
/// <param name="Free">Free chunks on writable disks only.</param>
/// <param name="Used">Used chunks on all normal disks.</param>
public sealed record HostSpace(string Host, string Idc, int Disks, long Free, long Used)
{
    public ImmutableArray<DiskChunks> Listed { get; init; } = [];

    public string Rack { get; init; } = "";

    /// <summary>The share of its own chunks that can take a new unit.</summary>
    internal double FreeShare => Free / Math.Max(1, Listed.Sum(disk => (double)disk.Used + disk.Free));
}
