using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The metrics about disks.</summary>
internal static class DiskFamilies
{
    private const string Absent = "Absent without a recent disk list.";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_disk_info",
            "disk_id host path idc rack state",
            "Each disk that is broken, repairing, repaired, dropping or dropped, at most 500 per cluster.",
            $"/disk/list, /disk/droppinglist. {Absent}",
            GetDisks,
            (lines, record) =>
            {
                var disk = record.Disk;
                lines.Add(true, $"{disk.Id}", disk.Host, disk.Path, disk.Idc, disk.Rack, record.State.Name);
            }
        ),
        Each(
            "clustermgr_disk_state_since_timestamp_seconds",
            "disk_id",
            "Unix time at which this exporter first saw the current state of the disk.",
            $"The state may have begun earlier: clustermgr does not record the time. {Absent}",
            GetDisks,
            (lines, analysis, record) =>
                lines.Add(SampleValue.Time(analysis.Snapshot.ToWallClock(record.Since)), $"{record.Disk.Id}")
        ),
        Each(
            "clustermgr_disk_replaced",
            "disk_id",
            "1 if a normal disk has replaced the repaired disk at the same path, 0 if not.",
            "/disk/list?status=1, every 5 minutes. Only repaired disks have this series. " + Absent,
            GetDisks,
            (lines, analysis, record) =>
            {
                if (analysis.Snapshot.Disks.Replaced.TryGetValue(record.Disk.Id, out var replaced))
                {
                    lines.Add(replaced, $"{record.Disk.Id}");
                }
            }
        ),
        Each(
            "clustermgr_disk_units",
            "disk_id idc state",
            "Volume units still on a failed or dropped disk. Wait for 0 before you remove the device.",
            "/volume/unit/list. Each poll checks at most 32 disks. Even a repaired disk can still hold units. Absent "
                + $"until the disk was checked. {Absent}",
            GetDisks,
            (lines, analysis, record) =>
            {
                var (disk, state, _) = record;
                lines.Add(
                    analysis.Snapshot.Disks.Progress.GetValueOrDefault(disk.Id)?.Left,
                    $"{disk.Id}",
                    disk.Idc,
                    state.Name
                );
            }
        ),
        Each(
            "clustermgr_disks_by_health",
            "state",
            "Blobnode disks by their measured health: hung, corrupt, slow, ok or unmeasured.",
            "/stat and /metrics of each blobnode. Disks that clustermgr has marked as broken are counted in "
                + "clustermgr_disks instead. Absent until all disks were listed. The states `hung`, `corrupt` and "
                + "`slow` are left out while their value is 0.",
            analysis =>
                analysis
                    .Storage.Health.Unhealthy.Select(disk => disk.Health)
                    .Union([DiskHealth.Ok, DiskHealth.Unmeasured])
                    .Except([DiskHealth.Failed]),
            (lines, analysis, health) => lines.Add(analysis.Storage.Health.Count(health), LabelNames.ToLabel(health))
        ),
        Each(
            "clustermgr_disk_health_info",
            "disk_id host path idc state",
            "Each faulty disk that clustermgr still lists as normal, at most 500 per cluster.",
            "/stat and /metrics of each blobnode.",
            analysis => analysis.Storage.Health.Unhealthy.Take(Thresholds.MaxDiskRows),
            (lines, unhealthy) =>
            {
                var (disk, health) = unhealthy;
                lines.Add(true, $"{disk.Id}", disk.Host, disk.Path, disk.Idc, LabelNames.ToLabel(health));
            }
        ),
        Each(
            "clustermgr_shardnode_disk_info",
            "disk_id host path idc state",
            "Each broken disk of a shardnode, at most 200 per cluster.",
            "/shardnode/disk/list. Needs CubeFS v3.6.0 or later. Shardnodes and blobnodes number their disks "
                + "separately, so never use this disk_id in a command about a blobnode.",
            analysis => analysis.Snapshot.ShardnodeDisks.Broken,
            (lines, disk) => lines.Add(true, $"{disk.Id}", disk.Host, disk.Path, disk.Idc, "broken")
        ),
        Each(
            "clustermgr_repair_target_hosts",
            "disk_id idc",
            "Minimum number of hosts that can receive this disk's data in a repair.",
            "A target is a live blobnode in the same IDC that has a free chunk, and holds no unit of the volume being "
                + "repaired. If 6 other hosts have free chunks and a volume already uses 3 of them, the value is 3. "
                + "At 0, the repair can be blocked although chunks are free. Absent whenever clustermgr_hosts_spare "
                + "is absent.",
            analysis => DiskFacts.GetRepairTargets(analysis.Storage),
            (lines, target) => lines.Add(target.Hosts, $"{target.Disk.Id}", target.Disk.Idc)
        ),
        Each(
            "clustermgr_disk_job_info",
            "disk_id volume stage target_disk target_host",
            "Up to 5 waiting jobs of a stalled repair or drop, each with its volume and its target disk.",
            "/kv/list. target_disk is 0 until clustermgr has chosen a target. Absent while the repair or "
                + "drop makes progress.",
            analysis => ProgressFacts.GetDisksInProgress(analysis.Storage),
            (lines, disk) =>
            {
                foreach (var job in disk.Jobs)
                {
                    lines.Add(true, $"{disk.Disk}", $"{job.Volume}", job.Stage, $"{job.TargetDisk}", job.TargetHost);
                }
            }
        ),
        PerCluster(
            "clustermgr_disk_info_truncated",
            "1 if clustermgr_disk_info is incomplete, because it would list more than 500 disks.",
            $"The value is also 1 if clustermgr's disk list was too long to read to its end. {Absent}",
            analysis => analysis.Snapshot.Disks is { ReadAt: not null } disks ? disks.Truncated : (bool?)null
        ),
    ];

    private static IEnumerable<DiskRecord> GetDisks(ClusterAnalysis analysis) =>
        analysis.Snapshot.Disks is { ReadAt: not null } disks ? disks.Disks : [];
}
