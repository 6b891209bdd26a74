using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Alerting.State;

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
            .Select(run => new[] { Math.Round(now - times[run.First]), Math.Round(now - times[run.Last]), run.Value });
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
