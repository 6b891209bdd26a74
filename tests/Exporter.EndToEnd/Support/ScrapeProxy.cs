using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A proxy that forwards scrapes but always requests the text format, like a scraper without OpenMetrics
/// support.</summary>
internal sealed class ScrapeProxy : IAsyncDisposable
{
    private readonly HttpClient _http = new() { Timeout = ExporterProcess.Patience };
    private readonly Uri _metrics;
    private LoopbackServer? _server;

    private ScrapeProxy(Uri metrics) => _metrics = metrics;

    public Uri Url => new(_server!.Root, "/metrics");

    public static async Task<ScrapeProxy> TextOnlyAsync(Uri metrics, CancellationToken ct)
    {
        var proxy = new ScrapeProxy(metrics);
        proxy._server = await LoopbackServer.StartAsync(proxy.PassAsync, ct);
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }
        _http.Dispose();
    }

    private async Task PassAsync(HttpContext context)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, _metrics);
        request.Headers.Add("Accept", "text/plain;version=0.0.4");
        using var answer = await _http.SendAsync(request, context.RequestAborted);
        context.Response.StatusCode = (int)answer.StatusCode;
        context.Response.ContentType = answer.Content.Headers.ContentType!.ToString();
        await answer.Content.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}
