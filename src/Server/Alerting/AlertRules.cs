using Clustermgr.Analysis;
using ClustermgrExporter.Alerting.PromQl;
using ClustermgrExporter.Alerting.Templates;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Exposition;

namespace ClustermgrExporter.Alerting;

internal sealed record AlertRules
{
    /// <summary>An instant selector needs only the newest sample; this lookback allows for a late sample.</summary>
    private const double MinLookbackSeconds = 60;

    /// <summary>The lookback for metrics that annotation templates query.</summary>
    private const double AnnotationLookbackSeconds = 300;

    private readonly Dictionary<string, double> _lookbackSeconds;
    private readonly Dictionary<string, Selector[]> _selectors;
    private readonly HashSet<string> _annotationMetrics;

    public AlertRules(IEnumerable<Rule> rules)
    {
        All = [.. rules];
        _selectors = All.SelectMany(rule => rule.Expression.All())
            .OfType<Selector>()
            .GroupBy(selector => selector.Metric)
            .ToDictionary(same => same.Key, same => same.OrderBy(selector => selector.Matchers.Length).ToArray());
        _annotationMetrics = [.. All.SelectMany(rule => rule.Annotations).SelectMany(text => text.Value.Metrics)];
        _lookbackSeconds = All.SelectMany(rule => rule.Reads)
            .Select(read => (read.Metric, Seconds: read.LookbackSeconds))
            .Concat(_annotationMetrics.Select(metric => (Metric: metric, Seconds: AnnotationLookbackSeconds)))
            .GroupBy(read => read.Metric)
            .ToDictionary(reads => reads.Key, reads => reads.Max(read => read.Seconds));
        ClusterFamilies = Catalogue.Cluster.RemoveAll(family => !UsesMetric(family.Family.Name));
    }

    public ImmutableArray<Rule> All { get; }

    /// <summary>The metric families of a cluster that these rules read.</summary>
    public ImmutableArray<FamilyRenderer<ClusterAnalysis>> ClusterFamilies { get; }

    public bool IsCompact { get; init; }

    /// <summary>Whether the configuration names no rules file.</summary>
    public bool AreBuiltIn { get; init; }

    public ImmutableArray<string> PageSeverities { get; init; } = ["page"];

    /// <summary>Why built-in alerts of the rules file had to be skipped; empty if none were skipped.</summary>
    public string Failure { get; init; } = "";

    /// <summary>The version of the rules file: the constant in its RulesOutdated alert. Null without that
    /// alert.</summary>
    public double? Version =>
        All.FirstOrDefault(rule => rule.ShortName == "RulesOutdated")
            ?.Expression.All()
            .OfType<NumberExpression>()
            .FirstOrDefault()
            ?.Value;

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
    /// <param name="condition">If not empty, recording rules with a different condition label are skipped.</param>
    public IReadOnlyCollection<Rule> GetChain(Rule rule, string condition = "")
    {
        var chain = new List<Rule> { rule };
        for (var i = 0; i < chain.Count; i++)
        {
            var read = chain[i].Metrics;
            chain.AddRange(
                All.Where(other =>
                        !other.IsAlert
                        && read.Contains(other.Name)
                        && (
                            condition.Length == 0
                            || !other.Labels.Any(label => label.Key == "condition" && label.Value != condition)
                        )
                    )
                    .Except(chain)
                    .ToList()
            );
        }
        return chain;
    }

    public double GetLookbackSeconds(string metric) =>
        _lookbackSeconds.GetValueOrDefault(metric, MinLookbackSeconds) + MinLookbackSeconds;

    public double MaxLookbackSeconds => _lookbackSeconds.Values.DefaultIfEmpty().Max() + MinLookbackSeconds;

    public AlertRules Where(Func<Rule, bool> predicate) =>
        new(All.Where(predicate))
        {
            PageSeverities = PageSeverities,
            Failure = Failure,
            AreBuiltIn = AreBuiltIn,
        };

    public Severity GetSeverity(string severity) => PageSeverities.Contains(severity) ? Severity.Page : Severity.Ticket;

    /// <summary>Finds the rule of an alert that was raised before a restart or a reload of the rules. If several rules
    /// have the alert's name, the labels decide.</summary>
    public Rule? Find(string name, Func<string, string?> label) =>
        All.FirstOrDefault(rule => rule.Matches(name, label))
        ?? All.FirstOrDefault(rule => rule.IsAlert && rule.Name == name);

    /// <exception cref="FormatException">The text is not a rules file, or uses an unsupported feature.</exception>
    public static AlertRules Parse(string text, string name)
    {
        var groups = TrustedYaml.Parse(text, name).Get("groups").Items;
        return new(groups.SelectMany(group => group.Get("rules").Items.Select(rule => ReadNamed(rule, group))));

        Rule ReadNamed(YamlNode rule, YamlNode group)
        {
            try
            {
                return Read(rule, group);
            }
            catch (FormatException e)
            {
                var ruleName = (rule.Find("alert") ?? rule.Find("record"))?.Text;
                throw new FormatException($"{name}:{rule.Line}: {ruleName}: {e.Message}", e);
            }
        }
    }

    /// <summary>Reads one rule. An invalid annotation template only spoils that text, but an invalid label template is
    /// an error, because the alert would be misrouted.</summary>
    /// <param name="group">The rule's group, whose labels are defaults for the rule.</param>
    /// <exception cref="FormatException">The rule is invalid, or uses an unsupported feature.</exception>
    public static Rule Read(YamlNode rule, YamlNode group)
    {
        foreach (var (_, template) in Pairs(rule, "labels").Where(label => Rule.IsTemplate(label.Value)))
        {
            _ = AlertTemplate.Parse(template);
        }
        var isAlert = rule.Find("alert") is not null;
        return new(
            rule.Get(isAlert ? "alert" : "record").Text,
            isAlert,
            PromQlParser.Parse(rule.Get("expr").Text),
            rule.Find("for")?.ToDuration() ?? TimeSpan.Zero,
            rule.Find("keep_firing_for")?.ToDuration() ?? TimeSpan.Zero,
            [.. Pairs(rule, "labels").Concat(Pairs(group, "labels")).DistinctBy(label => label.Key)],
            [
                .. Pairs(rule, "annotations")
                    .Select(pair => KeyValuePair.Create(pair.Key, AlertTemplate.ParseOrReport(pair.Value))),
            ]
        );
    }

    private static IEnumerable<KeyValuePair<string, string>> Pairs(YamlNode rule, string key) =>
        (rule.Find(key)?.Entries ?? []).Select(entry => KeyValuePair.Create(entry.Key.Text, entry.Value.Text));
}
