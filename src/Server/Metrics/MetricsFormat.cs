namespace ClustermgrExporter.Metrics;

/// <summary>The exposition formats: Prometheus text 0.0.4 and OpenMetrics 1.0.0. Sample lines are the same in
/// both.</summary>
internal enum MetricsFormat
{
    Text004,

    OpenMetrics1,
}
