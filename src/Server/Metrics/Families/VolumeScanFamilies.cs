using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources;
using Clustermgr.Sources.Volumes;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>Metrics of the remaining redundancy of volumes, and of the free chunks of hosts.</summary>
internal static class VolumeScanFamilies
{
    private const string Absent = "Absent without a recent volume scan (volume_scan_interval).";

    private const string DiskSource = "/disk/list. Absent without a recent disk list.";

    private const string Source = "/volume/list: code_mode, health_score.";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_volumes_degraded",
            "code_mode missing",
            "Volumes with units on unavailable disks, by code mode and number of missing units.",
            "/volume/unit/list. A disk is unavailable if it has failed, or its blobnode is down. The label `missing` "
                + "is the number of unavailable units. code_mode is a number if undefined, and `unknown` until "
                + "the exporter has read the mode. If the exporter cannot list the units, it uses the last volume "
                + "scan. Absent if neither source is available.",
            analysis =>
                GetDegraded(analysis.AllMembersIfMajority)
                    .GroupBy(count => (count.Key.CodeMode, count.Key.Missing, count.Key.ModeName), count => count.Value)
                    .OrderBy(volumes => volumes.Key),
            (lines, volumes) => lines.Add(volumes.Sum(), volumes.Key.ModeName, $"{volumes.Key.Missing}")
        ),
        Each(
            "clustermgr_worst_volume_units_left",
            "kind",
            "How many more units the most damaged volume can lose without data loss. -1 if it has lost too many.",
            "`kind` is `exact` if the exporter has counted the lost units. If too many disks are unavailable, or a "
                + "blobnode does not say which have failed, it estimates the worst case, and `kind` is `bound`. "
                + "Absent while no volume has lost a unit, and while the state of the volumes is unknown.",
            analysis =>
                analysis.AllMembersIfMajority.Volumes.Risk is { UnknownReason: null, Worst: not null } risk
                    ? [risk]
                    : Array.Empty<VolumeRisk>(),
            (lines, risk) => lines.Add(risk.Worst!.Left, risk.IsBound ? "bound" : "exact")
        ),
        PerCluster(
            "clustermgr_intact_volume_units_left",
            "How many units an intact volume can lose without data loss.",
            "Computed for the code mode with the least redundancy. Absent while any volume has lost a unit, and while "
                + "the state of the volumes is unknown.",
            analysis =>
                analysis.AllMembersIfMajority.Volumes.Risk is { UnknownReason: null, Worst: null }
                && analysis.Snapshot.CodeModes.AreAllKnown
                    ? analysis.Snapshot.CodeModes.All.Min(mode => mode?.SurvivesLosses)
                    : null
        ),
        Each(
            "clustermgr_volumes_tolerance",
            "code_mode of left",
            "Number of volumes, by how many more units they can lose.",
            $"{Source} The label `left` is how many units a volume can lose and stay readable (`of=data`) or writable "
                + "(`of=writes`). If `left` is -1, the volume has already lost too many. Absent for code modes that "
                + $"the exporter does not know. {Absent}",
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
            $"{Source} These are usually custom modes, numbered from 240. {Absent}",
            analysis => analysis.Snapshot.VolumeScan?.Unknown
        ),
        PerCluster(
            "clustermgr_volume_scan_timestamp_seconds",
            "Unix time at which the last complete volume scan ended.",
            Absent,
            analysis =>
                analysis.Snapshot.VolumeScan is { } scan
                    ? SampleValue.Time(analysis.Snapshot.ToWallClock(scan.At))
                    : default
        ),
        PerCluster(
            "clustermgr_volume_scan_duration_seconds",
            "How long the last scan of all volumes took, including the waits between its requests.",
            Absent,
            analysis => analysis.Snapshot.VolumeScan is { } scan ? (scan.At - scan.BeganAt).TotalSeconds : (double?)null
        ),
        PerCluster(
            "clustermgr_hosts_short_of_chunks",
            "Nearly full blobnodes: those whose share of free chunks is under 10% of the median share.",
            $"{DiskSource} The value is 0 if the median blobnode has fewer than ten free chunks.",
            analysis =>
                analysis.Snapshot.HostChunks is { Median: not null } chunks ? chunks.Sparse.Length : (double?)null
        ),
        PerCluster(
            "clustermgr_host_chunks_free_median",
            "Median number of free chunks per blobnode, counting only writable disks.",
            DiskSource,
            analysis => analysis.Snapshot.HostChunks?.Median
        ),
        Each(
            "clustermgr_host_chunks_free",
            "idc host",
            "Free chunks of each nearly full blobnode (see clustermgr_hosts_short_of_chunks).",
            $"{DiskSource} Only the 64 blobnodes with the fewest free chunks have a series.",
            analysis => analysis.Snapshot.HostChunks?.Sparse.Take(Thresholds.MaxSparseHosts) ?? [],
            (lines, host) => lines.Add(host.Free, host.Idc, host.Host)
        ),
        Each(
            "clustermgr_disk_chunks_used_ratio",
            "idc of",
            "Fraction of chunks in use on an IDC's emptiest, median and fullest disk.",
            $"{DiskSource} The values are rounded to 0.001, and include read-only disks. If the three values "
                + "are far apart, the disks need balancing.",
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
            $"{DiskSource}",
            analysis => analysis.Storage.Reserves,
            (lines, reserve) => lines.Add(reserve.Usable, reserve.Idc)
        ),
        Each(
            "clustermgr_chunks_used",
            "idc",
            "Used chunks on normal disks of live hosts.",
            "/disk/list of normal disks, every five minutes. Absent while all disks are normal, because the "
                + "value then equals clustermgr_chunks minus clustermgr_chunks_free.",
            analysis => analysis.Snapshot.Disks.Disks.IsEmpty ? [] : analysis.Storage.Reserves,
            (lines, reserve) => lines.Add(reserve.Used, reserve.Idc)
        ),
        Each(
            "clustermgr_hosts_spare",
            "idc",
            "Blobnodes that the IDC can lose before it has too few for a new volume.",
            $"{DiskSource} With clustermgr's setting host_aware, each unit of a volume needs its own live blobnode "
                + "with a free chunk. If several code modes are enabled, the value is for the mode with the most "
                + "units. At 0, one more failed host stops all writes. Absent if host_aware is off.",
            analysis => DiskFacts.GetSpareHosts(analysis.Storage),
            (lines, spare) => lines.Add(spare.Hosts, spare.Idc)
        ),
        Each(
            "clustermgr_largest_host_chunks",
            "idc",
            "Capacity in chunks of the IDC's largest blobnode: its used chunks plus its usable free ones.",
            $"{DiskSource} If clustermgr_chunks_usable is below this value, the largest blobnode's data would not fit "
                + "on the other blobnodes. Absent if the IDC has only one host.",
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
