using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>An alert that a rehearsal is predicted to fire. Times count from the start of the rehearsal.</summary>
internal sealed record ExpectedAlert(Rule Rule, TimeSpan FiresAt)
{
    /// <summary>How long Alertmanager waits by default before it notifies.</summary>
    public static readonly TimeSpan GroupWait = TimeSpan.FromSeconds(30);
}
