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
        var words = status.Incidents is [var worst, ..] ? worst.Headline : status.VerdictMessage;
        return Tag.Span($"verdict {GetCssClass(level)}", StateIcon.GetIcon(level), Tag.Plain("span", words));
    }
}
