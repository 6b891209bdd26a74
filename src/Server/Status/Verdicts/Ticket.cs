using Clustermgr.Sources;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>A ticket as it is exported for Prometheus.</summary>
/// <param name="TakenAt">When the alert's texts were taken.</param>
internal sealed record Ticket(Alert Alert, DateTimeOffset TakenAt, bool IsFiring)
{
    /// <summary>The one alert as which all tickets are delivered.</summary>
    public const string AlertName = "ClustermgrTicket";

    /// <summary>Some texts change at every evaluation, and each change starts a new series.</summary>
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(5);

    public static ImmutableArray<Ticket> From(AlertList alerts, ImmutableArray<Ticket> before, ClusterSnapshot snapshot)
    {
        var fresh = before
            .Where(ticket => ticket.IsFiring && snapshot.At - ticket.TakenAt < RefreshInterval)
            .ToLookup(ticket => (ticket.Alert.Name, ticket.Alert.Key));
        return
        [
            .. alerts
                .Alerts.Where(alert => alert.SentLabels.ContainsKey("ticket"))
                .DistinctBy(alert => (alert.Name, alert.Subject))
                .Select(alert =>
                    fresh[(alert.Name, alert.Key)].FirstOrDefault()
                    ?? new(alert, snapshot.At, alert.IsFiring && !IsInDoubt(alert, snapshot))
                ),
        ];
    }

    /// <summary>Prometheus takes no vote on tickets, so a sidecar that is cut off exports those about other members
    /// as pending. That opens no ticket, and keeps an open one.</summary>
    private static bool IsInDoubt(Alert alert, ClusterSnapshot snapshot) =>
        alert.Labels.TryGetValue("member", out var member) && member != snapshot.OwnMember && snapshot.IsCutOff;
}
