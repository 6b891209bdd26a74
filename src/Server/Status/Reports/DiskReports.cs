using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Volumes;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Reports;

internal static class DiskReports
{
    public static ReportTable NotNormal(ClusterSnapshot snapshot) =>
        new TableBuilder<DiskRecord>(snapshot.Disks.Disks)
            .Add(UiMessages.Disk, record => ReportCell.Id(record.Disk.Id))
            .Add(UiMessages.State, record => State(snapshot.Disks.Describe(record), record.State == DiskState.Broken))
            .AddAge(UiMessages.Since, record => snapshot.ToWallClock(record.Since), isNumeric: false)
            .Add(UiMessages.Host, record => ReportCell.FromAddress(record.Disk.Host))
            .Add(UiMessages.Path, record => ReportCell.From(record.Disk.Path))
            .Add("IDC", record => ReportCell.From(record.Disk.Idc), dropOrder: 1)
            .Add(UiMessages.Rack, record => ReportCell.From(record.Disk.Rack), dropOrder: 2)
            .Build("disks that are not normal", key: record => $"{record.Disk.Id} {record.State.Name}");

    public static ReportTable ReadOnly(ClusterSnapshot snapshot) =>
        new TableBuilder<(HostSpace Host, DiskChunks Disk)>(snapshot.ReadOnlyDisks.Take(Thresholds.MaxDiskRows))
            .Add(UiMessages.Disk, row => ReportCell.Id(row.Disk.Id))
            .Add(UiMessages.State, _ => ReportCell.State("read-only"))
            .Add(UiMessages.Host, row => ReportCell.FromAddress(row.Host.Host))
            .Add(UiMessages.Path, row => ReportCell.From(row.Disk.Path))
            .Add("IDC", row => ReportCell.From(row.Host.Idc), dropOrder: 1)
            .Add(UiMessages.Rack, row => ReportCell.From(row.Host.Rack), dropOrder: 2)
            .Build("read-only disks");

    private static ReportCell State(Message state, bool isBroken) =>
        isBroken ? new($"{state}") { Html = Tag.Span("bad", state) } : ReportCell.From(state);

    public static ReportTable Unhealthy(DiskAnalysis analysis) =>
        new TableBuilder<UnhealthyDisk>(analysis.Health.Unhealthy.Take(Thresholds.MaxDiskRows))
            .Add(UiMessages.Disk, unhealthy => ReportCell.Id(unhealthy.Disk.Id))
            .Add(UiMessages.Health, unhealthy => Health(unhealthy.Health))
            .Add(UiMessages.Host, unhealthy => ReportCell.FromAddress(unhealthy.Disk.Host))
            .Add(UiMessages.Path, unhealthy => ReportCell.From(unhealthy.Disk.Path))
            .Add("IDC", unhealthy => ReportCell.From(unhealthy.Disk.Idc), dropOrder: 1)
            .Build("unhealthy disks");

    public static ReportCell Health(DiskHealth health) =>
        ReportCell.From(Message.ForState(LabelNames.ToLabel(health)), isOdd: health < DiskHealth.Ok);

    public static ReportTable Progress(ClusterAnalysis analysis) =>
        new TableBuilder<DiskProgress>(ProgressFacts.GetDisksInProgress(analysis.Storage))
            .Add(UiMessages.Disk, disk => ReportCell.Id(disk.Disk))
            .Add(UiMessages.Task, disk => ReportCell.State(disk.Task == TaskReading.DiskDrop ? "drop" : "repair"))
            .Add(UiMessages.UnitsMoved, disk => UnitsMoved(disk, ProgressFacts.IsStalled(analysis.Storage, disk)))
            .AddNumber(UiMessages.PerMinute, Rate, dropOrder: 1, isVolatile: true)
            .Add(UiMessages.Outlook, disk => Outlook(analysis, disk))
            .AddAge(UiMessages.LastChange, disk => analysis.Snapshot.ToWallClock(disk.AdvancedAt))
            .Build("repairs and drops", key: disk => $"{disk.Disk} {disk.Task}");

    private static ReportCell UnitsMoved(DiskProgress disk, bool isStalled)
    {
        var share = disk.Total == 0 ? 0 : (double)disk.Done / disk.Total;
        var bar = Bar.Render("bar", (share, isStalled ? "warn" : "data"));
        // Units moved before the first poll are unknown, so show only the remainder until progress is seen.
        var moved =
            disk.Done == 0
                ? Messages.Left(HtmlText.Count(disk.Total))
                : UiMessages.PartOf(HtmlText.Count(disk.Done), HtmlText.Count(disk.Total));
        return new($"{moved}") { Html = Markup.Join([bar, Tag.Span("legend", moved)]) };
    }

    private static ReportCell Rate(DiskProgress disk) =>
        ReportCell.From((disk.GetRate() * 60)?.ToString("0.#", CultureInfo.InvariantCulture));

    private static ReportCell Outlook(ClusterAnalysis analysis, DiskProgress disk) =>
        ReportCell.From(
            ProgressFacts.DescribeOutlook(analysis.Storage, disk),
            isOdd: ProgressFacts.IsStalled(analysis.Storage, disk)
        );

    public static ReportTable Volumes(VolumeScan? scan) =>
        new TableBuilder<KeyValuePair<VolumeDamage, long>>(scan?.OrderedCounts ?? [])
            .Add(UiMessages.CodeMode, count => count.Key.ModeName)
            .AddNumber(UiMessages.UnitsMissing, count => ReportCell.Count<int>(count.Key.Missing))
            .AddNumber(UiMessages.Volumes, count => ReportCell.Count<long>(count.Value))
            .AddNumber(UiMessages.CanLoseData, count => Left(count.Key.DataLeft, "may be lost"))
            .AddNumber(UiMessages.CanLoseWrites, count => Left(count.Key.WritesLeft, "stopped"))
            .Build("scanned volumes", key: count =>
                $"{count.Key.CodeMode} {count.Key.Missing} {count.Key.Lost} {count.Key.Unwritable}"
            );

    /// <param name="exhaustedText">The text for a negative number, such as "may be lost".</param>
    public static ReportCell Left(int? left, string exhaustedText) =>
        left switch
        {
            null => ReportCell.Unknown,
            <= 0 and var none => new ReportCell(none < 0 ? exhaustedText : "0", TextStyle.Page)
            {
                Html = HtmlText.Highlight(Message.ForState(none < 0 ? exhaustedText : "0")),
            },
            { } more => ReportCell.Count<int>(more),
        };
}
