using static Clustermgr.Parsing.MetricLines;

namespace Clustermgr.Sources.Disks;

/// <summary>Streams a blobnode's /metrics, and keeps the families that show the health of its disks.</summary>
public static class DiskMetricsParser
{
    /// <summary>The metrics of one disk take about 6 KB, and up to v3.6.0 each bad shard adds 250 bytes.</summary>
    private const int MaxBytes = 256 << 20;

    private const int MaxDisks = 1024;
    private const int MaxVolumesPerDisk = 8192;
    private const int MaxNamedShards = 32;

    /// <summary>The errors that prove damage. Up to v3.6.0 the inspection reports every failed read, also that of a
    /// shard which a client has just deleted.</summary>
    private static readonly byte[][] DamageErrors =
    [
        [.. "mismatched checksum"u8],
        [.. "checksum mismatch"u8],
        [.. "shard header"u8],
        [.. "shard footer"u8],
    ];

    /// <param name="clusterId">Series of another cluster are skipped; null to accept all.</param>
    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public static async Task<BlobnodeCounters> ParseAsync(Stream body, ulong? clusterId, CancellationToken ct)
    {
        var disks = new Dictionary<ulong, DiskCounters>();
        var (shards, errors, stored, startedAt, heldBack) = (default(RequestCount), 0L, 0L, 0.0, 0);
        long? clientBytes = null;
        await ReadAsync(
            body,
            MaxBytes,
            line =>
            {
                ParseLine(line, clusterId, disks);

                // By max_api_level, the name ends before the verb (up to v3.3), with it, or goes on to the disk.
                var responses = FindResponses(line, out var api);
                var isWrite = api.IndexOf(".shard.put"u8) >= 0;
                if (isWrite || api.IndexOf(".shard.get"u8) >= 0 || api.EndsWith(".shard"u8))
                {
                    shards = AddShards(shards, responses);
                    errors += isWrite && responses.Status == 500 ? responses.Count : 0;
                    stored += isWrite && responses.Status == 200 ? responses.Count : 0;
                }
                startedAt = line.StartsWith("process_start_time_seconds "u8) ? FindValue(line) ?? 0 : startedAt;

                if (line.StartsWith("blobstore_blobnode_pending_broken_disk{"u8) && IsOfCluster(line, clusterId))
                {
                    heldBack = (int)Math.Min(FindValue(line) ?? 0, MaxDisks);
                }
                if (
                    line.StartsWith("blobstore_blobnode_network{"u8)
                    && FindLabel(line, "api=\""u8).SequenceEqual("put"u8)
                )
                {
                    // The type of clients is "normal" on v3.6.0, and "write" on master.
                    var isOfClients = !FindLabel(line, "io_type=\""u8).SequenceEqual("background"u8);
                    clientBytes = (clientBytes ?? 0) + (isOfClients ? (long)(FindValue(line) ?? 0) : 0);
                }
                if (disks.Count > MaxDisks)
                {
                    throw new InvalidDataException("the response has too many disks");
                }
            },
            ct
        );
        foreach (var disk in disks.Values)
        {
            disk.BadShards = Math.Max(disk.BadShards, disk.BadShardsOfUnits);
        }
        return new(disks, shards, errors)
        {
            StoredShards = stored,
            ClientBytes = clientBytes,
            StartedAt = startedAt,
            HeldBackDisks = heldBack,
        };
    }

    /// <summary>Of a blobnode's own statuses, only 603 (internal error) and 604 (overload) are its fault. The others
    /// mean
    /// a missing shard, a full or moved unit, a client that has left, or a disk that is known to be broken.</summary>
    private static RequestCount AddShards(RequestCount shards, (int Status, long Count) responses) =>
        responses.Status is < 600 or 603 or 604 ? shards.Add(responses) : shards;

    private static bool IsOfCluster(ReadOnlySpan<byte> line, ulong? clusterId) =>
        !ulong.TryParse(FindLabel(line, "cluster_id=\""u8), out var cluster) || cluster == (clusterId ?? cluster);

    private static void ParseLine(ReadOnlySpan<byte> line, ulong? clusterId, Dictionary<ulong, DiskCounters> disks)
    {
        var isCount = line.StartsWith("blobstore_blobnode_iopool_count{"u8);
        // After June 2026, CubeFS reports each bad shard in two gauges: for its disk, and for its unit.
        var isOfUnit = line.StartsWith("blobstore_blobnode_data_inspect_bad_shard_by_chunk{"u8);
        var isInspection =
            isOfUnit
            || line.StartsWith("blobstore_blobnode_data_inspect_bad_shard_by_disk{"u8)
            || line.StartsWith("blobstore_blobnode_data_inspect{"u8);
        if (
            !(isCount || isInspection || line.StartsWith("blobstore_blobnode_iopool_sum{"u8))
            || !ulong.TryParse(FindLabel(line, "disk_id=\""u8), out var id)
            || !IsOfCluster(line, clusterId)
            || FindValue(line) is not { } value
        )
        {
            return;
        }

        var disk = disks.TryGetValue(id, out var known) ? known : disks[id] = new();
        if (isInspection)
        {
            AddBadShards(disk, line, (long)value, isOfUnit);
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

    private static void AddBadShards(DiskCounters disk, ReadOnlySpan<byte> line, long shards, bool isOfUnit)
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
        disk.BadShards += isOfUnit ? 0 : shards;
        disk.BadShardsOfUnits += isOfUnit ? shards : 0;
        if (ulong.TryParse(FindLabel(line, "vuid=\""u8), out var vuid) && disk.DamagedVolumes.Count < MaxVolumesPerDisk)
        {
            disk.DamagedVolumes.Add((uint)(vuid >> 32));
        }
        if (disk.NamedShards.Count < MaxNamedShards && ulong.TryParse(FindLabel(line, "bid=\""u8), out var bid))
        {
            disk.NamedShards.Add(new(vuid, bid));
        }
    }
}
