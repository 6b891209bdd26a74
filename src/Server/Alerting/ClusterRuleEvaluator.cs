using ClustermgrExporter.Alerting.PromQl;

namespace ClustermgrExporter.Alerting;

/// <summary>The alerts of one cluster, or of the exporter itself, evaluated from its samples over time.</summary>
internal sealed class ClusterRuleEvaluator
{
    /// <summary>Labels that every alert has, or that name no subject.</summary>
    private static readonly ImmutableArray<string> CommonLabels =
    [
        "alertname",
        "cluster",
        "condition",
        "exported_cluster",
        "severity",
    ];

    /// <summary>Of a series that no active alert needs, more are not saved: an index of the log changes all the time.
    /// </summary>
    private const int MaxPastRuns = 100;

    /// <summary>For how long one look is taken to have been so.</summary>
    private const double OneOffCheckSeconds = 40;

    /// <summary>By then the rules know all that was there at the start, in seconds.</summary>
    private const double FirstEvaluation = 15;

    /// <summary>When the rules were first evaluated, in steady seconds.</summary>
    private double? _began;

    /// <summary>Names of members by node id.</summary>
    private readonly Dictionary<string, string> _nodes = new(StringComparer.Ordinal);
    private AlertRules _readers;
    private RuleEvaluator _evaluator;

    /// <param name="exporter">The exporter's own instance, whose series can be read here too; null if this is that
    /// instance.</param>
    /// <param name="readers">All rules that read the series of this instance; null for <paramref
    /// name="rules"/>.</param>
    public ClusterRuleEvaluator(
        AlertRules rules,
        SampleTimes times,
        ClusterRuleEvaluator? exporter,
        AlertRules? readers = null
    )
    {
        Rules = rules;
        _readers = readers ?? rules;
        Store = new(times, exporter?.Store);
        _evaluator = new(rules, Store);
    }

    public SeriesStore Store { get; }

    /// <summary>What texts may name besides the alert.</summary>
    public AlertSite Site { get; set; } = AlertSite.None;

    public AlertRules Rules { get; private set; }

    public IReadOnlyCollection<ActiveAlert> Active => _evaluator.Active;

    public IReadOnlyDictionary<string, string> Failures => _evaluator.Failures;

    /// <summary>Whether a shipped alert cannot be evaluated, so that an incident may go unnoticed.</summary>
    public bool IsImpaired =>
        Rules.Failure.Length > 0
        || (
            Failures.Count > 0
            && Rules
                .All.Where(rule => DirectRules.IsShippedAlert(rule.Name))
                .SelectMany(rule => Rules.GetChain(rule))
                .Any(rule => Failures.ContainsKey(rule.Name))
        );

    /// <summary>Replaces the rules; samples stay, and alerts whose rule is still there.</summary>
    public void UseRules(AlertRules rules, AlertRules? readers = null)
    {
        var active = _evaluator.Active;
        Rules = rules;
        _readers = readers ?? rules;
        _evaluator = new(rules, Store);
        _evaluator.TakeOver(active);
    }

    /// <summary>Evaluates the rules from one poll, as if it had been so for a while: a rule may ask for half a minute.
    /// Those that compare with another state do not hold.</summary>
    /// <param name="all">Of a file.</param>
    public static AlertList EvaluateOnce(AlertRules all, ClusterAnalysis analysis)
    {
        var rules = DirectRules.SelectClusterRules(all);
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        var wall = analysis.Snapshot.WallClockAt;
        // Beside one member the first look would be told without its reason.
        if (!analysis.Snapshot.Settings.Sidecar)
        {
            evaluator.Evaluate(analysis, times.Add(0, rules.MaxLookbackSeconds), wall.AddSeconds(-OneOffCheckSeconds));
        }
        var alerts = evaluator.Evaluate(analysis, times.Add(OneOffCheckSeconds, rules.MaxLookbackSeconds), wall);
        // For how long a rule has held is unknown: only one that must hold for long is said to fire later.
        return alerts with
        {
            IsOneOffCheck = true,
            Alerts =
            [
                .. alerts.Alerts.Select(alert =>
                    alert with
                    {
                        Since = wall,
                        MayBeOlder = true,
                        FiresAt = alert.FiresAt - alert.Since is { } wait && wait > Alert.Outlook ? wall + wait : null,
                    }
                ),
            ],
        };
    }

    public Instant CreateInstant(int sample, DateTimeOffset wall) =>
        new(Store, sample, wall.ToUnixTimeMilliseconds() / 1000.0);

