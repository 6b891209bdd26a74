namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>The samples of one series, run-length encoded.</summary>
internal sealed class TimeSeries(LabelSet labels)
{
    private static readonly Run NoRun = new(0, int.MinValue, 0);

    // Most series never change, and need no list. A cluster has over 200 series.
    private Run _newest = NoRun;
    private List<Run>? _older;

    public LabelSet Labels => labels;

    public bool IsEmpty => _newest.Last == NoRun.Last;

    /// <summary>Returns the runs between two sample indexes (inclusive), clipped to that range.</summary>
    public List<Run> GetRuns(int first, int last)
    {
        var found = new List<Run>(1);
        for (var i = 0; i < _older?.Count; i++)
        {
            AddClipped(_older[i]);
        }
        AddClipped(_newest);
        return found;

        void AddClipped(Run run)
        {
            if (run.Last >= first && run.First <= last)
            {
                found.Add(run with { First = Math.Max(run.First, first), Last = Math.Min(run.Last, last) });
            }
        }
    }

    /// <summary>Returns a view of the current samples with a label set from another store, for reading only.</summary>
    public TimeSeries WithLabels(LabelSet others) => new(others) { _newest = _newest, _older = _older };

    public void Add(int sample, double value)
    {
        if (_newest.Last >= sample)
        {
            return;
        }
        if (_newest.Last == sample - 1 && _newest.Value.Equals(value))
        {
            _newest = _newest with { Last = sample };
            return;
        }
        if (!IsEmpty)
        {
            (_older ??= new(1)).Add(_newest);
        }
        _newest = new(sample, sample, value);
    }

    public double? At(int sample) => GetLast(sample, sample);

    /// <summary>Returns the newest value between two sample indexes (inclusive).</summary>
    public double? GetLast(int first, int last)
    {
        var (run, older) = (_newest, _older?.Count ?? 0);
        while (run.First > last && older > 0)
        {
            run = _older![--older];
        }
        return run.First <= last && run.Last >= first ? run.Value : null;
    }

    public void Remove(int sample)
    {
        if (_newest.Last != sample)
        {
            return;
        }
        if (_newest.First < sample)
        {
            _newest = _newest with { Last = sample - 1 };
        }
        else if (_older is [.., var previous])
        {
            _newest = previous;
            _older.RemoveAt(_older.Count - 1);
        }
        else
        {
            _newest = NoRun;
        }
    }

    public void Forget(int before)
    {
        _older?.RemoveAll(run => run.Last < before);
        _older = _older is [] ? null : _older;
        _newest = _newest.Last < before ? NoRun : _newest;
    }
}
