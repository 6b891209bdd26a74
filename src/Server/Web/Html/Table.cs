namespace ClustermgrExporter.Web.Html;

/// <summary>Renders tables that become cards on narrow screens. The CSS for cards removes the table semantics for
/// screen readers, so explicit ARIA roles restore them.</summary>
internal static class Table
{
    public static Markup Render(Message caption, ReportTable table) =>
        Markup.From(
            $"""
            <table class="cards" role="table"><caption>{caption}</caption>
            <thead role="rowgroup"><tr role="row">{table.Columns.Select(column =>
                Markup.From($"""<th scope="col" role="columnheader"{Class(column)}>{column.Label}</th>""")
            )}</tr></thead>
            <tbody role="rowgroup">{table.Rows.Select(row =>
                Markup.From(
                    $"""
                    <tr role="row"{Markup.Class(row.Class)} data-key="{row.Key}">{Cells(
                        table.Columns,
                        row.Cells.Select(Render)
                    )}</tr>

                    """
                )
            )}</tbody></table>

            """
        );

    public static Markup Cells(ImmutableArray<ReportColumn> columns, IEnumerable<Markup?> cells) =>
        Markup.Join(
            columns.Zip(cells).Select((pair, i) => RenderCell(pair.First, pair.Second ?? HtmlText.Unknown, i == 0))
        );

    private static Markup RenderCell(ReportColumn column, Markup value, bool isRowHeader) =>
        isRowHeader
            ? Markup.From($"""<th scope="row" role="rowheader">{value}</th>""")
            : Markup.From($"""<td role="cell"{Class(column)} data-of="{column.Label}">{value}</td>""");

    public static Markup? Class(ReportColumn column) => Markup.Class(column.IsNumeric ? "num" : "");

    private static Markup Render(ReportCell cell) =>
        cell.Html ?? (cell.Text == ReportCell.Unknown ? HtmlText.Unknown : Markup.FromText(cell.Text));
}
