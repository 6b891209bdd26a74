using Clustermgr.Formatting;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

internal enum Safety
{
    Safe,
    Unsafe,
    Unknown,
}

/// <summary>The answer of --without-*, from which both the first line and the exit code follow.</summary>
/// <param name="Reasons">Each reason against the removal, the worst first; empty if it is safe.</param>
internal sealed record MaintenanceAnswer(Safety Safety, ImmutableArray<string> Reasons)
{
    /// <param name="onlyFiring">True to count only the pages that a running exporter reports as firing.</param>
    public static MaintenanceAnswer Decide(StatusReport report, bool onlyFiring) =>
        FindObjections(report, onlyFiring).ToList() is [var worst, ..] all
            ? new(worst.Safety, [.. all.Select(objection => objection.Reason).Distinct()])
            : new(Safety.Safe, []);

    public override string ToString() => Reasons is [var worst, ..] ? $"{LabelNames.ToLabel(Safety)}: {worst}" : "safe";

    /// <summary>Returns one line for each further reason, each note, and each fault that the cluster has now.</summary>
    public ReportTable Explain(StatusReport report)
    {
        var now =
            report.Status.Incidents.IsEmpty && report.Kind == VerdictKind.Findings
                ? [report.Verdict.Text]
                : report.Status.Incidents.Select(incident => incident.InSentence);
        (string Word, string Text)[] lines =
        [
            .. Reasons
                .Skip(1)
                .Where(reason => !report.Notes.Any(note => note.StartsWith(reason, StringComparison.Ordinal)))
                .Select(reason => ("also", reason)),
            .. report.Impact is { IsHarmful: false } impact
                ? [("without it", impact.Describe())]
                : Array.Empty<(string, string)>(),
            .. report.Notes.Except(Reasons.Take(1)).Select(note => (StatusDocument.Note, note)),
            .. now.Distinct().Select(fault => ("now", fault)),
        ];
        return new(
            "answer",
            ReportTable.CreateColumns("", ""),
            [.. lines.Select(line => new ReportRow($"{line}", [line.Word, line.Text]))]
        );
    }

    private static IEnumerable<(Safety Safety, string Reason)> FindObjections(StatusReport report, bool onlyFiring)
    {
        if (report.Kind == VerdictKind.Unknown)
        {
            yield return (Safety.Unknown, report.Verdict.Text.Replace("cannot tell, ", "", StringComparison.Ordinal));
        }
        foreach (var harm in (report.Impact?.DescribeImpacts() ?? []).Append(report.Hazard).OfType<string>())
        {
            yield return (Safety.Unsafe, harm);
        }
        if (report is { IsImpactUnknown: true } or { Impact: null })
        {
            yield return (Safety.Unknown, report.Notes.FirstOrDefault("the volumes cannot be read"));
        }
        if (report.IsPageFiring is true)
        {
            yield return (Safety.Unsafe, $"a page is firing{NamePages(report, areFiring: true)}");
        }
        else if (onlyFiring && report.IsPageFiring is null)
        {
            yield return (Safety.Unknown, report.Gap ?? "no exporter says what is firing");
        }
        else if (!onlyFiring && report.Counts.Pages > 0)
        {
            yield return (Safety.Unsafe, $"a fault pages if it lasts{NamePages(report, areFiring: false)}");
        }
        if (!onlyFiring && report.Doubt is { } doubt)
        {
            yield return (Safety.Unknown, doubt);
        }
    }

    private static string NamePages(StatusReport report, bool areFiring)
    {
        var names = (report.Alerts?.List.Of(report.Cluster) ?? [])
            .Where(alert => alert.Page && (alert.FiresAt is null || !areFiring))
            .Select(alert => alert.Name.Replace("Clustermgr", "", StringComparison.Ordinal))
            .Union(report.Status.Alerts.Where(alert => alert.IsPage && !areFiring).Select(alert => alert.Name));
        var cause = report.Status.Incidents is [var worst, ..] ? $"; {worst.InSentence}" : "";
        return $" ({string.Join(", ", names)}){cause}";
    }
}
