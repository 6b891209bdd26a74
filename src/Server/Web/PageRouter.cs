using ClustermgrExporter.Web.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace ClustermgrExporter.Web;

/// <summary>Maps paths to pages, and to the endpoint names under which requests are measured. There are few names,
/// whatever is requested.</summary>
internal sealed class PageRouter
{
    /// <summary>The parameter of a pattern that stands for all paths below it.</summary>
    public const string Rest = "rest";

    private readonly Dictionary<string, RouteEndpoint> _pages = new(StringComparer.Ordinal);
    private readonly ExporterMetrics _exporterPage;
    private readonly RouteEndpoint _cluster,
        _unknownApi,
        _notFound;

    /// <param name="reload">Handles POST /-/reload; returns whether everything was valid.</param>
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
        Add(PagePaths.Status, status.ServeAsync);
        foreach (var file in PagePaths.Documents)
        {
            var page = new MarkdownPage(file, telemetryPath, registry);
            Add($"/{file}", page.ServeAsync, PagePaths.Runbooks);
            if (file == PagePaths.RunbooksFile)
            {
                Add(PagePaths.Runbooks, page.ServeAsync);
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
        // Last, since another page gives way to it.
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

    /// <summary>The page that is scraped.</summary>
    public RouteEndpoint Metrics { get; }

    /// <summary>Patterns of all paths that are answered, for another server's routing.</summary>
    public static IEnumerable<string> Patterns(string telemetryPath) =>
        [.. PagePaths.All.Append(telemetryPath).Distinct(), .. Assets.Paths, $"{PagePaths.Api}{{**{Rest}}}"];

    /// <summary>A handful of fixed paths: a lookup is all the routing they need.</summary>
    public RouteEndpoint Find(PathString requested)
    {
        var path = requested.Value ?? "";
        return _pages.TryGetValue(path, out var page) ? page
            : path.StartsWith(ApiEndpoints.Clusters + "/", StringComparison.Ordinal) ? _cluster
            : path.StartsWith(PagePaths.Api, StringComparison.Ordinal) ? _unknownApi
            : _notFound;
    }

    /// <summary>Renders what is scraped once, before the server listens, so that everything a first request initializes
    /// exists before descriptors can run out: a type initializer that fails once always fails. A HEAD request does not
    /// count as a scrape.</summary>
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
                return Task.CompletedTask; // the check of HAProxy, unless it is told otherwise
            }
            const int status = StatusCodes.Status405MethodNotAllowed;
            return context.Request.Path.Value!.StartsWith(PagePaths.Api, StringComparison.Ordinal)
                ? ApiDocument.WriteErrorAsync(context, status, "this is read with GET or HEAD")
                : PlainText.WriteAsync(context, status, "this page is read with GET or HEAD\n");
        };
}
