namespace Clustermgr.Sources.Stat;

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
