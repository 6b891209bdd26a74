using Clustermgr.Analysis;
using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;
using ClustermgrExporter.Exposition;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleFiles;
using ClustermgrExporter.SavedState;
using ClustermgrExporter.Telemetry;
using ClustermgrExporter.Verdicts;

namespace ClustermgrExporter.RuleEvaluation;

/// <summary>Stores the samples of one cluster, or of the exporter itself, and evaluates the rules on them.</summary>
/// <param name="exporter">The evaluator of the exporter's own series, which these rules may also read; null when
/// creating that evaluator.</param>
/// <param name="readers">All rules that read this evaluator's series. Default: <paramref name="rules"/>.</param>
internal sealed class ClusterRuleEvaluator(
    AlertRules rules,
    SampleTimes times,
    ClusterRuleEvaluator? exporter,
    AlertRules? readers = null
) : RuleEvaluator(rules, new(times, exporter?.Store))
{
    /// <summary>The evaluation interval of all rules; it equals that of the paging group in the rules file.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>Labels that do not identify the subject of an alert.</summary>
    private static readonly ImmutableArray<string> CommonLabels =
    [
        "alertname",
        "cluster",
        "condition",
        "cubefs_cluster",
        "exported_cluster",
        "page",
        "scope",
        "severity",
    ];

    /// <summary>A series with more value changes than this, such as a raft index, is saved with its latest value only,
    /// unless an active alert needs its history.</summary>
    private const int MaxPastRuns = 100;

    /// <summary>A one-off check assumes that the polled state has lasted this long.</summary>
    private const double OneOffCheckSeconds = 125;

    /// <summary>Alerts that become active within this many seconds of startup may predate the exporter.</summary>
    private const double StartupWindowSeconds = 15;

    private readonly Dictionary<string, string> _memberNames = new(StringComparer.Ordinal);
    private AlertRules _readers = readers ?? rules;

    public new AlertRules Rules => (AlertRules)base.Rules;

    public AlertTemplateGlobals Site { get; set; } = SiteGlobals.Create(null, null);

    /// <summary>Whether a built-in alert cannot be evaluated, so an incident may go unnoticed.</summary>
    public bool IsImpaired =>
        Rules.Failure.Length > 0
        || (
            Failures.Count > 0
            && Rules
                .All.Where(rule => BuiltInRules.IsShippedAlert(rule.Name))
                .SelectMany(rule => Rules.GetChain(rule))
                .Any(rule => Failures.ContainsKey(rule.Name))
        );

    public void UseRules(AlertRules rules, AlertRules? readers = null)
    {
        ReplaceRules(rules);
        _readers = readers ?? rules;
    }

    /// <summary>Evaluates the rules on a single poll, as if the polled state had lasted over two minutes, which
    /// some rules need. Rules that detect a change over time cannot match.</summary>
    /// <param name="all">All rules of the rules file.</param>
    public static AlertList EvaluateOnce(AlertRules all, ClusterAnalysis analysis)
    {
        var rules = BuiltInRules.SelectClusterRules(all);
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        var wall = analysis.Snapshot.WallClockAt;
        // A sidecar gets no earlier sample: with only one member polled, that evaluation would raise alerts without
        // their cause.
        if (!analysis.Snapshot.Settings.Sidecar)
        {
            evaluator.Evaluate(analysis, times.Add(0, rules.MaxLookbackSeconds), wall.AddSeconds(-OneOffCheckSeconds));
        }
        var alerts = evaluator.Evaluate(analysis, times.Add(OneOffCheckSeconds, rules.MaxLookbackSeconds), wall);
        // One poll cannot show how long an alert has been pending. Only alerts with a `for` of more than an hour are
        // reported as pending; the others count as firing.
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
            _memberNames[member.NodeId!.Value.ToString(CultureInfo.InvariantCulture)] = member.Name;
        }
        var samples = new LineWriter(
            analysis.Snapshot.Cluster,
            (metric, labels, value) => Add(metric, labels, sample, value)
        );
        foreach (var family in Rules.ClusterFamilies)
        {
            // Ignore rendering errors: only this metric family is lost, and /metrics reports the same error.
            samples.Render(family, analysis, static (_, _) => { });
        }
        // The compact rules then take the vote, as they do in Prometheus.
        var votes =
            Rules.Profile.Shipped == RuleProfile.Compact ? new SidecarPages(analysis.Snapshot).ClearedByPeers : [];
        foreach (var clear in votes.Distinct())
        {
            Add(
                "clustermgr_page",
                [
                    new("cluster", analysis.Snapshot.Cluster),
                    new("instance", "peers"),
                    new("page", clear.Page),
                    new("subject", clear.Subject),
                    new("host", clear.Host),
                    new("disk_id", clear.DiskId),
                ],
                sample,
                0
            );
        }
    }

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

    /// <summary>Adds the cluster's current samples, evaluates the rules and returns the alerts with their texts. The
    /// commands serve, status and rehearse all use this method.</summary>
    /// <param name="sample">The index of the sample time in <see cref="SampleTimes"/>.</param>
    /// <param name="isComplete">False until every data source of the cluster has been polled once.</param>
    public AlertList Evaluate(ClusterAnalysis analysis, int sample, DateTimeOffset wall, bool isComplete = true)
    {
        AddSamples(analysis, sample);
        var at = CreateInstant(sample, wall);
        Evaluate(at, isComplete);
        return GetResult(Active, at, wall);
    }

    /// <summary>Evaluates the rules without changing any alert state or keeping any sample.</summary>
    /// <param name="sample">The index of a temporary sample time, which the caller removes afterwards.</param>
    public AlertList Preview(ClusterAnalysis analysis, int sample, DateTimeOffset wall)
    {
        AddSamples(analysis, sample);
        var at = CreateInstant(sample, wall);
        var result = GetResult(Preview(at), at, wall);
        Store.Remove(sample);
        return result;
    }

    public AlertList GetResult(IEnumerable<ActiveAlert> alerts, Instant at, DateTimeOffset wall)
    {
        // A custom rules file may define a ticket and a page with the same name; keep the more severe alert.
        var namesakes = GetAlerts(alerts, at, wall).ToLookup(alert => (alert.Name, alert.Key));
        return new(
            [.. namesakes.Select(same => same.First())],
            Failures.Select(failure => $"{failure.Key}: {failure.Value}").FirstOrDefault(Rules.Failure)
        )
        {
            Outranked = [.. namesakes.SelectMany(same => same.Skip(1))],
            Profile = Rules.Profile,
            PagesWithoutFor = Rules.PagesWithoutFor,
        };
    }

    public IEnumerable<Alert> GetAlerts(IEnumerable<ActiveAlert> alerts, Instant at, DateTimeOffset wall) =>
        alerts
            .Where(alert => !alert.Rule.Traits.IsHidden)
            .OrderByDescending(alert => Rules.GetSeverity(alert.Labels["severity"]))
            .ThenBy(alert => Rules.All.IndexOf(alert.Rule, 0, ReferenceEqualityComparer.Instance))
            .ThenBy(alert => alert.Labels.ToString(), StringComparer.Ordinal)
            .Select(alert => CreateAlert(alert, at, wall));

    public ImmutableSortedDictionary<string, string> GetSentLabels(ActiveAlert alert) =>
        Rules.Tickets.Rules.Contains(alert.Rule.Name)
            ? Rules.Tickets.GetLabels(alert, GetSubject(GetSubjectLabels(alert)))
            : alert.SortedLabels;

    public void Prune() => Store.Forget(_readers.GetLookbackSeconds, Active.Select(alert => alert.Labels));

    /// <summary>Returns the values of stateful recording rules for the state file; empty if no alert is
    /// active.</summary>
    public IEnumerable<SavedSample> GetSavedSamples() =>
        from metric in Active.Count == 0 ? [] : Rules.SelfReferencing
        from series in Store.Find(metric)
        let value = series.At(Store.Times.Last)
        where value is not null && double.IsFinite(value.Value)
        select new SavedSample(metric, series.Labels.Pairs.ToDictionary(), value.Value);

    /// <summary>Returns the sample history for the state file; empty if no alert is active. With this history, a
    /// restart looks to the rules like a few failed scrapes.</summary>
    public IEnumerable<SavedSeries> GetSavedSeries()
    {
        var active = Active
            .Select(alert => (alert.Rule, Condition: alert.Labels["condition"]))
            .Distinct()
            .SelectMany(alert =>
                Rules.GetChain(
                    alert.Rule,
                    other =>
                        alert.Condition.Length == 0
                        || other.Labels.All(label => label.Key != "condition" || label.Value == alert.Condition)
                )
            )
            .ToHashSet();
        if (active.Count == 0)
        {
            return [];
        }
        var past = active
            .SelectMany(rule => rule.Reads)
            .Where(read => read.NeedsHistory)
            .Select(read => read.Metric)
            .ToHashSet(StringComparer.Ordinal);
        return active
            .SelectMany(rule => rule.Metrics)
            .Concat(Rules.LongLookbackMetrics)
            .Distinct()
            .SelectMany(metric => Store.Find(metric).Select(series => SavedSeries.Create(metric, series, Store.Times)))
            .Select(saved => saved.Runs.Length <= MaxPastRuns || past.Contains(saved.Metric) ? saved : saved.Latest());
    }

    public void RestoreSample(SavedSample saved, int sample)
    {
        if (Rules.SelfReferencing.Contains(saved.Metric))
        {
            Store.Add(saved.Metric, InternLabels([.. saved.Labels]), sample, saved.Value);
        }
    }

    /// <summary>Returns the shared label set for these labels, ignoring those with empty values.</summary>
    /// <param name="labels">Overwritten, to save an allocation for each sample.</param>
    public LabelSet InternLabels(Span<KeyValuePair<string, string>> labels)
    {
        var count = 0;
        foreach (var label in labels)
        {
            if (label.Value.Length > 0)
            {
                labels[count++] = label;
            }
        }
        labels[..count].Sort(static (x, y) => string.CompareOrdinal(x.Key, y.Key));
        return Store.Labels.Intern(labels[..count]);
    }

    /// <summary>The alerts in the first format of the state file had no label condition.</summary>
    protected override LabelSet GetFormerLabels(LabelSet labels) => labels.With("condition", "");

    private void Add(string metric, Span<KeyValuePair<string, string>> labels, int sample, double value)
    {
        if (_readers.UsesSeries(metric, labels))
        {
            Store.Add(metric, InternLabels(labels), sample, value);
        }
    }

    private static Dictionary<string, string> GetSubjectLabels(ActiveAlert alert) =>
        alert.Labels.Pairs.Where(label => !CommonLabels.Contains(label.Key)).ToDictionary();

    /// <summary>Builds the subject of an alert from its labels. The format is part of the JSON API.</summary>
    private string GetSubject(Dictionary<string, string> labels) =>
        labels switch
        {
            _ when labels.TryGetValue("subject", out var subject) => subject,
            _ when labels.TryGetValue("peer", out var peer) => _memberNames.GetValueOrDefault(
                peer,
                $"node {peer} ({labels.GetValueOrDefault("host")})"
            ),
            _ when labels.TryGetValue("service", out var service) => $"{service} {labels.GetValueOrDefault("idc")}",
            _ when labels.TryGetValue("member", out var member) && labels.ContainsKey("endpoint") => member,
            _ when labels.TryGetValue("endpoint", out var endpoint) => endpoint == "config" ? "switches" : endpoint,
            // Omit the node type "blobnode", which is the default for disks.
            _ => string.Join(' ', labels.Values.Where(value => value != "blobnode")),
        };

    private Alert CreateAlert(ActiveAlert alert, Instant at, DateTimeOffset wall)
    {
        var subject = GetSubjectLabels(alert);
        var since = alert.GetSince(at.MonotonicSeconds, wall);
        var texts = alert.GetTexts(at, Site);
        return new(
            alert.Rule.ShortName,
            Rules.GetSeverity(alert.Labels["severity"]),
            GetSubject(subject),
            texts.Sentence
        )
        {
            Summary = texts.Summary,
            IncidentTitle = texts.IncidentTitle,
            SeverityLabel = alert.Labels["severity"],
            Command = texts.Command,
            Member = alert.Labels["member"],
            Kind = alert.Rule.Kind,
            Key = string.Join(' ', subject.Select(label => $"{label.Key}={label.Value}")),
            Labels = alert.SortedLabels,
            SentLabels = GetSentLabels(alert),
            Since = since,
            FiresAt = alert.State == AlertState.Pending ? since + alert.Rule.For : null,
            FiredAt = alert.FiredAt is { } fired ? wall - TimeSpan.FromSeconds(at.MonotonicSeconds - fired) : null,
            MayBeOlder = alert.ActiveAt >= FirstEvaluatedAt && alert.ActiveAt < FirstEvaluatedAt + StartupWindowSeconds,
        };
    }
}
