using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis;

/// <summary>Everything that earlier stages know of the pages. Paging is the last stage, so these are the pages of the
/// previous round.</summary>
internal sealed class PageFeedback(PageList pages)
{
    /// <summary>For the clients' stage: dead addresses from DNS are no replaced pods once they have paged.</summary>
    public bool HasOutagePaged => pages.IsOutageOpen;

    /// <summary>For the conditions, which report failing requests only when they are more than a burst.</summary>
    public bool HaveRequestsKeptFailing =>
        pages.Timers.Any(timer =>
            timer.Trigger == PageTrigger.RequestsFail
            || (timer.Trigger == PageTrigger.AccessDown && pages.IsOpen(timer.Key))
        );

    /// <summary>For the collector of disk counters. A disk that hangs again and again keeps one page only if each hang
    /// is seen.</summary>
    public IEnumerable<string> HostsOfEndedHangs =>
        pages
            .Open.Concat(pages.Resolved)
            .Where(page => page is { Key.Kind: PageKind.DiskHung, GoneSince: not null })
            .Select(page => page.Key.Host);

    /// <summary>For the disks' stage, where DiskHung stands in for DiskBroken. A page without a disk id stands for
    /// several disks.</summary>
    public bool IsPagedAsHung(ulong disk) =>
        pages.Open.Any(page =>
            page.Key.Kind == PageKind.DiskHung && (page.Key.Disk == $"{disk}" || page.Key.Disk.Length == 0)
        );
}
