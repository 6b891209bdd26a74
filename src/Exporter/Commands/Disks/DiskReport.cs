using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Collection;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Commands.Status;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Disks;

/// <summary>Gathers and formats what disk show says about one disk.</summary>
/// <param name="Since">When the disk's state began; null if that is not known.</param>
/// <param name="Units">The number of volume units still on the disk; null if they cannot be counted.</param>
/// <param name="Outlook">The progress of the disk's repair or drop; empty if neither is running.</param>
/// <param name="MayBePulled">Whether the disk can be physically removed; null if unknown.</param>
internal sealed record DiskReport(
    int Version,
    string Cluster,
    ListedDiskDocument Disk,
    string? Since,
    long? Units,
    string Outlook,
    bool? MayBePulled,
    string Reason
)
{
    /// <param name="newer">The replacement disk, registered later with the same host and path, if any.</param>
    /// <param name="printProgress">Prints scan progress. If null, the volumes of a disk in use are not scanned.</param>
    public static async Task<DiskReport> CreateAsync(
        ListedDisk listed,
        ListedDisk? newer,
        ClusterCollector collector,
        Action<string>? printProgress,
        CancellationToken ct
    )
    {
        var id = listed.Disk.Id;
        var units = await collector.DiskQueries.CountUnitsAsync(id, ct);
        await collector.Disks.ExplainDropAsync(id, ct);

        var analysis = collector.State.Analysis;
        var snapshot = analysis.Snapshot;
        var progress = snapshot.Disks.Progress.GetValueOrDefault(id);
        var (mayBePulled, why) = PullDecision.Decide(listed.State, units, listed.Disk.Path);
        var reason = $"{why}";
        if (newer is not null)
        {
            (mayBePulled, reason) = (false, $"replaced by disk {newer.Disk.Id}, which is there now: do not pull it");
        }
        else if (why.Key == nameof(Messages.DiskInUse) && printProgress is not null)
        {
            (mayBePulled, reason) = await EvaluateRemovalAsync();
        }
        return new(
            CommandJson.AdminVersion,
            snapshot.Cluster,
            new(listed),
            JsonText.FormatTime(snapshot.Disks.All.FirstOrDefault(record => record.Disk.Id == id)?.FindBegin()),
            units,
            progress is null || listed.State is DiskState.Repaired or DiskState.Dropped
                ? ""
                : $"{ProgressFacts.DescribeOutlook(analysis.Storage, progress)}",
            mayBePulled,
            reason
        );

        // Scans the volumes of a disk that is in use, to report the impact of removing it.
        async Task<(bool? MayBePulled, string Reason)> EvaluateRemovalAsync()
        {
            var scan = new StatusScan(collector, new Removal([], [id], []), printProgress);
            await scan.RunAsync(ct);
            if (scan.Impact is not { } impact || scan.IsInconclusive)
            {
                return (null, scan.Notes.FirstOrDefault("its volumes cannot be scanned now"));
            }
            var next = listed switch
            {
                _ when collector.State.Analysis.Storage.Health.MayBeHeldBack(id) =>
                    "; let the other repairs finish: its blobnode then marks its failing disks broken",
                { Measured.Health: DiskHealth.Hung or DiskHealth.Failed } => "; mark it broken first",
                { Measured.Health: DiskHealth.Suspect } => "; disk list --state=hung watches it for 30 s",
                { IsExpired: true } => "; its heartbeat has expired: start its host",
                _ => impact.IsHarmful ? "" : "; drop it first",
            };
            return (false, impact.Describe() + next);
        }
    }

    public string DescribeVerdict() => $"{(MayBePulled is { } may ? (may ? "yes" : "no") : "unknown")}: {Reason}";

    private string DescribeHealth()
    {
        var (own, peers) = (
            DiskMeasurement.Format(Disk.LatencySeconds),
            DiskMeasurement.Format(Disk.PeerLatencySeconds)
        );
        return Disk switch
        {
            { BadShards: > 0 and var shards } => $"{Disk.Health}: {Pluralizer.Count(shards, "bad shard")}",
            { LatencySeconds: not null } =>
                $"{Disk.Health}: {own} for each operation; the median of its peers is {peers}",
            { Health: "suspect" } => "suspect: it completed no operation in 2 s",
            { Health: "unmeasured" } => "unmeasured: the disk is idle, or no running exporter measures it",
            _ => Disk.Health,
        };
    }

    public string ToText() =>
        new PlainLines()
            .Add($"{Cluster}: disk {Disk.Id}")
            .AddTable([
                ["may be pulled", DescribeVerdict()],
                ["state", Disk.State],
                ["health", DescribeHealth()],
                .. Outlook.Length > 0 ? new[] { ImmutableArray.Create("outlook", Outlook) } : [],
                ["units on it", ReportCell.Count(Units).Text],
                ["host", Disk.Silent ? $"{Disk.Host}, heartbeat expired" : Disk.Host],
                ["path", Disk.Path],
                ["place", $"{Disk.Idc}{(Disk.Rack.Length > 0 ? $", rack {Disk.Rack}" : "")}"],
                [
                    "used",
                    Disk is { SizeBytes: { } size, UsedBytes: { } used }
                        ? $"{ByteSizeText.Format(used)} of {ByteSizeText.Format(size)}; "
                            + $"{ReportCell.Count(Disk.ChunksUsed).Text} chunks, "
                            + $"{ReportCell.Count(Disk.ChunksFree).Text} free"
                        : ReportCell.Unknown,
                ],
            ])
            .ToString();
}
