using System.Text.Json.Nodes;
using Clustermgr.Analysis.Volumes;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Commands.Status;

internal static class StatusJson
{
    /// <summary>The schema version. Incremented when a field is removed or changes its meaning, not when one is
    /// added.</summary>
    public const int Version = 1;

    public static string Format(IReadOnlyCollection<IClusterReport> clusters, ExitRule exit, bool indented)
    {
        var document = new StatusJsonDocument(
            Version,
            JsonText.FormatTime(clusters.Max(report => (DateTimeOffset?)report.At)),
            exit.GetCode(clusters),
            [.. clusters.Select(report => CreateCluster(report, exit))]
        );
        return CommandJson.Format(document, indented);
    }

    private static JsonObject CreateCluster(IClusterReport report, ExitRule exit)
    {
        var (cluster, json) = (report.CreateDetail(), CommandJsonContext.Default);
        foreach (var finding in cluster["findings"]!.AsArray())
        {
            var anchor = ((string)finding!["runbook"]!).Split('#')[^1];
            finding["runbook"] = (report.Alerts?.Runbooks ?? "clustermgr-exporter runbook ") + anchor;
        }
        if (report.IsPageFiring is true && (string?)cluster["verdict"] == "healthy")
        {
            cluster["verdict"] = "findings";
        }
        cluster["exitCode"] = exit.GetCode(report);
        cluster["notes"] = new JsonArray([.. report.Notes.Select(note => JsonValue.Create(note))]);
        cluster["without"] = report.Impact is { } impact
            ? JsonSerializer.SerializeToNode(new(impact), json.WithoutDocument)
            : null;
        cluster["alerts"] = report.HasHistory
            ? JsonSerializer.SerializeToNode([.. report.Alerts!.List.Of(report.Cluster)], json.AlertDocumentArray)
            : null;
        return cluster;
    }
}

/// <summary>The impact of removing the hosts, disks, racks or IDCs that --without-* names.</summary>
internal sealed class WithoutDocument(RemovalImpact impact)
{
    public bool Harms => impact.IsHarmful;
    public IEnumerable<CodeModeImpact> Modes => impact.Modes;
    public IEnumerable<WorstVolumeDocument> Worst => impact.Worst.Select(WorstVolumeDocument.Create);
}
