namespace ClustermgrExporter.Formatting;

/// <summary>Formats values that are strings in JSON. Documents hold these strings directly, because JSON converters
/// would need source-generated metadata that adds a tenth to the binary size and memory use.</summary>
internal static class JsonText
{
    private const string Milliseconds = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    /// <summary>Formats an ID as a string, because JavaScript numbers lose precision above 2^53.</summary>
    [return: NotNullIfNotNull(nameof(id))]
    public static string? FormatId(ulong? id) => id?.ToString(CultureInfo.InvariantCulture);

    /// <summary>Formats a time in UTC, such as 2026-11-24T21:30:05.123Z.</summary>
    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString(Milliseconds, CultureInfo.InvariantCulture);

    public static string? FormatTime(DateTimeOffset? time) => time is { } known ? FormatTime(known) : null;
}
