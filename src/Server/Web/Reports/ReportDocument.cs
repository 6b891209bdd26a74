namespace ClustermgrExporter.Web.Reports;

/// <param name="At">The time of the poll that the report is based on.</param>
internal sealed record ReportDocument(
    string Cluster,
    DateTimeOffset At,
    ReportCell Verdict,
    ImmutableArray<ReportTable> Tables
)
{
    public ReportTable? FindTable(string grid) => Tables.FirstOrDefault(other => other.Name == grid);
}
