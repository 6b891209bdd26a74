namespace ClustermgrExporter.Metrics;

/// <param name="openMetrics">The OpenMetrics text, including the final "# EOF".</param>
internal sealed class ExporterLines(byte[] text, byte[] openMetrics)
{
    public byte[] GetText(MetricsFormat format) => format == MetricsFormat.OpenMetrics1 ? openMetrics : text;
}
