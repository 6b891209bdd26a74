using System.IO.Compression;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Web;

/// <summary>GET /metrics: renders the published pages, and waits for no poll.</summary>
/// <param name="clusters">Each cluster's newest page, in the order of the configuration.</param>
/// <param name="exporter">Records the scrapes.</param>
/// <param name="whole">Whether these are all clusters: there is one such endpoint.</param>
/// <param name="last">The lines that end the page; null for the exporter's own.</param>
internal sealed class MetricsEndpoint(
    Func<ImmutableArray<ClusterPage>> clusters,
    ExporterMetrics exporter,
    bool whole = false,
    Func<ExporterLines>? last = null
)
{
    /// <summary>A slow reader must not make the server copy the whole page into the buffers of its socket.</summary>
    private const int BlockBytes = 64 << 10;

    /// <summary>Sent by Prometheus, but not by a browser, curl or a probe: those do not evaluate rules.</summary>
    private const string ScrapeHeader = "X-Prometheus-Scrape-Timeout-Seconds";

    private readonly Lock _gate = new();
    private readonly Dictionary<(MetricsFormat, bool), Task<ReadOnlyMemory<byte>>> _rendering = [];

    /// <summary>The <see cref="RequestDelegate"/>.</summary>
    public async Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        var response = context.Response;
        response.Headers.Vary = "Accept, Accept-Encoding";
        var format = ContentNegotiation.ChooseFormat(request);
        var gzip = ContentNegotiation.AcceptsGzip(request);
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
        response.ContentType =
            format == MetricsFormat.OpenMetrics1
                ? "application/openmetrics-text; version=1.0.0; charset=utf-8; escaping=underscores"
                : "text/plain; version=0.0.4; charset=utf-8";
        var page = await RenderAsync(format, gzip);
        if (gzip)
        {
            response.Headers.ContentEncoding = "gzip";
        }
        response.ContentLength = page.Length;
        if (!HttpMethods.IsHead(request.Method) && await SendAsync(response.BodyWriter, page))
        {
            exporter.RecordScrape(whole && request.Headers.ContainsKey(ScrapeHeader));
        }
    }

    /// <summary>One page of each kind is rendered at a time; who asks meanwhile shares it.</summary>
    private Task<ReadOnlyMemory<byte>> RenderAsync(MetricsFormat format, bool gzip)
    {
        lock (_gate)
        {
            if (!_rendering.TryGetValue((format, gzip), out var rendering))
            {
                rendering = RenderNewestAsync(format, gzip);
                _rendering[(format, gzip)] = rendering;
            }
            return rendering;
        }
    }

    private async Task<ReadOnlyMemory<byte>> RenderNewestAsync(MetricsFormat format, bool gzip)
    {
        await Task.Yield(); // nothing is rendered under the lock
        try
        {
            var lines = last?.Invoke() ?? exporter.GetCurrent();
            return Render(new MetricsBody(clusters(), lines), format, gzip);
        }
        finally
        {
            lock (_gate)
            {
                _rendering.Remove((format, gzip));
            }
        }
    }

    /// <summary>The bytes of a page as they are sent.</summary>
    internal static ReadOnlyMemory<byte> Render(MetricsBody page, MetricsFormat format, bool gzip)
    {
        var target = new MemoryStream();
        if (gzip)
        {
            // Measured on a page of 1,000 clusters: a fifteenth of the plain size, in a fifth of the time that the
            // default level takes for a twenty-fifth.
            var compressed = new GZipStream(target, CompressionLevel.Fastest, leaveOpen: true);
            using var blocks = new BufferedStream(compressed, BlockBytes);
            page.WriteTo(blocks, format);
        }
        else
        {
            page.WriteTo(target, format);
        }
        return target.GetBuffer().AsMemory(0, (int)target.Length);
    }

    /// <returns>False if the reader left before the end.</returns>
    private static async Task<bool> SendAsync(PipeWriter target, ReadOnlyMemory<byte> page)
    {
        for (var sent = 0; sent < page.Length; sent += BlockBytes)
        {
            if ((await target.WriteAsync(page[sent..Math.Min(sent + BlockBytes, page.Length)])).IsCompleted)
            {
                return false;
            }
        }
        return true;
    }
}
