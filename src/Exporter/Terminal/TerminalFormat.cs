namespace ClustermgrExporter.Terminal;

/// <param name="Columns">Width; a table that is wider leaves out the columns that it can spare.</param>
/// <param name="Colour">Whether escape sequences are understood there.</param>
/// <param name="Wraps">Whether long sentences are broken: for people, but not for grep.</param>
internal sealed record TerminalFormat(int Columns, bool Colour, bool Wraps)
{
    public const int MaxColumns = 200;

    /// <summary>Whether a table keeps all its columns, however wide it is.</summary>
    public bool KeepsColumns { get; init; }

    /// <summary>Of the times: people read their own, programs UTC.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>"2026-01-02 03:04:05 UTC", or "04:04:05 +01:00" for a time of today.</summary>
    /// <param name="now">Null for a time with its date.</param>
    public string FormatTime(DateTimeOffset time, DateTimeOffset? now = null)
    {
        var local = TimeZoneInfo.ConvertTime(time, Zone);
        var isToday = now is { } today && TimeZoneInfo.ConvertTime(today, Zone).Date == local.Date;
        return local.ToString(isToday ? "HH:mm:ss " : "yyyy-MM-dd HH:mm:ss ", CultureInfo.InvariantCulture)
            + (local.Offset == TimeSpan.Zero ? "UTC" : local.ToString("zzz", CultureInfo.InvariantCulture));
    }

    private const int MinColumns = 40;

    /// <summary>A pipe: the whole width, one line each.</summary>
    public static readonly TerminalFormat Pipe = new(MaxColumns, Colour: false, Wraps: false);

    /// <param name="columns">Width of the terminal; null when stdout is not a terminal.</param>
    /// <param name="colour">Null to decide by the terminal and the environment.</param>
    /// <param name="environment">NO_COLOR, set to anything, and a dumb terminal mean plain text.</param>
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
