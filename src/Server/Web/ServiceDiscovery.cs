using ClustermgrExporter.Web.Api;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Web;

/// <summary>Serves /sd for Prometheus HTTP service discovery, with one target per cluster. Each target is this exporter
/// (at its external URL if configured, else at the requested address), with the cluster as a scrape parameter and as
/// the instance label. A target's path overrides the job's, so /sd?path=probe selects /probe instead of the
/// metrics.</summary>
internal sealed class ServiceDiscovery(ClusterRegistry registry, ServerOptions options)
{
    public Task ServeAsync(HttpContext context)
    {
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
        var path = asked == "probe" ? PagePaths.Probe : options.TelemetryPath;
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
}

/// <summary>A target group in the Prometheus HTTP service discovery format.</summary>
internal sealed record SdTarget(string[] Targets, SortedDictionary<string, string> Labels);
