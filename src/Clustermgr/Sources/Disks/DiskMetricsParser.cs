using System.Buffers;

namespace Clustermgr.Sources.Disks;

/// <summary>The counters of one IO pool of one disk, since the blobnode started.</summary>
/// <param name="Started">Operations that a worker has taken.</param>
/// <param name="Milliseconds">The service time of the completed operations.</param>
public readonly record struct PoolCounters(long Started, long Completed, double Milliseconds);

public readonly record struct ShardId(ulong Vuid, ulong Bid);

public sealed class DiskCounters
{
    /// <summary>The read pool, the write pool, and the sum of the rest: CubeFS master adds pools for background work
    /// and deletions.</summary>
    public PoolCounters[] Pools { get; } = new PoolCounters[3];

    /// <summary>Corrupt shards found in the current round of data inspection. A shard may be counted twice.</summary>
    public long BadShards { get; set; }

    /// <summary>The volumes of the bad shards, which only CubeFS v3.4 and v3.5 report.</summary>
    public HashSet<uint> DamagedVolumes { get; } = [];

    /// <summary>The first few bad shards, if the blobnode names them.</summary>
    public List<ShardId> NamedShards { get; } = [];

    /// <summary>Whether the current round of data inspection is known to have covered the whole disk.</summary>
    public bool IsInspected { get; set; }
}

/// <summary>Streams a blobnode's /metrics, and keeps the three families that show the health of its disks.</summary>
public static class DiskMetricsParser
{
    /// <summary>The metrics of one disk take about 6 KB, and up to v3.5.3 each bad shard adds 250 bytes.</summary>
    private const int MaxBytes = 256 << 20;

    private const int MaxLineBytes = 32 << 10;

    private const int MaxDisks = 1024;
    private const int MaxVolumesPerDisk = 8192;
    private const int MaxNamedShards = 32;

    /// <summary>The errors that prove damage. Up to v3.5.3 the inspection reports every failed read, also that of a
    /// shard which a client has just deleted.</summary>
    private static readonly byte[][] DamageErrors =
    [
        [.. "mismatched checksum"u8],
        [.. "checksum mismatch"u8],
        [.. "shard header"u8],
        [.. "shard footer"u8],
    ];

    /// <param name="clusterId">Series of another cluster are skipped; null to accept all.</param>
    /// <returns>The counters by disk id.</returns>
    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public static async Task<Dictionary<ulong, DiskCounters>> ParseAsync(
        Stream body,
        ulong? clusterId,
        CancellationToken ct
    )
    {
        var disks = new Dictionary<ulong, DiskCounters>();
        using var lease = MemoryPool<byte>.Shared.Rent(MaxLineBytes);
        var (buffer, unparsed, total) = (lease.Memory, 0, 0);
        while (await body.ReadAsync(buffer[unparsed..], ct) is > 0 and var read)
        {
            unparsed = ParseLines(buffer.Span[..(unparsed + read)], clusterId, disks);
            if ((total += read) > MaxBytes || unparsed == buffer.Length || disks.Count > MaxDisks)
            {
                throw new InvalidDataException("the response is too large");
            }
        }

        return disks;
    }

    /// <returns>The length of the incomplete last line, which is moved to the start of the buffer.</returns>
    private static int ParseLines(Span<byte> buffer, ulong? clusterId, Dictionary<ulong, DiskCounters> disks)
    {
        var rest = buffer;
        for (int end; (end = rest.IndexOf((byte)'\n')) >= 0; rest = rest[(end + 1)..])
        {
            ParseLine(rest[..end], clusterId, disks);
        }

        rest.CopyTo(buffer);
        return rest.Length;
    }

    private static void ParseLine(ReadOnlySpan<byte> line, ulong? clusterId, Dictionary<ulong, DiskCounters> disks)
    {
        var isCount = line.StartsWith("blobstore_blobnode_iopool_count{"u8);
        var isInspection = line.StartsWith("blobstore_blobnode_data_inspect{"u8);
        if (
            !(isCount || isInspection || line.StartsWith("blobstore_blobnode_iopool_sum{"u8))
            || !ulong.TryParse(FindLabel(line, "disk_id=\""u8), out var id)
            || (
                ulong.TryParse(FindLabel(line, "cluster_id=\""u8), out var cluster) && cluster != (clusterId ?? cluster)
            )
            || !double.TryParse(line[(line.LastIndexOf((byte)'}') + 1)..], CultureInfo.InvariantCulture, out var value)
            || value is not (>= 0 and < 1e18)
        )
        {
            return;
        }

        var disk = disks.TryGetValue(id, out var known) ? known : disks[id] = new();
        if (isInspection)
        {
            AddBadShards(disk, line, (long)value);
            return;
        }

        var type = FindLabel(line, "pool_type=\""u8);
        ref var pool = ref disk.Pools[
            type.SequenceEqual("read"u8) ? 0
            : type.SequenceEqual("write"u8) ? 1
            : 2
        ];
        var stage = FindLabel(line, "op_stage=\""u8);
        pool = (isCount, stage.SequenceEqual("dequeue"u8), stage.SequenceEqual("disk"u8)) switch
        {
            (true, true, _) => pool with { Started = pool.Started + (long)value },
            (true, _, true) => pool with { Completed = pool.Completed + (long)value },
            (false, _, true) => pool with { Milliseconds = pool.Milliseconds + value },
            _ => pool,
        };
    }

    private static void AddBadShards(DiskCounters disk, ReadOnlySpan<byte> line, long shards)
    {
        var error = FindLabel(line, "error=\""u8);
        var isDamage = error.IsEmpty;
        foreach (var known in DamageErrors)
        {
            isDamage |= error.IndexOf(known) >= 0;
        }
        if (!isDamage || shards == 0)
        {
            return;
        }
        disk.BadShards += shards;
        if (ulong.TryParse(FindLabel(line, "vuid=\""u8), out var vuid) && disk.DamagedVolumes.Count < MaxVolumesPerDisk)
        {
            disk.DamagedVolumes.Add((uint)(vuid >> 32));
        }
        if (disk.NamedShards.Count < MaxNamedShards && ulong.TryParse(FindLabel(line, "bid=\""u8), out var bid))
        {
            disk.NamedShards.Add(new(vuid, bid));
        }
    }

    private static ReadOnlySpan<byte> FindLabel(ReadOnlySpan<byte> line, ReadOnlySpan<byte> opening)
    {
        var value = line.IndexOf(opening) is >= 0 and var start ? line[(start + opening.Length)..] : [];
        return value[..Math.Max(0, value.IndexOf((byte)'"'))];
    }
}
