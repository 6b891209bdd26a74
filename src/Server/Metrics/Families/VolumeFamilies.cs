using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

internal static class VolumeFamilies
{
    private const string Absent = "Absent while no member answers as leader.";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Lines(
            "clustermgr_volumes",
            "status",
            "Volumes by status.",
            $"volume_stat.idle_volume, active_volume, lock_volume, unlocking_volume. {Absent}",
            (lines, analysis) =>
            {
                var volumes = GetVolumes(analysis);
                lines.Add(volumes?.Idle, "idle");
                lines.Add(volumes?.Active, "active");
                lines.Add(volumes?.Locked, "locked");
                lines.Add(volumes?.Unlocking, "unlocking");
            }
        ),
        PerCluster("clustermgr_volumes_registered", "All volumes.", $"volume_stat.total_volume. {Absent}", analysis =>
            GetVolumes(analysis)?.Total
        ),
        PerCluster(
            "clustermgr_volumes_allocatable",
            "Volumes that clustermgr can hand out for new writes.",
            "volume_stat.can_alloc_volume. The value can be too high: clustermgr detects unusable volumes only during "
                + $"allocation. {Absent}",
            analysis => GetVolumes(analysis)?.Allocatable
        ),
        Each(
            "clustermgr_volume_unlocking_info",
            "volume",
            "Each volume that is being unlocked, at most 20.",
            "/v2/volume/list?status=4. CubeFS locks a volume against writes while it moves a unit, and unlocks the "
                + "volume afterwards.",
            analysis => analysis.Snapshot.UnlockingVolumes,
            (lines, volume) => lines.Add(true, $"{volume}")
        ),
    ];

    private static VolumeReading? GetVolumes(ClusterAnalysis analysis) =>
        analysis.ReportedStorage.Raft.Leader?.Reading?.Volumes;
}