    public void AddSamples(ClusterAnalysis analysis, int sample)
    {
        foreach (var member in analysis.Snapshot.Members.Where(member => member.NodeId is not null))
        {
            _nodes[member.NodeId!.Value.ToString(CultureInfo.InvariantCulture)] = member.Name;
        }
        var samples = new LineWriter(
            analysis.Snapshot.Cluster,
            (metric, labels, value) => Add(metric, labels, sample, value)
        );
        foreach (var family in Catalogue.Cluster)
        {
            if (Rules.UsesMetric(family.Family.Name))
            {
                // A fault costs one family, as on the page, which reports it.
                samples.Render(family, analysis, static (_, _) => { });
            }
        }
    }

    /// <summary>Adds the current samples of the exporter itself.</summary>
    /// <param name="reading">With the URL to which links in alerts lead.</param>
    public void AddSamples(ExporterReading reading, int sample)
    {
        var samples = new LineWriter(null, (metric, labels, value) => Add(metric, labels, sample, value));
        foreach (var row in ExporterSeries.Rows)
        {
            if (_readers.UsesMetric(row.Family.Name))
            {
                samples.Render(row, reading);
            }
        }
    }

    public void Evaluate(Instant at, bool isComplete)
    {
        _began ??= at.SteadySeconds;
        _evaluator.Evaluate(at, isComplete);
    }

    /// <summary>Evaluates the rules at an instant, and returns the alerts with their texts. Whoever shows or sends
    /// alerts asks here: serve, status and rehearse.</summary>
    /// <param name="sample">Number of the instant.</param>
    /// <param name="isComplete">False until everything was read once.</param>
    public AlertList Evaluate(ClusterAnalysis analysis, int sample, DateTimeOffset wall, bool isComplete = true)
    {
        AddSamples(analysis, sample);
        var at = CreateInstant(sample, wall);
        Evaluate(at, isComplete);
        return GetResult(Active, at, wall);
    }

    /// <summary>What the rules say now of a cluster that was evaluated before. It changes no alert, and keeps no
    /// sample.</summary>
    /// <param name="sample">A new sample, which the caller removes.</param>
    public AlertList Preview(ClusterAnalysis analysis, int sample, DateTimeOffset wall)
    {
        AddSamples(analysis, sample);
        var at = CreateInstant(sample, wall);
        var result = GetResult(_evaluator.Preview(at), at, wall);
        Store.Remove(sample);
        return result;
    }

    /// <summary>The alerts of a cluster, as its page shows them.</summary>
    public AlertList GetResult(IEnumerable<ActiveAlert> alerts, Instant at, DateTimeOffset wall) =>
        new(
            // A site may have two rules of one name, a ticket and a page: the worse one counts.
            [.. GetAlerts(alerts, at, wall).DistinctBy(alert => (alert.Name, alert.Key))],
            Failures.Select(failure => $"{failure.Key}: {failure.Value}").FirstOrDefault(Rules.Failure)
        );

    /// <summary>Pending and firing, with their texts, worst first.</summary>
    public IEnumerable<Alert> GetAlerts(IEnumerable<ActiveAlert> alerts, Instant at, DateTimeOffset wall) =>
        alerts
            .Where(alert => !DirectRules.IsWatchdog(alert.Rule))
            .OrderByDescending(alert => Rules.GetSeverity(alert.Labels["severity"]))
            .ThenBy(alert => Rules.All.IndexOf(alert.Rule))
            .ThenBy(alert => $"{alert.Labels}", StringComparer.Ordinal)
            .Select(alert => CreateAlert(alert, at, wall));

    /// <summary>Drops samples that no rule looks back at.</summary>
    public void Prune() => Store.Forget(_readers.GetLookbackSeconds, Active.Select(alert => alert.Labels));

    /// <inheritdoc cref="RuleEvaluator.Restore"/>
    public void Restore(IEnumerable<ActiveAlert> alerts) => _evaluator.Restore(alerts);

    /// <summary>Values of recording rules that a restart would lose; only while an alert is active.</summary>
    public IEnumerable<SavedSample> GetSavedSamples() =>
        Active.Count == 0
            ? []
            : Rules.SelfReferencing.SelectMany(metric =>
                Store.Newest(metric).Select(one => new SavedSample(metric, one.Labels.Pairs.ToDictionary(), one.Value))
            );

