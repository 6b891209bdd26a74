namespace ClustermgrExporter.Tests.Support;

/// <summary>Runs the bookkeeping of a sender without a network, and records each alert that is due.</summary>
internal sealed class SendLog
{
    private DeliveredAlerts _delivered = new();
    private ImmutableArray<AlertMessage> _restored = [];

    public ILogger Log { get; init; } = new LoggerConfiguration().CreateLogger();

    public List<(DateTimeOffset At, AlertMessage Message)> All { get; } = [];

    /// <summary>The alerts that were delivered as firing and have not been resolved.</summary>
    public IEnumerable<AlertMessage> Firing => _delivered.Firing;

    /// <summary>Simulates a restart of the sender.</summary>
    /// <param name="received">The delivered alerts that the sender restores from its state file.</param>
    public void Forget(ImmutableArray<AlertMessage> received) => (_delivered, _restored) = (new(), received);

    public void Send(IReadOnlyList<AlertMessage> alerts, double now, DateTimeOffset at)
    {
        var firing = new FiringAlerts(alerts.ToDictionary(alert => alert.Key), now, at);
        _delivered.Restore(_restored, firing);
        _restored = [];
        _delivered.Update(firing);
        var due = _delivered.GetDue().ToList();
        All.AddRange(due.Select(alert => (at, alert.ToClock(at, at))));
        _delivered.Add(due, now);
    }
}
