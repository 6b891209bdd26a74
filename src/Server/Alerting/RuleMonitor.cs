using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Alerting.State;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Status.Verdicts;
using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Alerting;

/// <summary>The loop of alerting: every ten seconds it has the rules evaluated, and hands the alerts to the
/// outbox. A new configuration takes effect between two rounds.</summary>
internal sealed class RuleMonitor : BackgroundService
{
    private static readonly TimeSpan Interval = ClusterRuleEvaluator.Interval;

    /// <summary>How often changed clusters get a preview of their alerts between regular evaluations.</summary>
    private static readonly TimeSpan PreviewInterval = TimeSpan.FromSeconds(1);

    private readonly AlertingServices _services;
    private readonly FleetEvaluator _fleet;
    private readonly AlertStateFile? _file;
    private readonly AlertOutbox _outbox;
    private readonly StallWatch _stallWatch;
    private readonly TaskCompletionSource _configured = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _evaluating = new(1);
    private readonly long _startedAt;

    /// <param name="file">Persists active alerts across restarts; null to disable persistence.</param>
    public RuleMonitor(ExporterConfig config, AlertingServices services, AlertStateFile? file)
    {
        _services = services;
        _file = file;
        _startedAt = services.Time.GetTimestamp();
        _fleet = new FleetEvaluator(new RuleSelection(config), services);
        _stallWatch = new StallWatch(services.Time, ReportStall);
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
        var rules = _fleet.Rules.Update(exporter);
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
            _fleet.UseRules(rules);
            if (!_configured.Task.IsCompleted)
            {
                Restore(config, senders);
            }
            await _outbox.UseAsync(config, senders);
            _fleet.Site = SiteGlobals.Create(config, BaseUrl);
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
        await using var watching = _stallWatch.Start();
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
                            _fleet.PreviewChanged(ElapsedSeconds);
                        }
                        continue;
                    }
                    // Round down to the scheduled time. With timer jitter, a `for` of three intervals would sometimes
                    // take four.
                    var now = Math.Floor(ElapsedSeconds / Interval.TotalSeconds) * Interval.TotalSeconds;
                    next = now + Interval.TotalSeconds;
                    EvaluateOnce(now);
                    _stallWatch.NoteProgress();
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

    /// <param name="now">The monotonic time in seconds.</param>
    private void EvaluateOnce(double now)
    {
        var wall = _services.Time.GetUtcNow();
        var (sample, alerts) = _fleet.Evaluate(BaseUrl, now, wall);
        var sending = _outbox.Send([.. _fleet.All], sample, now, wall);
        _services.Telemetry.Alerting.Current = new(sending, wall, [.. alerts], _fleet.Rules.Skipped);
    }

    private void ReportStall()
    {
        ReportFailure($"no evaluation has completed for {StallWatch.Minutes} min");
        _services.Log.Error("alert evaluation is stalled; restart the exporter, and report this bug");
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

    private double ElapsedSeconds => _services.Time.GetElapsedTime(_startedAt).TotalSeconds;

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
        try
        {
            foreach (var sender in senders)
            {
                sender.Restore([.. saved.GetDelivered(sender.Name, config!)]);
            }
            _fleet.Restore(saved, now, wall);
        }
        catch (Exception e)
        {
            // The state file is valid JSON but inconsistent, probably because it was edited by hand.
            _file.ReportUnusable(e);
            _fleet.ForgetClusters();
        }
    }
}
