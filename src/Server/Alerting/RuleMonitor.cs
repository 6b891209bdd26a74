using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.AlertSending;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleEvaluation;
using ClustermgrExporter.RuleFiles;
using ClustermgrExporter.SavedState;
using ClustermgrExporter.Verdicts;
using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Alerting;

/// <summary>Evaluates the rules for every cluster every ten seconds and publishes the alerts. If alerting is
/// configured, also sends firing alerts to Alertmanager, either always or only while the exporter is not being
/// scraped.</summary>
internal sealed class RuleMonitor : BackgroundService
{
    private static readonly TimeSpan Interval = ClusterRuleEvaluator.Interval;

    /// <summary>How often changed clusters get a preview of their alerts between regular evaluations.</summary>
    private static readonly TimeSpan PreviewInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMinutes(1);

    private const int MaxChecks = 3;

    /// <summary>A cluster's old samples are pruned once per this many evaluations: pruning costs more than
    /// evaluating.</summary>
    private const int PruneInterval = 30;

    private readonly AlertingServices _services;
    private readonly SampleTimes _times = new();
    private readonly Dictionary<string, ClusterRuleEvaluator> _clusters = new(StringComparer.Ordinal);
    private readonly ClusterRuleEvaluator _exporter;
    private readonly AlertStateFile? _file;
    private readonly AlertOutbox _outbox;
    private readonly TaskCompletionSource _configured = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _evaluating = new(1);
    private readonly long _startedAt;

    private long _checkedAt;

    /// <summary>The number of progress checks since the last completed evaluation.</summary>
    private int _checks;

    private RuleSelection _rules;
    private string _failures = "";

    /// <param name="file">Persists active alerts across restarts; null to disable persistence.</param>
    public RuleMonitor(ExporterConfig config, AlertingServices services, AlertStateFile? file)
    {
        _services = services;
        _file = file;
        _startedAt = services.Time.GetTimestamp();
        _rules = new RuleSelection(config);
        _exporter = new ClusterRuleEvaluator(_rules.ExporterRules, _times, null, _rules.All);
        _outbox = new AlertOutbox(services, file);
    }

    /// <summary>The base of the links in alerts. Takes effect with the next configuration.</summary>
    public Uri BaseUrl { get; set; } = new($"http://{Environment.MachineName}/");

    /// <summary>Prepares a new configuration and returns a function that applies it and cannot fail. Active alerts are
    /// kept.</summary>
    /// <param name="config">The alerting section; null to stop sending alerts.</param>
    /// <exception cref="InvalidDataException">A certificate is unreadable, or the rules file is truncated.</exception>
    public Func<Task> Prepare(ExporterConfig exporter, AlertingConfig? config)
    {
        var rules = _rules.Update(exporter);
        var senders = _outbox.CreateSenders(config);
        return () => ApplyAsync(rules, config, senders);
    }

    private async Task ApplyAsync(
        RuleSelection rules,
        AlertingConfig? config,
        ImmutableArray<AlertmanagerSender> senders
    )
    {
        await _evaluating.WaitAsync();
        try
        {
            if (rules != _rules)
            {
                _rules = rules;
                _exporter.UseRules(rules.ExporterRules, rules.All);
                foreach (var cluster in _clusters.Values)
                {
                    cluster.UseRules(_rules.ClusterRules);
                }
            }
            if (!_configured.Task.IsCompleted)
            {
                Restore(config, senders);
            }
            await _outbox.UseAsync(config, senders);
            _exporter.Site = SiteGlobals.Create(config, BaseUrl);
            _configured.TrySetResult();
        }
        finally
        {
            _evaluating.Release();
        }
    }

    /// <summary>Completes when no request to Alertmanager is in flight.</summary>
    public Task Idle => _outbox.Idle;

