namespace ClustermgrExporter.Benchmarks;

/// <summary>The headers of a real Prometheus scrape, so that benchmarks include content negotiation.</summary>
internal static class PrometheusHeaders
{
    public const string Accept =
        "application/openmetrics-text;version=1.0.0;q=0.5,application/openmetrics-text;version=0.0.1;q=0.4,"
        + "text/plain;version=0.0.4;q=0.3,*/*;q=0.2";
}
