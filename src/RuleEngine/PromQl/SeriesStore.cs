using System.Runtime.InteropServices;

namespace ClustermgrExporter.RuleEngine.PromQl;

/// <param name="others">A fallback store for unknown metrics; it holds the exporter's own series.</param>
/// <param name="labels">A label table to share with another store; null to create a new table.</param>
internal sealed class SeriesStore(SampleTimes times, SeriesStore? others = null, LabelTable? labels = null)
{
    private static readonly List<TimeSeries> NoSeries = [];

    private readonly Dictionary<string, Metric> _metrics = new(StringComparer.Ordinal);

    private readonly Dictionary<string, int> _evaluated = new(StringComparer.Ordinal);

    public LabelTable Labels { get; } = labels ?? new();

    public SampleTimes Times => times;

    public List<TimeSeries> Find(string metric) =>
        _metrics.TryGetValue(metric, out var known) ? known.Series
        : others?.Find(metric) is [_, ..] foreign
            ? foreign.ConvertAll(series => series.WithLabels(Labels.Intern([.. series.Labels.Pairs])))
        : NoSeries;

    public void SetEvaluated(string rule, int sample) => _evaluated[rule] = sample;

    /// <summary>Returns the sample index at which to read a rule's output. If the rule has not run yet in this round,
    /// that is the index of its previous evaluation. For ordinary metrics, returns <paramref name="sample"/>.</summary>
    public int GetNewest(string rule, int sample) =>
        _evaluated.TryGetValue(rule, out var last) ? Math.Min(last, sample) : sample;

    public void Add(string name, LabelSet labels, int sample, double value)
    {
        var metric = CollectionsMarshal.GetValueRefOrAddDefault(_metrics, name, out _) ??= new();
        metric.GetOrAddSeries(labels).Add(sample, value);
    }

    public void Remove(int sample)
    {
        foreach (var (rule, last) in _evaluated)
        {
            _evaluated[rule] = Math.Min(last, sample - 1);
        }
        foreach (var series in _metrics.Values.SelectMany(metric => metric.Series))
        {
            series.Remove(sample);
        }
    }

    /// <summary>Drops samples that are older than their metric's lookback, and series that become empty.</summary>
    /// <param name="used">Label sets to keep even if no series has them.</param>
    public void Forget(Func<string, double> lookback, IEnumerable<LabelSet> used)
    {
        foreach (var (name, metric) in _metrics)
        {
            metric.Forget(times.At(times[times.Last] - lookback(name)));
        }
        Labels.RetainOnly(
            _metrics.Values.SelectMany(metric => metric.Series).Select(series => series.Labels).Concat(used)
        );
    }

    private sealed class Metric
    {
        private int _next;

        public List<TimeSeries> Series { get; } = new(1);

        /// <summary>Series arrive in nearly the same order each time, so the search resumes after the last
        /// match.</summary>
        public TimeSeries GetOrAddSeries(LabelSet labels)
        {
            for (var i = 0; i < Series.Count; i++)
            {
                var series = Series[_next % Series.Count];
                _next = (_next + 1) % Series.Count;
                if (ReferenceEquals(series.Labels, labels))
                {
                    return series;
                }
            }
            Series.Add(new(labels));
            return Series[^1];
        }

        public void Forget(int before)
        {
            Series.ForEach(series => series.Forget(before));
            Series.RemoveAll(series => series.IsEmpty);
        }
    }
}
