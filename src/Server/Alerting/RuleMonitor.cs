using ClustermgrExporter.Alerting.PromQl;

namespace ClustermgrExporter.Alerting;

/// <summary>The dependencies of the rules, besides the configuration.</summary>
/// <param name="ExporterMetrics">The exporter's own series.</param>
internal sealed record AlertingServices(
    ClusterRegistry Registry,
    ExporterMetrics ExporterMetrics,
    ExporterTelemetry Telemetry,
    NameResolver Names,
    TimeProvider Time,
    ILogger Log
)
{
    /// <summary>Connects to an Alertmanager; null to connect as configured.</summary>
    public Func<HttpMessageHandler>? Connect { get; init; }
}

/// <summary>Evaluates the rules for every cluster, every ten seconds, and publishes what they say. With alerting it
/// sends firing alerts to each Alertmanager: always, or while nobody scrapes.</summary>
internal sealed class RuleMonitor : IAsyncDisposable
{
    /// <summary>Evaluation interval of all rules, as in the group of pages.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>How soon a change of a cluster is shown, before the next evaluation.</summary>
    private static readonly TimeSpan PreviewInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMinutes(1);

    private const int MaxChecks = 3;

    /// <summary>Evaluations after which the old samples of a cluster are dropped: each time, it would cost more than
    /// the rules.</summary>
    private const int PruneInterval = 30;

    private readonly AlertingServices _services;
    private readonly SampleTimes _times = new();
    private readonly Dictionary<string, ClusterRuleEvaluator> _clusters = new(StringComparer.Ordinal);
    private readonly ClusterRuleEvaluator _exporter;
    private readonly AlertStateFile? _file;
    private readonly AlertOutbox _outbox;
    private readonly CancellationTokenSource _stop = new();
    private readonly SemaphoreSlim _evaluating = new(1);
    private readonly long _began;
    private Task _running = Task.CompletedTask;
    private ITimer? _progress;
    private long _checkedAt;

    /// <summary>How often progress was checked since the last evaluation.</summary>
    private int _checks;

    private AlertSite _site;
    private RuleSelection _rules;
    private string _failures = "";

    /// <param name="file">Keeps pending and firing alerts over restarts; null for none.</param>
    public RuleMonitor(ExporterConfig config, AlertingServices services, AlertStateFile? file)
    {
        _services = services;
        _file = file;
        _began = services.Time.GetTimestamp();
        _rules = new RuleSelection(config);
        _exporter = new ClusterRuleEvaluator(_rules.OfExporter, _times, null, _rules.All);
        _outbox = new AlertOutbox(services, file);
        _site = AlertSite.Create(null, Page);
    }

    /// <summary>URL of this exporter, as others reach it; links in alerts lead there.</summary>
    public Uri Page
    {
        get;
        set
        {
            field = value;
            _site = AlertSite.Create(_outbox.Config, value);
        }
    } = new($"http://{Environment.MachineName}/");

    /// <summary>Begins to evaluate, once the saved alerts are restored: later they would be out of date.</summary>
    public void Start()
    {
        _running = RunAsync(_stop.Token);
        _checkedAt = _services.Time.GetTimestamp();
        _progress = _services.Time.CreateTimer(_ => CheckProgress(), null, ProgressInterval, ProgressInterval);
    }

