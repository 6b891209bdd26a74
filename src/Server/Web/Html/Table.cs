using Clustermgr.Formatting;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Web.Html;

/// <summary>Renders tables that become cards on narrow screens. The CSS for cards removes the table semantics for
/// screen readers, so explicit ARIA roles restore them.</summary>
internal static class Table
{
    public static Markup Render(Message caption, ReportTable table) =>
        new TableTemplate { Caption = caption, Data = table };

    /// <param name="key">Identifies the element for morph.js.</param>
    public static Markup WithNote(string key, Markup? table, Message note) =>
        Markup.From($"""<div data-key="{key}">{table}<p class="none">{note}</p></div>""");

    public static Markup Cells(ImmutableArray<ReportColumn> columns, IEnumerable<Markup?> cells) =>
        Markup.Join(
            columns.Zip(cells).Select((pair, i) => RenderCell(pair.First, pair.Second ?? HtmlText.Unknown, i == 0))
        );

    private static Markup RenderCell(ReportColumn column, Markup value, bool isRowHeader) =>
        isRowHeader
            ? Markup.From($"""<th scope="row" role="rowheader">{value}</th>""")
            : Markup.From($"""<td role="cell"{Class(column)} data-of="{column.Label}">{value}</td>""");

    public static Markup? Class(ReportColumn column) => Markup.Class(column.IsNumeric ? "num" : "");

    public static Markup Render(ReportCell cell) =>
        cell.Html ?? (cell.Text == ReportCell.Unknown ? HtmlText.Unknown : Markup.FromText(cell.Text));
}
