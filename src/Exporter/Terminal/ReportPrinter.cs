using Clustermgr.Formatting;
using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Terminal;

/// <summary>Renders reports as text tables. Non-printable characters from clusters are escaped. A line that changed
/// since the previous report starts with '*', and on a color terminal the changed cells are in reverse video.</summary>
internal sealed class ReportPrinter(TerminalFormat format)
{
    private const string Gap = "  ";

    /// <summary>If fewer columns remain, wrapping is left to the terminal: such a narrow column is hard to
    /// read.</summary>
    private const int MinWrapColumns = 20;

    public string Print(ReportDocument report, ReportDocument? before = null)
    {
        var text = new StringBuilder();
        var leftOut = new List<string>();
        var was =
            before is not null && before.Verdict.Text != report.Verdict.Text
                ? $" (before: {Printable.From(before.Verdict.Text)})"
                : "";
        text.Append($"{Printable.From(report.Cluster)}: {ApplyStyle(report.Verdict, was.Length > 0)}{was}\n");
        var gap = "";
        foreach (var grid in report.Tables)
        {
            var lines = Lines(
                report.At,
                grid,
                before is null ? null : before.FindTable(grid.Name) ?? grid with { Rows = [] }
            );
            if (lines.Count > 0)
            {
                text.Append(gap);
                gap = "\n";
                Add(text, grid, lines, leftOut);
            }
        }
        if (leftOut.Count > 0)
        {
            var sentence =
                $"left out, as {format.Columns} columns are not enough (--wide shows all): "
                + $"{string.Join("; ", leftOut)}";
            text.Append('\n').Append(Gap).AppendJoin($"\n{Gap}", Wrap(sentence, Gap.Length)).Append('\n');
        }
        return text.ToString();
    }

    private List<Line> Lines(DateTimeOffset now, ReportTable grid, ReportTable? before)
    {
        var old = before?.Rows.ToDictionary(row => row.Key);
        var lines = grid
            .Rows.Select(row => new Line(
                [.. row.Cells.Select(cell => AddTime(cell, now))],
                old is null ? [] : FindChangedCells(grid, row, old.GetValueOrDefault(row.Key))
            ))
            .ToList();
        if (before is not null && grid.ShowsRemovedRows)
        {
            lines.AddRange(
                before
                    .Rows.ExceptBy(grid.Rows.Select(row => row.Key), row => row.Key)
                    .Select(row => new Line([.. row.Cells.SetItem(0, "gone").Select(cell => AddTime(cell, now))], [0]))
            );
        }
        return lines;
    }

    private ReportCell AddTime(ReportCell cell, DateTimeOffset now) =>
        cell.Time is { } time ? cell with { Text = cell.Text + format.FormatTime(time, now) } : cell;

    private static HashSet<int> FindChangedCells(ReportTable grid, ReportRow row, ReportRow? old) =>
        [
            .. Enumerable
                .Range(0, grid.Columns.Length)
                .Where(i => old is null || (!grid.Columns[i].IsVolatile && row.Cells[i].Text != old.Cells[i].Text)),
        ];

    public static void Add(StringBuilder text, ImmutableArray<ImmutableArray<string>> rows)
    {
        if (!rows.IsEmpty)
        {
            var table = new ReportTable("", ReportTable.CreateColumns(rows[0].Select(_ => "")), []);
            List<Line> lines = [.. rows.Select(row => new Line([.. row.Select(cell => new ReportCell(cell))], []))];
            new ReportPrinter(TerminalFormat.Pipe).Add(text, table, lines, []);
        }
    }

    private void Add(StringBuilder text, ReportTable grid, List<Line> lines, List<string> leftOut)
    {
        if (grid.HasHeadings)
        {
            var titles = grid.Columns.Select(column => column.Title.ToUpperInvariant());
            lines.Insert(0, new Line([.. titles.Select(title => new ReportCell(title, TextStyle.Heading))], []));
        }
        var columns = Enumerable.Range(0, grid.Columns.Length).ToList();
        int[] widths = [.. columns.Select(column => lines.Max(line => GetWidth(line.Cells[column])))];
        var spared = new List<int>();
        while (
            !format.KeepsColumns
            && columns.Sum(column => Gap.Length + widths[column]) > format.Columns
            && columns.Any(column => grid.Columns[column].DropOrder > 0)
        )
        {
            spared.Add(columns.MaxBy(column => grid.Columns[column].DropOrder));
            columns.Remove(spared[^1]);
        }
        if (spared.Count > 0)
        {
            leftOut.Add(
                $"{string.Join(", ", spared.Order().Select(column => lines[0].Cells[column].Text))} of the {grid.Name}"
            );
        }
        foreach (var line in lines)
        {
            Add(text, line, columns, widths);
        }
    }

    private static int GetWidth(ReportCell cell) => TextWidth.Columns(Printable.From(cell.Text));

    private void Add(StringBuilder text, Line line, List<int> columns, int[] widths)
    {
        var row = new StringBuilder(line.ChangedCells.Overlaps(columns) ? "* " : Gap);
        var at = Gap.Length;
        foreach (var i in columns.SkipLast(1))
        {
            row.Append(ApplyStyle(line.Cells[i], line.ChangedCells.Contains(i)))
                .Append(' ', widths[i] - GetWidth(line.Cells[i]))
                .Append(Gap);
            at += widths[i] + Gap.Length;
        }
        var last = line.Cells[columns[^1]];
        row.AppendJoin(
            $"\n{new string(' ', at)}",
            Wrap(Printable.From(last.Text), at)
                .Select(part => ApplyStyle(last with { Text = part }, line.ChangedCells.Contains(columns[^1])))
        );
        text.Append(row.ToString().TrimEnd()).Append('\n');
    }

    private List<string> Wrap(string text, int at) =>
        format.Wraps && format.Columns - at >= MinWrapColumns ? TextWidth.Wrap(text, format.Columns - at) : [text];

    private string ApplyStyle(ReportCell cell, bool isChanged)
    {
        var shown = Printable.From(cell.Text);
        string[] codes = [.. Code(cell.Style), .. isChanged ? ["7"] : Array.Empty<string>()];
        return format.Colour && codes.Length > 0 && shown.Length > 0
            ? $"\u001b[{string.Join(';', codes)}m{shown}\u001b[0m"
            : shown;
    }

    private static string[] Code(TextStyle style) =>
        style switch
        {
            TextStyle.Heading => ["1"],
            TextStyle.Healthy => ["32"],
            TextStyle.Ticket => ["33"],
            TextStyle.Page => ["1", "31"],
            _ => [],
        };

    private sealed record Line(ImmutableArray<ReportCell> Cells, HashSet<int> ChangedCells);
}