    /// <summary>Prepares a configuration. The result applies it, and cannot fail; pending and firing alerts
    /// stay.</summary>
    /// <param name="exporter">Names the rules.</param>
    /// <param name="config">Null to stop sending.</param>
    /// <exception cref="InvalidDataException">A certificate cannot be read, or the rules are cut off.</exception>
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
                _exporter.UseRules(rules.OfExporter, rules.All);
                foreach (var (name, cluster) in _clusters)
                {
                    cluster.UseRules(_rules.OfClusters);
                }
            }
            if (!_outbox.IsOn && config is not null)
            {
                Restore(config, senders);
            }
            await _outbox.UseAsync(config, senders);
            _site = AlertSite.Create(config, Page);
        }
        finally
        {
            _evaluating.Release();
        }
    }

    /// <summary>Completes when nothing is being sent.</summary>
    public Task Idle => _outbox.Idle;

    public async ValueTask DisposeAsync()
    {
        await (_progress?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _stop.CancelAsync();
        await _running;
        await _outbox.DisposeAsync();
        _stop.Dispose();
        _evaluating.Dispose();
    }

    private async Task RunAsync(CancellationToken ct)
    {
        await Task.Yield();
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
                    // The nominal time: by the clock's, a `for` of three intervals would sometimes take four.
                    var now = Math.Floor(ElapsedSeconds / Interval.TotalSeconds) * Interval.TotalSeconds;
                    next = now + Interval.TotalSeconds;
                    EvaluateOnce(now);
                    _checks = 0;
                    ReportFailure("");
                }
                catch (Exception e) when (e is not OperationCanceledException)
                {
                    // Neither heartbeat nor watchdog is sent, so that somebody notices.
                    if (ReportFailure(TextSanitizer.Clean(e.Message)))
                    {
                        _services.Log.Error(e, "a bug in this program while it evaluated alerts; please report it");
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
            // The end.
        }
    }

    /// <summary>Called every minute. An evaluation that hangs cannot report itself. After the whole machine stood
    /// still, this is called several times at once: that says nothing.</summary>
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
            ReportFailure($"none has ended for {MaxChecks} min");
            _services.Log.Error("alerts are not evaluated any more; restart the exporter, and report this bug");
        }
    }

    /// <param name="reason">"" for none.</param>
    /// <returns>Whether this is new.</returns>
    private bool ReportFailure(string reason)
    {
        var isNew = _services.Telemetry.Alerting.Failure != reason;
        _services.Telemetry.Alerting.Failure = reason;
        // Old results must not say that a cluster is healthy.
        foreach (
            var cluster in reason.Length > 0 ? _services.Registry.Clusters.Select(poller => poller.Publication) : []
        )
        {
            cluster.Publish((cluster.Page.Evaluated ?? AlertList.None) with { Failure = reason }, isPreview: true);
        }
        return isNew;
    }

    /// <summary>Shows at once what a change means, without waiting for the next evaluation.</summary>
    private void PreviewChanged()
    {
        var wall = _services.Time.GetUtcNow();
        var changed = _services.Registry.Clusters.Where(poller => poller.Publication.TakeChanged()).ToList();
        if (changed.Count == 0)
        {
            return;
        }
        var sample = _times.Add(ElapsedSeconds, _rules.OfClusters.MaxLookbackSeconds);
        foreach (var poller in changed)
        {
            var analysis = poller.Publication.Analysis;
            poller.Publication.Publish(GetOrAdd(poller.Cluster.Name).Preview(analysis, sample, wall), isPreview: true);
        }
        _times.RemoveLast();
    }

    /// <summary>Samples, evaluates and sends once.</summary>
    /// <param name="now">Steady seconds.</param>
    private void EvaluateOnce(double now)
    {
        var wall = _services.Time.GetUtcNow();
        var sample = _times.Add(now, _rules.OfClusters.MaxLookbackSeconds);
        var own = _services.Telemetry.Read();
        _exporter.Site = _site;
        _exporter.AddSamples(own with { Url = own.Url ?? Page.AbsoluteUri.TrimEnd('/') }, sample);
        _exporter.Evaluate(_exporter.CreateInstant(sample, wall), isComplete: true);
        var watched = new HashSet<string>(StringComparer.Ordinal);
        foreach (var publication in _services.Registry.Clusters.Select(poller => poller.Publication))
        {
            publication.TakeChanged();
            var analysis = publication.Analysis;
            var cluster = GetOrAdd(analysis.Snapshot.Cluster);
            watched.Add(analysis.Snapshot.Cluster);
            var isComplete =
                analysis.Snapshot is
                { PolledOnce: true, SwitchesAttempted: true, DisksAttempted: true, ServicesAttempted: true };
            publication.Publish(cluster.Evaluate(analysis, sample, wall, isComplete), isPreview: false);
            if ((sample + watched.Count) % PruneInterval == 0)
            {
                cluster.Prune();
            }
        }
        // Where nobody looks any more, no alert goes on; ClusterUnwatched says so.
        foreach (var gone in _clusters.Keys.Except(watched).ToList())
        {
            _clusters.Remove(gone);
        }
        _exporter.Prune();
        LogFailures();
        Send(sample, now, wall);
    }

    private void Send(int sample, double now, DateTimeOffset wall) =>
        _services.Telemetry.Alerting.Current = new(
            _outbox.Send([.. All], sample, now, wall),
            wall,
            [.. All.SelectMany(cluster => cluster.GetAlerts(cluster.Active, cluster.CreateInstant(sample, wall), wall))]
        )
        {
            SkippedRules = _rules.Skipped,
        };

    private double ElapsedSeconds => _services.Time.GetElapsedTime(_began).TotalSeconds;

    private IEnumerable<ClusterRuleEvaluator> All => _clusters.Values.Prepend(_exporter);

    private ClusterRuleEvaluator GetOrAdd(string cluster)
    {
        if (!_clusters.TryGetValue(cluster, out var alerts))
        {
            _clusters.Add(cluster, alerts = new ClusterRuleEvaluator(_rules.OfClusters, _times, _exporter));
        }
        alerts.Site = _site;
        return alerts;
    }

    private void Restore(AlertingConfig config, ImmutableArray<AlertmanagerSender> senders)
    {
        var now = ElapsedSeconds;
        var wall = _services.Time.GetUtcNow();
        // If the section was added by a reload, what was evaluated meanwhile is newer.
        if (_clusters.Count > 0 || _file?.Load(wall) is not { } saved)
        {
            return;
        }
        if (saved.Sends)
        {
            _services.ExporterMetrics.AssumeNeverScraped();
        }
        // Those of clusters that are not configured any more have ended.
        var names = _services.Registry.Clusters.Select(poller => poller.Cluster.Name).ToHashSet();
        try
        {
            foreach (var sender in senders)
            {
                sender.Restore([.. saved.GetDelivered(sender.Name, config)]);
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
            // Somebody has changed the file: its parts do not fit together.
            _file.ReportUnusable(e);
            _clusters.Clear();
        }
    }

    /// <summary>Logs each change of the failures once.</summary>
    private void LogFailures()
    {
        var failures = string.Join(
            "; ",
            All.SelectMany(one => one.Failures)
                .Select(failure => $"{failure.Key} is not evaluated, and its alerts stay as they are: {failure.Value}")
                .Concat(
                    All.SelectMany(one => one.Active)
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
