using System.Text.Json.Serialization;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Sidecars;

namespace Clustermgr.Analysis.Paging;

/// <summary>The identity of a page, which becomes the labels of its alert.</summary>
/// <param name="Host">The URL of the blobnode, if the page is about only one.</param>
[method: JsonConstructor]
public sealed record PageKey(PageKind Kind, PageSubject Subject, string Host = "", string Disk = "")
{
    internal static readonly PageKey AllProxies = new(PageKind.AllClientsFail, "all proxies");

    public PageKey(PageKind kind, string label = "", string host = "", string disk = "")
        : this(kind, new PageSubject(label), host, disk) { }

    private bool IsAboutClients => Kind is PageKind.SomeClientsFail or PageKind.AllClientsFail;

    [JsonIgnore]
    public bool IsAboutImpact => IsAboutClients && Subject.Kind is SubjectKind.Requests or SubjectKind.Clients;

    internal bool IsAboutRequests =>
        IsAboutClients && Subject.Kind is SubjectKind.Requests or SubjectKind.RequestsThroughOne;

    /// <summary>Whether the page follows only from what the members answer, or fail to answer.</summary>
    internal bool IsInferredFromMembers =>
        Kind == PageKind.MemberFault || (IsAboutClients && Subject == PageSubject.Clients);

    public PageLabels ToLabels() => new(LabelNames.ToLabel(Kind), Subject.Label, Host, Disk);

    internal static PageKey ForDisk(PageKind kind, DiskReading disk) =>
        new(kind, $"disk {disk.Id}", disk.Host, $"{disk.Id}");

    internal static PageKey ForDisksOf(PageKind kind, string host) =>
        new(kind, $"disks of {host.Split("://")[^1]}", host);

    internal static PageKey ForProxies(string idc) => new(PageKind.SomeClientsFail, $"proxies of {idc}");

    internal static PageKey ForRequestsThrough(string access) =>
        new(PageKind.SomeClientsFail, PageSubject.ForRequestsThrough(access));
}
