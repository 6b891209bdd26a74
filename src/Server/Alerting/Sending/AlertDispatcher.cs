using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Turns firing alerts into Alertmanager messages; <see cref="DeliveredAlerts"/> decides when to send
/// them.</summary>
internal sealed class AlertDispatcher
{
    /// <summary>Alertmanager resolves an alert that is not sent again within this time.</summary>
    public static readonly TimeSpan Expiry = TimeSpan.FromSeconds(4 * DeliveredAlerts.ResendSeconds);

    /// <summary>The longer expiry for alerts that are saved to disk, so they keep firing while the exporter
    /// restarts. No sender can shorten an expiry, so a sidecar, which may die with a false page, never uses it.
    /// </summary>
    public static readonly TimeSpan ExpiryOverRestarts = TimeSpan.FromHours(1);

    /// <summary>External labels that only annotation templates use. They are removed before an alert is sent, as in
    /// alerts/prometheus.example.yaml.</summary>
    public static readonly ImmutableArray<string> TemplateOnlyLabels = ["docs_url", "grafana_url"];

    private double? _scrapedSinceSeconds;

    /// <param name="now">The monotonic time in seconds if the exporter is being scraped; otherwise null.</param>
    public void SetScraped(double? now) => _scrapedSinceSeconds = now is null ? null : _scrapedSinceSeconds ?? now;

    /// <param name="sends">False while the exporter stands by because Prometheus sends the alerts.</param>
    /// <param name="outlastsRestarts">Whether sent alerts must stay open while this exporter is down.</param>
    /// <param name="withWatchdog">Whether to include the always-firing watchdog alert.</param>
    public IEnumerable<AlertMessage> GetMessages(
        ClusterRuleEvaluator cluster,
        Instant at,
        bool sends,
        bool outlastsRestarts,
        bool withWatchdog,
        DateTimeOffset wall,
        AlertingConfig config,
        SidecarGate? gate = null
    )
    {
        foreach (var alert in cluster.Active.Where(alert => withWatchdog || !BuiltInRules.IsWatchdog(alert.Rule)))
        {
            var restarts = outlastsRestarts && sends && !BuiltInRules.IsWatchdog(alert.Rule);
            var expiry = restarts ? ExpiryOverRestarts : Expiry;
            if (CreateMessage(alert, cluster, at, wall, expiry, config) is not { } message)
            {
                continue;
            }
            alert.WasSent |= sends;
            yield return sends
                ? gate?.Restrict(alert, message) ?? message
                : message with
                {
                    Sending = IsTakenOver(alert, at.MonotonicSeconds) ? SendPolicy.Never : SendPolicy.WhileOpen,
                };
        }
    }

    /// <summary>Returns null if the alert is not firing, or if a relabeling rule drops it.</summary>
    public static AlertMessage? CreateMessage(
        ActiveAlert alert,
        ClusterRuleEvaluator cluster,
        Instant at,
        DateTimeOffset wall,
        TimeSpan expiry,
        AlertingConfig config
    )
    {
        var labels = alert.State == AlertState.Firing ? GetLabels(cluster.Listing.GetSentLabels(alert), config) : null;
        if (labels is null)
        {
            return null;
        }
        alert.StartsAt ??= wall - TimeSpan.FromSeconds(at.MonotonicSeconds - alert.FiredAt!.Value);
        var (name, site) = (alert.Labels["cluster"], cluster.Site);
        return new(
            [.. labels],
            alert.GetTexts(at, site).Annotations,
            alert.StartsAt.Value,
            wall + expiry,
            Resolved: false,
            site.Page is null ? ""
                : name == Alert.AllClusters ? site.Page.AbsoluteUri
                : new Uri(site.Page, $"?cluster={Uri.EscapeDataString(name)}").AbsoluteUri
        )
        {
            IsPage = cluster.Rules.GetSeverity(alert.Labels["severity"]) == Severity.Page,
        };
    }

    /// <summary>Whether Prometheus has been scraping for long enough to send this alert itself.</summary>
    private bool IsTakenOver(ActiveAlert alert, double now) =>
        now - _scrapedSinceSeconds
        > alert.Rule.LookbackSeconds
            + (alert.Rule.For + alert.Rule.KeepFiringFor).TotalSeconds
            + (2 * DeliveredAlerts.ResendSeconds);

    /// <summary>Adds the external labels and applies relabeling. Returns null if relabeling drops the alert.</summary>
    public static ImmutableSortedDictionary<string, string>? GetLabels(
        IEnumerable<KeyValuePair<string, string>> own,
        AlertingConfig config
    ) => AlertRelabeling.Apply(config.Relabelings, config.ExternalLabels.SetItems(own).RemoveRange(TemplateOnlyLabels));
}
