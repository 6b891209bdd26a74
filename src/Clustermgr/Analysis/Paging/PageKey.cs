using Clustermgr.Analysis.Incidents;

namespace Clustermgr.Analysis.Paging;

/// <summary>The identity of a page, which becomes the labels of its alert.</summary>
/// <param name="Subject">The member, host, disk, rack or IDC; empty for the whole cluster.</param>
/// <param name="Host">The URL of the blobnode, if the page is about only one.</param>
public sealed record PageKey(PageKind Kind, string Subject = "", string Host = "", string Disk = "")
{
    internal static PageKey ForProxies(string idc) => new(PageKind.SomeClientsFail, $"proxies of {idc}");
}
