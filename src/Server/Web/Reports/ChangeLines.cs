using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Reports;

/// <summary>The changes in a report, newest first. The restarts of one kind of process share a line.</summary>
internal static class ChangeLines
{
    private const int MaxLines = 40,
        MaxAddresses = 4;

    public static IEnumerable<Message> List(ClusterReport cluster, TimeRange period)
    {
        var lines = cluster
            .Period.Events.Index()
            .GroupBy(
                one =>
                    one.Item.Change.Type == EventType.Restart
                        ? (ProcessFacts.GetRole(one.Item.Change), 0)
                        : ("", one.Index + 1),
                one => one.Item
            )
            .ToList();
        var unlisted = lines.Where((line, index) => index >= MaxLines || line.Count() > 1).Sum(line => line.Count());
        var flags =
            $"--since={DurationText.Format(period.To - period.From)} --cluster={ShellText.Quote(cluster.Cluster)}";
        return lines.Count == 0
            ? [UiMessages.NoneSeen]
            :
            [
                .. lines.Take(MaxLines).Select(line => UiMessages.Followed(Format(line.First()), Describe([.. line]))),
                .. unlisted > 0 ? [UiMessages.UnlistedChanges(unlisted, flags)] : (Message[])[],
            ];
    }

    private static Message Describe(List<ClusterEvent> same)
    {
        if (same is [var only])
        {
            return only.Change.Words;
        }
        var addresses = same.Select(entry => entry.Change.Subject).Distinct().ToList();
        return UiMessages.RestartsOf(
            same.Count,
            ProcessFacts.GetRole(same[0].Change),
            Format(same[^1]),
            string.Join(", ", addresses.Take(MaxAddresses)) + (addresses.Count > MaxAddresses ? ", …" : "")
        );
    }

    private static string Format(ClusterEvent entry) => IncidentMarkdown.FormatTime(entry.At);
}
