namespace ClustermgrExporter.Web.Html;

/// <summary>Formats values for people, as markup. An unknown value is shown as such, neither as 0 nor as
/// blank.</summary>
internal static class HtmlText
{
    public static readonly Markup Unknown = Markup.From(
        $"""
        <span class="unknown"><span aria-hidden="true">–</span><span class="spoken">{Messages.NotKnown}</span></span>
        """
    );

    /// <summary>1,234; a minus as wide as a digit.</summary>
    public static string Count<T>(T number)
        where T : struct, IFormattable => number.ToString("#,0", CultureInfo.InvariantCulture).Replace('-', '−');

    public static Markup Count<T>(T? number)
        where T : struct, IFormattable => OrUnknown(number, Count);

    /// <summary>1 disk, 1,234 disks.</summary>
    public static Message Counted(long number, string noun) =>
        Message.ForCount(Count(number), noun, $"{Count(number)} {noun}{(number == 1 ? "" : "s")}");

    /// <summary>95.3 TiB.</summary>
    public static Markup Bytes(long? bytes) => OrUnknown(bytes, ByteSizeText.Format);

    /// <summary>Rounded down, so that 99.9 % is not shown as 100 %; less than 1 % is shown as such.</summary>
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
        where T : struct => value is { } known ? Markup.FromText(text(known)) : Unknown;

    public static Markup OrUnknown<T>(T? value, Func<T, Markup> shown)
        where T : struct => value is { } known ? shown(known) : Unknown;

    public static Markup OrUnknown(Message? text) => text is null ? Unknown : Markup.FromText(text);

    /// <summary>A narrow screen breaks it before the port, not inside.</summary>
    public static Markup Address(string name) =>
        name.LastIndexOf(':') is var colon and > 0
            ? Markup.From($"{name[..colon]}<wbr>{name[colon..]}")
            : Markup.FromText(name);

    /// <summary>Highlights a value that needs attention.</summary>
    public static Markup Highlight(bool highlight, Markup value) =>
        highlight ? Markup.From($"""<span class="odd">{value}</span>""") : value;

    public static Markup Highlight(string text) => Highlight(true, Markup.FromText(text));

    public static Markup Highlight(Message text) => Highlight(true, Markup.FromText(text));

    public static Markup Quiet(Message text) => Markup.From($"""<span class="quiet">{text}</span>""");
}

/// <summary>Points in time by the exporter's clock, in UTC as in logs. The script turns them into ages and keeps those
/// current.</summary>
internal static class TimeText
{
    /// <summary>2026-11-24 21:30:05 UTC, or "4 s ago".</summary>
    public static Markup Ago(DateTimeOffset time) => Element(time, "ago", Message.Verbatim(""));

    public static Markup Ago(DateTimeOffset? time) => HtmlText.OrUnknown(time, Ago);

    /// <summary>The start of a state: "since 2026-11-24 21:30:05 UTC", or "for 4 s".</summary>
    public static Markup For(DateTimeOffset time) => Element(time, "for", Messages.SinceTime);

    /// <summary>2026-11-24 21:30:05 UTC, or the time of the day where it is today.</summary>
    public static Markup At(DateTimeOffset time) => Element(time, "at", Message.Verbatim(""));

    private static Markup Element(DateTimeOffset time, string form, Message before)
    {
        var utc = time.UtcDateTime;
        var iso = JsonText.FormatTime(time);
        var text = utc.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
        return Markup.From($"""<time datetime="{iso}" data-told="{form}">{before}{text}</time>""");
    }
}
