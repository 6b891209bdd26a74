using Clustermgr.Analysis;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>Evaluates the user's alert rules for a simulated cluster, and builds the alerts as the exporter
/// would.</summary>
/// <param name="page">The exporter's URL for links in alerts; null for no links.</param>
internal sealed class RehearsedRules(RehearsedSite site, Uri? page = null)
{
    public static readonly TimeSpan Interval = ClusterRuleEvaluator.Interval;

    private readonly SampleTimes _times = new();
    private ClusterRuleEvaluator? _evaluator;

    /// <param name="age">Monotonic time since the start of the rehearsal.</param>
    /// <param name="now">The wall-clock time, for rules that compare timestamps.</param>
    public ImmutableArray<(Rule Rule, AlertMessage Message)> Evaluate(
        ClusterAnalysis analysis,
        TimeSpan age,
        DateTimeOffset now
    )
    {
        _evaluator ??= new(BuiltInRules.SelectClusterRules(site.Rules), _times, null)
        {
            Site = SiteGlobals.Create(site.Alerting, page),
        };
        var sample = _times.Add(age.TotalSeconds, _evaluator.Rules.MaxLookbackSeconds);
        _evaluator.Evaluate(analysis, sample, now);
        if (sample % 30 == 0)
        {
            _evaluator.Prune();
        }
        var at = _evaluator.CreateInstant(sample, now);
        var alerts =
            from alert in _evaluator.Active
            let message = AlertDispatcher.CreateMessage(
                alert,
                _evaluator,
                at,
                now,
                AlertDispatcher.Expiry,
                site.Alerting
            )
            where message is not null
            select (alert.Rule, Message: MarkAsRehearsal(message));
        return [.. alerts.DistinctBy(alert => alert.Message.Key)];
    }

    /// <summary>Adds the label rehearsal="true", so that receivers can distinguish the alert from a real
    /// incident.</summary>
    private static AlertMessage MarkAsRehearsal(AlertMessage message)
    {
        var labels = message.Labels.ToImmutableSortedDictionary(StringComparer.Ordinal).SetItem("rehearsal", "true");
        return new(
            [.. labels],
            message.Annotations,
            message.StartsAt,
            message.EndsAt,
            message.Resolved,
            message.GeneratorUrl
        );
    }
}
