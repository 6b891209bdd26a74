using Clustermgr.Analysis.Clients;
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
        if (role is not ("clustermgr" or "access") && !ProcessLists.Roles.Contains(role))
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

        var lists = clusters.ConvertAll(poller => (poller.Cluster, Processes: FindProcesses(poller, role)));

        // After an error, Prometheus keeps the targets that it has.
        if (lists.Count > 0 && lists.TrueForAll(list => list.Processes is null))
        {
            return PlainText.WriteAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                $"the processes of {lists[0].Cluster.Name} have not been listed yet\n"
            );
        }

        SdTarget[] targets =
        [
            .. from list in lists
            from process in list.Processes ?? []
            select new SdTarget(
                [$"{process.Url.Host}:{process.Url.Port}"],
                new(list.Cluster.Labels, StringComparer.Ordinal)
                {
                    ["__metrics_path__"] = $"{process.Url.AbsolutePath.TrimEnd('/')}/metrics",
                    ["__scheme__"] = process.Url.Scheme,
                    ["cluster"] = list.Cluster.Name,
                    ["idc"] = process.Idc,
                    ["rack"] = process.Rack,
                    ["role"] = role,
                }
            ),
        ];
        return ApiDocument.WriteAsync(context, targets, ApiJsonContext.Default.SdTargetArray);
    }

    /// <summary>Null if the processes are unknown.</summary>
    private IEnumerable<ListedProcess>? FindProcesses(ClusterPoller poller, string role)
    {
        var analysis = poller.Publication.Analysis;
        return role switch
        {
            "access" => analysis
                .Snapshot.Access.All.Except(analysis.Clients.Requests.Get(AccessState.LoadBalancer))
                .Select(access => new ListedProcess(access.Url, "", "")),
            "clustermgr" => poller
                .Cluster.Members.Where(member =>
                    !analysis.Raft.Members.Any(known => known.Name == member.Name && known.IsRetired)
                )
                .Select(member => new ListedProcess(member.Url, "", "")),
            _ => registry.Processes.Find(analysis, role)?.Processes,
        };
    }
}
