using Clustermgr.Analysis;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace ClustermgrExporter.Polling;

/// <param name="Rack">Empty unless the process is a blobnode.</param>
internal sealed record ListedProcess(Uri Url, string Idc, string Rack);

internal sealed record ProcessList(string Cluster, string Role, ImmutableArray<ListedProcess> Processes);

/// <summary>The blobnodes, proxies and schedulers of each cluster, for service discovery.</summary>
internal sealed class ProcessLists
{
    public static readonly ImmutableArray<string> Roles =
    [
        ServiceRecord.Blobnode,
        ServiceRecord.Proxy,
        ServiceRecord.Scheduler,
    ];

    /// <summary>The lists of an earlier process, which stand in until a cluster has been listed.</summary>
    public ImmutableArray<ProcessList> Restored { private get; set; } = [];

    /// <summary>Null if the processes are unknown.</summary>
    public ProcessList? Find(ClusterAnalysis analysis, string role)
    {
        var snapshot = analysis.Snapshot;
        if (!IsListed(snapshot, role))
        {
            return Restored.FirstOrDefault(list => (list.Cluster, list.Role) == (snapshot.Cluster, role));
        }

        var processes =
            from host in analysis.Services.Hosts.Get(role)
            where host.Liveness != Liveness.Retired && Uri.IsWellFormedUriString(host.Url, UriKind.Absolute)
            let rack = host.IsBlobnode ? FindRack(snapshot, host) : ""
            where rack is not null
            select new ListedProcess(new(host.Url), host.Idc, rack);
        return new(snapshot.Cluster, role, [.. processes]);
    }

    private static bool IsListed(ClusterSnapshot snapshot, string role) =>
        snapshot.Services.Registered?.Contains(role) is false
        || (
            snapshot.Hosts.ListedAt.ContainsKey(role)
            && (role != ServiceRecord.Blobnode || snapshot.LastHostChunks is not null)
        );

    /// <summary>Null until a disk of the blobnode was listed. A label that changed would start new series.</summary>
    private static string? FindRack(ClusterSnapshot snapshot, HostRecord host) =>
        snapshot.LastHostChunks?.Hosts.GetValueOrDefault(host.Url)?.Rack
        ?? snapshot.Disks.ByHost[host.Url].FirstOrDefault()?.Disk.Rack;
}
