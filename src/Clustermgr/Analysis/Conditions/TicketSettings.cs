namespace Clustermgr.Analysis.Conditions;

/// <summary>A ticket that fires when its condition has held for a time. The durations are written as in a rules
/// file.</summary>
/// <param name="Bridges">A condition that was true within this time counts as true, also while the ticket is
/// pending.</param>
public sealed record TicketSettings(
    string For,
    string KeepFiringFor = "0s",
    string? Bridges = null,
    TicketCommand? Command = null,
    TicketThreshold? Threshold = null
);

/// <summary>A number that the condition compares with, and that a site can change in rules.set. The condition reads it
/// with <see cref="ConditionKind.GetThreshold"/>.</summary>
/// <param name="Name">The key in rules.set.</param>
/// <param name="Unit">Follows the bounds in an error message, such as "seconds that a write takes".</param>
public sealed record TicketThreshold(string Name, double Default, double Min, double Max, string Unit);

/// <summary>The command that a ticket suggests.</summary>
public enum TicketCommand
{
    ShowDisk,
    ShowVolumes,
    ListTasks,
    EnableTask,
    SetTaskAsExpected,
}
