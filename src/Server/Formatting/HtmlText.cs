using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

/// <summary>Formats values as HTML. An unknown value is shown as a dash, never as 0 or blank.</summary>
internal static class HtmlText
{
    public static readonly Markup Unknown = Tag.Span(
        "unknown",
        Tag.Create("span", [("aria-hidden", "true")], Markup.FromHtml("–")),
        Tag.Span("spoken", UiMessages.NotKnown)
    );

    /// <summary>Formats a number with thousands separators and a typographic minus sign.</summary>
    public static string Count<T>(T number)
        where T : struct, IFormattable => number.ToString("#,0", CultureInfo.InvariantCulture).Replace('-', '−');

    public static Markup Count<T>(T? number)
        where T : struct, IFormattable => OrUnknown(number, Count);

    public static Message Counted(long number, string noun) =>
        Message.ForCount(Count(number), noun, $"{Count(number)} {noun}{(number == 1 ? "" : "s")}");

    public static Markup Bytes(long? bytes) => OrUnknown(bytes, ByteSizeText.Format);

    /// <summary>Formats a percentage, rounded down so that 99.9 % is not shown as 100 %. Null if the whole is
    /// 0.</summary>
    public static string? Percent(double part, double whole)
    {
        if (whole <= 0)
        {
            return null;
        }
        var share = part / whole * 100;
        return share is > 0 and < 1
            ? "< 1 %"
            : string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(share + 1e-9):0} %");
    }

    public static Markup OrUnknown<T>(T? value, Func<T, string> text)
        where T : struct => value is { } known ? text(known) : Unknown;

    public static Markup OrUnknown<T>(T? value, Func<T, Markup> shown)
        where T : struct => value is { } known ? shown(known) : Unknown;

    public static Markup OrUnknown(Message? text) => text ?? Unknown;

    /// <summary>Renders host:port so that a narrow screen wraps it before the port.</summary>
    public static Markup Address(string name) =>
        name.LastIndexOf(':') is var colon and > 0
            ? Markup.Join([name[..colon], Markup.FromHtml("<wbr>"), name[colon..]])
            : name;

    public static Markup Highlight(bool highlight, Markup value) => highlight ? Tag.Span("odd", value) : value;

    public static Markup Highlight(Message text) => Highlight(true, text);

    /// <summary>Renders a note in place of, or below, a table. The key identifies the element for morph.js.</summary>
    public static Markup Note(Markup text, string key) => Tag.Create("p", [("class", "none"), ("data-key", key)], text);

    public static Markup Quiet(Message text) => Tag.Span("quiet", text);
}
