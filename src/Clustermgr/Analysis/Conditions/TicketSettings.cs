namespace Clustermgr.Analysis.Conditions;

/// <summary>A ticket that fires when its condition has held for a time. The durations are written as in a rules
/// file.</summary>
/// <param name="Bridges">A condition that was true within this time counts as true, also while the ticket is
/// pending.</param>
/// <param name="Seconds">The default of a threshold that the condition applies, and that rules.set can change.</param>
public sealed record TicketSettings(
    string For,
    string KeepFiringFor = "0s",
    string? Bridges = null,
    TicketCommand? Command = null,
    double? Seconds = null
);

/// <summary>The command that a ticket suggests.</summary>
public enum TicketCommand
{
    ShowDisk,
    ShowVolumes,
    ListTasks,
    EnableTask,
    SetTaskAsExpected,
}
