using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

/// <param name="At">The time of the last rule evaluation; null before the first.</param>
/// <param name="Sends">Whether this exporter currently sends alerts; null if alerting is not configured.</param>
internal sealed record AlertListDocument(string? At, bool? Sends, ImmutableArray<AlertDocument> Alerts)
{
    /// <summary>Returns the alerts of one cluster, plus the alerts about the exporter itself.</summary>
    public IEnumerable<AlertDocument> Of(string cluster) =>
        Alerts.Where(alert =>
            alert.Labels.All(label => label.Name != "cluster")
            || alert.Labels.Any(label =>
                label.Name == "cluster" && (label.Value == cluster || label.Value == Alert.AllClusters)
            )
        );
}
