namespace ClustermgrExporter.Web.Html;

internal static class PastIncidents
{
    private const int MaxListed = 10;

    public static Markup RenderList(ImmutableArray<IncidentRecord> incidents)
    {
        var finished = incidents.RemoveAll(incident => incident.Ongoing);
        var more =
            finished.Length > MaxListed
                ? Markup.From(
                    $"""<p class="none">{PageMessages.OlderIncidents} <code>{CommandText.Call} history</code></p>"""
                )
                : null;
        return finished.IsEmpty
            ? Markup.From($"""<p class="none">{PageMessages.NoPastIncident}</p>""")
            : Markup.From(
                $"""<ol class="timeline" data-key="past">{finished.Take(MaxListed).Select(RenderItem)}</ol>{more}"""
            );
    }

    public static Markup RenderLink(IncidentRecord incident) =>
        Markup.From($"""<a href="{GetUrl(incident)}">{incident.Headline}</a>""");

    /// <summary>Renders an incident as Markdown source that can be pasted into a post-mortem.</summary>
    public static Markup RenderOne(IncidentRecord incident) =>
        Markup.From(
            $"""
            <p><a href="?cluster={Uri.EscapeDataString(incident.Cluster)}">{incident.Cluster}</a></p>
            <h1 tabindex="-1">{incident.Headline}</h1>
            <pre tabindex="0" lang="en">{IncidentMarkdown.Format(incident)}</pre>{AlertItems.CopyButton}
            """
        );

    private static Markup RenderItem(IncidentRecord incident) =>
        Markup.From(
            $"""
            <li data-key="{incident.Id}">{TimeText.At(incident.Begin)}{(
                incident.Impact <= Impact.ClientsSoon ? StateIcon.Page : StateIcon.Ticket
            )}
            <span class="kind">{IncidentMarkdown.DescribeDuration(incident)}</span>
            <span class="sentence">{RenderLink(incident)}</span></li>

            """
        );

    private static string GetUrl(IncidentRecord incident) =>
        $"?incident={incident.Id}&cluster={Uri.EscapeDataString(incident.Cluster)}";
}