    /// <summary>Saves the alerts even if slow requests have used up the host's shutdown timeout.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(CancellationToken.None);
        await _outbox.DisposeAsync();
    }

    public override void Dispose()
    {
        base.Dispose();
        _evaluating.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The first configuration restores the saved alerts, which are ignored once the rules have run.
        await _configured.Task.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _checkedAt = _services.Time.GetTimestamp();
        await using var progress = _services.Time.CreateTimer(
            _ => CheckProgress(),
            null,
            ProgressInterval,
            ProgressInterval
        );
        await RunAsync(stoppingToken);
    }

    /// <summary>The evaluation loop. A simulation runs it on its own thread, without the host.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        using var timer = new PeriodicTimer(PreviewInterval, _services.Time);
        var next = Interval.TotalSeconds;
        try
        {
            while (await timer.WaitForNextTickAsync(ct))
            {
                await _evaluating.WaitAsync(ct);
                try
                {
                    if (ElapsedSeconds < next)
                    {
                        if (_services.Telemetry.Alerting.Failure.Length == 0)
                        {
                            PreviewChanged();
                        }
                        continue;
                    }
                    // Round down to the scheduled time. With timer jitter, a `for` of three intervals would sometimes
                    // take four.
                    var now = Math.Floor(ElapsedSeconds / Interval.TotalSeconds) * Interval.TotalSeconds;
                    next = now + Interval.TotalSeconds;
                    EvaluateOnce(now);
                    _checks = 0;
                    ReportFailure("");
                }
                catch (Exception e) when (e is not OperationCanceledException)
                {
                    // A failed evaluation sends no heartbeat and no watchdog alert, so external monitoring notices.
                    if (ReportFailure(TextSanitizer.Clean(e.Message)))
                    {
                        _services.Log.Error(e, "internal error while evaluating alerts; please report it");
                    }
                }
                finally
                {
                    _evaluating.Release();
                }
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Shutting down.
        }
    }

    /// <summary>Runs every minute to detect a hung evaluation loop. Calls at irregular intervals are ignored: they
    /// occur in a burst after the whole machine was suspended.</summary>
    private void CheckProgress()
    {
        var sinceLast = _services.Time.GetElapsedTime(_checkedAt);
        _checkedAt = _services.Time.GetTimestamp();
        if (sinceLast < ProgressInterval / 2 || sinceLast > ProgressInterval * 1.5)
        {
            return;
        }
        if (Interlocked.Increment(ref _checks) == MaxChecks)
        {
            ReportFailure($"no evaluation has completed for {MaxChecks} min");
            _services.Log.Error("alert evaluation is stalled; restart the exporter, and report this bug");
        }
    }

    /// <summary>Records why evaluation failed, or success if the reason is empty. Returns whether the reason
    /// changed.</summary>
    private bool ReportFailure(string reason)
    {
        var isNew = _services.Telemetry.Alerting.Failure != reason;
        _services.Telemetry.Alerting.Failure = reason;
        // Mark the published results as failed, so that stale results do not show a cluster as healthy.
        foreach (
            var cluster in reason.Length > 0 ? _services.Registry.Clusters.Select(poller => poller.Publication) : []
        )
        {
            cluster.Publish((cluster.Status.Evaluated ?? AlertList.None) with { Failure = reason }, isPreview: true);
        }
        return isNew;
    }

    /// <summary>Publishes a preview of the alerts of each changed cluster, ahead of the next regular
    /// evaluation.</summary>
    private void PreviewChanged()
    {
        var wall = _services.Time.GetUtcNow();
        var changed = _services.Registry.Clusters.Where(poller => poller.Publication.TakeChanged()).ToList();
        if (changed.Count == 0)
        {
            return;
        }
        var sample = _times.Add(ElapsedSeconds, _rules.ClusterRules.MaxLookbackSeconds);
        foreach (var poller in changed)
        {
            var analysis = poller.Publication.Analysis;
            poller.Publication.Publish(GetOrAdd(poller.Cluster.Name).Preview(analysis, sample, wall), isPreview: true);
        }
        _times.RemoveLast();
    }

    /// <param name="now">The monotonic time in seconds.</param>
    private void EvaluateOnce(double now)
    {
        var wall = _services.Time.GetUtcNow();
        var sample = _times.Add(now, _rules.ClusterRules.MaxLookbackSeconds);
        var own = _services.Telemetry.Read();

        _exporter.AddSamples(own with { Url = own.Url ?? BaseUrl.AbsoluteUri.TrimEnd('/') }, sample);
        _exporter.Evaluate(_exporter.CreateInstant(sample, wall), isComplete: true);
        var alerts = _exporter.GetAlerts(_exporter.Active, _exporter.CreateInstant(sample, wall), wall).ToList();
        var watched = new HashSet<string>(StringComparer.Ordinal);
        foreach (var publication in _services.Registry.Clusters.Select(poller => poller.Publication))
        {
            publication.TakeChanged();
            var analysis = publication.Analysis;
            var cluster = GetOrAdd(analysis.Snapshot.Cluster);
            watched.Add(analysis.Snapshot.Cluster);
            var isComplete =
                analysis.Snapshot
                    is {
                        PolledOnce: true,
                        SwitchesAttempted: true,
                        DisksAttempted: true,
                        ServicesAttempted: true
                    } snapshot
                && (snapshot.LastHostChunks is not null || snapshot.At - snapshot.BeganAt >= HostChunks.ScanInterval);
            var result = cluster.Evaluate(analysis, sample, wall, isComplete);
            publication.Publish(result, isPreview: false);
            alerts.AddRange(result.Link(analysis).Concat(result.Outranked));
            if ((sample + watched.Count) % PruneInterval == 0)
            {
                cluster.Prune();
            }
        }
        // Drop the alerts of clusters that are no longer configured; the ClusterUnwatched alert reports this.
        foreach (var removed in _clusters.Keys.Except(watched).ToList())
        {
            _clusters.Remove(removed);
        }
        _exporter.Prune();
        LogFailures();
        _services.Telemetry.Alerting.Current = new(
            _outbox.Send([.. All], sample, now, wall),
            wall,
            [.. alerts],
            _rules.Skipped
        );
    }

    private double ElapsedSeconds => _services.Time.GetElapsedTime(_startedAt).TotalSeconds;

    private IEnumerable<ClusterRuleEvaluator> All => _clusters.Values.Prepend(_exporter);

    private ClusterRuleEvaluator GetOrAdd(string cluster)
    {
        if (!_clusters.TryGetValue(cluster, out var alerts))
        {
            _clusters.Add(cluster, alerts = new ClusterRuleEvaluator(_rules.ClusterRules, _times, _exporter));
        }
        alerts.Site = _exporter.Site;
        return alerts;
    }

    private void Restore(AlertingConfig? config, ImmutableArray<AlertmanagerSender> senders)
    {
        var now = ElapsedSeconds;
        var wall = _services.Time.GetUtcNow();
        if (_file?.Load(wall) is not { } saved)
        {
            return;
        }
        if (saved.Sends && config is not null)
        {
            _services.ExporterMetrics.AssumeNeverScraped();
        }
        // Saved alerts of clusters that are no longer configured are not restored, so they resolve.
        var names = _services.Registry.Clusters.Select(poller => poller.Cluster.Name).ToHashSet();
        try
        {
            foreach (var sender in senders)
            {
                sender.Restore([.. saved.GetDelivered(sender.Name, config!)]);
            }
            saved.Restore(
                _rules.All,
                _times,
                name =>
                    name.Length == 0 ? _exporter
                    : names.Contains(name) ? GetOrAdd(name)
                    : null,
                Interval.TotalSeconds,
                now,
                wall
            );
        }
        catch (Exception e)
        {
            // The state file is valid JSON but inconsistent, probably because it was edited by hand.
            _file.ReportUnusable(e);
            _clusters.Clear();
        }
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
