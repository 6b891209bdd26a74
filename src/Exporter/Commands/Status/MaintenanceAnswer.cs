using Clustermgr.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

internal enum Safety
{
    Safe,
    Unsafe,
    Unknown,
}

/// <summary>The answer of --without-*, from which both the first line and the exit code follow.</summary>
/// <param name="Reason">Null if it is safe.</param>
internal sealed record MaintenanceAnswer(Safety Safety, string? Reason = null)
{
    /// <param name="onlyFiring">True to count only the pages that a running exporter reports as firing.</param>
    public static MaintenanceAnswer Decide(StatusReport report, bool onlyFiring) =>
        report switch
        {
            { Kind: VerdictKind.Unknown } => new(
                Safety.Unknown,
                report.Verdict.Text.Replace("cannot tell, ", "", StringComparison.Ordinal)
            ),
            { Impact: { IsHarmful: true } impact } => new(Safety.Unsafe, impact.Describe()),
            { Hazard: { } hazard } => new(Safety.Unsafe, hazard),
            { IsImpactUnknown: true } or { Impact: null } => new(
                Safety.Unknown,
                report.Notes.FirstOrDefault("the volumes cannot be read")
            ),
            { IsPageFiring: true } => new(Safety.Unsafe, $"a page is firing{NamePages(report, areFiring: true)}"),
            { IsPageFiring: null } when onlyFiring => new(
                Safety.Unknown,
                report.Gap ?? "no exporter says what is firing"
            ),
            { Counts.Pages: > 0 } when !onlyFiring => new(
                Safety.Unsafe,
                $"a fault pages if it lasts{NamePages(report, areFiring: false)}"
            ),
            { Doubt: { } doubt } when !onlyFiring => new(Safety.Unknown, doubt),
            _ => new(Safety.Safe),
        };

    public override string ToString() => Reason is null ? "safe" : $"{LabelNames.ToLabel(Safety)}: {Reason}";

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
