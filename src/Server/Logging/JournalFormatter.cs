using Serilog.Formatting;

namespace ClustermgrExporter.Logging;

/// <summary>Prefixes each line with its syslog priority (see sd-daemon(3)), so <c>journalctl -p err</c>
/// works.</summary>
internal sealed class JournalFormatter(ITextFormatter lines) : ITextFormatter
{
    /// <summary>Whether stderr is connected to the systemd journal. JOURNAL_STREAM alone is not enough, because stderr
    /// may have been redirected since systemd set it.</summary>
    /// <param name="stream">The value of JOURNAL_STREAM, as device:inode.</param>
    /// <param name="stderr">The link target of /proc/self/fd/2.</param>
    public static bool IsJournal(string? stream, string? stderr) =>
        stream?.Split(':') is [_, { Length: > 0 } inode]
        && stderr?.EndsWith($"socket:[{inode}]", StringComparison.Ordinal) is true;

    public static bool IsStandardError() =>
        Environment.GetEnvironmentVariable("JOURNAL_STREAM") is { } stream
        && IsJournal(stream, new FileInfo("/proc/self/fd/2").LinkTarget);

    public void Format(LogEvent logEvent, TextWriter output)
    {
        var priority = logEvent.Level switch
        {
            LogEventLevel.Fatal => 2,
            LogEventLevel.Error => 3,
            LogEventLevel.Warning => 4,
            LogEventLevel.Information => 6,
            _ => 7,
        };
        output.Write($"<{priority}>");
        lines.Format(logEvent, output);
    }
}
