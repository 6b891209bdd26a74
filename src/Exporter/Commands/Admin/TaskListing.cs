using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Formatting;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Admin;

internal static class TaskListing
{
    public static string Text(ClusterAnalysis analysis) =>
        new PlainLines()
            .Add($"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}")
            .AddTable([
                ["SWITCH", "STATE", "VALUE", "EXPECTED", "NOTE"],
                .. TaskSwitches.GetPresent(analysis.Snapshot).Select(Row),
            ])
            .ToString();

    public static string Json(ClusterAnalysis analysis) =>
        CommandJson.Format(
            new TaskListDocument(
                CommandJson.AdminVersion,
                analysis.Snapshot.Cluster,
                [.. TaskSwitches.GetPresent(analysis.Snapshot).Select(ListedTask.Create)]
            )
        );

    /// <summary>Formats the stored value of a task switch and its meaning, such as <c>"true" (enabled)</c>.</summary>
    public static string Describe(string key, SwitchReading reading) =>
        reading.Raw is not { } raw ? "unset"
        : TaskSwitches.Settable.Contains(key)
            ? $"{Quoted.From(raw)} ({LabelNames.ToLabel(TaskSwitches.GetState(key, reading))})"
        : Quoted.From(raw);

    private static ImmutableArray<string> Row(SwitchRecord entry)
    {
        var task = ListedTask.Create(entry);
        return
        [
            task.Key,
            task.State,
            task.Value is { } raw ? Quoted.From(raw) : ReportCell.Unknown,
            task.Wanted ?? ReportCell.Unknown,
            Note(entry),
        ];
    }

    private static string Note(SwitchRecord entry) =>
        TaskSwitches.GetState(entry.Key, entry.Reading) switch
        {
            SwitchState.Ineffective => entry.Key == TaskSwitches.Misspelled
                ? "nothing reads it: volume_inspect is meant"
                : "off: only \"true\" enables",
            SwitchState.Unset when TaskGuards.DescribeVersions(entry.Key) is { Length: > 0 } since => $"read {since}",
            _ => "",
        };
}

/// <param name="Value">The exact stored value; null if the switch is unset or could not be read.</param>
internal sealed record ListedTask(string Key, string State, string? Value, string? Wanted)
{
    public static ListedTask Create(SwitchRecord entry) =>
        new(
            entry.Key,
            LabelNames.ToLabel(TaskSwitches.GetState(entry.Key, entry.Reading)),
            entry.Reading?.Raw,
            entry.Expected is { } wanted ? (wanted ? "enabled" : "disabled") : null
        );
}
