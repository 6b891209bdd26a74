using ClustermgrExporter.Alerting.Evaluation;

namespace ClustermgrExporter.Alerting.State;

/// <summary>Selects the samples that the rules of active alerts need after a restart.</summary>
internal static class SavedInput
{
    /// <summary>A series with more value changes than this, such as a raft index, is saved with its latest value only,
    /// unless an active alert needs its history.</summary>
    private const int MaxPastRuns = 100;

    /// <summary>Returns the values of stateful recording rules for the state file; empty if no alert is
    /// active.</summary>
    public static IEnumerable<SavedSample> GetSavedSamples(this ClusterRuleEvaluator evaluator) =>
        from metric in evaluator.Active.Count == 0 ? [] : evaluator.Rules.SelfReferencing
        from series in evaluator.Store.Find(metric)
        let value = series.At(evaluator.Store.Times.Last)
        where value is not null && double.IsFinite(value.Value)
        select new SavedSample(metric, series.Labels.Pairs.ToDictionary(), value.Value);

    /// <summary>Returns the sample history for the state file; empty if no alert is active. With this history, a
    /// restart looks to the rules like a few failed scrapes.</summary>
    public static IEnumerable<SavedSeries> GetSavedSeries(this ClusterRuleEvaluator evaluator)
    {
        var active = evaluator
            .Active.Select(alert => (alert.Rule, Condition: alert.Labels["condition"]))
            .Distinct()
            .SelectMany(alert =>
                evaluator.Rules.GetChain(
                    alert.Rule,
                    other =>
                        alert.Condition.Length == 0
                        || other.Labels.All(label => label.Key != "condition" || label.Value == alert.Condition)
                )
            )
            .ToHashSet();
        if (active.Count == 0)
        {
            return [];
        }
        var past = active
            .SelectMany(rule => rule.Reads)
            .Where(read => read.NeedsHistory)
            .Select(read => read.Metric)
            .ToHashSet(StringComparer.Ordinal);
        return active
            .SelectMany(rule => rule.Metrics)
            .Concat(evaluator.Rules.LongLookbackMetrics)
            .Distinct()
            .SelectMany(metric =>
                evaluator.Store.Find(metric).Select(series => SavedSeries.Create(metric, series, evaluator.Store.Times))
            )
            .Select(saved => saved.Runs.Length <= MaxPastRuns || past.Contains(saved.Metric) ? saved : saved.Latest());
    }

    public static void RestoreSample(this ClusterRuleEvaluator evaluator, SavedSample saved, int sample)
    {
        if (evaluator.Rules.SelfReferencing.Contains(saved.Metric))
        {
            evaluator.Store.Add(saved.Metric, evaluator.InternLabels([.. saved.Labels]), sample, saved.Value);
        }
    }
}
