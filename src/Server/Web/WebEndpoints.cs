using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web.Api;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;

namespace ClustermgrExporter.Web;

/// <summary>Maps URL paths to handlers. Endpoint names become labels of the HTTP metrics, so they come from a fixed set
/// to bound the cardinality.</summary>
internal sealed class WebEndpoints
{
    private readonly Dictionary<string, (string Name, RequestDelegate Handler)> _routes = new(StringComparer.Ordinal);
    private readonly ExporterMetrics _exporterMetrics;
    private readonly ApiEndpoints _api;

    /// <param name="reload">Handles POST /-/reload, and returns whether the configuration was valid.</param>
    public WebEndpoints(
        ServerOptions options,
        ClusterRegistry registry,
        ExporterMetrics exporterMetrics,
        TimeProvider time,
        Func<Task<bool>> reload
    )
    {
        var telemetryPath = TelemetryPath = options.TelemetryPath;
        _exporterMetrics = exporterMetrics;
        var metrics = new MetricsEndpoint(() => registry.Statuses, exporterMetrics, whole: true);
        var selected = new ClusterMetricsEndpoint(registry, exporterMetrics, time);
        var periods = new PeriodEndpoints(registry, time);
        var status = new StatusEndpoint(registry, telemetryPath, options.PeerUrls, exporterMetrics, periods);
        var lifecycle = new LifecycleEndpoints(options, registry, reload);
        var api = _api = new ApiEndpoints(registry, telemetryPath, exporterMetrics.Telemetry.Alerting);
        var shards = new ShardForwarder(options.ShardUrl, () => exporterMetrics.Telemetry.Config.Share);
        Add(WebPaths.Status, shards.Wrap(status.ServeAsync));
        foreach (var file in WebPaths.Documents)
        {
            var page = new ManualEndpoint(file, telemetryPath, registry);
            Add($"/{file}", shards.Wrap(page.ServeAsync), WebPaths.Runbooks);
            if (file == WebPaths.RunbooksFile)
            {
                Add(WebPaths.Runbooks, shards.Wrap(page.ServeAsync));
            }
        }
        Add(WebPaths.Healthy, LifecycleEndpoints.HealthyAsync);
        Add(WebPaths.Ready, lifecycle.ReadyAsync);
        _routes[WebPaths.Reload] = (WebPaths.Reload, lifecycle.ReloadAsync);
        _routes[WebPaths.TestPage] = (WebPaths.TestPage, new TestPageEndpoint(options, registry).ServeAsync);
        foreach (var path in Assets.Paths)
        {
            Add(path, Assets.ServeAsync, "/assets");
        }
        Add(WebPaths.Probe, selected.ServeProbeAsync);
        Add(WebPaths.ServiceDiscovery, new ServiceDiscovery(registry, options).ServeAsync);
        Add(ApiEndpoints.Clusters, api.ListAsync);
        Add(ApiEndpoints.Events, api.EventsAsync);
        Add(ApiEndpoints.Incidents, new IncidentEndpoint(registry, time).ServeAsync);
        Add(ApiEndpoints.Alerts, api.AlertsAsync);
        Add(ApiEndpoints.Changes, periods.ServeChangesAsync);
        Add(ApiEndpoints.PeriodReport, periods.ServeReportAsync);
        Add(ExporterDocument.Path, context =>
            ApiDocument.WriteAsync(
                context,
                ExporterDocument.Create(options, exporterMetrics.Telemetry, registry),
                ApiJsonContext.Default.ExporterDocument
            )
        );
        // Add the metrics last, so that they replace any other page at the same path.
        Add(telemetryPath, context =>
            context.Request.Query.ContainsKey("cluster")
                ? selected.ServeMetricsAsync(context)
                : metrics.InvokeAsync(context)
        );
    }

    public string TelemetryPath { get; }

    public void Map(IEndpointRouteBuilder routes)
    {
        foreach (var (path, (name, handler)) in _routes)
        {
            new ExactRoute(path).Map(routes, name, handler).WithOrder(path == TelemetryPath ? -1 : 0);
        }
        new ExactRoute($"{ApiEndpoints.Clusters}/", isPrefix: true).Map(
            routes,
            $"{ApiEndpoints.Clusters}/NAME",
            ReadOnly(_api.ClusterAsync)
        );
        new ExactRoute(WebPaths.Api, isPrefix: true).Map(routes, "other", ReadOnly(ApiEndpoints.UnknownAsync));
    }

    public void MapFallback(IEndpointRouteBuilder routes) =>
        new ExactRoute("/", isPrefix: true).Map(routes, "other", NotFoundAsync);

    private Task NotFoundAsync(HttpContext context) =>
        PlainText.WriteAsync(context, StatusCodes.Status404NotFound, $"no such page; metrics are at {TelemetryPath}\n");

    /// <summary>Runs the scrape handlers once before the server listens. A type initializer that fails for lack of file
    /// descriptors would fail forever, so all must run early. The HEAD requests do not count as scrapes.</summary>
    public async Task WarmUpMetricsAsync()
    {
        await SendAsync(TelemetryPath, "");
        await SendAsync(TelemetryPath, "?cluster=none");
        await SendAsync(WebPaths.Probe, "");
        _exporterMetrics.Invalidate();
    }

    private Task SendAsync(string path, string query)
    {
        var context = new DefaultHttpContext();
        context.Request.Method = HttpMethods.Head;
        context.Request.QueryString = new QueryString(query);
        context.Request.Headers.AcceptEncoding = "gzip";
        return _routes[path].Handler(context);
    }

    private void Add(string path, RequestDelegate page, string? name = null) =>
        _routes[path] = (name ?? path, ReadOnly(page));

    private static RequestDelegate ReadOnly(RequestDelegate page) =>
        context =>
        {
            if (HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method))
            {
                return page(context);
            }
            context.Response.Headers.Allow = "GET, HEAD";
            if (HttpMethods.IsOptions(context.Request.Method))
            {
                return Task.CompletedTask; // HAProxy health checks use OPTIONS by default.
            }
            const int status = StatusCodes.Status405MethodNotAllowed;
            return context.Request.Path.Value!.StartsWith(WebPaths.Api, StringComparison.Ordinal)
                ? ApiDocument.WriteErrorAsync(context, status, "only GET and HEAD are allowed")
                : PlainText.WriteAsync(context, status, "only GET and HEAD are allowed\n");
        };
}
