using Clustermgr.Analysis;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Metrics;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Evaluation;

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
    /// <summary>The evaluation interval of all rules, whatever their group in the rules file says.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private AlertRules _readers = readers ?? rules;

    public new AlertRules Rules => (AlertRules)base.Rules;

    /// <summary>The name under which its state is saved; empty for the exporter.</summary>
    public string Cluster { get; init; } = "";

    public AlertListing Listing => field ??= new(this);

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

    public Instant CreateInstant(int sample, DateTimeOffset wall) =>
        new(Store, sample, wall.ToUnixTimeMilliseconds() / 1000.0);

    public void AddSamples(ClusterAnalysis analysis, int sample)
    {
        Listing.LearnMemberNames(analysis);
        var samples = new LineWriter(analysis.Snapshot.Cluster, (metric, labels, value) =>
            Add(metric, labels, sample, value)
        );
        foreach (var family in Rules.ClusterFamilies)
        {
            // Ignore rendering errors: only this metric family is lost, and /metrics reports the same error.
            samples.Render(family, analysis, static (_, _) => { });
        }
        // The rules then take the vote, as they do in Prometheus.
        foreach (var clear in analysis.Sidecar.ClearedByPeers.Distinct())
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
        return List(Active, analysis, at, wall);
    }

    /// <summary>Evaluates the rules without changing any alert state or keeping any sample.</summary>
    /// <param name="sample">The index of a temporary sample time, which the caller removes afterwards.</param>
    public AlertList Preview(ClusterAnalysis analysis, int sample, DateTimeOffset wall)
    {
        AddSamples(analysis, sample);
        var at = CreateInstant(sample, wall);
        var result = List(Preview(at), analysis, at, wall);
        Store.Remove(sample);
        return result;
    }

    public void Prune() => Store.Forget(_readers.GetLookbackSeconds, Active.Select(alert => alert.Labels));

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

    private AlertList List(
        IReadOnlyCollection<ActiveAlert> alerts,
        ClusterAnalysis analysis,
        Instant at,
        DateTimeOffset wall
    )
    {
        TicketTexts? texts = null;
        foreach (
            var ticket in alerts.Where(alert =>
                alert.Rule.HasExternalTexts && (alert.IsActiveNow || alert.Texts is null)
            )
        )
        {
            ticket.Texts = (texts ??= new(analysis, Site, at)).Write(ticket);
        }
        return Listing.GetResult(alerts, at, wall);
    }

    private void Add(string metric, Span<KeyValuePair<string, string>> labels, int sample, double value)
    {
        if (_readers.UsesSeries(metric, labels))
        {
            Store.Add(metric, InternLabels(labels), sample, value);
        }
    }
}
