using Clustermgr.Analysis;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Hosts;

namespace ClustermgrExporter.Web;

/// <summary>The disk, blobnode or task switch that a link to a runbook is about. Each is null if the link names
/// none.</summary>
internal sealed record RunbookSubject(string? Disk, string? Blobnode, string? Task)
{
    public static readonly ImmutableArray<string> Parameters = ["disk", "host", "task"];

    /// <summary>The part of the link's query, with a leading "&amp;" unless it is empty.</summary>
    public string Query =>
        string.Concat(
            from pair in Parameters.Zip([Disk, Blobnode, Task])
            where pair.Second is not null
            select $"&{pair.First}={Uri.EscapeDataString(pair.Second)}"
        );

    /// <summary>Takes what all the alerts agree on, so that an incident of two disks names neither.</summary>
    public static RunbookSubject From(IReadOnlyCollection<Alert> alerts)
    {
        return new(
            GetOnly("disk_id"),
            GetOnly("host") is { } host ? RemovalImpact.NormalizeHost(host) : null,
            GetOnly("task")
        );

        string? GetOnly(string label) =>
            alerts
                .Select(alert => alert.Labels.GetValueOrDefault(label, ""))
                .Where(value => value.Length > 0)
                .Distinct()
                .ToList()
                is [var only]
                ? only
                : null;
    }

    /// <summary>Takes only what the cluster has, because anybody can write a link.</summary>
    public static RunbookSubject Parse(IQueryCollection query, ClusterAnalysis analysis, out Message? description)
    {
        var hosts = ShownHost.ListBlobnodes(analysis.Storage).ToList();
        var disk = query["disk"] is [{ } id]
            ? hosts.SelectMany(host => host.Disks).FirstOrDefault(one => $"{one.Id}" == id)
            : null;
        var blobnode = hosts
            .Select(host => RemovalImpact.NormalizeHost(host.Url))
            .FirstOrDefault(address => address == query["host"] && RunbookFiller.HostAndPort().IsMatch(address));
        var task = analysis.Snapshot.Switches.FirstOrDefault(entry => entry.Key == query["task"])?.Key;
        Message?[] parts =
        [
            disk is not null ? UiMessages.DiskAt($"{disk.Id}", RemovalImpact.NormalizeHost(disk.Host), disk.Path)
            : blobnode is null ? null
            : Message.Verbatim($"blobnode {blobnode}"),
            task is null ? null : Message.Verbatim(task),
        ];
        description = parts.OfType<Message>().ToList() is [_, ..] known
            ? UiMessages.AboutSubject(known.Aggregate(Messages.List))
            : null;
        return new(
            disk is null ? null : $"{disk.Id}",
            disk is null || blobnode == RemovalImpact.NormalizeHost(disk.Host) ? blobnode : null,
            task
        );
    }
}
