using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

internal static class DiskFamilies
{
    private const string Absent = "Absent before the first complete reading and once it is stale.";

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
            $"clustermgr does not record it. {Absent}",
            GetDisks,
            (lines, analysis, record) =>
                lines.Add(SampleValue.Time(analysis.Snapshot.ToWallClock(record.Since)), $"{record.Disk.Id}")
        ),
        Each(
            "clustermgr_disk_replaced",
            "disk_id",
            "1 if a repaired disk was replaced: a normal disk is registered at its path. 0 if not.",
            "/disk/list?status=1, every 5 minutes. Absent for a disk that is not repaired, or before the first listing. "
                + Absent,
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
            "Units of volumes that are still on a disk that is not normal. Pull only a disk with 0.",
            "/volume/unit/list, 32 disks per round. A repaired or dropped disk can still hold units. Absent for a "
                + $"disk that was not checked yet. {Absent}",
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
            "/stat and /metrics of each blobnode. Failed disks are in clustermgr_disks. Absent before the first listing of all disks; hung, corrupt and slow also while they are 0.",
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
            "Each disk that is failed, hung, corrupt or slow while clustermgr lists it as normal, at most 500 per cluster.",
            "/stat and /metrics of each blobnode. Absent if there is none.",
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
            "/shardnode/disk/list, on master only. Never use this disk_id in a call for blobnodes: they number their "
                + "disks separately. Absent if there is none.",
            analysis => analysis.Snapshot.BrokenShardnodeDisks,
            (lines, disk) => lines.Add(true, $"{disk.Id}", disk.Host, disk.Path, disk.Idc, "broken")
        ),
        Each(
            "clustermgr_repair_target_hosts",
            "disk_id idc",
            "Hosts that can take any unit of a disk that is broken or repairing.",
            "Live blobnodes of its IDC with a free chunk, without its own host and as many as its volumes use already. At "
                + "0 nothing may be repairable, however many chunks are free. Absent where clustermgr_hosts_spare is.",
            analysis => DiskFacts.GetRepairTargets(analysis.Storage),
            (lines, target) => lines.Add(target.Hosts, $"{target.Disk.Id}", target.Disk.Idc)
        ),
        Each(
            "clustermgr_disk_job_info",
            "disk_id volume stage target_disk target_host",
            "The first jobs of a disk whose repair or drop is stalled, at most 5: the volume and the target.",
            "/kv/list. target_disk is 0 until clustermgr has chosen one. Absent while units move.",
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
            "1 if clustermgr_disk_info is incomplete: too many disks are not normal.",
            $"Also 1 if a list could not be read to its end. {Absent}",
            analysis => analysis.Snapshot.Disks is { ReadAt: not null } disks ? disks.Truncated : (bool?)null
        ),
    ];

    private static IEnumerable<DiskRecord> GetDisks(ClusterAnalysis analysis) =>
        analysis.Snapshot.Disks is { ReadAt: not null } disks ? disks.Disks : [];
}
