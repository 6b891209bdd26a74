using ClustermgrExporter.Metrics.Families;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Metrics.Exposition;

/// <summary>The body of a /metrics response. Samples of all clusters are grouped by metric family, as the exposition
/// formats require. The exporter's own metrics come last.</summary>
internal sealed class MetricsBody(ImmutableArray<ClusterStatus> clusters, ExporterLines exporterLines)
{
    /// <summary>Makes many small writes, so a stream with costly writes should be buffered.</summary>
    public void WriteTo(Stream target, MetricsFormat format)
    {
        var lines = new LineWriter();
        var scraped = clusters.Select(cluster => cluster with { Analysis = cluster.Analysis.ForMetrics }).ToList();
        foreach (var family in Catalogue.Cluster)
        {
            Write(family, cluster => cluster.Analysis);
        }
        Write(PageFamilies.Tickets, cluster => cluster.Tickets);
        target.Write(exporterLines.GetText(format));

        void Write<T>(FamilyRenderer<T> family, Func<ClusterStatus, T> select)
        {
            var headed = false;
            foreach (var cluster in scraped)
            {
                lines.Cluster = cluster.Snapshot.Cluster;
                var written = lines.Render(family, select(cluster), cluster.Fault);
                if (!headed && !written.IsEmpty)
                {
                    target.Write(family.Family.Header(format));
                    headed = true;
                }
                target.Write(written);
            }
        }
    }
}
