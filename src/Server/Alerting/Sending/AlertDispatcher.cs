using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Turns firing alerts into Alertmanager messages; <see cref="DeliveredAlerts"/> decides when to send
/// them.</summary>
internal sealed class AlertDispatcher
{
    /// <summary>Alertmanager resolves an alert that is not sent again within this time.</summary>
    public static readonly TimeSpan Expiry = TimeSpan.FromSeconds(4 * DeliveredAlerts.ResendSeconds);

    /// <summary>The longer expiry for alerts that are saved to disk, so they keep firing while the exporter
    /// restarts.</summary>
    private static readonly TimeSpan ExpiryOverRestarts = SavedAlerts.MaxAge;

    /// <summary>External labels that only annotation templates use. They are removed before an alert is sent, as in
    /// alerts/prometheus.example.yaml.</summary>
    public static readonly ImmutableArray<string> TemplateOnlyLabels = ["docs_url", "grafana_url"];

    private double? _scrapedSinceSeconds;

    /// <summary>Null in a central exporter.</summary>
    public SidecarGate? Gate { get; set; }

    /// <param name="now">The monotonic time in seconds if the exporter is being scraped; otherwise null.</param>
    public void SetScraped(double? now) => _scrapedSinceSeconds = now is null ? null : _scrapedSinceSeconds ?? now;

    /// <param name="sends">False while the exporter stands by because Prometheus sends the alerts.</param>
    /// <param name="isSaved">Whether sent alerts are persisted across restarts.</param>
    /// <param name="withWatchdog">Whether to include the always-firing watchdog alert.</param>
    public IEnumerable<AlertMessage> GetMessages(
        ClusterRuleEvaluator cluster,
        Instant at,
        bool sends,
        bool isSaved,
        bool withWatchdog,
        DateTimeOffset wall,
        AlertingConfig config
    )
    {
        foreach (var alert in cluster.Active.Where(alert => withWatchdog || !DirectRules.IsWatchdog(alert.Rule)))
        {
            var restarts = isSaved && sends && !DirectRules.IsWatchdog(alert.Rule);
            var expiry = restarts ? ExpiryOverRestarts : Expiry;
            if (CreateMessage(alert, cluster, at, wall, expiry, config) is not { } message)
            {
                continue;
            }
            alert.WasSent |= sends;
            message = message with
            {
                Sending =
                    sends ? Sending.Always
                    : IsTakenOver(alert, at.MonotonicSeconds) ? Sending.Never
                    : Sending.UntilTakenOver,
            };
            yield return Gate?.Restrict(message, alert, cluster.Rules, wall) ?? message;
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
        if (alert.State != AlertState.Firing || GetLabels(cluster.GetSentLabels(alert), config) is not { } labels)
        {
            return null;
        }
        alert.StartsAt ??= wall - TimeSpan.FromSeconds(at.MonotonicSeconds - alert.FiredAt!.Value);
        var ends = wall + expiry;
        var (name, site) = (alert.Labels["cluster"], cluster.Site);
        return new(
            [.. labels],
            alert.GetTexts(at, site).Annotations,
            // Alertmanager rejects an alert that ends before it starts, which can happen if the clock was set back.
            alert.StartsAt.Value < ends
                ? alert.StartsAt.Value
                : ends,
            ends,
            Resolved: false,
            site.Page is null ? ""
                : name == DirectRules.AllClusters ? site.Page.AbsoluteUri
                : new Uri(site.Page, $"?cluster={Uri.EscapeDataString(name)}").AbsoluteUri
        );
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
