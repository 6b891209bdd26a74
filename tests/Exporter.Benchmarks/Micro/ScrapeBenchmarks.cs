using BenchmarkDotNet.Attributes;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Benchmarks.Micro;

/// <summary>Measures one scrape of /metrics for up to 1,000 clusters, without network I/O.</summary>
public class ScrapeBenchmarks
{
    private MetricsEndpoint? _endpoint;

    [Params(1, 100, 1000)]
    public int Clusters { get; set; }

    [GlobalSetup]
    public void Poll()
    {
        ClusterPublication[] clusters = [.. Enumerable.Range(1, Clusters).Select(number => PolledCluster.Poll(number))];
        var config = new ConfigState(true, DateTimeOffset.UnixEpoch, Clusters);
        var telemetry = new ExporterTelemetry(() => config, () => ProcessReading.Read());
        _endpoint = new MetricsEndpoint(
            () => [.. clusters.Select(cluster => cluster.Status)],
            new ExporterMetrics(telemetry, TimeProvider.System)
        );
    }

    [Benchmark(Description = "plain")]
    public Task Plain() => ScrapeAsync(null);

    [Benchmark(Description = "gzip")]
    public Task Gzip() => ScrapeAsync("gzip");

    private Task ScrapeAsync(string? acceptEncoding)
    {
        var context = new DefaultHttpContext();
        context.Request.Method = "GET";
        context.Request.Headers.Accept = PrometheusHeaders.Accept;
        if (acceptEncoding is not null)
        {
            context.Request.Headers.AcceptEncoding = acceptEncoding;
        }
        return _endpoint!.InvokeAsync(context);
    }
}
