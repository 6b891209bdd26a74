using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace ClustermgrExporter.Web;

/// <summary>Maps URL paths to handlers. Endpoint names become labels of the HTTP metrics, so they come from a fixed set
/// to bound the cardinality.</summary>
internal sealed class PageRouter
{
    public const string Rest = "rest";

    private readonly Dictionary<string, RouteEndpoint> _pages = new(StringComparer.Ordinal);
    private readonly ExporterMetrics _exporterPage;
    private readonly RouteEndpoint _cluster,
        _unknownApi,
        _notFound;

    /// <param name="reload">Handles POST /-/reload, and returns whether the configuration was valid.</param>
    public PageRouter(
        ServerOptions options,
        ClusterRegistry registry,
        ExporterMetrics exporterMetrics,
        TimeProvider time,
        Func<Task<bool>> reload
    )
    {
        var telemetryPath = options.TelemetryPath;
        _exporterPage = exporterMetrics;
        var metrics = new MetricsEndpoint(() => registry.Pages, exporterMetrics, whole: true);
        var selected = new ClusterMetricsEndpoint(registry, exporterMetrics, time);
        var status = new StatusPage(registry, telemetryPath, options.PeerUrls, exporterMetrics);
        var lifecycle = new LifecycleEndpoints(options, registry, reload);
        var api = new ApiEndpoints(registry, telemetryPath, exporterMetrics.Telemetry.Alerting);
        var shards = new ShardForwarder(options.ShardUrl, () => exporterMetrics.Telemetry.Config.Share);
        Add(PagePaths.Status, shards.Wrap(status.ServeAsync));
        foreach (var file in PagePaths.Documents)
        {
            var page = new MarkdownPage(file, telemetryPath, registry);
            Add($"/{file}", shards.Wrap(page.ServeAsync), PagePaths.Runbooks);
            if (file == PagePaths.RunbooksFile)
            {
                Add(PagePaths.Runbooks, shards.Wrap(page.ServeAsync));
            }
        }
        Add(PagePaths.Healthy, LifecycleEndpoints.HealthyAsync);
        Add(PagePaths.Ready, lifecycle.ReadyAsync);
        _pages[PagePaths.Reload] = CreateEndpoint(PagePaths.Reload, lifecycle.ReloadAsync);
        foreach (var path in Assets.Paths)
        {
            Add(path, Assets.ServeAsync, "/assets");
        }
        Add(PagePaths.Probe, selected.ServeProbeAsync);
        Add(PagePaths.ServiceDiscovery, new ServiceDiscovery(registry, options).ServeAsync);
        Add(ApiEndpoints.Clusters, api.ListAsync);
        Add(ApiEndpoints.Events, api.EventsAsync);
        Add(ApiEndpoints.Incidents, new IncidentEndpoint(registry, time).ServeAsync);
        Add(ApiEndpoints.Alerts, api.AlertsAsync);
        Add(
            ExporterDocument.Path,
            context =>
                ApiDocument.WriteAsync(
                    context,
                    ExporterDocument.Create(options, exporterMetrics.Telemetry),
                    ApiJsonContext.Default.ExporterDocument
                )
        );
        // Add the metrics last, so that they replace any other page at the same path.
        Add(
            telemetryPath,
            context =>
                context.Request.Query.ContainsKey("cluster")
                    ? selected.ServeMetricsAsync(context)
                    : metrics.InvokeAsync(context)
        );
        Metrics = _pages[telemetryPath];
        _cluster = CreateEndpoint($"{ApiEndpoints.Clusters}/NAME", ReadOnly(api.ClusterAsync));
        _unknownApi = CreateEndpoint("other", ReadOnly(ApiEndpoints.UnknownAsync));
        _notFound = CreateEndpoint(
            "other",
            context =>
                PlainText.WriteAsync(
                    context,
                    StatusCodes.Status404NotFound,
                    $"no such page; metrics are at {telemetryPath}\n"
                )
        );
    }

    public RouteEndpoint Metrics { get; }

    /// <summary>Returns the route patterns that a host application must map to embed the exporter.</summary>
    public static IEnumerable<string> Patterns(string telemetryPath) =>
        [.. PagePaths.All.Append(telemetryPath).Distinct(), .. Assets.Paths, $"{PagePaths.Api}{{**{Rest}}}"];

    public RouteEndpoint Find(PathString requested)
    {
        var path = requested.Value ?? "";
        return _pages.TryGetValue(path, out var page) ? page
            : path.StartsWith(ApiEndpoints.Clusters + "/", StringComparison.Ordinal) ? _cluster
            : path.StartsWith(PagePaths.Api, StringComparison.Ordinal) ? _unknownApi
            : _notFound;
    }

    /// <summary>Runs the scrape handlers once before the server listens. A type initializer that fails for lack of file
    /// descriptors would fail forever, so all must run early. The HEAD requests do not count as scrapes.</summary>
    public async Task WarmUpMetricsAsync()
    {
        await SendAsync(Metrics, "");
        await SendAsync(Metrics, "?cluster=none");
        await SendAsync(_pages[PagePaths.Probe], "");
        _exporterPage.Invalidate();
    }

    private static Task SendAsync(RouteEndpoint page, string query)
    {
        var context = new DefaultHttpContext();
        context.Request.Method = HttpMethods.Head;
        context.Request.QueryString = new QueryString(query);
        context.Request.Headers.AcceptEncoding = "gzip";
        return page.RequestDelegate!(context);
    }

    private void Add(string path, RequestDelegate page, string? name = null) =>
        _pages[path] = CreateEndpoint(name ?? path, ReadOnly(page));

    private static RouteEndpoint CreateEndpoint(string name, RequestDelegate page) =>
        new(page, RoutePatternFactory.Pattern(name, []), 0, EndpointMetadataCollection.Empty, name);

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
            return context.Request.Path.Value!.StartsWith(PagePaths.Api, StringComparison.Ordinal)
                ? ApiDocument.WriteErrorAsync(context, status, "only GET and HEAD are allowed")
                : PlainText.WriteAsync(context, status, "only GET and HEAD are allowed\n");
        };
}
