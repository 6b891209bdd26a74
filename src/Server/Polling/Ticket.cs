using Clustermgr.Analysis.Conditions;

namespace ClustermgrExporter.Polling;

/// <summary>A ticket as it is exported for the compact rules.</summary>
/// <param name="TakenAt">When the alert's texts were taken.</param>
internal sealed record Ticket(Alert Alert, DateTimeOffset TakenAt)
{
    /// <summary>Some texts change at every evaluation, and each change starts a new series.</summary>
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(5);

    public bool IsFiring => Alert.FiresAt is null;

    /// <summary>Leaves out the tickets that only make up for limits of the classic pages. A dead scheduler is
    /// a ticket here, because it has a page only while a repair waits.</summary>
    public static bool IsDelivered(string alert, Severity severity) =>
        severity == Severity.Ticket
            ? alert is not ("AnotherDiskBroken" or "MemberStillDown")
            : alert == nameof(ConditionKind.SchedulerLeaderDown);

    public static ImmutableArray<Ticket> From(AlertList alerts, ImmutableArray<Ticket> before, DateTimeOffset now)
    {
        var fresh = before
            .Where(ticket => ticket.IsFiring && now - ticket.TakenAt < RefreshInterval)
            .ToLookup(ticket => (ticket.Alert.Name, ticket.Alert.Key));
        return
        [
            .. alerts
                .Alerts.Where(alert => IsDelivered(alert.Name, alert.Severity))
                .DistinctBy(alert => (alert.Name, alert.Subject))
                .Select(alert => fresh[(alert.Name, alert.Key)].FirstOrDefault() ?? new(alert, now)),
        ];
    }
}
