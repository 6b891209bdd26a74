using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Reports;

/// <summary>Builds a table with one row for each item. A column is declared together with its cells.</summary>
internal sealed class TableBuilder<T>(IEnumerable<T> items)
{
    private readonly List<(ReportColumn Heading, Func<T, ReportCell> GetCell)> _columns = [];

    public TableBuilder<T> Add(string title, Func<T, ReportCell> cell, int dropOrder = 0, bool isVolatile = false) =>
        Append(new(title, DropOrder: dropOrder, IsVolatile: isVolatile), cell);

    public TableBuilder<T> Add(Message title, Func<T, ReportCell> cell, int dropOrder = 0) =>
        Append(ReportColumn.From(title) with { DropOrder = dropOrder }, cell);

    public TableBuilder<T> AddNumber(
        Message title,
        Func<T, ReportCell> cell,
        int dropOrder = 0,
        bool isVolatile = false
    ) =>
        Append(ReportColumn.From(title, isNumeric: true) with { DropOrder = dropOrder, IsVolatile = isVolatile }, cell);

    /// <summary>Adds a column that shows an age on the status page, and is left out in a terminal.</summary>
    public TableBuilder<T> AddAge(Message title, Func<T, DateTimeOffset?> time, bool isNumeric = true) =>
        Append(ReportColumn.From(title, isNumeric) with { IsForPageOnly = true }, item =>
            new(ReportCell.Unknown) { Html = TimeText.Ago(time(item)) }
        );

    /// <param name="key">Returns the key of a row; default: the text of its first cell.</param>
    public ReportTable Build(string name, Func<T, string>? key = null, Func<T, string>? cssClass = null)
    {
        var rows =
            from item in items
            let cells = _columns.Select(column => column.GetCell(item)).ToImmutableArray()
            select new ReportRow(key?.Invoke(item) ?? cells[0].Text, cells) { Class = cssClass?.Invoke(item) ?? "" };
        return new(name, [.. _columns.Select(column => column.Heading)], [.. rows]);
    }

    private TableBuilder<T> Append(ReportColumn heading, Func<T, ReportCell> cell)
    {
        _columns.Add((heading, cell));
        return this;
    }
}
