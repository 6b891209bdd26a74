namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>An alert that fired during a rehearsal. Times count from the start of the rehearsal.</summary>
/// <param name="Message">The latest version of the alert.</param>
/// <param name="Sent">When Alertmanager accepted the alert; null if it did not, or if none is used.</param>
internal sealed record RehearsedAlert(
    Rule Rule,
    AlertMessage Message,
    TimeSpan Fired,
    TimeSpan? Sent = null,
    TimeSpan? Ended = null
);

/// <summary>A running rehearsal: evaluates the rules, prints the alerts that fire, and sends them to
/// Alertmanager.</summary>
/// <param name="outbox">Null if Prometheus scrapes the metrics and fires the alerts instead.</param>
internal sealed class Rehearsal(
    Func<ClusterAnalysis> analysis,
    RehearsedRules rules,
    RehearsalOutbox? outbox,
    Action<string> print,
    TimeProvider time
)
{
    private const int MaxResolveAttempts = 3;

    private static readonly TimeSpan ResolveRetryInterval = TimeSpan.FromSeconds(1);

    private readonly long _began = time.GetTimestamp();
    private readonly List<RehearsedAlert> _all = [];

    public IReadOnlyList<RehearsedAlert> Alerts => _all;

    /// <summary>Whether Alertmanager accepted every alert, both when it fired and when it resolved.</summary>
    public bool Delivered =>
        _all.TrueForAll(alert => alert.Sent is not null) && outbox is not { HasDeliveredAll: false };

    /// <summary>Whether Alertmanager accepted at least one instance of every expected alert.</summary>
    public bool HasSent(ImmutableArray<ExpectedAlert> expected) =>
        expected.All(predicted =>
            _all.Exists(alert => alert.Sent is not null && alert.Rule.Name == predicted.Rule.Name)
        );

    public TimeSpan Age => time.GetElapsedTime(_began);

    /// <summary>Runs until the duration has passed or the token is cancelled, then resolves all alerts.</summary>
    public async Task RunAsync(string scenario, TimeSpan duration, CancellationToken ct)
    {
        try
        {
            while (true)
            {
                var isLast = Age >= duration;
                RecordAlerts(rules.Evaluate(analysis(), Age, time.GetUtcNow()));
                await SendAsync(scenario);
                if (isLast)
                {
                    break;
                }
                var wait = Math.Clamp((duration - Age).Ticks, 0, RehearsedRules.Interval.Ticks);
                await Task.Delay(TimeSpan.FromTicks(wait), time, ct);
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Stopped early: continue with the normal cleanup.
        }
        if (outbox is null)
        {
            return;
        }
        // Resolve all alerts, even after an early stop, so that none outlives the simulation.
        RecordAlerts([]);
        for (var tries = 1; ; tries++)
        {
            await SendAsync(scenario);
            if (outbox.HasDeliveredAll || tries == MaxResolveAttempts)
            {
                return;
            }
            await Task.Delay(ResolveRetryInterval, time, CancellationToken.None);
        }
    }

    public static string Clock(TimeSpan time) => $"{(int)time.TotalMinutes}:{time.Seconds:00}";

    private void RecordAlerts(ImmutableArray<(Rule Rule, AlertMessage Message)> firing)
    {
        for (var i = 0; i < _all.Count; i++)
        {
            if (_all[i].Ended is null && !firing.Any(alert => alert.Message.Key == _all[i].Message.Key))
            {
                _all[i] = _all[i] with { Ended = Age };
                print($"{Clock(Age)}  {_all[i].Rule.ShortName} ends");
            }
        }
        foreach (var (rule, message) in firing)
        {
            var i = _all.FindIndex(alert => alert.Ended is null && alert.Message.Key == message.Key);
            if (i >= 0)
            {
                _all[i] = _all[i] with { Message = message };
                continue;
            }
            _all.Add(new(rule, message, Age));
            print(
                $"{Clock(Age)}  {rule.ShortName} ({rule.Severity}) {(outbox is null ? "should fire" : "fires")}: "
                    + message.Summary
            );
        }
    }

    private async Task SendAsync(string scenario)
    {
        if (outbox is null)
        {
            return;
        }
        await outbox.SendAsync(_all.Where(alert => alert.Ended is null).Select(alert => alert.Message), scenario, Age);
        for (var i = 0; outbox.HasDeliveredAll && i < _all.Count; i++)
        {
            if (_all[i] is { Ended: null, Sent: null })
            {
                _all[i] = _all[i] with { Sent = Age };
            }
        }
    }
}
