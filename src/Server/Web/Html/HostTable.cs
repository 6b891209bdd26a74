using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;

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
            return HtmlText.Note(snapshot.HostChunks is null ? UiMessages.NotKnownYet : UiMessages.NoBlobnode, "list");
        }
        var unhealthy = analysis
            .Services.Hosts.Unhealthy.Select(host => host.Url)
            .Concat(analysis.Health.Unhealthy.Select(disk => disk.Disk.Host))
            .ToHashSet();
        var hosts = chunks
            .Hosts.Values.OrderByDescending(host => unhealthy.Contains(host.Host))
            .ThenByDescending(GetShare)
            .ThenBy(host => host.Host, StringComparer.Ordinal);
        var caption =
            chunks.Hosts.Count > MaxHosts
                ? UiMessages.FullestHosts(MaxHosts, HtmlText.Count(chunks.Hosts.Count))
                : UiMessages.HostsCaption;
        var updated = UiMessages.Updated(TimeText.Ago(snapshot.ToWallClock(chunks.At)));
        var disks = chunks.Hosts.TryGetValue(chosen, out var selected) ? Disks(analysis.Health, selected) : null;
        var table = new TableBuilder<HostSpace>(hosts.Take(MaxHosts))
            .Add(UiMessages.Host, host => new(host.Host) { Html = Link(snapshot.Cluster, host.Host) })
            .Add("IDC", host => ReportCell.From(host.Idc))
            .Add(UiMessages.State, host => State(analysis.Services.Hosts.Find(host.Host)?.Liveness))
            .AddNumber(UiMessages.ChunksUsed, host => UsedShare(host.Used, host.Free))
            .AddNumber(UiMessages.Used, host => ReportCell.Count<long>(host.Used))
            .AddNumber(UiMessages.Free, host => ReportCell.Count<long>(host.Free))
            .AddNumber(UiMessages.WritableDisks, host => ReportCell.Count<int>(host.Disks))
            .Build("hosts");
        var list = Table.Render(caption, table);
        return Tag.Keyed("list", list, disks, RenderUnverified(analysis.Services), Tag.Paragraph("none", updated));
    }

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
            ? HtmlText.Note(UiMessages.HostsUnverified(count), "unverified")
            : null;

    private static Markup Link(string cluster, string host)
    {
        var url = $"?cluster={Uri.EscapeDataString(cluster)}&host={Uri.EscapeDataString(host)}#hosts";
        return Tag.Link(url, HtmlText.Address(host));
    }

    private static Markup Disks(DiskHealths healths, HostSpace host)
    {
        var table = new TableBuilder<DiskChunks>(host.Listed.OrderByDescending(disk => disk.UsedShare))
            .Add(UiMessages.Disk, disk => ReportCell.Id(disk.Id))
            .Add(UiMessages.Path, disk => ReportCell.From(disk.Path))
            .Add(UiMessages.Health, disk => DiskReports.Health(healths.Measure(host.Host, disk).Health))
            .AddNumber(UiMessages.LatencyAndPeers, Latencies, isVolatile: true)
            .AddNumber(UiMessages.ChunksUsed, disk => UsedShare(disk.Used, disk.Free))
            .AddNumber(UiMessages.Used, disk => ReportCell.Count<long>(disk.Used))
            .AddNumber(UiMessages.Free, disk => ReportCell.Count<long>(disk.Free))
            .Build("disks");
        return Table.Render(UiMessages.DisksOf(host.Host), table);

        ReportCell Latencies(DiskChunks disk) => ReportCell.From(healths.Measure(host.Host, disk).FormatLatencies());
    }

    private static ReportCell UsedShare(long used, long free) =>
        ReportCell.From(HtmlText.Percent(used, (double)used + free));

    private static double GetShare(HostSpace host) => host.Used / Math.Max(1, (double)host.Used + host.Free);
}
