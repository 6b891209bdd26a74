using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

/// <summary>Metrics of the remaining redundancy of volumes, and of the free chunks of hosts.</summary>
internal static class VolumeScanFamilies
{
    private const string Absent =
        "Absent without volume_scan_interval, before the first complete scan, and once it is stale.";

    private const string DiskSource =
        "/disk/list of normal disks, every five minutes: host, idc, free_chunk_cnt (or oversold_free_chunk_cnt, if "
        + "that is larger), without those that are read-only or dropping. Absent before the first complete list, and "
        + "once it is stale.";

    private const string Source = "/volume/list: code_mode, health_score (−k: k units cannot be written).";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_volumes_degraded",
            "code_mode missing",
            "Volumes with units on unavailable disks, by code mode and number of such units.",
            "/volume/unit/list of the disks that are broken, being repaired, lost or on a blobnode that is out. "
                + "A site's own code mode is shown as its number, and one that was not read as unknown. While the "
                + "units cannot be counted: the health scores of the last scan, or absent.",
            analysis =>
                GetDegraded(analysis)
                    .GroupBy(count => (count.Key.CodeMode, count.Key.Missing), count => count.Value)
                    .OrderBy(volumes => volumes.Key),
            (lines, volumes) =>
                lines.Add(volumes.Sum(), CodeMode.GetName(volumes.Key.CodeMode), $"{volumes.Key.Missing}")
        ),
        Each(
            "clustermgr_worst_volume_units_left",
            "kind",
            "Units that the worst volume can still lose before data is lost; -1 if it has lost more.",
            "kind is exact, or bound where too many disks are unavailable to read their units. Absent while no volume "
                + "has lost a unit, and while the risk is unknown.",
            analysis =>
                analysis.Volumes.Risk is { UnknownReason: null, Worst: { } worst }
                    ? [worst]
                    : Array.Empty<VolumeLoss>(),
            (lines, worst) => lines.Add(worst.Left, worst.IsWorstCase ? "bound" : "exact")
        ),
        Each(
            "clustermgr_volumes_tolerance",
            "code_mode of left",
            "Volumes by the number of units that they can still lose before data is lost (of=data) or writes stop "
                + "(of=writes).",
            $"{Source} left=-1: it may have happened already. "
                + $"Absent for code modes that the exporter does not know. {Absent}",
            analysis => GetCounts(analysis).GroupBy(count => count.Key.Mode),
            (lines, mode) =>
            {
                if (mode.Key is { } known)
                {
                    WriteTolerance(lines, mode, known.Name, "data", damage => damage.DataLeft!.Value);
                    WriteTolerance(lines, mode, known.Name, "writes", damage => damage.WritesLeft!.Value);
                }
            }
        ),
        PerCluster(
            "clustermgr_volumes_unknown_code_mode",
            "Volumes whose code mode the exporter does not know.",
            $"{Source} Sites define code modes from 240 on themselves. {Absent}",
            analysis => analysis.Snapshot.VolumeScan?.Unknown
        ),
        PerCluster(
            "clustermgr_volume_scan_timestamp_seconds",
            "Unix time of the end of the last complete scan of the volumes.",
            Absent,
            analysis =>
                analysis.Snapshot.VolumeScan is { } scan
                    ? SampleValue.Time(analysis.Snapshot.ToWallClock(scan.At))
                    : default
        ),
        PerCluster(
            "clustermgr_volume_scan_duration_seconds",
            "Duration of the last complete scan of the volumes, including pauses.",
            Absent,
            analysis => analysis.Snapshot.VolumeScan is { } scan ? (scan.At - scan.BeganAt).TotalSeconds : (double?)null
        ),
        PerCluster(
            "clustermgr_hosts_short_of_chunks",
            "Blobnodes that have less than a tenth of the median of free chunks.",
            $"{DiskSource} 0 if the median is below ten.",
            analysis =>
                analysis.Snapshot.HostChunks is { Median: not null } chunks ? chunks.Sparse.Length : (double?)null
        ),
        PerCluster(
            "clustermgr_host_chunks_free_median",
            "Median of the free chunks of a blobnode, on writable disks.",
            DiskSource,
            analysis => analysis.Snapshot.HostChunks?.Median
        ),
        Each(
            "clustermgr_host_chunks_free",
            "idc host",
            "Free chunks of a blobnode that has less than a tenth of the median.",
            $"{DiskSource} The 64 with the fewest; absent for all others.",
            analysis => analysis.Snapshot.HostChunks?.Sparse.Take(Thresholds.MaxSparseHosts) ?? [],
            (lines, host) => lines.Add(host.Free, host.Idc, host.Host)
        ),
        Each(
            "clustermgr_disk_chunks_used_ratio",
            "idc of",
            "Share of used chunks of the emptiest, the median and the fullest disk of an IDC.",
            $"{DiskSource} To a thousandth. With read-only disks. Far apart: the disks are out of balance.",
            analysis => analysis.Snapshot.HostChunks?.Balances ?? [],
            (lines, idc) =>
            {
                lines.Add(idc.Smallest, idc.Idc, "emptiest");
                lines.Add(idc.Median, idc.Idc, "median");
                lines.Add(idc.Largest, idc.Idc, "fullest");
            }
        ),
        Each(
            "clustermgr_chunks_usable",
            "idc",
            "Free chunks that a repair can use: on normal, writable disks of live hosts.",
            $"{DiskSource} A unit is repaired within its IDC.",
            analysis => analysis.Storage.Reserves,
            (lines, reserve) => lines.Add(reserve.Usable, reserve.Idc)
        ),
        Each(
            "clustermgr_chunks_used",
            "idc",
            "Used chunks on normal disks of live hosts.",
            "/disk/list of normal disks, every five minutes. Absent while all disks are normal: then it is "
                + "clustermgr_chunks minus clustermgr_chunks_free.",
            analysis => analysis.Snapshot.Disks.Disks.IsEmpty ? [] : analysis.Storage.Reserves,
            (lines, reserve) => lines.Add(reserve.Used, reserve.Idc)
        ),
        Each(
            "clustermgr_hosts_spare",
            "idc",
            "Live blobnodes with a free chunk, minus the units that a stripe has in the IDC.",
            $"{DiskSource} At 0, one failed host stops all writes where host_aware is on. "
                + "By the enabled code mode with "
                + "the most units. Absent where clients write with fewer hosts, so without host_aware.",
            analysis => DiskFacts.GetSpareHosts(analysis.Storage),
            (lines, spare) => lines.Add(spare.Hosts, spare.Idc)
        ),
        Each(
            "clustermgr_largest_host_chunks",
            "idc",
            "Chunks, used or usable, of the largest blobnode.",
            $"{DiskSource} If clustermgr_chunks_usable is less, the IDC cannot repair the loss of this host. Absent "
                + "in an IDC of one host.",
            analysis => analysis.Storage.Reserves,
            (lines, reserve) => lines.Add(reserve.LargestHost, reserve.Idc)
        ),
    ];

    private static IEnumerable<KeyValuePair<VolumeDamage, long>> GetCounts(ClusterAnalysis analysis) =>
        analysis.Snapshot.VolumeScan?.OrderedCounts ?? [];

    private static IEnumerable<KeyValuePair<VolumeDamage, long>> GetDegraded(ClusterAnalysis analysis) =>
        analysis switch
        {
            { Volumes.Risk: { UnknownReason: null, Disks.Count: 0 } } => [],
            { Volumes.Risk.UnknownReason: null, Snapshot.LostUnits: { UnlistedIdcs.IsEmpty: true } lost } =>
                lost.Counts,
            _ => GetCounts(analysis).Where(count => count.Key.Missing > 0),
        };

    private static void WriteTolerance(
        LineWriter lines,
        IEnumerable<KeyValuePair<VolumeDamage, long>> counts,
        string mode,
        string of,
        Func<VolumeDamage, int> left
    )
    {
        // Always export the buckets that alert rules use, even as 0, so that an alert resolves without delay.
        var volumes = new SortedDictionary<int, long>
        {
            [-1] = 0,
            [0] = 0,
            [1] = 0,
        };
        foreach (var (damage, count) in counts)
        {
            volumes[left(damage)] = volumes.GetValueOrDefault(left(damage)) + count;
        }
        foreach (var (unitsLeft, count) in volumes)
        {
            lines.Add(count, mode, of, $"{unitsLeft}");
        }
    }
}
