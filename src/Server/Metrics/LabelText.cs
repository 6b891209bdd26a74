namespace ClustermgrExporter.Metrics;

internal static class LabelText
{
    /// <summary>Escapes a label value for the Prometheus text format, OpenMetrics, or a quoted PromQL string.</summary>
    public static string Escape(string value) =>
        !value.AsSpan().ContainsAny('\\', '"', '\n')
            ? value
            : value.Replace(@"\", @"\\").Replace("\"", "\\\"").Replace("\n", @"\n");
}
