namespace ClustermgrExporter.Web.Reports;

internal static class DiskReports
{
    public static ReportTable NotNormal(ClusterSnapshot snapshot) =>
        new(
            "disks that are not normal",
            [
                ReportColumn.From(PageMessages.Disk),
                ReportColumn.From(PageMessages.State),
                ReportColumn.From(PageMessages.Since, isForPageOnly: true),
                ReportColumn.From(PageMessages.Host),
                ReportColumn.From(PageMessages.Path),
                new("IDC", DropOrder: 1),
                ReportColumn.From(PageMessages.Rack, dropOrder: 2),
            ],
            [
                .. snapshot.Disks.Disks.Select(record =>
                {
                    var state = snapshot.Disks.Describe(record);
                    return new ReportRow(
                        $"{record.Disk.Id} {record.State.Name}",
                        [
                            ReportCell.Id(record.Disk.Id),
                            new($"{state}")
                            {
                                Html =
                                    record.State == DiskState.Broken
                                        ? Markup.From($"""<span class="bad">{state}</span>""")
                                        : Markup.FromText(state),
                            },
                            ReportCell.Ago(snapshot.ToWallClock(record.Since)),
                            ReportCell.FromAddress(record.Disk.Host),
                            ReportCell.From(record.Disk.Path),
                            ReportCell.From(record.Disk.Idc),
                            ReportCell.From(record.Disk.Rack),
                        ]
                    );
                }),
            ]
        );

    public static ReportTable Unhealthy(DiskAnalysis analysis) =>
        new(
            "unhealthy disks",
            [
                ReportColumn.From(PageMessages.Disk),
                ReportColumn.From(PageMessages.Health),
                ReportColumn.From(PageMessages.Host),
                ReportColumn.From(PageMessages.Path),
                new("IDC", DropOrder: 1),
            ],
            [
                .. from unhealthy in analysis.Health.Unhealthy.Take(Thresholds.MaxDiskRows)
                let disk = unhealthy.Disk
                select new ReportRow(
                    $"{disk.Id}",
                    [
                        ReportCell.Id(disk.Id),
                        Health(unhealthy.Health),
                        ReportCell.FromAddress(disk.Host),
                        ReportCell.From(disk.Path),
                        ReportCell.From(disk.Idc),
                    ]
                ),
            ]
        );

    public static ReportCell Health(DiskHealth health) =>
        ReportCell.From(Message.ForState(LabelNames.ToLabel(health)), isOdd: health < DiskHealth.Ok);

    public static ReportTable Progress(ClusterAnalysis analysis) =>
        new(
            "repairs and drops",
            [
                ReportColumn.From(PageMessages.Disk),
                ReportColumn.From(PageMessages.Task),
                ReportColumn.From(PageMessages.UnitsMoved),
                ReportColumn.From(PageMessages.PerMinute, isNumeric: true, dropOrder: 1, isVolatile: true),
                ReportColumn.From(PageMessages.Outlook),
                ReportColumn.From(PageMessages.LastChange, isNumeric: true, isForPageOnly: true),
            ],
            [.. ProgressFacts.GetDisksInProgress(analysis).Select(disk => Progress(analysis, disk))]
        );

    private static ReportRow Progress(ClusterAnalysis analysis, DiskProgress disk)
    {
        var stuck = ProgressFacts.IsStalled(analysis, disk);
        var share = disk.Total == 0 ? 0 : (double)disk.Done / disk.Total;
        // Units moved before the first poll are unknown, so show only the remainder until progress is seen.
        var moved =
            disk.Done == 0
                ? Messages.Left(HtmlText.Count(disk.Total))
                : PageMessages.PartOf(HtmlText.Count(disk.Done), HtmlText.Count(disk.Total));
        var outlook = ProgressFacts.DescribeOutlook(analysis, disk);
        return new(
            $"{disk.Disk} {disk.Task}",
            [
                ReportCell.Id(disk.Disk),
                ReportCell.State(disk.Task == TaskReading.DiskDrop ? "drop" : "repair"),
                new($"{moved}")
                {
                    Html = Markup.From(
                        $"""{Bar.Render("bar", (share, stuck ? "warn" : "data"))}<span class="legend">{moved}</span>"""
                    ),
                },
                ReportCell.From(
                    ProgressFacts.GetJobsPerMinute(analysis, disk)?.ToString("0.#", CultureInfo.InvariantCulture)
                ),
                ReportCell.From(outlook, isOdd: stuck),
                ReportCell.Ago(analysis.Snapshot.ToWallClock(disk.AdvancedAt)),
            ]
        );
    }

    public static ReportTable Volumes(VolumeScan? scan) =>
        new(
            "scanned volumes",
            [
                ReportColumn.From(PageMessages.CodeMode),
                ReportColumn.From(PageMessages.UnitsMissing, isNumeric: true),
                ReportColumn.From(PageMessages.Volumes, isNumeric: true),
                ReportColumn.From(PageMessages.CanLoseData, isNumeric: true),
                ReportColumn.From(PageMessages.CanLoseWrites, isNumeric: true),
            ],
            [
                .. from count in scan?.OrderedCounts ?? []
                let damage = count.Key
                select new ReportRow(
                    $"{damage.CodeMode} {damage.Missing} {damage.Lost} {damage.Unwritable}",
                    [
                        damage.ModeName,
                        ReportCell.Count<int>(damage.Missing),
                        ReportCell.Count<long>(count.Value),
                        Left(damage.DataLeft, "may be lost"),
                        Left(damage.WritesLeft, "stopped"),
                    ]
                ),
            ]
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
