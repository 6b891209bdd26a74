using Clustermgr.Formatting;
using Clustermgr.Sources.Switches;

namespace ClustermgrExporter.Configuration;

internal static class TasksReader
{
    private static readonly Dictionary<string, string> Refused = new()
    {
        [TaskSwitches.Misspelled] =
            "is refused: no version of CubeFS reads that switch, "
            + "whatever its documentation says; volume_inspect is meant",
    };

    public static ImmutableSortedDictionary<string, bool> Read(ConfigSection cluster)
    {
        var wanted = ImmutableSortedDictionary.CreateBuilder<string, bool>(StringComparer.Ordinal);
        if (cluster.Section("tasks", Refused) is { } tasks)
        {
            foreach (var key in TaskSwitches.Settable)
            {
                if (tasks.Parse<bool?>(key, ParseState) is { } isWanted)
                {
                    wanted[key] = isWanted;
                }
            }
        }
        return wanted.ToImmutable();
    }

    private static Parsed<bool?> ParseState(string text) =>
        text is "enabled" or "disabled"
            ? text == "enabled"
            : new Invalid($"is {Quoted.From(text)}; write enabled or disabled");
}
