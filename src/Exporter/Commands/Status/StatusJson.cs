using System.Text.Json.Nodes;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Formatting;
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
        cluster["without"] = exit.Answer(report) is { } answer
            ? JsonSerializer.SerializeToNode(new(answer, report.Impact), json.WithoutDocument)
            : null;
        cluster["alerts"] = report.HasHistory
            ? JsonSerializer.SerializeToNode([.. report.Alerts!.List.Of(report.Cluster)], json.AlertDocumentArray)
            : null;
        return cluster;
    }
}

/// <summary>The impact of removing the hosts, disks, racks or IDCs that --without-* names.</summary>
internal sealed class WithoutDocument(MaintenanceAnswer answer, RemovalImpact? impact)
{
    public string Answer => LabelNames.ToLabel(answer.Safety);

    /// <summary>The worst reason. If that is a harm of the removal, it is joined with the other harms.</summary>
    public string? Reason =>
        answer.Safety == Safety.Unsafe && impact is { IsHarmful: true }
            ? impact.Describe()
            : answer.Reasons.FirstOrDefault();

    /// <summary>Null if the answer is unknown.</summary>
    public bool? Harms => answer.Safety == Safety.Unknown ? null : answer.Safety == Safety.Unsafe;

    public IEnumerable<CodeModeImpact> Modes => impact?.Modes ?? [];

    public IEnumerable<WorstVolumeDocument> Worst => (impact?.Worst ?? []).Select(WorstVolumeDocument.Create);
}
