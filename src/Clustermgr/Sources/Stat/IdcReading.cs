namespace Clustermgr.Sources.Stat;

/// <summary>The disk counts of one IDC. The states overlap: Available includes Expired, and Total includes Repaired and
/// Dropped.</summary>
public sealed record IdcReading
{
    public required string Idc { get; init; }
    public long? Total { get; init; }
    public long? Available { get; init; }
    public long? Readonly { get; init; }
    public long? Expired { get; init; }

    public long? Broken { get; init; }
    public long? Repairing { get; init; }
    public long? Repaired { get; init; }
    public long? Dropping { get; init; }
    public long? Dropped { get; init; }

    /// <summary>The total number of chunks. Only blobnode statistics have chunk counts.</summary>
    public long? Chunks { get; init; }

    /// <summary>Includes the free chunks of read-only, expired, broken, repaired and dropped disks.</summary>
    public long? ChunksFree { get; init; }

    /// <summary>Reported since CubeFS v3.6.0.</summary>
    public long? ChunksOversoldFree { get; init; }

    /// <summary>The total number of shards. Only shardnode statistics have shard counts.</summary>
    public long? Shards { get; init; }

    public long? ShardsFree { get; init; }
}
