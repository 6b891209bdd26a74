using Clustermgr.Analysis;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Evaluation;

/// <summary>Finds the alerts of a cluster that was polled only once.</summary>
internal static class OneOffCheck
{
    /// <summary>A one-off check assumes that the polled state has lasted this long.</summary>
    private const double AssumedSeconds = 125;

    /// <summary>Evaluates the rules on a single poll, as if the polled state had lasted over two minutes, which
    /// some rules need. Rules that detect a change over time cannot match.</summary>
    /// <param name="all">All rules of the rules file.</param>
    public static AlertList Evaluate(AlertRules all, ClusterAnalysis analysis)
    {
        var rules = BuiltInRules.SelectClusterRules(all);
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        var wall = analysis.Snapshot.WallClockAt;
        // A sidecar gets no earlier sample: with only one member polled, that evaluation would raise alerts without
        // their cause.
        if (analysis.Snapshot.Settings.Role is not LoneSidecar)
        {
            evaluator.Evaluate(analysis, times.Add(0, rules.MaxLookbackSeconds), wall.AddSeconds(-AssumedSeconds));
        }
        var alerts = evaluator.Evaluate(analysis, times.Add(AssumedSeconds, rules.MaxLookbackSeconds), wall);
        // One poll cannot show how long an alert has been pending. Only alerts with a `for` of more than an hour are
        // reported as pending; the others count as firing.
        return alerts with
        {
            IsOneOffCheck = true,
            Alerts =
            [
                .. alerts.Alerts.Select(alert =>
                    alert with
                    {
                        Since = wall,
                        MayBeOlder = true,
                        FiresAt = alert.FiresAt - alert.Since is { } wait && wait > Alert.Outlook ? wall + wait : null,
                    }
                ),
            ],
        };
    }
}
