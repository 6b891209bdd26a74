namespace ClustermgrExporter.Exposition;

/// <summary>
/// One exposition: every cluster's lines of a family stand together under one header, as the formats demand.
/// </summary>
/// <param name="clusters">In output order.</param>
/// <param name="exporterLines">The exporter's own series, which end the page.</param>
internal sealed class MetricsBody(ImmutableArray<ClusterPage> clusters, ExporterLines exporterLines)
{
    /// <summary>Writes the whole exposition in many small pieces.</summary>
    public void WriteTo(Stream target, MetricsFormat format)
    {
        var lines = new LineWriter();
        var scraped = clusters.Select(cluster => cluster with { Analysis = cluster.Analysis.Scraped }).ToList();
        foreach (var family in Catalogue.Cluster)
        {
            var headed = false;
            foreach (var (analysis, fault) in scraped)
            {
                lines.Cluster = analysis.Snapshot.Cluster;
                var written = lines.Render(family, analysis, fault);
                if (!headed && !written.IsEmpty)
                {
                    target.Write(family.Family.Header(format));
                    headed = true;
                }
                target.Write(written);
            }
        }
        target.Write(exporterLines.GetText(format));
    }
}

/// <summary>The exporter's own series, rendered. Immutable.</summary>
/// <param name="text">Text format 0.0.4.</param>
/// <param name="openMetrics">OpenMetrics 1.0.0, with its end mark.</param>
internal sealed class ExporterLines(byte[] text, byte[] openMetrics)
{
    public byte[] GetText(MetricsFormat format) => format == MetricsFormat.OpenMetrics1 ? openMetrics : text;
}

/// <summary>The two formats of an exposition. Their sample lines are the same bytes; their headers differ.</summary>
internal enum MetricsFormat
{
    /// <summary>Prometheus text format 0.0.4.</summary>
    Text004,

    /// <summary>OpenMetrics 1.0.0.</summary>
    OpenMetrics1,
}
