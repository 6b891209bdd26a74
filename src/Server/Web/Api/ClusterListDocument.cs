using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Web.Api;

/// <param name="At">The time of the newest poll of any cluster; null if there is no cluster.</param>
/// <param name="Reports">The reports for the <c>status</c> command; null unless requested.</param>
internal sealed record ClusterListDocument(
    string? At,
    string Version,
    string TelemetryPath,
    double PollIntervalSeconds,
    ImmutableArray<ClusterListEntry> Clusters,
    IEnumerable<ClusterReportDocument>? Reports
);
