namespace ClustermgrExporter.Metrics;

internal enum MetricType
{
    Gauge,
    Counter,
    Histogram,
}
