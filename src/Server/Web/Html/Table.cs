using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Web.Html;

/// <summary>Renders tables that become cards on narrow screens. The CSS for cards removes the table semantics for
/// screen readers, so explicit ARIA roles restore them.</summary>
internal static class Table
{
    public static Markup Render(Message caption, ReportTable table) =>
        new TableTemplate { Caption = caption, Data = table };

    public static Markup WithNote(string key, Markup? table, Message note) =>
        Tag.Keyed(key, table, Tag.Paragraph("none", note));

    public static Markup Cells(ImmutableArray<ReportColumn> columns, IEnumerable<Markup?> cells) =>
        Markup.Join(
            columns.Zip(cells).Select((pair, i) => RenderCell(pair.First, pair.Second ?? HtmlText.Unknown, i == 0))
        );

    private static Markup RenderCell(ReportColumn column, Markup value, bool isRowHeader) =>
        isRowHeader
            ? Tag.Create("th", [("scope", "row"), ("role", "rowheader")], value)
            : Tag.Create(
                "td",
                [("role", "cell"), ("class", column.IsNumeric ? "num" : null), ("data-of", column.Label)],
                value
            );

    public static Markup? Class(ReportColumn column) => Tag.Class(column.IsNumeric ? "num" : "");

    public static Markup Render(ReportCell cell) =>
        cell.Html ?? (cell.Text == ReportCell.Unknown ? HtmlText.Unknown : cell.Text);
}
