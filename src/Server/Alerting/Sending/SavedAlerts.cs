using System.Text.Json.Serialization;
using ClustermgrExporter.Alerting.PromQl;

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

internal sealed record SavedVersion
{
    public required int Version { get; init; }
}

/// <summary>The content of the state file. Its keys are those of version 1, which every later release reads.</summary>
internal sealed record SavedAlerts
{
    /// <summary>The state is saved at least this often: the program may have run for so long after it.</summary>
    public static readonly TimeSpan SaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>Of an alert that does not say until when it was sent: Alertmanager has resolved it after four
    /// minutes.</summary>
    public static readonly TimeSpan MaxFiringAge = TimeSpan.FromMinutes(4) - SaveInterval;

    /// <summary>What fires, and the time that an alert has pended, survives an outage of this length.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    public required int Version { get; init; }

    public required DateTimeOffset SavedAt { get; init; }

    /// <summary>Whether this exporter was sending alerts.</summary>
    public required bool Sends { get; init; }

    public required ImmutableArray<SavedAlert> Alerts { get; init; }

    /// <summary>Values of recording rules of clusters with an active alert.</summary>
    public ImmutableArray<SavedSample> Memory { get; set; } = [];

    /// <summary>Past samples that the rules of active alerts look back at.</summary>
    public ImmutableArray<SavedSeries> Past { get; set; } = [];

    /// <summary>What Alertmanagers were told; empty in files of builds before 1.1.</summary>
    public ImmutableArray<SentAlert> Sent { get; set; } = [];

    /// <summary>Always empty; releases before 1.0 need it.</summary>
    public Dictionary<string, ImmutableArray<string>> Told { get; init; } = [];

    /// <summary>How long the program has not run, at least. A clock that was set back does not make it
    /// negative.</summary>
    public TimeSpan GetOutage(DateTimeOffset wall)
    {
        var outage = wall - SavedAt - SaveInterval;
        return outage > TimeSpan.Zero ? outage : TimeSpan.Zero;
    }

    /// <summary>What an Alertmanager may have been told. Builds before 1.1 did not save the labels that the
    /// configuration adds: they are those of today.</summary>
    public IEnumerable<AlertMessage> GetDelivered(string alertmanager, AlertingConfig config) =>
        Sent.Where(alert => alert.Alertmanager == alertmanager)
            .Select(alert => alert.ToMessage())
            .Concat(
                Alerts
                    .Where(alert => alert is { Offered: true, State: not AlertState.Pending })
                    .Select(alert => (Alert: alert, Labels: AlertDispatcher.GetLabels(alert.Labels, config)))
                    .Where(one => one.Labels is not null)
                    .Select(one => new AlertMessage(
                        [.. one.Labels!],
                        [.. one.Alert.Texts],
                        one.Alert.StartsAt ?? one.Alert.ActiveAt,
                        one.Alert.SentUntil ?? SavedAt + MaxFiringAge,
                        Resolved: false
                    ))
            )
            .DistinctBy(alert => alert.Key);

    /// <summary>Restores the alerts, and the samples that their rules need.</summary>
    /// <param name="find">Returns the evaluator of a cluster, "" for the exporter's own; null if it is not
    /// watched.</param>
    /// <param name="interval">Interval of the samples, in seconds.</param>
    /// <param name="now">Steady seconds.</param>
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
        var oldest = Past.SelectMany(one => one.Runs).Select(run => run[0]).DefaultIfEmpty().Max();
        // Where samples were taken already, they are newer than what was saved.
        if (times.AddPast(savedAt, interval, Math.Min(oldest, rules.MaxLookbackSeconds)))
        {
            foreach (var series in Past)
            {
                var isOwn = DirectRules.ExporterMetrics.Contains(series.Metric);
                find(isOwn ? "" : series.Labels.GetValueOrDefault("cluster", ""))?.RestorePast(series, savedAt);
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
                // So that rules which ask what fires find it.
                owner.Evaluate(owner.CreateInstant(sample, wall), isComplete: false);
            }
        }
    }
}

internal sealed record SavedSample(string Metric, Dictionary<string, string> Labels, double Value);

/// <summary>Past samples of a series.</summary>
/// <param name="Runs">Each of three numbers: those of a <see cref="PastRun"/>.</param>
internal sealed record SavedSeries(string Metric, Dictionary<string, string> Labels, double[][] Runs);

/// <summary>What an Alertmanager was told.</summary>
/// <param name="Alertmanager">Its URL.</param>
/// <param name="Texts">Its annotations.</param>
/// <param name="Until">When Alertmanager resolves it by itself.</param>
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

/// <param name="Offered">Whether it was sent.</param>
/// <param name="Texts">Its annotations.</param>
/// <param name="EndedAt">Only in files of builds before 1.1.</param>
/// <param name="SentUntil">When Alertmanager resolves it by itself.</param>
internal sealed record SavedAlert(
    Dictionary<string, string> Labels,
    AlertState State,
    DateTimeOffset ActiveAt,
    double Value,
    bool Offered,
    Dictionary<string, string> Texts,
    DateTimeOffset? StartsAt = null,
    DateTimeOffset? EndedAt = null,
    DateTimeOffset? SentUntil = null
)
{
    /// <param name="now">Steady seconds.</param>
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

    /// <summary>Returns null if its rule is not evaluated there any more, or if it had ended.</summary>
    /// <param name="now">Steady seconds.</param>
    /// <param name="outage">How long this program did not run. An alert has not pended in this time.</param>
    public ActiveAlert? Restore(ClusterRuleEvaluator owner, double now, DateTimeOffset wall, TimeSpan outage)
    {
        var name = Labels.GetValueOrDefault("alertname", "");
        var isForgotten = SentUntil is { } end ? wall >= end : outage > SavedAlerts.MaxFiringAge;
        if (
            owner.Rules.Find(name, label => Labels.GetValueOrDefault(label)) is not { } rule
            || State == AlertState.Resolved
        )
        {
            return null;
        }
        if (isForgotten || State == AlertState.Pending)
        {
            return new(rule, owner.InternLabels([.. Labels]), Steady(ActiveAt + outage))
            {
                Value = Value,
                Restored = true,
            };
        }
        return new(rule, owner.InternLabels([.. Labels]), Steady(ActiveAt))
        {
            State = State,
            Value = Value,
            Restored = true,
            ActiveAtWall = ActiveAt,
            StartsAt = StartsAt,
            Texts = Texts.Count == 0 ? null : new([.. Texts]),
            FiredAt = Steady(StartsAt ?? ActiveAt),
            WasSent = Offered,
        };

        // A clock that was set back must not make the age negative.
        double Steady(DateTimeOffset then) => now - Math.Max(0, (wall - then).TotalSeconds);
    }
}
