namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>A PromQL function of a range vector, such as <c>last_over_time(metric[1m])</c>.</summary>
internal sealed class RangeExpression(string function, Selector selector, double range) : Expression
{
    public static readonly string[] Functions =
    [
        "last_over_time",
        "min_over_time",
        "max_over_time",
        "sum_over_time",
        "avg_over_time",
        "count_over_time",
        "changes",
        "increase",
        "rate",
    ];

    /// <summary>How far rate() and increase() extrapolate, in average sample intervals, as in Prometheus.</summary>
    private const double ExtrapolationLimit = 1.1;

    public string Metric => selector.Metric;

    public double LookbackSeconds => range + selector.OffsetSeconds;

    public bool NeedsHistory => selector.OffsetSeconds > 0 || function != "last_over_time";

    public override IEnumerable<Expression> Parts => [selector];

    public override List<Element> EvaluateVector(Instant at)
    {
        if (at.Store.Find(selector.Metric) is not [_, ..] all)
        {
            return Nothing;
        }
        var times = at.Store.Times;
        var end = at.MonotonicSeconds - selector.OffsetSeconds;
        // The range excludes its start time and includes its end time.
        var first = times.At(end - range) + 1;
        var last = selector.OffsetSeconds == 0 ? at.Sample : times.At(end);
        List<Element>? found = null;
        var isLast = function == "last_over_time";
        foreach (var series in all)
        {
            if (
                selector.Matches(series.Labels.Span)
                && (isLast ? series.GetLast(first, last) : Apply(series.GetRuns(first, last), times, end)) is { } value
            )
            {
                (found ??= []).Add(new(series.Labels, value));
            }
        }
        return found ?? Nothing;
    }

    /// <summary>Applies the range function; returns null if there are too few samples.</summary>
    private double? Apply(List<Run> runs, SampleTimes times, double end) =>
        function switch
        {
            _ when runs.Count == 0 => null,
            "min_over_time" => runs.Select(run => run.Value).Aggregate(double.MinNumber),
            "max_over_time" => runs.Select(run => run.Value).Aggregate(double.MaxNumber),
            "sum_over_time" => runs.Sum(run => run.Value * run.Count),
            "avg_over_time" => runs.Sum(run => run.Value * run.Count) / runs.Sum(run => run.Count),
            "count_over_time" => runs.Sum(run => run.Count),
            "changes" => runs.Zip(runs.Skip(1)).Count(pair => !pair.First.Value.Equals(pair.Second.Value)),
            "increase" => Increase(runs, times, end - range, end),
            _ => Increase(runs, times, end - range, end) / range,
        };

    /// <summary>Computes a counter's increase and extrapolates it to the whole range, as Prometheus does.</summary>
    private static double? Increase(List<Run> runs, SampleTimes times, double start, double end)
    {
        var count = runs.Sum(run => run.Count);
        if (count < 2)
        {
            return null;
        }
        var first = runs[0].Value;
        var increase = runs[^1].Value - first;
        var before = first;
        foreach (var run in runs)
        {
            increase += run.Value < before ? before : 0; // counter reset
            before = run.Value;
        }
        var (began, ended) = (times[runs[0].First], times[runs[^1].Last]);
        var sampled = ended - began;
        var toStart = began - start;
        var toEnd = end - ended;
        var between = sampled / (count - 1);
        toStart = toStart < between * ExtrapolationLimit ? toStart : between / 2;
        toEnd = toEnd < between * ExtrapolationLimit ? toEnd : between / 2;
        if (increase > 0 && first >= 0)
        {
            toStart = Math.Min(toStart, sampled * (first / increase)); // do not extrapolate below zero
        }
        return increase * ((sampled + toStart + toEnd) / sampled);
    }
}
