using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Web;

/// <summary>Serves /sd for Prometheus HTTP service discovery, with one target per cluster. Each target is this exporter
/// (at its external URL if configured, else at the requested address), with the cluster as a scrape parameter and as
/// the instance label. A target's path overrides the job's, so /sd?path=probe selects /probe instead of the
/// metrics.</summary>
internal sealed class ServiceDiscovery(ClusterRegistry registry, ServerOptions options)
{
    /// <summary>How long a cluster whose processes are unknown holds back the targets of the others.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(15);

    public Task ServeAsync(HttpContext context)
    {
        if (context.Request.Query.TryGetValue("role", out var role))
        {
            return ServeRoleAsync(context, $"{role}");
        }

        var host = options.ExternalUrl?.Authority ?? context.Request.Host.Value!;
        var scheme = options.ExternalUrl?.Scheme ?? context.Request.Scheme;
        var asked = context.Request.Query["path"].ToString();
        if (asked is not ("" or "metrics" or "probe"))
        {
            return PlainText.WriteAsync(
                context,
                StatusCodes.Status400BadRequest,
                "path is metrics or probe, as /sd?path=probe\n"
            );
        }
        // Prefer the external URL's path, because a reverse proxy may use a different prefix than this server.
        var prefix = options.ExternalUrl?.AbsolutePath.TrimEnd('/') ?? context.Request.PathBase.Value ?? "";
        var path = asked == "probe" ? WebPaths.Probe : options.TelemetryPath;
        SdTarget[] targets =
        [
            .. registry.Clusters.Select(poller =>
            {
                var labels = new SortedDictionary<string, string>(StringComparer.Ordinal)
                {
                    ["__metrics_path__"] = prefix + path,
                    ["__param_cluster"] = poller.Cluster.Name,
                    ["__scheme__"] = scheme,
                    // Alerts link to this URL, because the instance label is a cluster name and not an address.
                    ["exporter_url"] = $"{scheme}://{host}{prefix}",
                    ["instance"] = poller.Cluster.Name,
                };
                foreach (var (name, value) in poller.Cluster.Labels)
                {
                    labels[name] = value;
                }
                return new SdTarget([host], labels);
            }),
        ];
        return ApiDocument.WriteAsync(context, targets, ApiJsonContext.Default.SdTargetArray);
    }

    /// <summary>/sd?role=: one target per CubeFS process of that role. Processes that are down stay listed.</summary>
    private Task ServeRoleAsync(HttpContext context, string role)
    {
        if (
            role
            is not (
                "clustermgr"
                or "access"
                or ServiceRecord.Blobnode
                or ServiceRecord.Proxy
                or ServiceRecord.Scheduler
            )
        )
        {
            return PlainText.WriteAsync(
                context,
                StatusCodes.Status400BadRequest,
                "role is clustermgr, blobnode, proxy, scheduler or access, as in /sd?role=blobnode\n"
            );
        }
        var name = $"{context.Request.Query["cluster"]}";
        var clusters = registry.Clusters.Where(poller => name.Length == 0 || poller.Cluster.Name == name).ToList();
        if (name.Length > 0 && clusters.Count == 0)
        {
            return PlainText.WriteAsync(
                context,
                StatusCodes.Status404NotFound,
                $"{registry.DescribeUnknown(name, "/sd lists all")}\n"
            );
        }

        // After an error, Prometheus keeps the targets that it has.
        var unknown = clusters
            .Select(poller => poller.Publication.Snapshot)
            .Where(cluster => !IsListed(cluster, role))
            .ToList();
        if (
            unknown.Find(cluster => unknown.Count == clusters.Count || cluster.At - cluster.BeganAt < MaxWait) is
            { } waiting
        )
        {
            return PlainText.WriteAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                $"the processes of {waiting.Cluster} have not been listed yet; add &cluster=NAME for another cluster\n"
            );
        }
        SdTarget[] targets = [.. clusters.SelectMany(poller => FindProcesses(poller, role))];
        return ApiDocument.WriteAsync(context, targets, ApiJsonContext.Default.SdTargetArray);
    }

    private static bool IsListed(ClusterSnapshot snapshot, string role) =>
        role is "clustermgr" or "access"
        || snapshot.Services.Registered?.Contains(role) is false
        || (
            snapshot.Hosts.ListedAt.ContainsKey(role)
            && (role != ServiceRecord.Blobnode || snapshot.LastHostChunks is not null)
        );

    /// <summary>Null until a disk of the blobnode was listed. A label that changed would start new series.</summary>
    private static string? FindRack(ClusterSnapshot snapshot, HostRecord host) =>
        snapshot.LastHostChunks?.Hosts.GetValueOrDefault(host.Url)?.Rack
        ?? snapshot.Disks.ByHost[host.Url].FirstOrDefault()?.Disk.Rack;

    private static IEnumerable<SdTarget> FindProcesses(ClusterPoller poller, string role)
    {
        var analysis = poller.Publication.Analysis;
        if (role == "access")
        {
            return analysis
                .Snapshot.Access.All.Except(analysis.Clients.Requests.Get(AccessState.LoadBalancer))
                .Select(access => CreateTarget(access.Url, "", ""));
        }
        if (role == "clustermgr")
        {
            return poller
                .Cluster.Members.Where(member =>
                    !analysis.Raft.Members.Any(known => known.Name == member.Name && known.IsRetired)
                )
                .Select(member => CreateTarget(member.Url, "", ""));
        }
        return from host in analysis.Services.Hosts.Get(role)
            where host.Liveness != Liveness.Retired && Uri.IsWellFormedUriString(host.Url, UriKind.Absolute)
            let rack = host.IsBlobnode ? FindRack(analysis.Snapshot, host) : ""
            where rack is not null
            select CreateTarget(new(host.Url), host.Idc, rack);

        SdTarget CreateTarget(Uri url, string idc, string rack) =>
            new(
                [$"{url.Host}:{url.Port}"],
                new(poller.Cluster.Labels, StringComparer.Ordinal)
                {
                    ["__metrics_path__"] = $"{url.AbsolutePath.TrimEnd('/')}/metrics",
                    ["__scheme__"] = url.Scheme,
                    ["cluster"] = poller.Cluster.Name,
                    ["idc"] = idc,
                    ["rack"] = rack,
                    ["role"] = role,
                }
            );
    }
}
