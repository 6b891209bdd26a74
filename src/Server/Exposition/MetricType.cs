namespace ClustermgrExporter.Exposition;

internal enum MetricType
{
    Gauge,
    Counter,
    Histogram,
}
