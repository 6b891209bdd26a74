using System.Text.Json.Nodes;
using Clustermgr.Analysis.Incidents;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The status of a cluster as reported by a running exporter.</summary>
internal sealed class WatchedCluster(ApiClusterResponse page, ReportDocument document, ExporterAlerts alerts)
    : IClusterReport
{
    public string Cluster => document.Cluster;

    public DateTimeOffset At => document.At;

    public VerdictKind Kind =>
        IsPageFiring is true ? VerdictKind.Findings : Enum.Parse<VerdictKind>(page.Facts.Verdict, ignoreCase: true);

    /// <summary>The cluster's report can have a new page seconds before the list of all alerts.</summary>
    public AlertCounts Counts
    {
        get
        {
            var listed = alerts.Count(Cluster);
            return listed.Max(new() { PendingPages = page.Facts.Pages - listed.FiringPages });
        }
    }

    public bool? IsPageFiring => alerts.IsPageFiring(Cluster);

    public ExporterAlerts Alerts => alerts;

    public bool HasHistory => true;

    public int Urgency => Counts.GetUrgency(Kind, WorstImpact);

    public ReportDocument CreateDocument(bool watched) => document;

    public JsonObject CreateDetail()
    {
        var cluster = page.Cluster.DeepClone().AsObject();
        cluster.Remove("history");
        cluster.Remove("events");
        return cluster;
    }

    private Impact? WorstImpact =>
        page.Facts.Incidents is [var worst, ..]
        && Enum.TryParse<Impact>(
            worst.Harm.Replace("_", "", StringComparison.Ordinal),
            ignoreCase: true,
            out var impact
        )
            ? impact
            : null;
}
