using Clustermgr.Configuration;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Stat;

/// <summary>A member's /stat response. A missing field is null, never 0. If every version of CubeFS has the
/// field, it is also listed in <see cref="SchemaFindings"/>.</summary>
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

    /// <summary>Whether the member has not counted the cluster's disks yet. A member counts at its start and every five
    /// minutes, so one that has started empty reports zeros until then. Both space sections are null instead.</summary>
    public bool IsUncounted { get; init; }

    public VolumeReading? Volumes { get; init; }

    public ImmutableArray<SchemaFinding> SchemaFindings { get; init; } = [];

    /// <summary>The number of rows dropped and strings truncated because of size limits.</summary>
    public int Cuts { get; init; }

    /// <summary>The validity of the member's TLS certificate, in wall-clock time; null without TLS.</summary>
    public CertificateValidity? Certificate { get; init; }
}
