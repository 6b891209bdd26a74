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
    internal static readonly PageKey AllProxies = Named(PageKind.AllClientsFail, "all proxies");

    /// <summary>Creates the key of a page about the whole cluster.</summary>
    public PageKey(PageKind kind)
        : this(kind, PageSubject.Cluster) { }

    private bool IsAboutClients => Kind is PageKind.SomeClientsFail or PageKind.AllClientsFail;

    [JsonIgnore]
    public bool IsAboutImpact => IsAboutClients && Subject.Kind is SubjectKind.Requests or SubjectKind.Clients;

    internal bool IsAboutRequests =>
        IsAboutClients && Subject.Kind is SubjectKind.Requests or SubjectKind.RequestsThroughOne;

    /// <summary>Whether the page follows only from what the members answer, or fail to answer.</summary>
    internal bool IsInferredFromMembers =>
        Kind == PageKind.MemberFault || (IsAboutClients && Subject == PageSubject.Clients);

    /// <summary>Reads the labels of an alert.</summary>
    public static PageKey Parse(PageKind kind, string subject, string host = "", string disk = "") =>
        new(kind, PageSubject.Parse(subject), host, disk);

    public PageLabels ToLabels() => new(LabelNames.ToLabel(Kind), Subject.Label, Host, Disk);

    internal static PageKey Named(PageKind kind, string name, string host = "", string disk = "") =>
        new(kind, PageSubject.Named(name), host, disk);

    internal static PageKey ForDisk(PageKind kind, DiskReading disk) =>
        Named(kind, $"disk {disk.Id}", disk.Host, $"{disk.Id}");

    internal static PageKey ForDisksOf(PageKind kind, string host) =>
        Named(kind, $"disks of {host.Split("://")[^1]}", host);

    internal static PageKey ForProxies(string idc) => Named(PageKind.SomeClientsFail, $"proxies of {idc}");

    internal static PageKey ForRequestsThrough(string access) =>
        new(PageKind.SomeClientsFail, PageSubject.ForRequestsThrough(access));
}
