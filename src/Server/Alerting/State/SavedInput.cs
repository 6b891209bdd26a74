using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting.State;

/// <summary>Selects the samples that the rules of active alerts need after a restart.</summary>
internal static class SavedInput
{
    /// <summary>A series with more value changes than this, such as a raft index, is saved with its latest value only,
    /// unless an active alert needs its history.</summary>
    private const int MaxPastRuns = 100;

    extension(ClusterRuleEvaluator evaluator)
    {
        /// <summary>Returns the values of stateful recording rules for the state file; empty if no alert is
        /// active.</summary>
        public IEnumerable<SavedSample> GetSavedSamples()
        {
            if (evaluator.Active.Count == 0)
            {
                yield break;
            }
            foreach (var metric in evaluator.Rules.SelfReferencing)
            {
                foreach (var series in evaluator.Store.Find(metric))
                {
                    if (series.At(evaluator.Store.Times.Last) is { } value && double.IsFinite(value))
                    {
                        yield return new(metric, series.Labels.Pairs.ToDictionary(), value);
                    }
                }
            }
        }

        /// <summary>Returns the sample history for the state file: that of the forecasts, and more if an alert is
        /// active. With this history, a restart looks to the rules like a few failed scrapes.</summary>
        public IEnumerable<SavedSeries> GetSavedSeries()
        {
            var rules = FindRulesOfActiveAlerts(evaluator);
            var withHistory = rules
                .SelectMany(rule => rule.Reads)
                .Where(read => read.NeedsHistory)
                .Select(read => read.Metric)
                .Concat(evaluator.Rules.DailyMetrics)
                .ToHashSet();
            var recent = rules.Count == 0 ? [] : evaluator.Rules.LongLookbackMetrics;
            foreach (var metric in rules.SelectMany(rule => rule.Metrics).Union(recent).Union(withHistory))
            {
                foreach (var series in evaluator.Store.Find(metric))
                {
                    var saved = SavedSeries.Create(metric, series, evaluator.Store.Times);
                    yield return saved.Runs.Length <= MaxPastRuns || withHistory.Contains(metric)
                        ? saved
                        : saved.Latest();
                }
            }
        }

        public void RestoreSample(SavedSample saved, int sample)
        {
            if (evaluator.Rules.SelfReferencing.Contains(saved.Metric))
            {
                evaluator.Store.Add(saved.Metric, evaluator.InternLabels([.. saved.Labels]), sample, saved.Value);
            }
        }
    }

    /// <summary>Returns the rules of the pending and firing alerts, and the recording rules that they read.</summary>
    private static HashSet<Rule> FindRulesOfActiveAlerts(ClusterRuleEvaluator evaluator) =>
        [.. evaluator.Active.Select(alert => alert.Rule).Distinct().SelectMany(evaluator.Rules.GetChain)];
}
