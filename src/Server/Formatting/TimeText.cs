using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

/// <summary>Renders times in UTC, as in the logs. In the browser, times.js rewrites them and keeps ages
/// current.</summary>
internal static class TimeText
{
    /// <summary>Renders a time that the browser shows as an age, such as "4 s ago".</summary>
    public static Markup Ago(DateTimeOffset time) => Element(time, "ago", Message.Verbatim(""));

    public static Markup Ago(DateTimeOffset? time) => HtmlText.OrUnknown(time, Ago);

    /// <summary>Renders the start of a state, which the browser shows as a duration, such as "for 4 s".</summary>
    public static Markup For(DateTimeOffset time) => Element(time, "for", UiMessages.SinceTime);

    /// <summary>Renders a time that the browser shows as a time of day, with the date unless it is today.</summary>
    public static Markup At(DateTimeOffset time) => Element(time, "at", Message.Verbatim(""));

    private static Markup Element(DateTimeOffset time, string form, Message before)
    {
        var utc = time.UtcDateTime;
        var iso = JsonText.FormatTime(time);
        var text = utc.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
        return Tag.Create("time", [("datetime", iso), ("data-told", form)], before, text);
    }
}
