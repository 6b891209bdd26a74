using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Web.Html;

/// <summary>Alerts worst first, each with its entry in the runbooks.</summary>
internal static class AlertItems
{
    /// <summary>The lines of a list, one for each alert.</summary>
    public static Markup Render(ClusterPage page, IEnumerable<Alert> alerts)
    {
        var html = new Markup();
        foreach (var alert in alerts)
        {
            var severity = LabelNames.ToLabel(alert.Severity);
            var label = alert.SeverityLabel.Length > 0 ? alert.SeverityLabel : severity;
            var style = alert.FiresAt is null ? severity : $"{severity} pending";
            var seen = alert.MayBeOlder ? "seen " : "";
            html.Add(
                $"""
                <li class="{style}" data-key="{alert.Name} {severity} {alert.Key}">
                <strong class="severity">{label}</strong>
                <b>{alert.Name}</b>
                <span class="sentence">{page.GetDetail(alert)}</span>
                {(
                    alert.Since is { } since
                        ? Markup.From($"""<span class="quiet">{seen}{TimeText.For(since)}</span>""")
                        : null
                )}
                {(alert.FiresAt is { } at ? RenderPending(alert, at, page.Snapshot.WallClockAt) : null)}
                <a class="runbook" href="{Runbook(page.Snapshot, alert)}">runbook<span
                class="spoken"> of {alert.Name}</span></a>{(
                    CommandText.HasOwnFix(alert, page) ? RenderNextStep(alert, page.Snapshot) : null
                )}
                </li>

                """
            );
        }
        return html;
    }

    /// <summary>Says when a pending alert begins to fire: "will page in 9 min".</summary>
    public static Markup RenderPending(Alert alert, DateTimeOffset at, DateTimeOffset now)
    {
        if (alert.MayBeOlder)
        {
            // Prometheus may have watched it for longer.
            return Markup.From(
                $"""<span class="quiet">· may have {(alert.Severity == Severity.Page ? "paged" : "fired")} already</span>"""
            );
        }
        var left = at - now;
        var time =
            left < TimeSpan.FromMinutes(1) ? "within a minute"
            : left < TimeSpan.FromHours(2) ? $"in {Math.Round(left.TotalMinutes)} min"
            : $"in {Math.Round(left.TotalHours)} h";
        return Markup.From(
            $"""<span class="quiet">· {(alert.Severity == Severity.Page ? "will page" : "will fire")} {time}</span>"""
        );
    }

    private static Markup RenderNextStep(Alert alert, ClusterSnapshot snapshot) =>
        Markup.From(
            $"""
            <span class="next"><code>{CommandText.GetNextStep(alert, snapshot)}</code>
            <button type="button" class="hint copy-command">Copy</button></span>
            """
        );

    /// <summary>The link names the cluster and the member, which are filled into the commands there.</summary>
    private static string Runbook(ClusterSnapshot snapshot, Alert alert)
    {
        var member = alert.Member.Length > 0 ? $"&member={Uri.EscapeDataString(alert.Member)}" : "";
        var cluster = Uri.EscapeDataString(snapshot.Cluster);
        return $"runbooks?cluster={cluster}{member}#{alert.Anchor}";
    }
}
