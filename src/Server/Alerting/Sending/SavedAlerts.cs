using System.Text.Json.Serialization;

namespace ClustermgrExporter.Alerting.Sending;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UseStringEnumConverter = true
)]
[JsonSerializable(typeof(SavedVersion))]
[JsonSerializable(typeof(SavedAlerts))]
internal sealed partial class SavedAlertsJson : JsonSerializerContext;

internal sealed record SavedVersion(int Version);

/// <summary>The content of the alert state file. Every release must be able to read this format, version 1.</summary>
/// <param name="Sends">Whether the exporter was sending alerts rather than standing by.</param>
internal sealed record SavedAlerts(int Version, DateTimeOffset SavedAt, bool Sends, ImmutableArray<SavedAlert> Alerts)
{
    /// <summary>The state is saved at least this often, so the exporter may have run this long after the last
    /// save.</summary>
    public static readonly TimeSpan SaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>The longest outage that a firing alert survives if it was saved without an expiry time. Alertmanager
    /// resolves such an alert after four minutes.</summary>
    public static readonly TimeSpan MaxFiringAge = TimeSpan.FromMinutes(4) - SaveInterval;

    public static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    /// <summary>The latest values of recording rules that read their own output, for clusters with an active
    /// alert.</summary>
    public ImmutableArray<SavedSample> Memory { get; set; } = [];

    /// <summary>The sample history that the rules of active alerts need.</summary>
    public ImmutableArray<SavedSeries> Past { get; set; } = [];

    /// <summary>The alerts delivered to each Alertmanager; empty in files written before version 1.1.</summary>
    public ImmutableArray<SentAlert> Sent { get; set; } = [];

    /// <summary>Always empty. Releases before 1.0 cannot read the file without this field.</summary>
    public Dictionary<string, ImmutableArray<string>> Told { get; init; } = [];

    /// <summary>Returns how long the exporter was down at least. Never negative, even if the clock was set
    /// back.</summary>
    public TimeSpan GetOutage(DateTimeOffset wall)
    {
        var outage = wall - SavedAt - SaveInterval;
        return outage > TimeSpan.Zero ? outage : TimeSpan.Zero;
    }

    /// <summary>Returns the alerts that may have been delivered to an Alertmanager. Versions before 1.1 did not save
    /// the final labels, so those are derived from the current configuration.</summary>
    public IEnumerable<AlertMessage> GetDelivered(string alertmanager, AlertingConfig config) =>
        Sent.Where(alert => alert.Alertmanager == alertmanager)
            .Select(alert => alert.ToMessage())
            .Concat(
                Alerts
                    .Where(alert => alert is { Offered: true, State: not AlertState.Pending })
                    .Select(alert => (Alert: alert, Labels: AlertDispatcher.GetLabels(alert.Labels, config)))
                    .Where(saved => saved.Labels is not null)
                    .Select(saved => new AlertMessage(
                        [.. saved.Labels!],
                        [.. saved.Alert.Texts],
                        saved.Alert.StartsAt ?? saved.Alert.ActiveAt,
                        saved.Alert.SentUntil ?? SavedAt + MaxFiringAge,
                        Resolved: false
                    ))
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
                var isOwn = DirectRules.ExporterMetrics.Contains(series.Metric);
                if (find(isOwn ? "" : series.Labels.GetValueOrDefault("cluster", "")) is { } owner)
                {
                    series.Restore(owner, savedAt);
                }
            }
        }
        var sample = times.Add(now, rules.MaxLookbackSeconds);
        foreach (var saved in Memory)
        {
            if (saved.Labels.GetValueOrDefault("cluster") is { } cluster)
            {
                find(cluster)?.RestoreSample(saved, sample);
            }
        }
        foreach (var group in Alerts.GroupBy(DirectRules.GetCluster))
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
}

internal sealed record SavedSample(string Metric, Dictionary<string, string> Labels, double Value);

/// <param name="Runs">Consecutive samples with the same value, each as [age of the oldest, age of the newest, value].
/// Ages are in seconds.</param>
internal sealed record SavedSeries(string Metric, Dictionary<string, string> Labels, double[][] Runs)
{
    public static SavedSeries Create(string metric, TimeSeries series, SampleTimes times)
    {
        var now = times[times.Last];
        var runs = series
            .GetRuns(0, times.Last)
            .Where(run => double.IsFinite(run.Value))
            .Select(run => new[] { now - times[run.First], now - times[run.Last], run.Value });
        return new(metric, series.Labels.Pairs.ToDictionary(), [.. runs]);
    }

