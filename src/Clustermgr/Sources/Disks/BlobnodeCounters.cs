namespace Clustermgr.Sources.Disks;

/// <param name="WriteErrors">Shard writes that failed on a disk, as opposed to those that were refused.</param>
public sealed record BlobnodeCounters(Dictionary<ulong, DiskCounters> Disks, RequestCount Shards, long WriteErrors)
{
    public long StoredShards { get; init; }

    /// <summary>The bytes of the shards that clients have written, as opposed to repairs, drops and balancing. Null
    /// before v3.6.0, and until the first write.</summary>
    public long? ClientBytes { get; init; }

    /// <inheritdoc cref="HeldBackDisks"/>
    public int HeldBackDisks { get; init; }

    /// <summary>The start of the process, in Unix seconds; 0 if it is not reported.</summary>
    public double StartedAt { get; init; }
}
