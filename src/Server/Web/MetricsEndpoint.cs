using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using ClustermgrExporter.Metrics;
using ClustermgrExporter.Metrics.Exposition;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web;

/// <summary>Serves /metrics from the latest published state, without waiting for a poll.</summary>
/// <param name="whole">True for the endpoint that serves all clusters.</param>
/// <param name="last">Returns the final lines of the response; default: the exporter's own metrics.</param>
internal sealed class MetricsEndpoint(
    Func<ImmutableArray<ClusterStatus>> clusters,
    ExporterMetrics exporter,
    bool whole = false,
    Func<ExporterLines>? last = null
)
{
    /// <summary>The response is kept and sent in blocks. One large array would cause a full garbage collection in each
    /// scrape, and one large write would be buffered whole for each slow client.</summary>
    private const int BlockBytes = 64 << 10;

    /// <summary>Identifies scrapes by Prometheus, which evaluates alert rules. Browsers and curl do not send
    /// it.</summary>
    private const string ScrapeHeader = "X-Prometheus-Scrape-Timeout-Seconds";

    private static readonly PipeOptions Unbounded = new(pauseWriterThreshold: 0, minimumSegmentSize: BlockBytes);

    private readonly Lock _gate = new();
    private readonly Dictionary<(MetricsFormat, bool), Task<ReadOnlySequence<byte>>> _rendering = [];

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

    /// <summary>Renders the metrics. Concurrent requests for the same format and encoding share one
    /// rendering.</summary>
    private Task<ReadOnlySequence<byte>> RenderAsync(MetricsFormat format, bool gzip)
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

    private async Task<ReadOnlySequence<byte>> RenderNewestAsync(MetricsFormat format, bool gzip)
    {
        await Task.Yield(); // Leave the caller's lock before rendering.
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

    internal static ReadOnlySequence<byte> Render(MetricsBody page, MetricsFormat format, bool gzip)
    {
        var pipe = new Pipe(Unbounded);
        var plain = pipe.Writer.AsStream();
        // Measured with 1,000 clusters: Fastest compresses 15:1. The default level reaches 25:1, but takes five times
        // as long.
        using (
            var blocks = new BufferedStream(gzip ? new GZipStream(plain, CompressionLevel.Fastest) : plain, BlockBytes)
        )
        {
            page.WriteTo(blocks, format);
        }
        // The reader is never completed: that would recycle the segments while other requests still send them.
        pipe.Reader.TryRead(out var rendered);
        return rendered.Buffer;
    }

    /// <returns>False if the client disconnected before the response was complete.</returns>
    private static async Task<bool> SendAsync(PipeWriter target, ReadOnlySequence<byte> page)
    {
        foreach (var segment in page)
        {
            if ((await target.WriteAsync(segment)).IsCompleted)
            {
                return false;
            }
        }
        return true;
    }
}
