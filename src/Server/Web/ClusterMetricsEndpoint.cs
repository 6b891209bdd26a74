using ClustermgrExporter.Metrics;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Status.Verdicts;
using Microsoft.Extensions.Primitives;

namespace ClustermgrExporter.Web;

/// <summary>Serves the metrics of selected clusters: /metrics?cluster=NAME (the parameter may be repeated), and
/// /probe?cluster=NAME, which adds probe_success.</summary>
internal sealed class ClusterMetricsEndpoint(ClusterRegistry registry, ExporterMetrics exporter, TimeProvider clock)
{
    private const int MaxNames = 100;

    /// <summary>Subtracted from the scrape timeout, so that the response arrives in time.</summary>
    private static readonly TimeSpan DeadlineMargin = TimeSpan.FromMilliseconds(500);

    /// <summary>How long /probe waits for a cluster's first poll if the scraper sends no timeout header.</summary>
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(9.5);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Serves /metrics?cluster=NAME: the metrics of the named clusters and of the exporter itself.</summary>
    public Task ServeMetricsAsync(HttpContext context)
    {
        var names = context.Request.Query["cluster"];
        if (names.Count > MaxNames)
        {
            return PlainText.WriteAsync(
                context,
                StatusCodes.Status400BadRequest,
                $"{names.Count} clusters are named; name {MaxNames} at most, or leave them out for all\n"
            );
        }
        return FindUnknown(names) is { } unknown
            ? WriteUnknownAsync(context, unknown)
            : new MetricsEndpoint(() => Statuses(names), exporter).InvokeAsync(context);
    }

    /// <summary>Serves /probe?cluster=NAME. Waits for a new cluster's first poll, up to the scrape timeout.</summary>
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
        await new MetricsEndpoint(() => Statuses(names), exporter, last: () => ProbeLines(names[0]!)).InvokeAsync(
            context
        );
    }

    /// <summary>Renders the end of a /probe response: probe_success, and the exporter's URL for links in alerts. A
    /// sidecar's probe_success depends only on its own member.</summary>
    private ExporterLines ProbeLines(string name)
    {
        var isUp =
            registry.Find(name)?.Publication is { Snapshot.PolledOnce: true } polled
            && polled.Analysis.ForMetrics.Raft.MembersUp > 0;
        var text = $"""
            # HELP probe_success 1 if at least one member of the cluster answers for itself, 0 if none does.
            # TYPE probe_success gauge
            probe_success {(isUp ? 1 : 0)}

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
        var timeout = ParseTimeout(context.Request.Headers["X-Prometheus-Scrape-Timeout-Seconds"]);
        while (
            registry.Find(name) is { PolledOnce: false }
            && clock.GetElapsedTime(began) < timeout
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

    /// <summary>Returns the state of the named clusters, skipping duplicates and clusters that a reload has
    /// removed.</summary>
    private ImmutableArray<ClusterStatus> Statuses(StringValues names) =>
        [
            .. names
                .Distinct(StringComparer.Ordinal)
                .Select(name => registry.Find(name!)?.Publication.Status)
                .OfType<ClusterStatus>(),
        ];

    private string? FindUnknown(StringValues names) =>
        names.Select(name => name ?? "").FirstOrDefault(name => registry.Find(name) is null);

    private Task WriteUnknownAsync(HttpContext context, string name) =>
        PlainText.WriteAsync(
            context,
            StatusCodes.Status404NotFound,
            registry.DescribeUnknown(name, "/sd lists them all") + "\n"
        );
}
