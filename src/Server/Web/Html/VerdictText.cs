using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

internal static class VerdictText
{
    public static StatusLevel GetLevel(ClusterStatus status) =>
        status.IsOver ? StatusLevel.Good
        : status.IsCritical ? StatusLevel.Page
        : !status.Incidents.IsEmpty ? StatusLevel.Ticket
        : status.Verdict.Kind switch
        {
            VerdictKind.Healthy => StatusLevel.Good,
            VerdictKind.Unknown => StatusLevel.Unknown,
            _ => StatusLevel.Ticket,
        };

    public static string GetCssClass(StatusLevel level) => level.ToString().ToLowerInvariant();

    public static Markup Render(ClusterStatus status)
    {
        var level = GetLevel(status);
        var words = status.Incidents is [var worst, ..] ? GetHeadline(status, worst) : status.VerdictMessage;
        return Tag.Span($"verdict {GetCssClass(level)}", StateIcon.GetIcon(level), Tag.Plain("span", words));
    }

    public static Message GetHeadline(ClusterStatus status, Incident incident) =>
        IsPast(status, incident) ? UiMessages.MomentsAgo(incident.Headline) : incident.Headline;

    /// <summary>A title is kept for a while after its fault has eased, so that it does not flap.</summary>
    public static bool IsPast(ClusterStatus status, Incident incident) =>
        incident.IsCarriedOver
        || (
            incident.FailsClients
            && incident.Impact is Impact.AllClients or Impact.SomeClients
            && status.Analysis.Clients.ForViews is ({ Answer: ClientCan.Yes }, null or { Answer: ClientCan.Yes })
        );
}
