using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Web.Hosts;

namespace ClustermgrExporter.Web.Html;

/// <summary>Renders the blobnodes (unhealthy first, then by usage), and the disks of one.</summary>
internal static class HostTable
{
    private const int MaxHosts = 30;

    public static Markup Render(DiskAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var hosts = ShownHost.ListBlobnodes(analysis).ToList();
        if (snapshot.HostChunks is not { } chunks || hosts.Count == 0)
        {
            return HtmlText.Note(snapshot.HostChunks is null ? UiMessages.NotKnownYet : UiMessages.NoBlobnode, "list");
        }
        var unhealthy = analysis
            .Services.Hosts.Unhealthy.Select(host => host.Url)
            .Concat(analysis.Health.Unhealthy.Select(disk => disk.Disk.Host))
            .Concat(snapshot.Disks.All.Where(record => record.IsUnderWay).Select(record => record.Disk.Host))
            .ToHashSet();
        var shown = hosts
            .OrderByDescending(host => unhealthy.Contains(host.Url))
            .ThenByDescending(host =>
                host.Space is { } space ? space.Used / Math.Max(1, (double)space.Used + space.Free) : -1
            )
            .ThenBy(host => SortValue.GetKey(host.Url), StringComparer.Ordinal)
            .Take(MaxHosts);
        var caption =
            hosts.Count > MaxHosts
                ? UiMessages.FullestHosts(MaxHosts, HtmlText.Count(hosts.Count))
                : UiMessages.HostsCaption;
        var updated = UiMessages.Updated(TimeText.Ago(snapshot.ToWallClock(chunks.At)));
        var table = new TableBuilder<ShownHost>(shown)
            .Add(UiMessages.Host, host => new(host.Url) { Html = Link(snapshot.Cluster, host.Url) })
            .Add("IDC", host => ReportCell.From(host.Idc))
            .Add(UiMessages.State, State)
            .AddNumber(UiMessages.ChunksUsed, host => UsedShare(host.Space?.Used, host.Space?.Free))
            .AddNumber(UiMessages.Used, host => ReportCell.Count(host.Space?.Used))
            .AddNumber(UiMessages.Free, host => ReportCell.Count(host.Space?.Free))
            .AddNumber(UiMessages.WritableDisks, host =>
                ReportCell.Count<int>(host.Space is null ? null : host.Disks.Count(disk => disk.IsWritable))
            )
            .Build("hosts");
        var list = Table.Render(caption, table);
        return Tag.Keyed("list", list, RenderUnverified(analysis.Services), Tag.Paragraph("none", updated));
    }

    public static ReportCell State(ShownHost host) =>
        host.DescribeState() is var (words, isOdd) ? ReportCell.From(words, isOdd) : ReportCell.Unknown;

    /// <param name="advice">The steps of the host's incident; null without one.</param>
    public static Markup RenderDisks(ShownHost host, IEnumerable<ShownDisk> disks, Markup? advice)
    {
        var table = new TableBuilder<ShownDisk>(
            disks.OrderBy(disk => (disk.FindFault()?.Rank ?? int.MaxValue, disk.Id))
        )
            .Add(UiMessages.Disk, disk => ReportCell.Id(disk.Id))
            .Add(UiMessages.Path, disk => ReportCell.From(disk.Path))
            .Add(UiMessages.State, State)
            .Add(UiMessages.Health, disk =>
                disk.Measured is { } measured ? DiskReports.Health(measured.Health) : ReportCell.Unknown
            )
            .AddNumber(
                UiMessages.LatencyAndPeers,
                disk => ReportCell.From(disk.Measured?.FormatLatencies()),
                isVolatile: true
            )
            .AddNumber(UiMessages.ChunksUsed, disk => UsedShare(disk.Chunks?.Used, disk.Chunks?.Free))
            .AddNumber(UiMessages.Free, disk => ReportCell.Count(disk.Chunks?.Free))
            .Add(UiMessages.MayBePulled, disk => DescribePull(disk, advice))
            .Build("disks");
        return Table.Render(UiMessages.DisksOf(host.Url), table);
    }

    private static ReportCell State(ShownDisk disk) =>
        disk.Record is { } record
            ? ReportCell.From(disk.Analysis.Snapshot.Disks.Describe(record), isOdd: record.State == DiskState.Broken)
        : disk.IsMissing ? ReportCell.State("missing", isOdd: true)
        : disk.IsOffline ? ReportCell.State("offline", isOdd: true)
        : ReportCell.State(disk.State == DiskState.Readonly ? "read-only" : "normal");

    private static ReportCell DescribePull(ShownDisk disk, Markup? advice) =>
        disk.DecidePull() switch
        {
            (true, var reason) => new("yes") { Html = Markup.Join([Messages.Yes, Tag.Plain("small", reason)]) },
            (false, var reason) => new("no")
            {
                Html = Markup.Join([Messages.No, Tag.Plain("small", reason, " – ", DescribeNextStep(disk, advice))]),
            },
            _ => new("unknown")
            {
                Html = AlertItems.RenderCommand(CommandText.Create($"disk show {disk.Id}", disk.Analysis.Snapshot)),
            },
        };

    private static Markup? DescribeNextStep(ShownDisk disk, Markup? advice)
    {
        var snapshot = disk.Analysis.Snapshot;
        var procedures = $"{WebPaths.OperationsFile}?cluster={Uri.EscapeDataString(snapshot.Cluster)}&disk={disk.Id}";
        return disk switch
        {
            { Record.IsUnderWay: true } => AlertItems.RenderCommand(
                CommandText.Create($"disk show {disk.Id} --watch", snapshot)
            ),
            { IsUnavailable: true } when advice is not null => advice,
            { Record: not null } or { IsUnavailable: true } => AlertItems.RenderCommand(
                CommandText.Create($"disk show {disk.Id}", snapshot)
            ),
            { Measured.Health: DiskHealth.Hung or DiskHealth.Failed } => Tag.Link(
                $"{procedures}#replacing-a-disk",
                UiMessages.MarkItBrokenFirst
            ),
            _ => Tag.Link($"{procedures}#removing-a-healthy-disk", UiMessages.DropItFirst),
        };
    }

    /// <summary>Renders the number of blobnodes that no probe could verify, excluding those not yet probed.</summary>
    private static Markup? RenderUnverified(HostAnalysis analysis) =>
        analysis.Snapshot.Hosts.All.Count(host =>
            host.IsBlobnode
            && !analysis.IsVerified(host)
            && (host.Probes.Verdict is not null || !analysis.Snapshot.Settings.Probes)
        )
            is > 0
                and var count
            ? HtmlText.Note(UiMessages.HostsUnverified(count), "unverified")
            : null;

    private static Markup Link(string cluster, string host)
    {
        var url = $"?cluster={Uri.EscapeDataString(cluster)}&find={Uri.EscapeDataString(host)}#find";
        return Tag.Link(url, HtmlText.Address(host));
    }

    private static ReportCell UsedShare(long? used, long? free) =>
        ReportCell.From(HtmlText.Percent(used ?? 0, (double?)used + free ?? 0));
}
