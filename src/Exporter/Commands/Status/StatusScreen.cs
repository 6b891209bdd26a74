namespace ClustermgrExporter.Commands.Status;

/// <summary>Renders the output of successive polls.</summary>
/// <param name="terminal">Returns its columns and lines; null when stdout is not a terminal.</param>
internal sealed class StatusScreen(
    StatusOptions view,
    Func<(int Columns, int Lines)?> terminal,
    IReadOnlyDictionary<string, string> environment
)
{
    // Wrapping is switched off meanwhile: a line that is wider than the screen is cut off, and does not push out the
    // first lines.
    private const string Begin = "\u001b[?7l\u001b[H",
        ToEndOfLine = "\u001b[K",
        End = "\u001b[J\u001b[?7h";

    private IClusterReport[]? _before;

    public string Next(IClusterReport[] reports)
    {
        var size = terminal();
        var before = _before;
        _before = reports = [.. reports.Select(report => report is StatusReport look ? WithStartTimes(look) : report)];
        if (view.Json)
        {
            return StatusJson.Format(reports, view.Exit, indented: view.Watch is null);
        }
        var format = TerminalFormat.FromEnvironment(size?.Columns, view.Colour, environment) with
        {
            KeepsColumns = view.Wide,
        };
        var text = StatusText.Format(
            reports,
            format,
            before,
            watched: view.Watch is not null,
            brief: reports.Length > 1 && !view.Wide && !view.Volumes
        );
        if (view.Watch is null)
        {
            return text;
        }
        var at = format.FormatTime(reports.Max(report => report.At));
        // In a pipe reports follow each other; on a terminal they are drawn in place and cut to its height, so that the
        // verdict does not scroll away.
        if (size is not { } screen)
        {
            return $"{(before is null ? "" : "\n")}{at}\n{text}";
        }
        var lines = text.TrimEnd('\n').Split('\n');
        var room = Math.Max(1, screen.Lines - 2);
        var cut = lines.Length > room ? $", {lines.Length - room} lines more than fit here" : "";
        return Begin
            + string.Concat(
                lines.Take(room).Prepend($"{at}{cut}; Ctrl-C ends it").Select(line => $"{line}{ToEndOfLine}\n")
            )
            + End;
    }

    /// <summary>Takes the start times of alerts from the report before, since each poll starts without them. Of what
    /// the first one finds, none is known.</summary>
    private StatusReport WithStartTimes(StatusReport report)
    {
        var before = _before?.OfType<StatusReport>().FirstOrDefault(other => other.Cluster == report.Cluster);
        if (report.Page.Evaluated is not { } alerts || view.Watch is null)
        {
            return report;
        }
        var known = (before?.Page.Evaluated ?? AlertList.None).Alerts.ToDictionary(
            alert => (alert.Name, alert.Severity, alert.Key),
            alert => alert.Since
        );
        var told = alerts.Alerts.Select(alert =>
            alert with
            {
                Since =
                    before is null ? null
                    : known.TryGetValue((alert.Name, alert.Severity, alert.Key), out var since) ? since
                    : alert.Since,
            }
        );
        return report with { Page = report.Page with { Evaluated = alerts with { Alerts = [.. told] } } };
    }
}
