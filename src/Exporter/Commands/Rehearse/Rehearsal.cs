using Clustermgr.Analysis;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>An alert that fired during a rehearsal. Times count from the start of the rehearsal.</summary>
internal sealed record RehearsedAlert(Rule Rule, TimeSpan Fired)
{
    /// <summary>When Alertmanager accepted the alert; null if it did not, or if none is used.</summary>
    public TimeSpan? Sent { get; set; }
}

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

    /// <summary>The alerts that fire now, by the key of their message.</summary>
    private readonly OrderedDictionary<string, RehearsedAlert> _firing = [];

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
                await UpdateAsync(rules.Evaluate(analysis(), Age, time.GetUtcNow()), scenario);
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
        for (var tries = 1; ; tries++)
        {
            await UpdateAsync([], scenario);
            if (outbox.HasDeliveredAll || tries == MaxResolveAttempts)
            {
                return;
            }
            await Task.Delay(ResolveRetryInterval, time, CancellationToken.None);
        }
    }

    public static string Clock(TimeSpan time) => $"{(int)time.TotalMinutes}:{time.Seconds:00}";

    /// <summary>Prints the alerts that have ended or begun, and sends all that are firing.</summary>
    private async Task UpdateAsync(ImmutableArray<(Rule Rule, AlertMessage Message)> firing, string scenario)
    {
        foreach (var key in _firing.Keys.Except(firing.Select(alert => alert.Message.Key)).ToList())
        {
            print($"{Clock(Age)}  {_firing[key].Rule.ShortName} ends");
            _firing.Remove(key);
        }
        foreach (var (rule, message) in firing.Where(alert => !_firing.ContainsKey(alert.Message.Key)))
        {
            _all.Add(_firing[message.Key] = new(rule, Age));
            print(
                $"{Clock(Age)}  {rule.ShortName} ({rule.Severity}) {(outbox is null ? "should fire" : "fires")}: "
                    + message.Summary
            );
        }
        if (outbox is not null)
        {
            await outbox.SendAsync(firing.Select(alert => alert.Message), scenario, Age);
            foreach (var alert in _firing.Values)
            {
                alert.Sent ??= outbox.HasDeliveredAll ? Age : null;
            }
        }
    }
}
