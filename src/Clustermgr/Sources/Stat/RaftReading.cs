namespace Clustermgr.Sources.Stat;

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
