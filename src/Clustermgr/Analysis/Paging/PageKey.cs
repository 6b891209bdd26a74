using System.Text.Json.Serialization;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Sidecars;

namespace Clustermgr.Analysis.Paging;

/// <summary>The identity of a page, which becomes the labels of its alert.</summary>
/// <param name="Subject">The member, host, disk, rack or IDC; empty for the whole cluster.</param>
/// <param name="Host">The URL of the blobnode, if the page is about only one.</param>
public sealed record PageKey(PageKind Kind, string Subject = "", string Host = "", string Disk = "")
{
    /// <summary>The subjects of the pages that follow from the impact alone. An exporter that sees clients work
    /// overrules an inferred failure, but never a measured one.</summary>
    internal const string Measured = "requests",
        Inferred = "clients";

    internal const string Others = "others";

    internal static readonly PageKey AllProxies = new(PageKind.AllClientsFail, "all proxies");

    private bool IsAboutClients => Kind is PageKind.SomeClientsFail or PageKind.AllClientsFail;

    [JsonIgnore]
    public bool IsAboutImpact => IsAboutClients && Subject is Measured or Inferred;

    internal bool IsAboutRequests => IsAboutClients && Subject.StartsWith(Measured, StringComparison.Ordinal);

    /// <summary>Whether the page follows only from what the members answer, or fail to answer.</summary>
    internal bool IsInferredFromMembers => Kind == PageKind.MemberFault || (IsAboutClients && Subject == Inferred);

    public PageLabels ToLabels() => new(LabelNames.ToLabel(Kind), Subject, Host, Disk);

    internal static PageKey ForDisk(PageKind kind, DiskReading disk) =>
        new(kind, $"disk {disk.Id}", disk.Host, $"{disk.Id}");

    internal static PageKey ForDisksOf(PageKind kind, string host) =>
        new(kind, $"disks of {host.Split("://")[^1]}", host);

    internal static PageKey ForProxies(string idc) => new(PageKind.SomeClientsFail, $"proxies of {idc}");

    /// <summary>Differs from the key of a dead service, which any exporter that reaches it overrules.</summary>
    internal static PageKey ForRequestsThrough(string access) =>
        new(PageKind.SomeClientsFail, $"requests through {access}");
}
