using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Web;

/// <summary>Puts a cluster's incidents into the runbooks. A link names its runbook in the fragment, which the server
/// does not get. So each runbook gets its own incidents, and status.css shows the one that the link names.</summary>
internal static partial class RunbookIncidents
{
    /// <summary>Inserts below each runbook's heading the steps of the incidents that use it, and a line for each
    /// other incident.</summary>
    public static string Insert(string html, ClusterStatus status, Language language) =>
        Heading()
            .Replace(html, heading =>
            {
                var own = status
                    .Incidents.Where(incident =>
                        GetAlerts(status, incident).Any(alert => alert.Anchor == heading.Groups["anchor"].Value)
                    )
                    .ToList();
                var shown = Markup.Join([
                    .. own.Select(incident => IncidentView.RenderAlone(status, incident)),
                    List(status, status.Incidents.Except(own), "others", UiMessages.OtherIncidents),
                ]);
                return heading.Value + shown.Render(language);
            });

    /// <summary>Renders one line for each incident, without its commands; null if there is none.</summary>
    public static Markup? List(ClusterStatus status, IEnumerable<Incident> incidents, string style, Message label) =>
        incidents.Select(incident => RenderLine(status, incident)).ToArray() is [_, ..] lines
            ? Tag.Create("ul", [("class", $"open panel {style}"), ("aria-label", label)], lines)
            : null;

    private static Markup RenderLine(ClusterStatus status, Incident incident)
    {
        var url = GetAlerts(status, incident) is [_, ..] alerts
            ? AlertItems.Runbook(status.Snapshot, alerts)
            : $"./?cluster={Uri.EscapeDataString(status.Snapshot.Cluster)}";
        return Tag.Plain(
            "li",
            Tag.Link(url, VerdictText.GetHeadline(status, incident)),
            incident.Never is { } never ? Markup.Join([" ", UiMessages.DoNot(never)]) : null
        );
    }

    /// <summary>A page knows only its cause, so it is linked to the first of several incidents with that
    /// cause.</summary>
    private static ImmutableArray<Alert> GetAlerts(ClusterStatus status, Incident incident) =>
        [
            .. status
                .Alerts.Where(alert => alert.Incident == incident || alert.Page?.Cause == incident.Cause)
                .OrderBy(AlertItems.GetRank),
        ];

    [GeneratedRegex("""<h2 id="(?<anchor>[^"]+)">.*?</h2>""")]
    private static partial Regex Heading();
}
