namespace ClustermgrSimulator.Storage;

/// <summary>The blobnodes, their disks and the disk usage. Not thread-safe: guarded by the cluster's lock.</summary>
internal sealed class DiskInventory
{
    public const long ChunkSize = 16L << 30;
    private const long TiB = 1L << 40;

    private DateTimeOffset _filledAt;
    private double _fillBytesPerSecond;

    public DiskInventory(SimulatorOptions options, RandomSource random, DateTimeOffset now)
    {
        _filledAt = now;
        DataUnits = options.DataUnits;
        IsHostAware = options.BlobnodesPerIdc >= 2 * DataUnits / options.Idcs.Count;
        foreach (var (i, idc) in options.Idcs.Index())
        {
            for (var h = 0; h < options.BlobnodesPerIdc; h++)
            {
                var host = new Blobnode($"http://10.1.{i}.{h + 1}:8889", idc, $"rack{h % 2}")
                {
                    LastHeartbeat = now - random.NextDelay(options.Timings.LastHeartbeat),
                };
                Blobnodes.Add(host);
                for (var d = 0; d < options.DisksPerBlobnode; d++)
                {
                    var size = 8 * TiB;
                    Disks.Add(
                        new Disk((uint)Disks.Count + 1, (uint)Blobnodes.Count, host, $"/data/disk{d}", size)
                        {
                            Used = (long)(size * Math.Clamp(options.Fill + ((random.NextDouble() - 0.5) * 0.04), 0, 1)),
                            CreatedAt = now - TimeSpan.FromDays(90) - (TimeSpan.FromSeconds(1) * random.NextDouble()),
                        }
                    );
                }
            }
            for (var s = 0; s < options.ShardnodesPerIdc; s++)
            {
                var host = new Blobnode($"http://10.4.{i}.{s + 1}:9100", idc, "rack0");
                var id = (uint)ShardnodeDisks.Count + 1;
                ShardnodeDisks.Add(new Disk(id, id, host, "/data/disk0", 2 * TiB) { Used = TiB / 2, CreatedAt = now });
            }
        }
    }

    /// <summary>clustermgr's host_aware setting: each unit of a volume is on a different host. Off if there are too few
    /// hosts.</summary>
    public bool IsHostAware { get; }

    public int DataUnits { get; }

    public List<Blobnode> Blobnodes { get; } = [];

    public List<Disk> Disks { get; } = [];

    /// <summary>One disk per shardnode. Their ids are independent of the blobnode disk ids.</summary>
    public List<Disk> ShardnodeDisks { get; } = [];

    public Disk Find(uint id) =>
        Disks.Find(disk => disk.Id == id)
        ?? throw new ArgumentException($"No disk has the id {id}; see DiskIds.", nameof(id));

    /// <summary>Sets the total write rate, which is spread over all writable disks. A negative rate frees
    /// space.</summary>
    public void SetFillRate(double bytesPerSecond, DateTimeOffset now)
    {
        FillTo(now);
        _fillBytesPerSecond = bytesPerSecond;
    }

    /// <summary>Advances the disk usage to the given time at the current fill rate.</summary>
    public void FillTo(DateTimeOffset now)
    {
        var bytes = _fillBytesPerSecond * (now - _filledAt).TotalSeconds;
        List<Disk> writable =
            bytes == 0 ? [] : Disks.FindAll(d => d is { Status: SimulatedDiskStatus.Normal, Readonly: false });
        if (bytes != 0 && (writable.Count == 0 || Math.Abs(bytes) < writable.Count))
        {
            return; // less than one byte per disk: let the bytes accumulate
        }
        _filledAt = now;
        foreach (var disk in writable)
        {
            disk.Used = Math.Clamp(disk.Used + (long)(bytes / writable.Count), 0, disk.Size);
        }
    }
}
