using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.State;

/// <summary>The content of the alert state file. Every later release must be able to read it.</summary>
/// <param name="Sends">Whether the exporter was sending alerts rather than standing by.</param>
internal sealed record SavedAlerts(int Version, DateTimeOffset SavedAt, bool Sends, ImmutableArray<SavedAlert> Alerts)
{
    /// <summary>The state is saved at least this often, so the exporter may have run this long after the last
    /// save.</summary>
    public static readonly TimeSpan SaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>The longest outage that a firing alert survives if it was saved without an expiry time. Alertmanager
    /// resolves such an alert after four minutes.</summary>
    public static readonly TimeSpan MaxFiringAge = TimeSpan.FromMinutes(4) - SaveInterval;

    public static readonly TimeSpan MaxAge = AlertDispatcher.ExpiryOverRestarts;

    /// <summary>The latest values of recording rules that read their own output, for clusters with an active
    /// alert.</summary>
    public ImmutableArray<SavedSample> Memory { get; set; } = [];

    /// <summary>The sample history that the forecasts and the rules of active alerts need.</summary>
    public ImmutableArray<SavedSeries> Past { get; set; } = [];

    /// <summary>The alerts delivered to each Alertmanager; empty in files written before version 1.1.</summary>
    public ImmutableArray<SentAlert> Sent { get; set; } = [];

    /// <summary>The <see cref="SpaceForecaster.HourlyGrowth"/> of each cluster that grows.</summary>
    public Dictionary<string, double>? HourlyGrowth { get; set; }

    /// <summary>Returns how long the exporter was down at least. Never negative, even if the clock was set
    /// back.</summary>
    public TimeSpan GetOutage(DateTimeOffset wall) =>
        wall - SavedAt > SaveInterval ? wall - SavedAt - SaveInterval : TimeSpan.Zero;

    /// <summary>Returns the alerts that may have been delivered to an Alertmanager. Versions before 1.1 did not save
    /// the final labels, so those are derived from the current configuration.</summary>
    public IEnumerable<AlertMessage> GetDelivered(string alertmanager, AlertingConfig config) =>
        Sent.Where(alert => alert.Alertmanager == alertmanager)
            .Select(alert => alert.ToMessage())
            .Concat(
                Alerts
                    .Where(alert => Sent.IsEmpty && alert is { Offered: true, State: not AlertState.Pending })
                    .Select(alert => (Alert: alert, Labels: AlertDispatcher.GetLabels(alert.Labels, config)))
                    .Where(saved => saved.Labels is not null)
                    .Select(saved => new AlertMessage(
                        [.. saved.Labels!],
                        [.. saved.Alert.Texts],
                        saved.Alert.StartsAt ?? saved.Alert.ActiveAt,
                        saved.Alert.SentUntil ?? SavedAt + MaxFiringAge,
                        Resolved: false
                    )
                    {
                        IsUnconfirmed = true,
                    })
            )
            .DistinctBy(alert => alert.Key);

    /// <param name="find">Returns a cluster's evaluator, or null if the cluster is no longer configured. An empty name
    /// selects the evaluator of the exporter's own rules.</param>
    /// <param name="interval">The sample interval in seconds.</param>
    /// <param name="now">The monotonic time in seconds.</param>
    public void Restore(
        AlertRules rules,
        SampleTimes times,
        Func<string, ClusterRuleEvaluator?> find,
        double interval,
        double now,
        DateTimeOffset wall
    )
    {
        var savedAt = now - interval - GetOutage(wall).TotalSeconds;
        var oldest = Past.SelectMany(series => series.Runs).Select(run => run[0]).DefaultIfEmpty().Max();
        // Restore the history only if no samples have been taken yet, because those would be newer.
        if (times.AddHistory(savedAt, interval, Math.Min(oldest, rules.MaxLookbackSeconds)))
        {
            foreach (var series in Past)
            {
                var isOwn = BuiltInRules.ExporterMetrics.Contains(series.Metric);
                if (find(isOwn ? "" : FindCluster(series.Labels) ?? "") is { } owner)
                {
                    series.Restore(owner, savedAt);
                }
            }
        }
        var sample = times.Add(now, rules.MaxLookbackSeconds);
        foreach (var saved in Memory)
        {
            if (FindCluster(saved.Labels) is { } cluster)
            {
                find(cluster)?.RestoreSample(saved, sample);
            }
        }
        foreach (var (cluster, growth) in HourlyGrowth ?? [])
        {
            find(cluster)?.Listing.Space.Remember(growth, now);
        }
        foreach (var group in Alerts.GroupBy(GetCluster))
        {
            if (find(group.Key) is { } owner)
            {
                owner.Restore(
                    group.Select(alert => alert.Restore(owner, now, wall, GetOutage(wall))).OfType<ActiveAlert>()
                );

                // Evaluate once to write the restored alerts to the ALERTS series, which some rules read.
                owner.Evaluate(owner.CreateInstant(sample, wall), isComplete: false);
            }
        }
    }

    /// <summary>Returns the cluster of a saved alert, or an empty string for an alert about the exporter.</summary>
    private static string GetCluster(SavedAlert alert) =>
        alert.Labels.GetValueOrDefault("cluster", "") is var cluster and not Alert.AllClusters ? cluster : "";

    private static string? FindCluster(Dictionary<string, string> labels) =>
        CustomRules.ClusterLabels.Where(labels.ContainsKey).Select(name => labels[name]).FirstOrDefault();
}
