namespace ClustermgrExporter.Exposition;

/// <summary>The body of a /metrics response. Samples of all clusters are grouped by metric family, as the exposition
/// formats require. The exporter's own metrics come last.</summary>
internal sealed class MetricsBody(ImmutableArray<ClusterPage> clusters, ExporterLines exporterLines)
{
    /// <summary>Makes many small writes, so a stream with costly writes should be buffered.</summary>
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

/// <param name="openMetrics">The OpenMetrics text, including the final "# EOF".</param>
internal sealed class ExporterLines(byte[] text, byte[] openMetrics)
{
    public byte[] GetText(MetricsFormat format) => format == MetricsFormat.OpenMetrics1 ? openMetrics : text;
}

/// <summary>The exposition formats: Prometheus text 0.0.4 and OpenMetrics 1.0.0. Sample lines are the same in
/// both.</summary>
internal enum MetricsFormat
{
    Text004,

    OpenMetrics1,
}
