using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Web.Html;

internal static class AlertItems
{
    public static readonly Markup CopyButton = Markup.From(
        $"""<button type="button" class="hint copy-command">{Messages.Copy}</button>"""
    );

    public static Markup Render(ClusterPage page, IEnumerable<Alert> alerts)
    {
        var html = new Markup();
        foreach (var alert in alerts)
        {
            var severity = LabelNames.ToLabel(alert.Severity);
            var label =
                alert.SeverityLabel.Length > 0 && alert.SeverityLabel != severity
                    ? Message.Verbatim(alert.SeverityLabel)
                : alert.Severity == Severity.Page ? Messages.Page
                : Messages.Ticket;
            var style = alert.FiresAt is null ? severity : $"{severity} pending";
            var detail = page.GetDetail(alert);
            html.Add(
                $"""
                <li class="{style}" data-key="{alert.Name} {severity} {alert.Key}">
                <strong class="severity">{label}</strong>
                <b>{alert.Name}</b>
                <span class="sentence">{Message.ForAlert(alert.Name, detail, alert.Subject)}</span>
                {(
                    alert.Since is { } since
                        ? Markup.From($"""<span class="quiet">{Describe(alert, TimeText.For(since))}</span>""")
                        : null
                )}
                {(alert.FiresAt is { } at ? RenderPending(alert, at, page.Snapshot.WallClockAt) : null)}
                <a class="runbook" href="{Runbook(page.Snapshot, alert)}">{Messages.Runbook}<span
                class="spoken"> {Messages.OfAlert(alert.Name)}</span></a>{(
                    CommandText.HasOwnFix(alert, page) ? RenderNextStep(alert, page.Snapshot) : null
                )}{RenderOriginal(detail)}
                </li>

                """
            );
        }
        return html;
    }

    private static Message Describe(Alert alert, Markup time) =>
        alert.FiresAt is null ? Messages.FiringFor(time) : Messages.PendingFor(time);

    /// <summary>Offers the English alert text on translated pages, which show only a summary of the alert.</summary>
    private static Message RenderOriginal(string sentence) =>
        Messages
            .Original(
                Markup.From(
                    $"""<details><summary>{Messages.OriginalText}</summary><p lang="en">{sentence}</p></details>"""
                )
            )
            .WithEnglish("");

    /// <summary>Renders when a pending alert will fire, as in "will page in 9 min".</summary>
    public static Markup RenderPending(Alert alert, DateTimeOffset at, DateTimeOffset now)
    {
        var isPage = alert.Severity == Severity.Page;
        var left = at - now;
        var time =
            left < TimeSpan.FromHours(2)
                ? Messages.Minutes(Math.Round(left.TotalMinutes))
                : Messages.Hours(Math.Round(left.TotalHours));
        var text =
            // The condition may predate the exporter's start, so Prometheus may fire the alert sooner.
            alert.MayBeOlder
                ? Messages.BeganEarlier
            : left < TimeSpan.FromMinutes(1) ? (isPage ? Messages.WillPageSoon : Messages.WillFireSoon)
            : isPage ? Messages.WillPageIn(time)
            : Messages.WillFireIn(time);
        return Markup.From($"""<span class="quiet">{text}</span>""");
    }

    private static Markup RenderNextStep(Alert alert, ClusterSnapshot snapshot) =>
        Markup.From(
            $"""
            <span class="next"><code>{CommandText.GetNextStep(alert, snapshot)}</code>
            {CopyButton}</span>
            """
        );

    /// <summary>Builds the runbook link. The runbook page fills the cluster and the member into its commands.</summary>
    private static string Runbook(ClusterSnapshot snapshot, Alert alert)
    {
        var member = alert.Member.Length > 0 ? $"&member={Uri.EscapeDataString(alert.Member)}" : "";
        var cluster = Uri.EscapeDataString(snapshot.Cluster);
        return $"runbooks?cluster={cluster}{member}#{alert.Anchor}";
    }
}
