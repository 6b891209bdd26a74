using ClustermgrExporter.Alerting.PromQl;
using ClustermgrExporter.Alerting.Templates;

namespace ClustermgrExporter.Alerting;

/// <summary>A recording or alerting rule, as in Prometheus.</summary>
/// <param name="Name">Name of the series, or of the alert with its prefix.</param>
/// <param name="For">How long it must hold before it fires.</param>
/// <param name="KeepFiringFor">How long it keeps firing after its expression no longer holds.</param>
internal sealed record Rule(
    string Name,
    bool IsAlert,
    Expression Expression,
    TimeSpan For,
    TimeSpan KeepFiringFor,
    ImmutableArray<KeyValuePair<string, string>> Labels,
    ImmutableArray<KeyValuePair<string, AlertTemplate>> Annotations
)
{
    /// <summary>The name without the prefix that all shipped alerts have.</summary>
    public string ShortName =>
        Name.StartsWith(DirectRules.Prefix, StringComparison.Ordinal) ? Name[DirectRules.Prefix.Length..] : Name;

    /// <summary>Null unless the alert has the name of a condition.</summary>
    public ConditionKind? Kind { get; } =
        ConditionKind.Find(LabelNames.ToSnakeCase(Name.Replace(DirectRules.Prefix, "", StringComparison.Ordinal)));

    /// <summary>page, ticket or none; "" for a recording rule. A template as it is written: see the label of the
    /// alert.</summary>
    public string Severity => Labels.FirstOrDefault(label => label.Key == "severity").Value ?? "";

    /// <summary>Those of its labels that are templates.</summary>
    public ImmutableArray<KeyValuePair<string, AlertTemplate>> LabelTemplates { get; } =
    [
        .. Labels
            .Where(label => IsTemplate(label.Value))
            .Select(label => KeyValuePair.Create(label.Key, AlertTemplate.ParseOrReport(label.Value))),
    ];

    /// <summary>Whether an alert may be of this rule, and not of another one of the same name.</summary>
    public bool Fits(string name, Func<string, string?> label) =>
        IsAlert && Name == name && Labels.All(mine => IsTemplate(mine.Value) || (label(mine.Key) ?? "") == mine.Value);

    public static bool IsTemplate(string value) => value.Contains("{{", StringComparison.Ordinal);

    /// <summary>What it reads, how far back in seconds, and whether it needs more than the newest sample.</summary>
    public ImmutableArray<(string Metric, double LookbackSeconds, bool NeedsPast)> Reads { get; } =
    [
        .. Expression
            .All()
            .SelectMany<Expression, (string, double, bool)>(part =>
                part switch
                {
                    RangeExpression range => [(range.Metric, range.LookbackSeconds, range.NeedsPast)],
                    Selector selector => [(selector.Metric, selector.OffsetSeconds, selector.OffsetSeconds > 0)],
                    _ => [],
                }
            ),
    ];

    public double LookbackSeconds => Reads.Select(read => read.LookbackSeconds).DefaultIfEmpty().Max();

    public ImmutableArray<string> Metrics { get; } =
    [.. Expression.All().OfType<Selector>().Select(selector => selector.Metric).Distinct()];
}

internal sealed class AlertRules
{
    /// <summary>Shortest lookback in seconds: an instant selector needs only the newest sample, with room for a late
    /// one.</summary>
    private const double MinLookbackSeconds = 60;

    /// <summary>Lookback in seconds for metrics that annotations query.</summary>
    private const double AnnotationLookbackSeconds = 300;

    private readonly Dictionary<string, double> _lookbackSeconds;
    private readonly ILookup<string, Selector> _selectors;
    private readonly HashSet<string> _annotationMetrics;

