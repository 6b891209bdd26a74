using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

internal static class IncidentView
{
    public static Markup RenderLink(IncidentRecord incident, Message? text = null)
    {
        var url = $"?incident={incident.Id}&cluster={Uri.EscapeDataString(incident.Cluster)}";
        return Tag.Link(url, text ?? incident.Headline);
    }

    /// <summary>The title states the worst impact, which may have lasted for only a part of the incident.</summary>
    public static Markup? DescribeFailedWrites(IncidentRecord incident) =>
        incident.DescribeWritesFailedFor() is { } time ? Markup.Join([" ", UiMessages.WritesFailedFor(time)]) : null;

    /// <summary>Renders the first steps of the incident that blames a process; null if none does.</summary>
    public static Markup? RenderAdvice(ClusterAnalysis analysis, string url) =>
        analysis.Incidents.FirstOrDefault(incident => incident.Culprits.Contains(url))?.ForHost(url) is { } blaming
            ? Markup.Join(blaming.Instructions.Where(step => !step.CanWait).Select(step => (Markup)step.Sentence), " ")
            : null;

    /// <summary>Renders an incident without its alerts, for the runbook page.</summary>
    public static Markup RenderAlone(ClusterStatus status, Incident incident) =>
        new IncidentTemplate
        {
            Status = status,
            Incident = incident,
            Alerts = [],
            IsFirst = false,
        };

    /// <summary>Renders the incident's open page, or when it will page. Delivery is not known here.</summary>
    public static Markup? DescribePage(ClusterStatus status, Incident incident)
    {
        var pages = status.GetPages(incident).ToList();
        return pages.Find(alert => alert.IsFiring) is { } open
            && (open.FiredAt ?? open.Page?.Since ?? open.Since) is { } since
                ? Markup.Join([" ", UiMessages.Paged(open.Name, TimeText.At(since))])
            : pages.MinBy(alert => alert.FiresAt) is { FiresAt: { } fires } next
            // Omit the countdown if writes fail: ClientsCannotWrite will page sooner, and is never pending.
            && !status.Analysis.Diagnosis.Holds(ConditionKind.ClientsCannotWrite)
                ? Markup.Join([" ", AlertItems.RenderPending(next, fires, status.Snapshot.WallClockAt)])
            : null;
    }
}
