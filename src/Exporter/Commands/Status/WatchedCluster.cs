using System.Text.Json.Nodes;
using Clustermgr.Analysis.Incidents;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The status of a cluster as reported by a running exporter.</summary>
internal sealed class WatchedCluster(ApiClusterResponse page, ReportDocument document, ExporterAlerts alerts)
    : IClusterReport
{
    public string Cluster => document.Cluster;

    public DateTimeOffset At => document.At;

    public VerdictKind Kind =>
        IsPageFiring is true ? VerdictKind.Findings : Enum.Parse<VerdictKind>(page.Facts.Verdict, ignoreCase: true);

    public Severity? GetWorst(bool onlyNow) => alerts.GetSeverities(Cluster, onlyNow).Max();

    public bool? IsPageFiring => alerts.IsPageFiring(Cluster);

    public bool HasHistory => true;

    public int Urgency =>
        Kind == VerdictKind.Healthy
            ? 0
            : ClusterStatus.GetUrgency(GetImpact()) + (10 * page.Facts.Pages) + page.Facts.Tickets;

    public ReportDocument CreateDocument(bool watched) => document;

    public object CreateJson(ExitRule exit)
    {
        var cluster = page.Cluster.DeepClone().AsObject();
        cluster.Remove("history");
        cluster.Remove("events");
        foreach (var finding in cluster["findings"]!.AsArray())
        {
            var anchor = ((string)finding!["runbook"]!).Split('#')[^1];
            finding["runbook"] = (alerts.Runbooks ?? "clustermgr-exporter runbook ") + anchor;
        }
        cluster["exitCode"] = exit.GetCode(this);
        cluster["notes"] = new JsonArray();
        cluster["without"] = null;
        cluster["alerts"] = JsonSerializer.SerializeToNode(
            [.. alerts.List.Of(Cluster)],
            CommandJsonContext.Default.AlertDocumentArray
        );
        return cluster;
    }

    /// <summary>Returns the impact of the worst incident, or estimates it for exporters before 1.2, which send no
    /// incidents.</summary>
    private Impact GetImpact() =>
        page.Facts switch
        {
            { Incidents: [var worst, ..] }
                when Enum.TryParse<Impact>(
                    worst.Harm.Replace("_", "", StringComparison.Ordinal),
                    ignoreCase: true,
                    out var impact
                ) => impact,
            _ when Kind == VerdictKind.Unknown => Impact.ClientsSoon,
            { Pages: > 0 } => Impact.LessRedundancy,
            _ => Impact.None,
        };
}
