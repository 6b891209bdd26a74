using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace ClustermgrExporter.Web;

/// <summary>
/// Pages of metrics of some clusters: /metrics?cluster=NAME, which may be repeated, and /probe?cluster=NAME, one
/// cluster's page with probe_success.
/// </summary>
internal sealed class ClusterMetricsEndpoint(ClusterRegistry registry, ExporterMetrics exporter, TimeProvider clock)
{
    private const int MaxNames = 100;

    /// <summary>Time before the deadline of the scrape, for the answer to arrive.</summary>
    private static readonly TimeSpan DeadlineMargin = TimeSpan.FromMilliseconds(500);

    /// <summary>Time to wait if the scraper sends no timeout.</summary>
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(9.5);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>/metrics?cluster=NAME: those clusters, and the exporter's own series.</summary>
    public async Task ServeMetricsAsync(HttpContext context)
    {
        var names = context.Request.Query["cluster"];
        if (names.Count > MaxNames)
        {
            await PlainText.WriteAsync(
                context,
                StatusCodes.Status400BadRequest,
                $"{names.Count} clusters are named; name {MaxNames} at most, or leave them out for all\n"
            );
        }
        else if (FindUnknown(names) is { } unknown)
        {
            await WriteUnknownAsync(context, unknown);
        }
        else
        {
            await new MetricsEndpoint(() => Pages(names), exporter).InvokeAsync(context);
        }
    }

    /// <summary>/probe?cluster=NAME. Waits for the first poll of a new cluster as long as the scrape timeout
    /// allows.</summary>
    public async Task ServeProbeAsync(HttpContext context)
    {
        var names = context.Request.Query["cluster"];
        if (names.Count != 1)
        {
            await PlainText.WriteAsync(
                context,
                StatusCodes.Status400BadRequest,
                names.Count == 0
                    ? "name the cluster to probe, as /probe?cluster=NAME; /sd lists them all\n"
                    : "name one cluster; /metrics?cluster=A&cluster=B takes several\n"
            );
            return;
        }
        if (FindUnknown(names) is { } unknown)
        {
            await WriteUnknownAsync(context, unknown);
            return;
        }
        await WaitForFirstPollAsync(context, names[0]!);
        await new MetricsEndpoint(() => Pages(names), exporter, last: () => ProbeLines(names[0]!)).InvokeAsync(context);
    }

    /// <summary>The lines that end a probe's page: whether at least one member of the cluster answers for itself (of a
    /// sidecar, its own), and where links in alerts lead.</summary>
    private ExporterLines ProbeLines(string name)
    {
        var answers =
            registry.Find(name)?.Publication is { Snapshot.PolledOnce: true } polled
            && polled.Analysis.Scraped.MembersUp > 0;
        var text = $"""
            # HELP probe_success 1 if at least one member of the cluster answers for itself, 0 if none does.
            # TYPE probe_success gauge
            probe_success {(answers ? 1 : 0)}

            """;
        if (exporter.Telemetry.Url is { } url)
        {
            text += $"# TYPE {ExporterSeries.UrlInfo} gauge\n{ExporterSeries.UrlInfo}{{url=\"{url}\"}} 1\n";
        }
        return new(Encoding.UTF8.GetBytes(text), Encoding.UTF8.GetBytes($"{text}# EOF\n"));
    }

    private async Task WaitForFirstPollAsync(HttpContext context, string name)
    {
        var began = clock.GetTimestamp();
        var patience = ParseTimeout(context.Request.Headers["X-Prometheus-Scrape-Timeout-Seconds"]);
        while (
            registry.Find(name) is { PolledOnce: false }
            && clock.GetElapsedTime(began) < patience
            && !context.RequestAborted.IsCancellationRequested
        )
        {
            await Task.Delay(CheckInterval, clock);
        }
    }

    private static TimeSpan ParseTimeout(string? seconds) =>
        double.TryParse(seconds, NumberStyles.Float, CultureInfo.InvariantCulture, out var known)
        && known is > 0 and < 3600
            ? TimeSpan.FromSeconds(known) - DeadlineMargin
            : DefaultTimeout;

    /// <summary>The pages of the named clusters, each once, in the given order; without clusters that a reload has
    /// removed.</summary>
    private ImmutableArray<ClusterPage> Pages(StringValues names) =>
        [
            .. names
                .Distinct(StringComparer.Ordinal)
                .Select(name => registry.Find(name!)?.Publication.Page)
                .OfType<ClusterPage>(),
        ];

    /// <summary>The first unknown name; null if all are configured.</summary>
    private string? FindUnknown(StringValues names) =>
        names.Select(name => name ?? "").FirstOrDefault(name => registry.Find(name) is null);

    private Task WriteUnknownAsync(HttpContext context, string name) =>
        PlainText.WriteAsync(
            context,
            StatusCodes.Status404NotFound,
            registry.DescribeUnknown(name, "/sd lists them all") + "\n"
        );
}
