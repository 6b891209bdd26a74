namespace ClustermgrExporter.RuleEngine;

internal enum AlertState
{
    Pending,
    Firing,

    /// <summary>Occurs only in state files written before version 1.1.</summary>
    Resolved,
}