    private AlertRules(ImmutableArray<Rule> all, ImmutableArray<string> pageSeverities)
    {
        All = all;
        PageSeverities = pageSeverities;
        _selectors = all.SelectMany(rule => rule.Expression.All())
            .OfType<Selector>()
            .ToLookup(selector => selector.Metric);
        _annotationMetrics = [.. all.SelectMany(rule => rule.Annotations).SelectMany(text => text.Value.Metrics)];
        _lookbackSeconds = all.SelectMany(rule => rule.Reads)
            .Select(read => (read.Metric, Seconds: read.LookbackSeconds))
            .Concat(_annotationMetrics.Select(metric => (Metric: metric, Seconds: AnnotationLookbackSeconds)))
            .GroupBy(read => read.Metric)
            .ToDictionary(reads => reads.Key, reads => reads.Max(read => read.Seconds));
    }

    public ImmutableArray<Rule> All { get; }

    private ImmutableArray<string> PageSeverities { get; }

    /// <summary>Why shipped alerts of the file are missing here; "" if none are.</summary>
    public string Failure { get; private init; } = "";

    /// <summary>Version of the file: the number with which its alert RulesOutdated compares that of the exporter. Null
    /// without that alert.</summary>
    public double? Version =>
        All.FirstOrDefault(rule => rule.ShortName == "RulesOutdated")
            ?.Expression.All()
            .OfType<NumberExpression>()
            .FirstOrDefault()
            ?.Value;

    /// <summary>Recording rules that read their own previous values, which nothing else knows.</summary>
    public IEnumerable<string> SelfReferencing =>
        All.Where(rule => !rule.IsAlert && rule.Metrics.Contains(rule.Name)).Select(rule => rule.Name);

    public bool UsesMetric(string metric) => _lookbackSeconds.ContainsKey(metric);

    /// <summary>Whether any rule reads a series of it with these labels.</summary>
    public bool UsesSeries(string metric, LabelSet labels) =>
        _annotationMetrics.Contains(metric) || _selectors[metric].Any(selector => selector.Matches(labels));

    /// <summary>Metrics at which a rule looks back for longer than a few failed scrapes.</summary>
    public IEnumerable<string> LongRead =>
        _lookbackSeconds.Where(one => one.Value > AnnotationLookbackSeconds).Select(one => one.Key);

    /// <summary>A rule, and the recording rules that it depends on.</summary>
    /// <param name="condition">The label of its alert: recording rules of other conditions are left out.</param>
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
        new([.. All.Where(predicate)], PageSeverities) { Failure = Failure };

    public AlertRules WithFailure(string failure) => new(All, PageSeverities) { Failure = failure };

    /// <param name="severities">Values of the label severity that wake somebody.</param>
    public AlertRules WithPageSeverities(ImmutableArray<string> severities) =>
        new(All, severities) { Failure = Failure };

    /// <param name="severity">The label of an alert.</param>
    public Severity GetSeverity(string severity) => PageSeverities.Contains(severity) ? Severity.Page : Severity.Ticket;

    /// <summary>The rule of an alert from before a restart or a change of the rules. Several may have its name; then
    /// the labels tell.</summary>
    public Rule? Find(string name, Func<string, string?> label) =>
        All.FirstOrDefault(rule => rule.Fits(name, label))
        ?? All.FirstOrDefault(rule => rule.IsAlert && rule.Name == name);

    public static AlertRules Create(IEnumerable<Rule> rules) => new([.. rules], ["page"]);

    /// <exception cref="FormatException">It is not a file of rules, or uses something that is not supported; the
    /// message says what.</exception>
    public static AlertRules Parse(string text, string name)
    {
        var root = ShippedYaml.Parse(text, name);
        return Create(
            root.Get("groups")
                .Items.SelectMany(group => group.Get("rules").Items.Select(rule => ReadNamed(rule, group)))
        );

        Rule ReadNamed(YamlNode rule, YamlNode group)
        {
            try
            {
                return Read(rule, group);
            }
            catch (FormatException e)
            {
                var called = (rule.Find("alert") ?? rule.Find("record"))?.Text;
                throw new FormatException($"{name}:{rule.Line}: {called}: {e.Message}", e);
            }
        }
    }

    /// <param name="group">Its labels are those of each rule that does not have its own.</param>
    /// <exception cref="FormatException">It is no rule, or uses something that is not supported. In an annotation that
    /// costs only the text; a wrong label would take another route.</exception>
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
