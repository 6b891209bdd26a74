using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

/// <summary>Renders two timeline bars that show whether clients could write and read in the last six hours.</summary>
internal static class ClientBars
{
    public static Markup? Render(SavedCluster? cluster) =>
        Row(UiMessages.RecentWrites, cluster?.Writes.Minutes ?? "") is { } writes
            ? Tag.Create(
                "dl",
                [("class", "clients panel"), ("data-key", "clients"), ("aria-label", "The last six hours")],
                writes,
                Row(UiMessages.RecentReads, cluster!.Reads.Minutes)
            )
            : null;

    /// <returns>Null if there is no data for any minute.</returns>
    private static Markup? Row(Message name, string minutes)
    {
        var parts = new List<(double Share, string Class)>();
        foreach (var style in minutes.Select(GetClass))
        {
            if (parts.Count == 0 || parts[^1].Class != style)
            {
                parts.Add((0, style));
            }
            parts[^1] = (parts[^1].Share + (1.0 / ClientHealth.Minutes), style);
        }
        var failed = minutes.Count(minute => minute is ClientHealth.Fails or ClientHealth.FailsAtTimes);
        var words =
            failed == 0
                ? UiMessages.NoFailureKnown
                : UiMessages.FailedFor(Message.ForDuration(DurationText.Format(TimeSpan.FromMinutes(failed))));
        return parts.TrueForAll(part => part.Class == "track")
            ? null
            : Tag.Plain(
                "div",
                Tag.Plain("dt", name),
                Tag.Plain("dd", Bar.Render("bar", [.. parts]), Tag.Span("spoken", words))
            );
    }

    private static string GetClass(char minute) =>
        minute switch
        {
            ClientHealth.Works => "data",
            ClientHealth.FailsAtTimes => "warn",
            ClientHealth.Fails => "bad",
            _ => "track",
        };
}