    /// <summary>Samples that a restart would lose; only while an alert is active. With them the rules go on as if some
    /// scrapes had failed.</summary>
    public IEnumerable<SavedSeries> GetSavedSeries()
    {
        var active = Active
            .Select(alert => (alert.Rule, Condition: alert.Labels["condition"]))
            .Distinct()
            .SelectMany(alert => Rules.GetChain(alert.Rule, alert.Condition))
            .ToHashSet();
        if (active.Count == 0)
        {
            return [];
        }
        var past = active
            .SelectMany(rule => rule.Reads)
            .Where(read => read.NeedsPast)
            .Select(read => read.Metric)
            .ToHashSet(StringComparer.Ordinal);
        return active
            .SelectMany(rule => rule.Metrics)
            .Concat(Rules.LongRead)
            .Distinct()
            .SelectMany(metric =>
                Store
                    .GetPast(metric)
                    .Select(one => new SavedSeries(
                        metric,
                        one.Labels.Pairs.ToDictionary(),
                        [
                            .. (
                                one.Runs.Length <= MaxPastRuns || past.Contains(metric) ? one.Runs : one.Runs[^1..]
                            ).Select(run => (double[])[run.FirstAge, run.LastAge, run.Value]),
                        ]
                    ))
            );
    }

    /// <summary>Restores past samples.</summary>
    /// <param name="end">The instant to which their ages refer, in steady seconds.</param>
    public void RestorePast(SavedSeries saved, double end) =>
        Store.AddPast(
            saved.Metric,
            InternLabels([.. saved.Labels]),
            saved.Runs.Select(run => new PastRun(run[0], run[1], run[2])),
            end
        );

    public void RestoreSample(SavedSample saved, int sample)
    {
        if (Rules.SelfReferencing.Contains(saved.Metric))
        {
            Store.Add(saved.Metric, InternLabels([.. saved.Labels]), sample, saved.Value);
        }
    }

    /// <summary>The label set of labels, for <see cref="Restore"/>.</summary>
    /// <param name="labels">Kept, and sorted.</param>
    public LabelSet InternLabels(KeyValuePair<string, string>[] labels)
    {
        if (Array.Exists(labels, static label => label.Value.Length == 0))
        {
            labels = Array.FindAll(labels, static label => label.Value.Length > 0);
        }
        Array.Sort(labels, static (one, other) => string.CompareOrdinal(one.Key, other.Key));
        return Store.Labels.Intern(labels);
    }

    private void Add(string metric, KeyValuePair<string, string>[] labels, int sample, double value)
    {
        var set = InternLabels(labels);
        if (_readers.UsesSeries(metric, set))
        {
            Store.Add(metric, set, sample, value);
        }
    }

    /// <summary>What an alert is about, as the API has always named it.</summary>
    private string GetSubject(Dictionary<string, string> labels) =>
        labels switch
        {
            _ when labels.TryGetValue("peer", out var peer) => _nodes.GetValueOrDefault(
                peer,
                $"node {peer} ({labels.GetValueOrDefault("host")})"
            ),
            _ when labels.TryGetValue("service", out var service) => $"{service} {labels.GetValueOrDefault("idc")}",
            _ when labels.TryGetValue("member", out var member) && labels.ContainsKey("endpoint") => member,
            _ when labels.TryGetValue("endpoint", out var endpoint) => endpoint == "config" ? "switches" : endpoint,
            // Disks are those of blobnodes unless it says otherwise.
            _ => string.Join(' ', labels.Values.Where(value => value != "blobnode")),
        };

    private Alert CreateAlert(ActiveAlert alert, Instant at, DateTimeOffset wall)
    {
        var subject = alert.Labels.Pairs.Where(label => !CommonLabels.Contains(label.Key)).ToList();
        var since = alert.GetSince(at.SteadySeconds, wall);
        var texts = alert.GetTexts(at, Site);
        return new(
            alert.Rule.ShortName,
            Rules.GetSeverity(alert.Labels["severity"]),
            GetSubject(subject.ToDictionary(label => label.Key, label => label.Value, StringComparer.Ordinal)),
            texts.Sentence
        )
        {
            Summary = texts.Summary,
            SeverityLabel = alert.Labels["severity"],
            Command = texts.Command,
            Member = alert.Labels["member"],
            Kind = alert.Rule.Kind,
            Key = string.Join(' ', subject.Select(label => $"{label.Key}={label.Value}")),
            Labels = alert.Labels.Pairs.ToImmutableSortedDictionary(StringComparer.Ordinal),
            Since = since,
            FiresAt = alert.State == AlertState.Pending ? since + alert.Rule.For : null,
            FiredAt = alert.FiredAt is { } fired ? wall - TimeSpan.FromSeconds(at.SteadySeconds - fired) : null,
            MayBeOlder = alert.ActiveAt >= _began && alert.ActiveAt < _began + FirstEvaluation,
        };
    }
}
