using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Web.Api;

/// <param name="Report">The report for the <c>status</c> command; null unless requested.</param>
internal sealed record ClusterResponseDocument(
    string At,
    double PollIntervalSeconds,
    ClusterWithHistory Cluster,
    ReportDocument? Report = null,
    IEnumerable<DiskHealthDocument>? Disks = null
);
