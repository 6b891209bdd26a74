using Clustermgr.Formatting;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Status;

internal static class StatusText
{
    private const string RunbookNote = "clustermgr-exporter runbook ALERT prints the remediation\n";

    private const string HistoryNote =
        RunbookNote
        + "this was a one-off check; alerts that need a history (stalled repairs) are on\n"
        + "the exporter's page, and here with --exporter=URL\n";

    /// <param name="before">The previous --watch reports, used to highlight changes.</param>
    /// <param name="watched">True with --watch, where the start times of alerts are meaningful.</param>
    /// <param name="brief">True to print only each cluster's verdict and problems, most urgent cluster first.</param>
    public static string Format(
        IEnumerable<IClusterReport> clusters,
        TerminalFormat format,
        IEnumerable<IClusterReport>? before = null,
        bool watched = false,
        bool brief = false,
        bool verbose = false
    )
    {
        var printer = new ReportPrinter(format);
        var old = before?.ToDictionary(report => report.Cluster, report => Document(report), StringComparer.Ordinal);
        ReportDocument Document(IClusterReport report)
        {
            var whole = report.CreateDocument(watched);
            return verbose ? whole
                : report is StatusReport { Answer: { } answer } polled
                    ? whole with
                    {
                        Tables = [answer.Explain(polled)],
                    }
                : brief ? Brief(whole.WithoutDetails())
                : whole.WithoutDetails();
        }
        string Print(IClusterReport report) => printer.Print(Document(report), old?.GetValueOrDefault(report.Cluster));
        var all = clusters.ToList();
        if (!verbose && all.Exists(report => report is StatusReport { Answer: not null }))
        {
            return string.Concat(all.OrderByDescending(report => report.Urgency).Select(Print))
                + "--verbose shows the volumes and the whole status\n";
        }
        var note = all.TrueForAll(report => report.HasHistory) ? RunbookNote : HistoryNote;
        if (!brief)
        {
            return $"{string.Join('\n', all.Select(Print))}\n{note}";
        }
        return Counts(all)
            + string.Concat(all.OrderByDescending(report => report.Urgency).Select(Print))
            + $"\nfor members, disks and switches, use --wide or --cluster=NAME\n{note}";
    }

    /// <summary>Reduces a report to its findings, alerts, explicitly requested tables and notes.</summary>
    private static ReportDocument Brief(ReportDocument whole)
    {
        var essentials = whole.FindTable(StatusDocument.Essentials)!;
        var notes = essentials.Rows.Where(row => row.Cells[0].Text == StatusDocument.Note);
        var problems = whole.Tables.TakeWhile(grid => grid.Name != StatusDocument.Essentials);
        return whole with { Tables = [.. problems, essentials with { Rows = [.. notes] }] };
    }

    private static string Counts(List<IClusterReport> reports)
    {
        var unknown = reports.Count(report => report.Kind == VerdictKind.Unknown);
        var withoutFindings = reports.Where(report => report.Kind == VerdictKind.Healthy).ToList();
        var healthy = withoutFindings.Count(report => report.Gap is null);
        var parts = new (int Count, string Words)[]
        {
            (unknown, "cannot be judged"),
            (reports.Count - unknown - withoutFindings.Count, "not healthy"),
            (withoutFindings.Count - healthy, "with nothing wrong in a one-off check"),
            (healthy, "healthy"),
        };
        var counts = parts.Where(part => part.Count > 0).Select(part => $"{part.Count} {part.Words}");
        return $"{Pluralizer.Count(reports.Count, "cluster")}: {string.Join(", ", counts)}\n";
    }
}
