using System.Text.Json.Serialization;

namespace ClustermgrExporter.Web.Reports;

/// <summary>Selects the colour of terminal text. Colour is never the only carrier of information.</summary>
internal enum TextStyle
{
    None,
    Heading,
    Healthy,
    Ticket,
    Page,
}

/// <summary>A table cell. The text may be untrusted, because it is escaped on output.</summary>
internal readonly record struct ReportCell(string Text, TextStyle Style = TextStyle.None)
{
    /// <summary>The text of an unknown value. An empty cell would shift the columns for tools such as awk.</summary>
    public const string Unknown = "-";

    /// <summary>The content for the status page; null to show the plain text.</summary>
    [JsonIgnore]
    public Markup? Html { get; init; }

    /// <summary>A time that the terminal output appends to the text, in the local time zone.</summary>
    public DateTimeOffset? Time { get; init; }

    public static implicit operator ReportCell(string text) => new(text);

    public static ReportCell From(string? text) => string.IsNullOrEmpty(text) ? Unknown : text;

    public static ReportCell From(Message text, bool isOdd = false) =>
        new($"{text}") { Html = HtmlText.Highlight(isOdd, Markup.FromText(text)) };

    public static ReportCell State(string? name, bool isOdd = false) =>
        string.IsNullOrEmpty(name) ? Unknown : From(Message.ForState(name), isOdd);

    public static ReportCell FromAddress(string? address) =>
        string.IsNullOrEmpty(address) ? Unknown : new ReportCell(address) { Html = HtmlText.Address(address) };

    /// <summary>Formats an ID or an index, without thousands separators.</summary>
    public static ReportCell Id(ulong? id) => id?.ToString(CultureInfo.InvariantCulture) ?? Unknown;

    /// <summary>Formats a count, with thousands separators on the status page only.</summary>
    public static ReportCell Count<T>(T? number)
        where T : struct, IFormattable =>
        number is { } known
            ? new ReportCell(known.ToString(null, CultureInfo.InvariantCulture))
            {
                Html = Markup.FromText(HtmlText.Count(known)),
            }
            : Unknown;

    public static ReportCell Bytes(long? bytes) => bytes is { } known ? ByteSizeText.Format(known) : Unknown;

    public static ReportCell YesNo(bool? flag) =>
        flag switch
        {
            null => Unknown,
            true => From(Messages.Yes),
            false => From(Messages.No, isOdd: true),
        };
}

/// <param name="Key">Identifies the row across successive reports.</param>
internal sealed record ReportRow(string Key, ImmutableArray<ReportCell> Cells)
{
    [JsonIgnore]
    public string Class { get; init; } = "";
}

/// <param name="Title">The heading; "" in a table without headings.</param>
/// <param name="DropOrder">A narrow terminal omits the columns with the highest value first; 0 for never.</param>
/// <param name="IsVolatile">True if values change constantly in a healthy cluster, so changes are not marked.</param>
internal sealed record ReportColumn(
    string Title,
    [property: JsonIgnore] bool IsNumeric = false,
    int DropOrder = 0,
    bool IsVolatile = false,
    [property: JsonIgnore] bool IsForPageOnly = false
)
{
    public static ReportColumn From(Message title, bool isNumeric = false) =>
        new($"{title}", isNumeric) { Label = title };

    [JsonIgnore]
    public Message Label
    {
        get => field ?? Message.Verbatim(Title);
        private init;
    }
}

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
        Append(
            ReportColumn.From(title, isNumeric) with
            {
                IsForPageOnly = true,
            },
            item => new(ReportCell.Unknown) { Html = TimeText.Ago(time(item)) }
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
