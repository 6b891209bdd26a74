namespace ClustermgrExporter.Exposition;

internal enum MetricType
{
    Gauge,
    Counter,

    /// <summary>A metric whose value is always 1. Prometheus text format 0.0.4 has no info type and uses a
    /// gauge.</summary>
    Info,

    Histogram,
}
