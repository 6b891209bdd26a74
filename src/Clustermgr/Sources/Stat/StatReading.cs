namespace Clustermgr.Sources.Stat;

public enum Dialect
{
    /// <summary>nodeId, raftState: CubeFS releases from v3.2 to v3.5.3.</summary>
    CamelCase,

    /// <summary>node_id, raft_state: the master branch of CubeFS.</summary>
    SnakeCase,
}

public enum RaftState
{
    Unknown,
    Leader,
    Follower,
    Candidate,
    PreCandidate,
}

public enum PeerState
{
    Unknown,
    Probe,
    Replicate,
    Snapshot,
}

/// <summary>A member's /stat response. A missing field is null, never 0. If the field is required in that CubeFS
/// version, it is also listed in <see cref="SchemaFindings"/>.</summary>
public sealed record StatReading
{
    public required Dialect Dialect { get; init; }

    /// <summary>The leader's HTTP address as host:port; empty if the member knows no leader.</summary>
    public required string LeaderHost { get; init; }

    public bool? ReadOnly { get; init; }

    public required RaftReading Raft { get; init; }

    /// <summary>The space_stat section, which covers only the HDDs of blobnodes.</summary>
    public SpaceReading? Blobnodes { get; init; }

    /// <summary>The shard_node_space_stat section; null in versions without shardnodes.</summary>
    public SpaceReading? Shardnodes { get; init; }

    public VolumeReading? Volumes { get; init; }

    public ImmutableArray<SchemaFinding> SchemaFindings { get; init; } = [];

    /// <summary>The number of rows dropped and strings truncated because of size limits.</summary>
    public int Cuts { get; init; }

    /// <summary>When the member's TLS certificate expires, in wall-clock time; null without TLS.</summary>
    public DateTimeOffset? CertificateExpiresAt { get; init; }
}

/// <summary>The raft_status section. Indexes and IDs keep their full uint64 precision.</summary>
public sealed record RaftReading
{
    public required ulong NodeId { get; init; }
    public required ulong Term { get; init; }
    public required RaftState State { get; init; }

    /// <summary>The node ID of the leader according to this member; 0 if it knows none.</summary>
    public required ulong Leader { get; init; }

    public ulong? Vote { get; init; }
    public ulong? Commit { get; init; }
    public ulong? Applied { get; init; }
    public ulong? RaftApplied { get; init; }

    /// <summary>The node ID of the target of a leadership transfer; 0 if no transfer is in progress.</summary>
    public ulong? Transferee { get; init; }

    /// <summary>Batches of entries waiting to be applied, at most 128. Reported since v3.3.</summary>
    public long? ApplyingLength { get; init; }

    /// <summary>The raft peers, sorted by ID and without duplicates; empty unless this member is the leader.</summary>
    public ImmutableArray<PeerReading> Peers { get; init; } = [];
}

/// <summary>An entry in the leader's peer list, which includes the leader itself.</summary>
public sealed record PeerReading
{
    public required ulong Id { get; init; }

    /// <summary>The raft address, not the HTTP one.</summary>
    public required string Host { get; init; }

    public required PeerState State { get; init; }
    public ulong? Match { get; init; }
    public ulong? Next { get; init; }
    public bool? Active { get; init; }
    public bool? Paused { get; init; }
    public bool? Learner { get; init; }
    public bool? InflightFull { get; init; }
    public long? InflightMessages { get; init; }
    public ulong? PendingSnapshot { get; init; }
}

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

    /// <summary>The field total_blob_node or total_shard_node. CubeFS master omits it when it is 0.</summary>
    public long? Nodes { get; init; }

    public long? Disks { get; init; }

    /// <summary>Sorted by IDC name, without duplicates; empty until the first disk registers.</summary>
    public ImmutableArray<IdcReading> Idcs { get; init; } = [];
}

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

    /// <summary>Reported only by the master branch of CubeFS.</summary>
    public long? ChunksOversoldFree { get; init; }

    /// <summary>The total number of shards. Only shardnode statistics have shard counts.</summary>
    public long? Shards { get; init; }

    public long? ShardsFree { get; init; }
}

/// <summary>The volume_stat section: the number of volumes in each state.</summary>
public sealed record VolumeReading
{
    public long? Total { get; init; }
    public long? Idle { get; init; }
    public long? Allocatable { get; init; }
    public long? Active { get; init; }
    public long? Locked { get; init; }
    public long? Unlocking { get; init; }
}

public enum SchemaFindingKind
{
    /// <summary>A field that no known CubeFS version sends.</summary>
    UnknownField,

    /// <summary>A required field is absent, null or of another type.</summary>
    MissingField,
}

/// <param name="Path">The field's path without array indexes, such as raft_status.peers[].match.</param>
public readonly record struct SchemaFinding(SchemaFindingKind Kind, string Path);
