namespace ClustermgrExporter.Metrics.Telemetry;

internal sealed class AlertingTelemetry
{
    /// <summary>The result of the latest evaluation; null before the first.</summary>
    public AlertingView? Current { get; set; }

    public string Failure { get; set; } = "";

    /// <summary>The keys of the alerts that this exporter keeps firing in Alertmanager.</summary>
    public IReadOnlyList<string> Sending { get; set; } = [];

    /// <summary>Why no Alertmanager accepts alerts; null if one does, or none is configured.</summary>
    public string? DeliveryFailure { get; set; }

    /// <inheritdoc cref="Clustermgr.Sources.Sidecars.SidecarReport.SteadySeconds"/>
    public int? SteadySeconds { get; set; }

    public ConcurrentDictionary<(string Alertmanager, string Outcome), long> Sent { get; } = new();

    public ConcurrentDictionary<string, long> Dropped { get; } = new();

    public ConcurrentDictionary<string, long> Waiting { get; } = new();

    public ConcurrentDictionary<string, string> ClockWarnings { get; } = new();

    /// <param name="outcome">The outcome label, with the same values as for polls: ok, refused, timeout, …</param>
    public void CountSent(string alertmanager, string outcome, int alerts) =>
        Sent.AddOrUpdate((alertmanager, outcome), alerts, (_, before) => before + alerts);

    public void CountDropped(string alertmanager, int alerts) =>
        Dropped.AddOrUpdate(alertmanager, alerts, (_, before) => before + alerts);

    /// <summary>Removes the queue length and clock warning of an Alertmanager that is no longer used.</summary>
    public void Remove(string alertmanager)
    {
        Waiting.TryRemove(alertmanager, out _);
        ClockWarnings.TryRemove(alertmanager, out _);
    }

    /// <summary>Sets the clock skew warning, or clears it if empty. Returns whether a warning appeared or
    /// disappeared.</summary>
    public bool SetClockWarning(string alertmanager, string warning)
    {
        if (warning.Length == 0)
        {
            return ClockWarnings.TryRemove(alertmanager, out _);
        }
        var isNew = !ClockWarnings.ContainsKey(alertmanager);
        ClockWarnings[alertmanager] = warning;
        return isNew;
    }

    public void SetQueueLength(string alertmanager, int alerts) => Waiting[alertmanager] = alerts;
}
