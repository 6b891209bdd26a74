namespace ClustermgrExporter.Web.Html;

internal static class AlertItems
{
    public static readonly Markup CopyButton = Markup.From(
        $"""<button type="button" class="hint copy-command">{PageMessages.Copy}</button>"""
    );

    public static Markup Render(ClusterPage page, IEnumerable<Alert> alerts) =>
        Markup.Join(alerts.Select(alert => Render(page, alert)));

    private static Markup Render(ClusterPage page, Alert alert)
    {
        var severity = LabelNames.ToLabel(alert.Severity);
        var label =
            alert.SeverityLabel.Length > 0 && alert.SeverityLabel != severity ? Message.Verbatim(alert.SeverityLabel)
            : alert.Severity == Severity.Page ? PageMessages.Page
            : PageMessages.Ticket;
        var style = alert.FiresAt is null ? severity : $"{severity} pending";
        var detail = page.GetDetail(alert);
        var nextStep = CommandText.HasOwnFix(alert, page) ? RenderNextStep(alert, page.Snapshot) : null;
        return Markup.From(
            $"""
            <li class="{style}" data-key="{alert.Name} {severity} {alert.Key}">
            <strong class="severity">{label}</strong>
            <b>{alert.Name}</b>
            <span class="sentence">{Message.ForAlert(alert.Name, detail, alert.Subject)}</span>
            {(alert.Since is { } since ? RenderSince(alert, TimeText.For(since)) : null)}
            {(alert.FiresAt is { } at ? RenderPending(alert, at, page.Snapshot.WallClockAt) : null)}
            <a class="runbook" href="{Runbook(page.Snapshot, alert)}">{PageMessages.Runbook}<span
            class="spoken"> {PageMessages.OfAlert(alert.Name)}</span></a>{nextStep}{RenderOriginal(detail)}
            </li>

            """
        );
    }

    private static Markup RenderSince(Alert alert, Markup time) =>
        HtmlText.Quiet(alert.FiresAt is null ? PageMessages.FiringFor(time) : PageMessages.PendingFor(time));

    /// <summary>Offers the English alert text on translated pages, which show only a summary of the alert.</summary>
    private static Message RenderOriginal(string sentence) =>
        PageMessages
            .Original(
                Markup.From(
                    $"""<details><summary>{PageMessages.OriginalText}</summary><p lang="en">{sentence}</p></details>"""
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
                ? PageMessages.Minutes(Math.Round(left.TotalMinutes))
                : PageMessages.Hours(Math.Round(left.TotalHours));
        var text =
            // The condition may predate the exporter's start, so Prometheus may fire the alert sooner.
            alert.MayBeOlder
                ? PageMessages.BeganEarlier
            : left < TimeSpan.FromMinutes(1) ? (isPage ? PageMessages.WillPageSoon : PageMessages.WillFireSoon)
            : isPage ? PageMessages.WillPageIn(time)
            : PageMessages.WillFireIn(time);
        return HtmlText.Quiet(text);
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
