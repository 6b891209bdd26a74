namespace Clustermgr.Sources.Stat;

/// <summary>The space_stat or shard_node_space_stat section. Sizes are in bytes.</summary>
public sealed record SpaceReading
{
    public long? Total { get; init; }
    public long? Free { get; init; }
    public long? Used { get; init; }
    public long? Writable { get; init; }

    /// <summary>Reported since CubeFS v3.5.1.</summary>
    public long? Readonly { get; init; }

    /// <summary>Reported only by the master branch of CubeFS.</summary>
    public long? Reserved { get; init; }

    /// <summary>The field total_blob_node or total_shard_node. From v3.6.0 on, it is omitted when it is 0.</summary>
    public long? Nodes { get; init; }

    public long? Disks { get; init; }

    /// <summary>Sorted by IDC name, without duplicates; empty until the first disk registers.</summary>
    public ImmutableArray<IdcReading> Idcs { get; init; } = [];
}
