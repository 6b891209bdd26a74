namespace ClustermgrExporter.Alerting.PromQl;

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
