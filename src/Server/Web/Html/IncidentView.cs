namespace ClustermgrExporter.Web.Html;

internal static class IncidentView
{
    public static Markup RenderLink(IncidentRecord incident)
    {
        var url = $"?incident={incident.Id}&cluster={Uri.EscapeDataString(incident.Cluster)}";
        return Markup.From($"""<a href="{url}">{incident.Headline}</a>""");
    }

    /// <summary>Renders an incident without its alerts, for the runbook page.</summary>
    public static Markup RenderAlone(ClusterPage page, Incident incident) =>
        new IncidentTemplate
        {
            Status = page,
            Incident = incident,
            Alerts = [],
            IsFirst = false,
        };

    /// <summary>Renders the incident's open page, or when it will page. Delivery is not known here.</summary>
    public static Markup? DescribePage(ClusterPage page, Incident incident, ImmutableArray<Alert> explained)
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
}