    public SavedSeries Latest() => this with { Runs = Runs[^1..] };

    /// <param name="end">The monotonic time in seconds from which the ages count back.</param>
    public void Restore(ClusterRuleEvaluator owner, double end)
    {
        var (labels, times) = (owner.InternLabels([.. Labels]), owner.Store.Times);
        foreach (var run in Runs)
        {
            var (firstAge, lastAge, value) = (run[0], run[1], run[2]);
            for (var sample = times.At(end - firstAge + 1); sample <= times.At(end - lastAge + 1); sample++)
            {
                owner.Store.Add(Metric, labels, sample, value);
            }
        }
    }
}

/// <summary>An alert that was delivered to an Alertmanager, as stored in the state file.</summary>
/// <param name="Texts">The annotations.</param>
/// <param name="Until">When the alert expires in Alertmanager unless it is resent.</param>
internal sealed record SentAlert(
    string Alertmanager,
    Dictionary<string, string> Labels,
    Dictionary<string, string> Texts,
    DateTimeOffset StartsAt,
    DateTimeOffset Until
)
{
    public static SentAlert Create(string alertmanager, AlertMessage alert) =>
        new(alertmanager, alert.Labels.ToDictionary(), alert.Annotations.ToDictionary(), alert.StartsAt, alert.EndsAt);

    public AlertMessage ToMessage() =>
        new([.. Labels.OrderBy(label => label.Key, StringComparer.Ordinal)], [.. Texts], StartsAt, Until, false);
}

/// <param name="Offered">Whether the alert was sent to Alertmanager.</param>
/// <param name="Texts">The annotations.</param>
/// <param name="SentUntil">When the alert expires in Alertmanager unless it is resent.</param>
internal sealed record SavedAlert(
    Dictionary<string, string> Labels,
    AlertState State,
    DateTimeOffset ActiveAt,
    double Value,
    bool Offered,
    Dictionary<string, string> Texts,
    DateTimeOffset? StartsAt = null,
    DateTimeOffset? SentUntil = null
)
{
    /// <param name="now">The monotonic time in seconds.</param>
    public static SavedAlert Create(ActiveAlert alert, double now, DateTimeOffset wall) =>
        new(
            alert.Labels.Pairs.ToDictionary(),
            alert.State,
            alert.GetSince(now, wall),
            double.IsFinite(alert.Value) ? alert.Value : 0,
            alert.WasSent,
            alert.Texts?.Annotations.ToDictionary() ?? [],
            alert.StartsAt,
            SentUntil: alert.WasSent ? wall + SavedAlerts.MaxAge : null
        );

    /// <summary>Recreates the active alert. Returns null if it had resolved, or if its rule no longer exists.</summary>
    /// <param name="now">The monotonic time in seconds.</param>
    /// <param name="outage">How long the exporter was down. This does not count as pending time.</param>
    public ActiveAlert? Restore(ClusterRuleEvaluator owner, double now, DateTimeOffset wall, TimeSpan outage)
    {
        var name = Labels.GetValueOrDefault("alertname", "");
        var hasExpired = SentUntil is { } end ? wall >= end : outage > SavedAlerts.MaxFiringAge;
        if (
            owner.Rules.Find(name, label => Labels.GetValueOrDefault(label)) is not { } rule
            || State == AlertState.Resolved
        )
        {
            return null;
        }
        var labels = owner.InternLabels([.. Labels]);
        if (hasExpired || State == AlertState.Pending)
        {
            return new(rule, labels, ToMonotonic(ActiveAt + outage)) { Value = Value, Restored = true };
        }
        return new(rule, labels, ToMonotonic(ActiveAt))
        {
            State = State,
            Value = Value,
            Restored = true,
            ActiveAtWall = ActiveAt,
            StartsAt = StartsAt,
            Texts = Texts.Count == 0 ? null : new([.. Texts]),
            FiredAt = ToMonotonic(StartsAt ?? ActiveAt),
            WasSent = Offered,
        };

        // Converts to monotonic time. The age is never negative, even if the clock was set back.
        double ToMonotonic(DateTimeOffset then) => now - Math.Max(0, (wall - then).TotalSeconds);
    }
}
