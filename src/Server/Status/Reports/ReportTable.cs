using System.Text.Json.Serialization;

namespace ClustermgrExporter.Status.Reports;

/// <summary>A table that both the status page and the <c>status</c> command can render.</summary>
/// <param name="Name">The name of the table, usually a plural such as "members".</param>
internal sealed record ReportTable(string Name, ImmutableArray<ReportColumn> Columns, ImmutableArray<ReportRow> Rows)
{
    /// <summary>True to also show rows that have disappeared since the previous report.</summary>
    public bool ShowsRemovedRows { get; init; }

    [JsonIgnore]
    public bool HasHeadings => Columns.Any(column => column.Title.Length > 0);

    public static ImmutableArray<ReportColumn> CreateColumns(params IEnumerable<string> titles) =>
        [.. titles.Select(title => new ReportColumn(title))];

    public ReportTable MarkDetails(Func<ReportRow, bool> isDetail) =>
        this with
        {
            Rows = [.. Rows.Select(row => row with { IsDetail = isDetail(row) })],
        };

    public ReportTable ForTerminal()
    {
        var shown = Columns.Index().Where(column => !column.Item.IsForPageOnly).Select(column => column.Index).ToList();
        return this with
        {
            Columns = [.. shown.Select(i => Columns[i])],
            Rows = [.. Rows.Select(row => row with { Cells = [.. shown.Select(i => row.Cells[i])] })],
        };
    }
}
