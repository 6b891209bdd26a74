using Clustermgr.Analysis.Conditions;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

internal static class AlertItems
{
    public static readonly Markup CopyButton = Tag.Create(
        "button",
        [("type", "button"), ("class", "hint copy-command")],
        UiMessages.Copy
    );

    public static Message GetSeverity(Alert alert) =>
        alert.SeverityLabel.Length > 0 && alert.SeverityLabel != LabelNames.ToLabel(alert.Severity)
            ? Message.ForState(alert.SeverityLabel)
        : alert.IsPage ? UiMessages.Page
        : UiMessages.Ticket;

    /// <summary>Tells the readers of other languages that an alert's runbook is in English.</summary>
    public static Message? NoteLanguage(Alert alert) =>
        RunbookText.HasChineseEntry(alert.Anchor) ? null : UiMessages.InEnglish;

    /// <summary>Sorts pages first, and then causes before their consequences, as the catalog of conditions
    /// does.</summary>
    public static int GetRank(Alert alert) =>
        alert.IsPage ? -1 : ConditionKind.All.TakeWhile(kind => kind != alert.Kind).Count();

    public static Markup RenderSince(Alert alert, Markup time) =>
        HtmlText.Quiet(alert.FiresAt is null ? UiMessages.FiringFor(time) : UiMessages.PendingFor(time));

    /// <summary>Offers the English alert text on translated pages, which show only a summary of the alert.</summary>
    public static Markup RenderOriginal(string sentence) =>
        Markup.FromTemplate(
            (html, language) =>
            {
                if (language != Language.English)
                {
                    var text = Tag.Create("p", [("lang", "en")], sentence);
                    Tag.Plain("details", Tag.Plain("summary", UiMessages.OriginalText), text).WriteTo(html, language);
                }
            }
        );

    /// <summary>Renders when a pending alert will fire, as in "will page in 9 min".</summary>
    public static Markup RenderPending(Alert alert, DateTimeOffset at, DateTimeOffset now)
    {
        var isPage = alert.IsPage;
        var left = at - now;
        var time =
            left < TimeSpan.FromHours(2)
                ? UiMessages.Minutes(Math.Round(left.TotalMinutes))
                : UiMessages.Hours(Math.Round(left.TotalHours));
        var text =
            // The condition may predate the exporter's start, so Prometheus may fire the alert sooner.
            alert.MayBeOlder
                ? UiMessages.BeganEarlier
            : left < TimeSpan.FromMinutes(1) ? (isPage ? UiMessages.WillPageSoon : UiMessages.WillFireSoon)
            : isPage ? UiMessages.WillPageIn(time)
            : UiMessages.WillFireIn(time);
        return HtmlText.Quiet(text);
    }

    public static Markup? RenderCommand(string command) =>
        command.Length == 0 ? null : Markup.Join([" ", Tag.Span("next", Tag.Plain("code", command), " ", CopyButton)]);

    /// <summary>Links to the first alert's runbook, whose page fills the alerts' subject into its commands.</summary>
    public static string Runbook(ClusterSnapshot snapshot, params ImmutableArray<Alert> alerts)
    {
        var alert = alerts[0];
        var member = alert.Member.Length > 0 ? $"&member={Uri.EscapeDataString(alert.Member)}" : "";
        var cluster = Uri.EscapeDataString(snapshot.Cluster);
        return $"runbooks?cluster={cluster}{member}{RunbookSubject.From(alerts).Query}#{alert.Anchor}";
    }
}
