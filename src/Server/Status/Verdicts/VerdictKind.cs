namespace ClustermgrExporter.Status.Verdicts;

internal enum VerdictKind
{
    Healthy,
    Findings,

    /// <summary>The state is unknown: polls are incomplete, no member responds, or an alert rule failed.</summary>
    Unknown,
}
