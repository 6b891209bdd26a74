namespace ClustermgrExporter.Terminal;

/// <param name="Columns">The output width. Wider tables drop their optional columns.</param>
/// <param name="Wraps">Whether to wrap long lines. Off in pipes, so that grep sees whole sentences.</param>
internal sealed record TerminalFormat(int Columns, bool Colour, bool Wraps)
{
    public const int MaxColumns = 200;

    /// <summary>True to keep all table columns even if they exceed the width (--wide).</summary>
    public bool KeepsColumns { get; init; }

    /// <summary>The time zone of printed times: local on a terminal, UTC in a pipe.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>Formats a time as "2026-01-02 03:04:05 UTC" or "04:04:05 +01:00". The date is omitted if
    /// <paramref name="now"/> is given and falls on the same day.</summary>
    public string FormatTime(DateTimeOffset time, DateTimeOffset? now = null)
    {
        var local = TimeZoneInfo.ConvertTime(time, Zone);
        var isToday = now is { } today && TimeZoneInfo.ConvertTime(today, Zone).Date == local.Date;
        return local.ToString(isToday ? "HH:mm:ss " : "yyyy-MM-dd HH:mm:ss ", CultureInfo.InvariantCulture)
            + (local.Offset == TimeSpan.Zero ? "UTC" : local.ToString("zzz", CultureInfo.InvariantCulture));
    }

    private const int MinColumns = 40;

    /// <summary>The format for redirected output: maximum width, no color and no wrapping.</summary>
    public static readonly TerminalFormat Pipe = new(MaxColumns, Colour: false, Wraps: false);

    /// <param name="columns">The terminal width; null if stdout is not a terminal.</param>
    /// <param name="colour">Null to use color on a terminal, unless NO_COLOR is set or TERM is "dumb".</param>
    public static TerminalFormat FromEnvironment(
        int? columns,
        bool? colour,
        IReadOnlyDictionary<string, string> environment
    )
    {
        var plain =
            environment.GetValueOrDefault("NO_COLOR") is { Length: > 0 }
            || environment.GetValueOrDefault("TERM") == "dumb";
        return columns is { } wide
            ? new TerminalFormat(Math.Clamp(wide, MinColumns, MaxColumns), colour ?? !plain, Wraps: true)
            {
                Zone = TimeZoneInfo.Local,
            }
            : Pipe with
            {
                Colour = colour ?? false,
            };
    }
}
