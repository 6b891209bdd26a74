using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Web;

/// <summary>The health, readiness and reload endpoints under /-/, as in Prometheus.</summary>
/// <param name="reload">Reloads the configuration and returns whether it was valid.</param>
internal sealed class LifecycleEndpoints(ServerOptions options, ClusterRegistry registry, Func<Task<bool>> reload)
{
    public static Task HealthyAsync(HttpContext context) =>
        PlainText.WriteAsync(context, StatusCodes.Status200OK, "clustermgr-exporter is healthy.\n");

    /// <summary>Serves /-/ready, which succeeds once the first poll of every cluster has completed or timed
    /// out.</summary>
    public Task ReadyAsync(HttpContext context)
    {
        var waiting = registry
            .Clusters.Where(cluster => !cluster.PolledOnce)
            .Select(cluster => cluster.Cluster.Name)
            .ToList();
        if (waiting.Count == 0)
        {
            return PlainText.WriteAsync(context, StatusCodes.Status200OK, "clustermgr-exporter is ready.\n");
        }
        // Do not reveal cluster names when this endpoint is exempt from authentication.
        var named = options.HealthWithoutAuth
            ? ""
            : $": {string.Join(", ", waiting.Take(10))}{(waiting.Count > 10 ? ", …" : "")}";
        return PlainText.WriteAsync(
            context,
            StatusCodes.Status503ServiceUnavailable,
            $"not ready: waiting for the first poll of {Pluralizer.Count(waiting.Count, "cluster")}{named}\n"
        );
    }

    public async Task ReloadAsync(HttpContext context)
    {
        if (!HttpMethods.IsPost(context.Request.Method) && !HttpMethods.IsPut(context.Request.Method))
        {
            context.Response.Headers.Allow = "POST, PUT";
            await PlainText.WriteAsync(
                context,
                StatusCodes.Status405MethodNotAllowed,
                "request a reload with POST or PUT\n"
            );
            return;
        }

        var (status, text) =
            !options.EnableLifecycle
                ? (
                    StatusCodes.Status403Forbidden,
                    "reloading over HTTP is not enabled; serve with --web.enable-lifecycle, or send SIGHUP\n"
                )
            : await reload() ? (StatusCodes.Status200OK, "")
            : (
                StatusCodes.Status500InternalServerError,
                "reload failed, fully or in part: invalid files keep their previous content; "
                    + "see the log, or run --config.check\n"
            );
        await PlainText.WriteAsync(context, status, text);
    }
}
