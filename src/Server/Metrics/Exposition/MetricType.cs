namespace ClustermgrExporter.Metrics.Exposition;

internal enum MetricType
{
    Gauge,
    Counter,
    Histogram,
}
