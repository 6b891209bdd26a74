namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>A PromQL instant selector, such as <c>metric{label="value"} offset 1h</c>.</summary>
internal sealed class Selector(string metric, ImmutableArray<Matcher> matchers, double offset) : Expression
{
    /// <summary>The lookback of an instant selector, as in Prometheus.</summary>
    private const double StalenessSeconds = 300;

    public string Metric => metric;

    public override bool Keeps(ImmutableArray<string> labels) => true;

    public ImmutableArray<Matcher> Matchers => matchers;

    public double OffsetSeconds => offset;

    public Selector WithOffset(double seconds) => new(metric, matchers, seconds);

    public bool Matches(ReadOnlySpan<KeyValuePair<string, string>> labels)
    {
        foreach (var matcher in matchers)
        {
            if (!matcher.Matches(LabelSet.Find(labels, matcher.Label)))
            {
                return false;
            }
        }
        return true;
    }

    public override List<Element> EvaluateVector(Instant at)
    {
        var sample = offset == 0 ? at.Sample : at.Store.Times.At(at.MonotonicSeconds - offset);
        List<Element>? found = null;
        if (sample < 0 || at.Store.Times[sample] <= at.MonotonicSeconds - offset - StalenessSeconds)
        {
            return Nothing; // no sample within the lookback
        }
        var newest = metric == RuleEvaluator.Alerts ? (int?)null : at.Store.GetNewest(metric, sample);
        foreach (var series in at.Store.Find(metric))
        {
            if (
                Matches(series.Labels.Span)
                && series.At(newest ?? at.Store.GetNewest(series.Labels["alertname"], sample)) is { } value
            )
            {
                (found ??= []).Add(new(series.Labels, value));
            }
        }
        return found ?? Nothing;
    }
}
