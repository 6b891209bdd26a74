using System.Runtime.InteropServices;

namespace ClustermgrExporter.Alerting.PromQl;

/// <summary>Maps sample indexes to monotonic times in seconds. Series stores share one instance.</summary>
internal sealed class SampleTimes
{
    private readonly List<double> _times = [];
    private int _first;

    /// <summary>The index of the newest sample; -1 if there is none.</summary>
    public int Last => _first + _times.Count - 1;

    /// <param name="seconds">A monotonic time later than all previous ones.</param>
    /// <param name="kept">How many seconds of older sample times must be retained.</param>
    public int Add(double seconds, double kept)
    {
        _times.Add(seconds);
        var old = _times.FindIndex(time => time >= seconds - kept) - 1;
        if (old > 256)
        {
            _times.RemoveRange(0, old);
            _first += old;
        }
        return Last;
    }

    /// <summary>Adds evenly spaced sample times for history that is restored after a restart.</summary>
    /// <param name="end">The monotonic time of the newest restored sample.</param>
    /// <returns>False if sample times already exist, in which case nothing is added.</returns>
    public bool AddHistory(double end, double interval, double seconds)
    {
        if (_times.Count > 0)
        {
            return false;
        }
        for (var i = (int)Math.Ceiling(seconds / interval); i >= 0; i--)
        {
            _times.Add(end - (i * interval));
        }
        return true;
    }

    public void RemoveLast() => _times.RemoveAt(_times.Count - 1);

    public double this[int sample] => _times[Math.Max(0, sample - _first)];

    /// <summary>Returns the index of the newest sample at or before a time, or the first index minus one.</summary>
    public int At(double seconds)
    {
        var found = CollectionsMarshal.AsSpan(_times).BinarySearch(seconds);
        return _first + (found >= 0 ? found : ~found - 1);
    }
}

/// <summary>The samples of one series, run-length encoded.</summary>
internal sealed class TimeSeries(LabelSet labels, List<Run> runs)
{
    public LabelSet Labels => labels;

    public bool IsEmpty => runs.Count == 0;

    /// <summary>Returns the runs between two sample indexes (inclusive), clipped to that range.</summary>
    public List<Run> GetRuns(int first, int last)
    {
        var found = new List<Run>(1); // most series never change
        foreach (var run in runs)
        {
            if (run.Last >= first && run.First <= last)
            {
                found.Add(run with { First = Math.Max(run.First, first), Last = Math.Min(run.Last, last) });
            }
        }
        return found;
    }

    /// <summary>Returns a view of the same samples with a label set from another store, for reading only.</summary>
    public TimeSeries WithLabels(LabelSet others) => new(others, runs);

    public void Add(int sample, double value)
    {
        if (runs is [.., var last] && last.Last >= sample - 1)
        {
            if (last.Last >= sample)
            {
                return;
            }
            if (last.Value.Equals(value))
            {
                runs[^1] = last with { Last = sample };
                return;
            }
        }
        runs.Add(new(sample, sample, value));
    }

    public double? At(int sample) => GetLast(sample, sample);

    /// <summary>Returns the newest value between two sample indexes (inclusive).</summary>
    public double? GetLast(int first, int last)
    {
        for (var i = runs.Count - 1; i >= 0 && runs[i].Last >= first; i--)
        {
            if (runs[i].First <= last)
            {
                return runs[i].Value;
            }
        }
        return null;
    }

    public void Remove(int sample)
    {
        if (runs is not [.., var newest] || newest.Last != sample)
        {
            return;
        }
        runs.RemoveAt(runs.Count - 1);
        if (newest.First < sample)
        {
            runs.Add(newest with { Last = sample - 1 });
        }
    }

    public void Forget(int before) => runs.RemoveAll(run => run.Last < before);
}

/// <summary>Consecutive samples with the same value, from index First to index Last inclusive.</summary>
internal readonly record struct Run(int First, int Last, double Value)
{
    public int Count => Last - First + 1;
}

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
            Series.Add(new(labels, new(1))); // most series never change
            return Series[^1];
        }

        public void Forget(int before)
        {
            Series.ForEach(series => series.Forget(before));
            Series.RemoveAll(series => series.IsEmpty);
        }
    }
}
