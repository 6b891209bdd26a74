using System.Text.Json.Nodes;

namespace ClustermgrExporter.Commands.Status;

/// <summary>A cluster as a running exporter sees it, which polls it all the time.</summary>
/// <param name="facts">The cluster as the API describes it.</param>
internal sealed class WatchedCluster(JsonObject facts, ReportDocument document, ExporterAlerts alerts) : IClusterReport
{
    public string Cluster => document.Cluster;

    public DateTimeOffset At => document.At;

    public VerdictKind Kind =>
        IsPageFiring is true
            ? VerdictKind.Findings
            : Enum.Parse<VerdictKind>((string)facts["verdict"]!, ignoreCase: true);

    public Severity? GetWorst(bool onlyNow) => alerts.GetSeverities(Cluster, onlyNow).Max();

    public bool? IsPageFiring => alerts.IsPageFiring(Cluster);

    public bool HasHistory => true;

    public int Urgency =>
        Kind == VerdictKind.Healthy
            ? 0
            : ClusterPage.GetUrgency(GetImpact()) + (10 * (int)facts["pages"]!) + (int)facts["tickets"]!;

    public ReportDocument CreateDocument(bool watched) => document;

    public object CreateJson(ExitRule exit)
    {
        var cluster = facts.DeepClone().AsObject();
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

    /// <summary>Exporters before 1.2 send no incidents.</summary>
    private Impact GetImpact() =>
        Enum.TryParse<Impact>(
            ((string?)facts["incidents"]?.AsArray().FirstOrDefault()?["harm"])?.Replace(
                "_",
                "",
                StringComparison.Ordinal
            ),
            ignoreCase: true,
            out var impact
        )
            ? impact
        : Kind == VerdictKind.Unknown ? Impact.ClientsSoon
        : (int)facts["pages"]! > 0 ? Impact.LessRedundancy
        : Impact.None;
}
