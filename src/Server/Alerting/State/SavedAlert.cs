using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting.State;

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
        if (owner.Rules.Tickets.Rules.Contains(name))
        {
            // A ticket can be pending for days, so it keeps its age if the severity of tickets has changed.
            labels = labels.With("severity", rule.Severity);
        }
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
