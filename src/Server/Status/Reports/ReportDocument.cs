namespace ClustermgrExporter.Status.Reports;

internal sealed record ReportDocument(
    string Cluster,
    DateTimeOffset At,
    ReportCell Verdict,
    ImmutableArray<ReportTable> Tables
)
{
    public ReportTable? FindTable(string grid) => Tables.FirstOrDefault(other => other.Name == grid);

    public ReportDocument WithoutDetails() =>
        this with
        {
            Tables = [.. Tables.Select(table => table with { Rows = table.Rows.RemoveAll(row => row.IsDetail) })],
        };
}
