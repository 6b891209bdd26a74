using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Status;

/// <param name="terminal">Returns the terminal size, or null if stdout is not a terminal.</param>
internal sealed class StatusScreen(
    StatusOptions options,
    Func<(int Columns, int Lines)?> terminal,
    IReadOnlyDictionary<string, string> environment
)
{
    // ANSI sequences for redrawing. Line wrap is disabled while drawing, so that long lines are cut off instead of
    // scrolling the top lines away.
    private const string Begin = "\u001b[?7l\u001b[H",
        ToEndOfLine = "\u001b[K",
        End = "\u001b[J\u001b[?7h";

    private IClusterReport[]? _before;

    public string Next(IClusterReport[] reports)
    {
        var size = terminal();
        var before = _before;
        _before = reports = [
            .. reports.Select(report =>
                report is StatusReport polled ? WithStartTimes(polled with { Rule = options.Exit }) : report
            ),
        ];
        if (options.Json)
        {
            return StatusJson.Format(reports, options.Exit, indented: options.Watch is null);
        }
        var format = TerminalFormat.FromEnvironment(size?.Columns, options.Colour, environment) with
        {
            KeepsColumns = options.Wide,
        };
        var text = StatusText.Format(
            reports,
            format,
            before,
            watched: options.Watch is not null,
            brief: reports.Length > 1 && !options.Wide && !options.Verbose && !options.Volumes,
            verbose: options.Verbose || options.Wide || options is { Volumes: true, SimulatedRemoval.IsEmpty: false }
        );
        if (options.Watch is null)
        {
            return text;
        }
        var at = format.FormatTime(reports.Max(report => report.At));
        // In a pipe, reports are appended. On a terminal, each report is redrawn in place and cut to the screen height,
        // so that the verdict stays visible.
        if (size is not { } screen)
        {
            return $"{(before is null ? "" : "\n")}{at}\n{text}";
        }
        var lines = text.TrimEnd('\n').Split('\n');
        var room = Math.Max(1, screen.Lines - 2);
        var cut = lines.Length > room ? $", {lines.Length - room} lines more than fit here" : "";
        return Begin
            + string.Concat(
                lines.Take(room).Prepend($"{at}{cut}; Ctrl-C exits").Select(line => $"{line}{ToEndOfLine}\n")
            )
            + End;
    }

    /// <summary>Carries the start times of alerts over from the previous --watch report, because each poll starts
    /// without history. Alerts in the first report have no known start time.</summary>
    private StatusReport WithStartTimes(StatusReport report)
    {
        var before = _before?.OfType<StatusReport>().FirstOrDefault(other => other.Cluster == report.Cluster);
        if (report.Status.Evaluated is not { } alerts || options.Watch is null)
        {
            return report;
        }
        var known = (before?.Status.Evaluated ?? AlertList.None).Alerts.ToDictionary(
            alert => (alert.Name, alert.Severity, alert.Key),
            alert => alert.Since
        );
        var updated = alerts.Alerts.Select(alert =>
            alert with
            {
                Since =
                    before is null ? null
                    : known.TryGetValue((alert.Name, alert.Severity, alert.Key), out var since) ? since
                    : alert.Since,
            }
        );
        return report with { Status = report.Status with { Evaluated = alerts with { Alerts = [.. updated] } } };
    }
}
