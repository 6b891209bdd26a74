using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

/// <param name="Key">The column's name in the ?sort= parameter.</param>
/// <param name="Descending">The default direction, which puts the most relevant rows first.</param>
/// <param name="GetValue">Returns a cluster's sort key, or null if the value is unknown.</param>
internal sealed record ListColumn(
    string Key,
    ReportColumn Column,
    bool Descending,
    Func<ClusterStatus, SortValue?> GetValue
);
