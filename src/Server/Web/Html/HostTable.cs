namespace ClustermgrExporter.Web.Html;

/// <summary>Renders the blobnodes (unhealthy first, then by usage) and the disks of the selected blobnode.</summary>
internal static class HostTable
{
    private const int MaxHosts = 30;

    /// <param name="chosen">The URL of the blobnode whose disks are listed; "" to list no disks.</param>
    public static Markup Render(DiskAnalysis analysis, string chosen)
    {
        var snapshot = analysis.Snapshot;
        if (snapshot.HostChunks is not { Hosts.IsEmpty: false } chunks)
        {
            return HtmlText.Note(
                snapshot.HostChunks is null ? PageMessages.NotKnownYet : PageMessages.NoBlobnode,
                "list"
            );
        }
        var unhealthy = analysis
            .Hosts.Unhealthy.Select(host => host.Url)
            .Concat(analysis.Health.Unhealthy.Select(disk => disk.Disk.Host))
            .ToHashSet();
        var hosts = chunks
            .Hosts.Values.OrderByDescending(host => unhealthy.Contains(host.Host))
            .ThenByDescending(GetShare)
            .ThenBy(host => host.Host, StringComparer.Ordinal);
        var caption =
            chunks.Hosts.Count > MaxHosts
                ? PageMessages.FullestHosts(MaxHosts, HtmlText.Count(chunks.Hosts.Count))
                : PageMessages.HostsCaption;
        var updated = PageMessages.Updated(TimeText.Ago(snapshot.ToWallClock(chunks.At)));
        var disks = chunks.Hosts.TryGetValue(chosen, out var selected) ? Disks(analysis.Health, selected) : null;
        ImmutableArray<ReportColumn> columns =
        [
            ReportColumn.From(PageMessages.Host),
            new("IDC"),
            ReportColumn.From(PageMessages.State),
            .. Columns,
            ReportColumn.From(PageMessages.WritableDisks, isNumeric: true),
        ];

        return Markup.From(
            $"""
            <div data-key="list">{Table.Render(
                caption,
                new(
                    "hosts",
                    columns,
                    [.. hosts.Take(MaxHosts).Select(host => Row(analysis, host))]
                )
            )}{disks}{RenderUnverified(analysis)}<p class="none">{updated}</p></div>
            """
        );
    }

    private static ImmutableArray<ReportColumn> Columns =>
        [
            ReportColumn.From(PageMessages.ChunksUsed, isNumeric: true),
            ReportColumn.From(PageMessages.Used, isNumeric: true),
            ReportColumn.From(PageMessages.Free, isNumeric: true),
        ];

    private static ReportRow Row(HostAnalysis analysis, HostSpace host) =>
        new(
            host.Host,
            [
                new(host.Host)
                {
                    Html = Markup.From(
                        $"""<a href="{Link(analysis.Snapshot.Cluster, host.Host)}">{HtmlText.Address(host.Host)}</a>"""
                    ),
                },
                ReportCell.From(host.Idc),
                State(analysis.Hosts.Find(host.Host)?.Liveness),
                .. Cells(host.Used, host.Free),
                ReportCell.Count<int>(host.Disks),
            ]
        );

    private static ReportCell State(Liveness? liveness) =>
        liveness is { } known
            ? ReportCell.From(Message.ForState(LabelNames.ToLabel(known)), isOdd: known != Liveness.Healthy)
            : ReportCell.Unknown;

    /// <summary>Renders the number of blobnodes that no probe could verify, excluding those not yet probed.</summary>
    private static Markup? RenderUnverified(HostAnalysis analysis) =>
        analysis.Snapshot.Hosts.All.Count(host =>
            host.IsBlobnode
            && !analysis.IsVerified(host)
            && (host.Probes.Verdict is not null || !analysis.Snapshot.Settings.Probes)
        )
            is > 0
                and var count
            ? HtmlText.Note(PageMessages.HostsUnverified(count), "unverified")
            : null;

    private static string Link(string cluster, string host) =>
        $"?cluster={Uri.EscapeDataString(cluster)}&host={Uri.EscapeDataString(host)}#hosts";

    private static Markup Disks(DiskHealths healths, HostSpace host) =>
        Table.Render(
            PageMessages.DisksOf(host.Host),
            new(
                "disks",
                [
                    ReportColumn.From(PageMessages.Disk),
                    ReportColumn.From(PageMessages.Path),
                    ReportColumn.From(PageMessages.Health),
                    ReportColumn.From(PageMessages.LatencyAndPeers, isNumeric: true, isVolatile: true),
                    .. Columns,
                ],
                [
                    .. from disk in host.Listed
                    orderby disk.UsedShare descending
                    let measured = healths.Measure(host.Host, disk)
                    select new ReportRow(
                        $"{disk.Id}",
                        [
                            ReportCell.Id(disk.Id),
                            ReportCell.From(disk.Path),
                            DiskReports.Health(measured.Health),
                            ReportCell.From(measured.FormatLatencies()),
                            .. Cells(disk.Used, disk.Free),
                        ]
                    ),
                ]
            )
        );

    private static ImmutableArray<ReportCell> Cells(long used, long free) =>
        [
            ReportCell.From(HtmlText.Percent(used, (double)used + free)),
            ReportCell.Count<long>(used),
            ReportCell.Count<long>(free),
        ];

    private static double GetShare(HostSpace host) => host.Used / Math.Max(1, (double)host.Used + host.Free);
}
