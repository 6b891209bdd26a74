namespace Clustermgr.Sources.Disks;

public sealed class DiskCounters
{
    /// <summary>The read pool, the write pool, and the sum of the rest: newer versions add pools for background work
    /// and deletions.</summary>
    public PoolCounters[] Pools { get; } = new PoolCounters[3];

    /// <summary>False until the disk is used for the first time after a start of its blobnode.</summary>
    public bool HasOperations => Pools.Any(pool => pool != default);

    /// <summary>Corrupt shards found in the current round of data inspection. A shard may be counted twice.</summary>
    public long BadShards { get; set; }

    /// <summary>The sum of the counts that the blobnode reports for single units. Clients' reads raise only
    /// these.</summary>
    public long BadShardsOfUnits { get; set; }

    /// <summary>The current number of bad shards, from a blobnode that lists them; otherwise null.</summary>
    public long? StoredBadShards { get; set; }

    /// <summary>Whether the switch data_inspect is on. Only then does that list outlast a restart.</summary>
    public bool IsInspectionOn { get; set; }

    /// <inheritdoc cref="BlobnodeCounters.StartedAt"/>
    public double StartedAt { get; set; }

    /// <summary>The volumes of the bad shards; empty if the blobnode does not name them.</summary>
    public HashSet<uint> DamagedVolumes { get; } = [];

    /// <summary>The first few bad shards, if the blobnode names them.</summary>
    public List<ShardId> NamedShards { get; } = [];

    /// <summary>Whether the current round of data inspection is known to have covered the whole disk.</summary>
    public bool IsInspected { get; set; }
}
