using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Serves the /metrics endpoint on a free port, with cluster data that a test can replace.</summary>
internal sealed class MetricsServer : IAsyncDisposable
{
    private readonly WebApplication _app;
    private ClusterStatus[] _pages;

    private MetricsServer(WebApplication app, HttpClient http, ClusterStatus[] pages)
    {
        _app = app;
        Http = http;
        _pages = pages;
    }

    /// <summary>A client that does not decompress responses, and has no connection limit.</summary>
    public HttpClient Http { get; }

    /// <summary>Sets the cluster data for the next scrape.</summary>
    public void Publish(params ClusterStatus[] pages) => Volatile.Write(ref _pages, pages);

    public static async Task<MetricsServer> StartAsync(
        TimeProvider clock,
        CancellationToken ct,
        params ClusterStatus[] pages
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        MetricsServer? server = null;
        var own = new ExporterMetrics(
            new ExporterTelemetry(() => new ConfigState(true, Samples.Now, 1), () => Samples.Process),
            clock
        );
        var endpoint = new MetricsEndpoint(() => [.. Volatile.Read(ref server!._pages)], own, whole: true);
        app.Run(endpoint.InvokeAsync);
        await app.StartAsync(ct);
        var http = new HttpClient { BaseAddress = new Uri(app.Urls.Single()), Timeout = TimeSpan.FromSeconds(60) };
        return server = new MetricsServer(app, http, pages);
    }

    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        CancellationToken ct,
        string? accept = null,
        string? acceptEncoding = null
    )
    {
        using var request = new HttpRequestMessage(method, "/metrics");
        if (accept is not null)
        {
            request.Headers.TryAddWithoutValidation("Accept", accept);
        }
        if (acceptEncoding is not null)
        {
            request.Headers.TryAddWithoutValidation("Accept-Encoding", acceptEncoding);
        }
        return await Http.SendAsync(request, ct);
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.DisposeAsync();
    }
}
