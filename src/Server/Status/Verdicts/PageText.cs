using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;
using Clustermgr.Sources;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>The texts of an open page. While its fault is not seen, they give neither an all-clear nor old
/// details.</summary>
internal sealed record PageText(string Title, string Advice)
{
    public static PageText Create(Page page, ClusterSnapshot snapshot)
    {
        if (page.State == PageState.Firing)
        {
            return new(page.Title, page.Advice);
        }
        var when = snapshot.ToWallClock(page.LastSeen) is { } at
            ? $"{at.UtcDateTime:MM-dd HH:mm} UTC"
            : "before a restart";
        var title = $"{page.Worst?.Title ?? page.Title} (last seen {when})";
        if (page.State == PageState.Held)
        {
            return new(
                Incident.Shorten($"Held: {page.Title} (last seen {when})"),
                "This page is held: neither the fault nor its end can be seen. The status page shows what is known now."
            );
        }
        var disks = snapshot
            .Disks.ByHost[page.Key.Host]
            .Where(disk =>
                page.Key.Disk.Length > 0 ? $"{disk.Disk.Id}" == page.Key.Disk : page.Key.Kind == PageKind.DiskBroken
            )
            .ToList();
        if (disks.Exists(disk => disk.IsUnderWay))
        {
            return new(Incident.Shorten(title), "The disk is being repaired. Do not pull it before it is empty.");
        }
        if (disks.Where(disk => disk.IsRepaired).MaxBy(disk => disk.Since) is { Disk: var repaired })
        {
            return new(
                Incident.Shorten($"The data of disk {repaired.Id} is repaired: {repaired.Path} on {repaired.HostName}"),
                "Replace the disk when disk show says that it may be pulled."
            );
        }
        var steps = page.LastActions.IsEmpty ? "Follow the runbook." : string.Join(' ', page.LastActions);
        return new(
            Incident.Shorten(title),
            Incident.Shorten($"The fault is not seen right now. If it returns: {steps}")
        );
    }
}
