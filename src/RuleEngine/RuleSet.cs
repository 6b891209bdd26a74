using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.RuleEngine;

/// <summary>Rules in the order of their evaluation, and the series and samples that they need.</summary>
internal record RuleSet
{
    /// <summary>An instant selector needs only the newest sample; this lookback allows for a late sample.</summary>
    private const double MinLookbackSeconds = 60;

    /// <summary>The lookback for metrics that annotation templates query.</summary>
    private const double AnnotationLookbackSeconds = 300;

    private readonly Dictionary<string, double> _lookbackSeconds;
    private readonly Dictionary<string, Selector[]> _selectors;
    private readonly HashSet<string> _annotationMetrics;

    public RuleSet(IEnumerable<Rule> rules)
    {
        All = [.. rules];
        _selectors = All.SelectMany(rule => rule.Expression.All())
            .OfType<Selector>()
            .GroupBy(selector => selector.Metric)
            .ToDictionary(same => same.Key, same => same.OrderBy(selector => selector.Matchers.Length).ToArray());
        _annotationMetrics = [.. All.SelectMany(rule => rule.Annotations).SelectMany(text => text.Value.Metrics)];
        DailyMetrics =
        [
            .. All.SelectMany(rule => rule.Reads)
                .Where(read => read.NeedsHistory && read.LookbackSeconds >= TimeSpan.SecondsPerDay)
                .Select(read => read.Metric)
                .Where(metric => All.Any(rule => rule.Name == metric))
                .Distinct(),
        ];
        _lookbackSeconds = All.SelectMany(rule => rule.Reads)
            .Select(read => (read.Metric, Seconds: read.LookbackSeconds))
            .Concat(_annotationMetrics.Select(metric => (Metric: metric, Seconds: AnnotationLookbackSeconds)))
            .GroupBy(read => read.Metric)
            .ToDictionary(reads => reads.Key, reads => reads.Max(read => read.Seconds));
    }

    public ImmutableArray<Rule> All { get; }

    /// <summary>The recorded metrics of which some rule needs a day of samples, or more.</summary>
    public ImmutableArray<string> DailyMetrics { get; }

    /// <summary>The names of recording rules that read their own previous value, and thus carry state.</summary>
    public IEnumerable<string> SelfReferencing =>
        All.Where(rule => !rule.IsAlert && rule.Metrics.Contains(rule.Name)).Select(rule => rule.Name);

    public bool UsesMetric(string metric) => _lookbackSeconds.ContainsKey(metric);

    public bool UsesSeries(string metric, ReadOnlySpan<KeyValuePair<string, string>> labels)
    {
        foreach (var selector in _selectors.TryGetValue(metric, out var selectors) ? selectors : [])
        {
            if (selector.Matches(labels))
            {
                return true;
            }
        }
        return _annotationMetrics.Contains(metric);
    }

    /// <summary>The metrics that some rule reads with a lookback of more than five minutes.</summary>
    public IEnumerable<string> LongLookbackMetrics =>
        _lookbackSeconds.Where(lookback => lookback.Value > AnnotationLookbackSeconds).Select(lookback => lookback.Key);

    /// <summary>Returns a rule and all recording rules that it depends on, directly or indirectly.</summary>
    public IReadOnlyCollection<Rule> GetChain(Rule rule)
    {
        var chain = new List<Rule> { rule };
        for (var i = 0; i < chain.Count; i++)
        {
            var read = chain[i].Metrics;
            chain.AddRange(All.Where(other => !other.IsAlert && read.Contains(other.Name)).Except(chain).ToList());
        }
        return chain;
    }

    public double GetLookbackSeconds(string metric) =>
        _lookbackSeconds.GetValueOrDefault(metric, MinLookbackSeconds) + MinLookbackSeconds;

    public double MaxLookbackSeconds => _lookbackSeconds.Values.DefaultIfEmpty().Max() + MinLookbackSeconds;

    /// <summary>Finds the rule of an alert that was raised before a restart or a reload of the rules. If several rules
    /// have the alert's name, the labels decide.</summary>
    public Rule? Find(string name, Func<string, string?> label) =>
        All.FirstOrDefault(rule => rule.Matches(name, label))
        ?? All.FirstOrDefault(rule => rule.IsAlert && rule.Name == name);
}
