namespace ClustermgrExporter.Web.Html;

internal static class IncidentView
{
    /// <param name="last">The latest incident with client impact; null if there was none in the last day.</param>
    public static Markup Render(ClusterPage page, IncidentRecord? last)
    {
        var analysis = page.Analysis;
        var alerts = page.Alerts;
        var incidents = analysis.Incidents;
        IEnumerable<Alert> GetAlerts(Incident? incident) =>
            alerts.Where(alert => analysis.FindIncident(alert.FindCondition(analysis)) == incident);
        var sections = incidents.Select((incident, i) => Render(page, incident, [.. GetAlerts(incident)], i == 0));
        var distant = page.DistantTickets;
        var others = GetAlerts(incident: null).Except(distant).ToImmutableArray();
        // Show "recovered" only if an alert dates from the last incident. Later alerts have another cause.
        var isOver = page.IsOver && alerts.Any(alert => alert.Since <= last?.End);
        return Markup.From(
            $"""
            {(incidents.IsEmpty ? Markup.From($"""<p class="words">{VerdictText.Render(page)}</p>""") : null)}
            {sections}
            {(last is null || !incidents.IsEmpty ? null : Render(last, isOver))}
            {(
                others.IsEmpty
                    ? null
                    : Markup.From(
                        $"""
                        <ul class="findings panel" aria-label="Alerts" data-key="findings">{AlertItems.Render(
                            page,
                            others
                        )}</ul>
                        """
                    )
            )}{(distant.IsEmpty ? null : RenderDistant(page, distant))}
            """
        );
    }

    private static Markup RenderDistant(ClusterPage page, ImmutableArray<Alert> tickets) =>
        Markup.From(
            $"""

            <details class="over panel" data-key="distant"><summary>{page.DescribeDistant(tickets)}</summary>
            <ul class="findings">{AlertItems.Render(page, tickets)}</ul></details>
            """
        );

    /// <summary>Renders an incident without its alerts, for the runbook page.</summary>
    public static Markup RenderAlone(ClusterPage page, Incident incident) =>
        Render(page, incident, explained: [], isFirst: false);

    private static Markup Render(ClusterPage page, Incident incident, ImmutableArray<Alert> explained, bool isFirst)
    {
        var level = incident.IsUrgent ? StatusLevel.Page : StatusLevel.Ticket;
        var title = isFirst ? "h2" : "h3";
        var since = TimeText.For(page.Snapshot.ToWallClock(incident.Since));
        var risk = incident.Risk is null ? null : Markup.From($"<p class=\"risk\">{incident.Risk}</p>");
        return Markup.From(
            $"""
            <section class="incident panel {VerdictText.GetCssClass(level)}" data-key="{incident.Cause} {string.Join(
                ' ',
                incident.Subjects
            )}">
            {Markup.FromHtml($"<{title}>")}{StateIcon.GetIcon(level)}<span>{incident.Headline}</span>{Markup.FromHtml(
                $"</{title}>"
            )}
            <p class="since quiet">{since}{DescribePage(page, incident, explained)}</p>{risk}
            {(incident.Remediation.IsEmpty ? null : RenderRemediation(page, incident))}
            {(explained.IsEmpty ? null : RenderExplained(page, explained))}
            </section>

            """
        );
    }

    private static Markup RenderRemediation(ClusterPage page, Incident incident) =>
        Markup.From(
            $"""
            <div class="now"><h3>{PageMessages.DoNow}</h3>
            <ol>{incident.Instructions.Select(remedy =>
                Markup.From($"<li>{remedy.Sentence}{RenderCommand(page, remedy)}</li>")
            )}</ol>
            <dl>{Term(PageMessages.Never, incident.Never)}{Term(PageMessages.FixedWhen, incident.FixedWhen)}</dl></div>
            """
        );

    private static Markup? RenderCommand(ClusterPage page, RemediationStep remedy) =>
        CommandText.GetCommand(remedy, page.Analysis.Services) is { Length: > 0 } command
            ? Markup.From(
                $"""
                 <span class="next"><code>{command}</code> {AlertItems.CopyButton}</span>
                """
            )
            : null;

    private static Markup? Term(Message name, Message? text) =>
        text is null ? null : Markup.From($"<div><dt>{name}</dt><dd>{text}</dd></div>");

    private static Markup RenderExplained(ClusterPage page, ImmutableArray<Alert> explained) =>
        Markup.From(
            $"""
            <details data-key="explained"><summary>{(
                explained.Length == 1
                    ? PageMessages.OneAlertOfIt
                    : PageMessages.AlertsOfIt(HtmlText.Count(explained.Length))
            )}</summary>
            <ul class="findings">{AlertItems.Render(page, explained)}</ul></details>
            """
        );

    /// <summary>Renders the incident's open page, or when it will page. Delivery is not known here.</summary>
    private static Markup? DescribePage(ClusterPage page, Incident incident, ImmutableArray<Alert> explained)
    {
        var pages = explained.Where(alert => alert.Severity == Severity.Page).ToList();
        return page.Analysis.Paging.Open.FirstOrDefault(open => open.Cause == incident.Cause)
                is { Key.Kind: var name, Since: var since }
                ? Markup.From($" {PageMessages.Paged($"{name}", TimeText.At(page.Snapshot.ToWallClock(since)))}")
            : pages.MinBy(page => page.FiresAt) is { FiresAt: { } fires } next
            // Omit the countdown if writes fail: ClientsCannotWrite will page sooner, and is never pending.
            && !page.Analysis.Diagnosis.Holds(ConditionKind.ClientsCannotWrite)
                ? Markup.From($" {AlertItems.RenderPending(next, fires, page.Snapshot.WallClockAt)}")
            : null;
    }

    private static Markup Render(IncidentRecord last, bool isOver) =>
        Markup.From(
            $"""
            <p class="over panel quiet" data-key="over">{(
                isOver
                    ? PageMessages.RecoveredAt(TimeText.At(last.End), PastIncidents.RenderLink(last))
                    : PageMessages.LastIncident(
                        PastIncidents.RenderLink(last), TimeText.At(last.Begin), TimeText.At(last.End))
            )}</p>
            """
        );
}
