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
            [.. clusters.Select(report => report.CreateJson(exit))]
        );
        return CommandJson.Format(document, indented);
    }
}

/// <summary>The impact of removing the hosts, disks, racks or IDCs that --without-* names.</summary>
internal sealed class WithoutDocument(RemovalImpact impact)
{
    public bool Harms => impact.IsHarmful;
    public IEnumerable<CodeModeImpact> Modes => impact.Modes;
    public IEnumerable<WorstVolumeDocument> Worst => impact.Worst.Select(WorstVolumeDocument.Create);
}
