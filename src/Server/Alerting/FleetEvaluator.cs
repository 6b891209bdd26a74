using Clustermgr.Client;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.State;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting;

/// <summary>Evaluates the rules for the exporter and for each cluster, and publishes each cluster's alerts.</summary>
internal sealed class FleetEvaluator
{
    /// <summary>A cluster's old samples are pruned once per this many evaluations: pruning costs more than
    /// evaluating.</summary>
    private const int PruneInterval = 30;

    private readonly AlertingServices _services;
    private readonly SampleTimes _times = new();
    private readonly Dictionary<string, ClusterRuleEvaluator> _clusters = new(StringComparer.Ordinal);
    private readonly ClusterRuleEvaluator _exporter;
    private string _failures = "";

    public FleetEvaluator(RuleSelection rules, AlertingServices services)
    {
        Rules = rules;
        _services = services;
        _exporter = new ClusterRuleEvaluator(rules.ExporterRules, _times, null, rules.All);
    }

    public RuleSelection Rules { get; private set; }

    public AlertTemplateGlobals Site
    {
        get => _exporter.Site;
        set => _exporter.Site = value;
    }

    public IEnumerable<ClusterRuleEvaluator> All => _clusters.Values.Prepend(_exporter);

    /// <summary>Active alerts are kept.</summary>
    public void UseRules(RuleSelection rules)
    {
        if (rules == Rules)
        {
            return;
        }
        Rules = rules;
        _exporter.UseRules(rules.ExporterRules, rules.All);
        foreach (var cluster in _clusters.Values)
        {
            cluster.UseRules(rules.ClusterRules);
        }
    }

    /// <summary>Publishes a preview of the alerts of each changed cluster, ahead of the next regular
    /// evaluation.</summary>
    public void PreviewChanged(double now)
    {
        var wall = _services.Time.GetUtcNow();
        var changed = _services.Registry.Clusters.Where(poller => poller.Publication.TakeChanged()).ToList();
        if (changed.Count == 0)
        {
            return;
        }
        var sample = _times.Add(now, Rules.ClusterRules.MaxLookbackSeconds);
        foreach (var poller in changed)
        {
            var analysis = poller.Publication.Analysis;
            poller.Publication.Publish(GetOrAdd(poller.Cluster.Name).Preview(analysis, sample, wall), isPreview: true);
        }
        _times.RemoveLast();
    }

    /// <summary>Returns the index of the new sample, and the alerts of the exporter and of all clusters.</summary>
    /// <param name="now">The monotonic time in seconds.</param>
    public (int Sample, List<Alert> Alerts) Evaluate(Uri baseUrl, double now, DateTimeOffset wall)
    {
        var sample = _times.Add(now, Rules.ClusterRules.MaxLookbackSeconds);
        var own = _services.Telemetry.Read();

        _exporter.AddSamples(own with { Url = own.Url ?? baseUrl.AbsoluteUri.TrimEnd('/') }, sample);
        _exporter.Evaluate(_exporter.CreateInstant(sample, wall), isComplete: true);
        var alerts = _exporter
            .Listing.GetAlerts(_exporter.Active, _exporter.CreateInstant(sample, wall), wall)
            .ToList();
        var watched = new HashSet<string>(StringComparer.Ordinal);
        foreach (var publication in _services.Registry.Clusters.Select(poller => poller.Publication))
        {
            publication.TakeChanged();
            var analysis = publication.Analysis;
            var cluster = GetOrAdd(analysis.Snapshot.Cluster);
            watched.Add(analysis.Snapshot.Cluster);
            var isComplete =
                analysis.Snapshot is { PolledOnce: true } snapshot
                && ((Endpoint[])[Endpoint.Config, Endpoint.Disks, Endpoint.Services]).All(snapshot.Reads.WasAttempted)
                && (snapshot.LastHostChunks is not null || snapshot.At - snapshot.BeganAt >= HostChunks.ScanInterval);
            var result = cluster.Evaluate(analysis, sample, wall, isComplete);
            publication.Publish(result, isPreview: false);
            alerts.AddRange(result.Link(analysis).Concat(result.Outranked));
            if ((sample + watched.Count) % PruneInterval == 0)
            {
                cluster.Prune();
            }
        }
        // Drop the alerts of clusters that are no longer configured.
        foreach (var removed in _clusters.Keys.Except(watched).ToList())
        {
            _clusters.Remove(removed);
        }
        _exporter.Prune();
        LogFailures();
        return (sample, alerts);
    }

    /// <summary>Saved alerts of clusters that are no longer configured are not restored, so they resolve.</summary>
    public void Restore(SavedAlerts saved, double now, DateTimeOffset wall)
    {
        var names = _services.Registry.Clusters.Select(poller => poller.Cluster.Name).ToHashSet();
        saved.Restore(
            Rules.All,
            _times,
            name =>
                name.Length == 0 ? _exporter
                : names.Contains(name) ? GetOrAdd(name)
                : null,
            ClusterRuleEvaluator.Interval.TotalSeconds,
            now,
            wall
        );
    }

    public void ForgetClusters() => _clusters.Clear();

    private ClusterRuleEvaluator GetOrAdd(string cluster)
    {
        if (!_clusters.TryGetValue(cluster, out var alerts))
        {
            _clusters.Add(
                cluster,
                alerts = new ClusterRuleEvaluator(Rules.ClusterRules, _times, _exporter) { Cluster = cluster }
            );
        }
        alerts.Site = Site;
        return alerts;
    }

    private void LogFailures()
    {
        var failures = string.Join(
            "; ",
            All.SelectMany(evaluator => evaluator.Failures)
                .Select(failure =>
                    $"{failure.Key} cannot be evaluated, and its alerts keep their state: {failure.Value}"
                )
                .Concat(
                    All.SelectMany(evaluator => evaluator.Active)
                        .Where(alert => alert.Texts?.Failure is not null)
                        .Select(alert => $"a text of {alert.Rule.Name} cannot be written: {alert.Texts!.Failure}")
                )
                .Distinct()
                .Take(3)
        );
        if (failures.Length > 0 && failures != _failures)
        {
            _services.Log.Warning("{Failures:l}", failures);
        }
        _failures = failures;
    }
}
