using System.Text.Json.Serialization;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Web.Reports;

/// <summary>The meaning of a text's colour in a terminal; nothing is said by colour alone.</summary>
internal enum TextStyle
{
    None,
    Heading,
    Healthy,
    Ticket,
    Page,
}

/// <summary>The text of a cell. May hold anything: it is escaped when it is printed.</summary>
internal readonly record struct ReportCell(string Text, TextStyle Style = TextStyle.None)
{
    /// <summary>The text of an unknown value: never 0, and never empty, which would shift the columns for
    /// awk.</summary>
    public const string Unknown = "-";

    /// <summary>What the status page shows, if not the text alone.</summary>
    [JsonIgnore]
    public Markup? Html { get; init; }

    /// <summary>A terminal shows it after the text, in its own time zone.</summary>
    public DateTimeOffset? Time { get; init; }

    public static implicit operator ReportCell(string text) => new(text);

    public static ReportCell From(string? text) => string.IsNullOrEmpty(text) ? Unknown : text;

    public static ReportCell From(Message text, bool isOdd = false) =>
        new($"{text}") { Html = HtmlText.Highlight(isOdd, Markup.FromText(text)) };

    public static ReportCell State(string? name, bool isOdd = false) =>
        string.IsNullOrEmpty(name) ? Unknown : From(Message.ForState(name), isOdd);

    public static ReportCell FromAddress(string? address) =>
        string.IsNullOrEmpty(address) ? Unknown : new ReportCell(address) { Html = HtmlText.Address(address) };

    /// <summary>A number that identifies something; without separators.</summary>
    public static ReportCell Id(ulong? id) => id?.ToString(CultureInfo.InvariantCulture) ?? Unknown;

    /// <summary>A number of something.</summary>
    public static ReportCell Count<T>(T? number)
        where T : struct, IFormattable =>
        number is { } known
            ? new ReportCell(known.ToString(null, CultureInfo.InvariantCulture))
            {
                Html = Markup.FromText(HtmlText.Count(known)),
            }
            : Unknown;

    public static ReportCell Bytes(long? bytes) => bytes is { } known ? ByteSizeText.Format(known) : Unknown;

    /// <summary>Yes, or a highlighted no.</summary>
    public static ReportCell YesNo(bool? flag) =>
        flag switch
        {
            null => Unknown,
            true => From(Messages.Yes),
            false => From(Messages.No, isOdd: true),
        };

    /// <summary>A time, which the status page alone shows.</summary>
    public static ReportCell Ago(DateTimeOffset? time) => new(Unknown) { Html = TimeText.Ago(time) };
}

/// <param name="Key">What the row is about, to find it again in the next report.</param>
internal sealed record ReportRow(string Key, ImmutableArray<ReportCell> Cells)
{
    /// <summary>CSS class of the row on the status page.</summary>
    [JsonIgnore]
    public string Class { get; init; } = "";
}

/// <param name="Title">"" in a table without headings.</param>
/// <param name="IsNumeric">Aligned to the right on the status page.</param>
/// <param name="DropOrder">0: always shown. Otherwise left out when a terminal has no room, the highest first.</param>
/// <param name="IsVolatile">True when it changes all the time in a healthy cluster, so that a change is not
/// marked.</param>
/// <param name="IsForPageOnly">Not shown in a terminal.</param>
internal sealed record ReportColumn(
    string Title,
    [property: JsonIgnore] bool IsNumeric = false,
    int DropOrder = 0,
    bool IsVolatile = false,
    [property: JsonIgnore] bool IsForPageOnly = false
)
{
    /// <summary>A column whose title is translated on the status page.</summary>
    public static ReportColumn From(
        Message title,
        bool isNumeric = false,
        int dropOrder = 0,
        bool isVolatile = false,
        bool isForPageOnly = false
    ) => new($"{title}", isNumeric, dropOrder, isVolatile, isForPageOnly) { Label = title };

    [JsonIgnore]
    public Message Label
    {
        get => field ?? Message.Verbatim(Title);
        private init;
    }
}

/// <summary>A table, for the status page and for status.</summary>
/// <param name="Name">What the rows are, in the plural: members.</param>
internal sealed record ReportTable(string Name, ImmutableArray<ReportColumn> Columns, ImmutableArray<ReportRow> Rows)
{
    /// <summary>True when a row that disappeared since the last report is shown too.</summary>
    public bool ShowsRemovedRows { get; init; }

    [JsonIgnore]
    public bool HasHeadings => Columns.Any(column => column.Title.Length > 0);

    public static ImmutableArray<ReportColumn> CreateColumns(params IEnumerable<string> titles) =>
        [.. titles.Select(title => new ReportColumn(title))];

    /// <summary>Without the columns that only the status page has.</summary>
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
