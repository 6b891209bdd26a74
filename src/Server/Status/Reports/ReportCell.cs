using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Reports;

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
        new($"{text}") { Html = HtmlText.Highlight(isOdd, text) };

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
            ? new ReportCell(known.ToString(null, CultureInfo.InvariantCulture)) { Html = HtmlText.Count(known) }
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
