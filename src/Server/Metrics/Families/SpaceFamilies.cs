using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Sources.Stat;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>Metrics from the leader's space_stat and shard_node_space_stat. Each member refreshes these statistics on
/// its own timer, so members disagree; only the leader's values are exported.</summary>
internal static class SpaceFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Space("clustermgr_space_total_bytes", "Raw capacity of the disks.", "total_space.", space => space.Total),
        Each(
            "clustermgr_space_capacity_bytes",
            "node_type",
            $"How much user data the disks can hold, excluding parity. {CanBeOld}",
            "total_space. With EC6P6, half of the units are parity, so the capacity is half of the raw space. If "
                + "several code modes are enabled, the exporter uses the mode with the most units. Absent for "
                + $"blobnodes while the code modes are unknown. {Absent}",
            GetNodeTypes,
            (lines, analysis, node) => lines.Add(DiskFacts.GetCapacity(analysis.ReportedStorage, node.Type), node.Type)
        ),
        Space("clustermgr_space_free_bytes", "Free space.", "free_space.", space => space.Free),
        Space("clustermgr_space_used_bytes", "Used space.", "used_space.", space => space.Used),
        Space("clustermgr_space_writable_bytes", "Space that new data can use.", "writable_space.", space =>
            space.Writable
        ),
        Space(
            "clustermgr_space_readonly_bytes",
            "Free space on read-only disks.",
            "readonly_space. Needs CubeFS v3.5.1 or later.",
            space => space.Readonly
        ),
        Space(
            "clustermgr_space_reserved_bytes",
            "Space that clustermgr is configured to keep free, and excludes from the writable space.",
            "reserved_space. Needs the master branch of CubeFS.",
            space => space.Reserved
        ),
        Space("clustermgr_nodes", "Registered nodes.", "total_blob_node, total_shard_node.", space => space.Nodes),
        Space("clustermgr_space_disks", "Registered disks of all IDCs, in any state.", "total_disk.", space =>
            space.Disks
        ),
        Idc(
            "clustermgr_disks_registered",
            "Registered disks, repaired and dropped ones included.",
            $"disk_stat_infos[].total. {Absent}",
            idc => idc.Total
        ),
        Each(
            "clustermgr_disks",
            "node_type idc state",
            "Disks by state. The counts of expired, read-only, new and shardnode disks can be five minutes old.",
            "/disk/list, or else disk_stat_infos[].available, readonly, expired, broken, repairing, repaired, "
                + "dropping, dropped. The states overlap: an expired disk also counts as available. To count the "
                + "disks that send no heartbeat, use the state `silent`. The state `expired` can be too low, because "
                + $"a restarted member forgets which disks had expired. {Absent}",
            GetIdcs,
            (lines, analysis, row) =>
            {
                var (type, idc) = row;
                lines.Add(idc.Available, type, idc.Idc, "available");
                lines.Add(idc.Readonly, type, idc.Idc, "readonly");
                lines.Add(idc.Expired, type, idc.Idc, "expired");
                lines.Add(analysis.ReportedStorage.CountExpired(type, idc), type, idc.Idc, "silent");
                lines.Add(idc.Broken, type, idc.Idc, "broken");
                lines.Add(idc.Repairing, type, idc.Idc, "repairing");
                lines.Add(idc.Repaired, type, idc.Idc, "repaired");
                lines.Add(idc.Dropping, type, idc.Idc, "dropping");
                lines.Add(idc.Dropped, type, idc.Idc, "dropped");
            }
        ),
        Counted(
            "clustermgr_disks_out_of_service",
            "Disks that are broken or being repaired, or that the exporter finds failed or hung.",
            storage => storage.CountOutOfService
        ),
        Counted(
            "clustermgr_disks_usable",
            "Disks that accept writes: available, sending heartbeats, and neither failed nor hung.",
            storage => storage.CountUsable
        ),
        Idc("clustermgr_chunks", "Chunks that the disks can hold.", $"disk_stat_infos[].total_chunk. {Absent}", idc =>
            idc.Chunks
        ),
        Idc(
            "clustermgr_chunks_free",
            "Free chunks.",
            "disk_stat_infos[].total_free_chunk. The value can include the chunks of broken and expired disks, which "
                + $"clustermgr_chunks_usable leaves out. {Absent}",
            idc => idc.ChunksFree
        ),
        Idc(
            "clustermgr_chunks_oversold_free",
            "Free chunks, including those that clustermgr may allocate beyond the disks' real capacity.",
            $"disk_stat_infos[].total_oversold_free_chunk. Needs CubeFS v3.6.0 or later. {Absent}",
            idc => idc.ChunksOversoldFree
        ),
        Idc(
            "clustermgr_shards",
            "Metadata shards that the disks of shardnodes can hold.",
            $"disk_stat_infos[].total_shard. Needs CubeFS v3.6.0 or later. {Absent}",
            idc => idc.Shards
        ),
        Idc(
            "clustermgr_shards_free",
            "Metadata shards that the disks of shardnodes still have room for.",
            $"disk_stat_infos[].total_free_shard. Needs CubeFS v3.6.0 or later. {Absent}",
            idc => idc.ShardsFree
        ),
    ];

    private const string CanBeOld = "Can be five minutes old.";
    private const string Absent = "Absent until a leader answers that has counted the disks.";

    private static FamilyRenderer<ClusterAnalysis> Space(
        string name,
        string help,
        string notes,
        Func<SpaceReading, SampleValue> value
    ) =>
        Each(name, "node_type", $"{help} {CanBeOld}", $"{notes} {Absent}", GetNodeTypes, (lines, node) =>
            lines.Add(value(node.Space), node.Type)
        );

    private static FamilyRenderer<ClusterAnalysis> Idc(
        string name,
        string help,
        string notes,
        Func<IdcReading, SampleValue> value
    ) =>
        Each(name, "node_type idc", $"{help} {CanBeOld}", notes, GetIdcs, (lines, row) =>
            lines.Add(value(row.Idc), row.Type, row.Idc.Idc)
        );

    /// <summary>Any sidecar can be the first to page for a disk, so each one reports these counts.</summary>
    private static FamilyRenderer<ClusterAnalysis> Counted(
        string name,
        string help,
        Func<DiskAnalysis, Func<string, IdcReading, long?>> count
    ) =>
        Each(
            name,
            "node_type idc",
            help,
            $"From clustermgr_disks and the exporter's checks of blobnodes. Every sidecar has this series. {Absent}",
            analysis => DiskFacts.Idcs(analysis.AllMembersIfMajority.Storage.LeaderStat),
            (lines, analysis, row) =>
                lines.Add(count(analysis.AllMembersIfMajority.Storage)(row.Type, row.Idc), row.Type, row.Idc.Idc)
        );

    private static IEnumerable<(string Type, IdcReading Idc)> GetIdcs(ClusterAnalysis analysis) =>
        GetNodeTypes(analysis).SelectMany(node => node.Space.Idcs, (node, idc) => (node.Type, idc));

    // From v3.6.0 on, /stat always has shardnodes. Skip them if empty, or the cluster would appear to be full.
    private static IEnumerable<(string Type, SpaceReading Space)> GetNodeTypes(ClusterAnalysis analysis) =>
        DiskFacts
            .NodeTypes(analysis.ReportedStorage.LeaderStat)
            .Where(node =>
                node.Type == "blobnode"
                || node.Space is { Nodes: > 0 } or { Disks: > 0 } or { Total: > 0 } or { Idcs.IsEmpty: false }
            );
}
