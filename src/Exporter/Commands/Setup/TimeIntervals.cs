using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Evaluates the time intervals in Alertmanager's status, which writes months as numbers. Older versions of
/// Alertmanager do not report that a route is muted.</summary>
internal static class TimeIntervals
{
    /// <exception cref="TimeZoneNotFoundException">This machine does not know the interval's location.</exception>
    /// <exception cref="FormatException">The interval has an unknown form.</exception>
    public static bool Contains(YamlNode config, string name, DateTimeOffset now) =>
        ((string[])["time_intervals", "mute_time_intervals"])
            .SelectMany(key => config.Find(key)?.Items ?? [])
            .Where(named => named.Find("name")?.Text == name)
            .SelectMany(named => named.Get("time_intervals").Items)
            .Any(interval => Contains(interval, now));

    private static bool Contains(YamlNode interval, DateTimeOffset now)
    {
        now = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(now, interval.Find("location")?.Text ?? "UTC");
        var clock = now.ToString("HH:mm", CultureInfo.InvariantCulture);
        return (interval.Find("times")?.Items.Any(HasClock) ?? true)
            && Has("weekdays", (int)now.DayOfWeek)
            && Has("days_of_month", now.Day)
            && Has("months", now.Month)
            && Has("years", now.Year);

        bool HasClock(YamlNode range) =>
            string.CompareOrdinal(range.Get("start_time").Text, clock) <= 0
            && string.CompareOrdinal(clock, range.Get("end_time").Text) < 0;

        bool Has(string key, int value) =>
            interval.Find(key) is null
            || interval
                .GetTexts(key)
                .Select(range => range.Split(':'))
                .Any(ends => Read(ends[0]) <= value && value <= Read(ends[^1]));

        // A negative day counts from the end of the month.
        int Read(string text) =>
            int.TryParse(text, out var number)
                ? (number < 0 ? DateTime.DaysInMonth(now.Year, now.Month) + 1 + number : number)
            : Enum.TryParse<DayOfWeek>(text, ignoreCase: true, out var day) ? (int)day
            : throw new FormatException();
    }
}
