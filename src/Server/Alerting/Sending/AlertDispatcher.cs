using ClustermgrExporter.Alerting.PromQl;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Decides which alerts are sent, as Prometheus does; <see cref="DeliveredAlerts"/> decides when.</summary>
internal sealed class AlertDispatcher
{
    /// <summary>Alertmanager resolves an alert that it does not receive again within this time.</summary>
    public static readonly TimeSpan Expiry = TimeSpan.FromSeconds(4 * DeliveredAlerts.ResendSeconds);

    /// <summary>The same for an exporter that goes on after a restart: until then nobody has looked whether the alert
    /// is over.</summary>
    private static readonly TimeSpan ExpiryOverRestarts = SavedAlerts.MaxAge;

    /// <summary>External labels that only annotations use. They are removed before an alert is sent, as in
    /// alerts/prometheus.example.yaml.</summary>
    public static readonly ImmutableArray<string> TemplateOnlyLabels = ["docs_url", "grafana_url"];

    private double? _scrapedSinceSeconds;

    /// <param name="now">The current steady time in seconds while somebody scrapes; null while nobody does.</param>
    public void SetScraped(double? now) => _scrapedSinceSeconds = now is null ? null : _scrapedSinceSeconds ?? now;

    /// <summary>The firing alerts, by their final labels.</summary>
    /// <param name="sends">False while Prometheus does.</param>
    /// <param name="isSaved">Whether this program knows after a restart what it has sent.</param>
    /// <param name="withWatchdog">False to leave out the alert that always fires.</param>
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
            if (CreateMessage(alert, cluster.Site, at, wall, expiry, config) is not { } message)
            {
                continue;
            }
            alert.WasSent |= sends;
            yield return message with
            {
                Sending =
                    sends ? Sending.Always
                    : IsTakenOver(alert, at.SteadySeconds) ? Sending.Never
                    : Sending.UntilTakenOver,
            };
        }
    }

    /// <returns>Null if it does not fire, or if the configuration drops it.</returns>
    public static AlertMessage? CreateMessage(
        ActiveAlert alert,
        AlertSite site,
        Instant at,
        DateTimeOffset wall,
        TimeSpan expiry,
        AlertingConfig config
    )
    {
        if (alert.State != AlertState.Firing || GetLabels(alert.Labels.Pairs, config) is not { } labels)
        {
            return null;
        }
        alert.StartsAt ??= wall - TimeSpan.FromSeconds(at.SteadySeconds - alert.FiredAt!.Value);
        var ends = wall + expiry;
        var name = alert.Labels["cluster"];
        return new(
            [.. labels],
            alert.GetTexts(at, site).Annotations,
            // If the clock was set back it would end before it started, which Alertmanager rejects.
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

    /// <summary>Whether somebody has scraped for so long that Prometheus sends the alert.</summary>
    private bool IsTakenOver(ActiveAlert alert, double now) =>
        now - _scrapedSinceSeconds
        > alert.Rule.LookbackSeconds
            + (alert.Rule.For + alert.Rule.KeepFiringFor).TotalSeconds
            + (2 * DeliveredAlerts.ResendSeconds);

    /// <summary>The labels with which an alert is sent: with the external ones, and relabelled.</summary>
    /// <returns>Null if the configuration drops it.</returns>
    public static ImmutableSortedDictionary<string, string>? GetLabels(
        IEnumerable<KeyValuePair<string, string>> own,
        AlertingConfig config
    ) => AlertRelabeling.Apply(config.Relabelings, config.ExternalLabels.SetItems(own).RemoveRange(TemplateOnlyLabels));
}
