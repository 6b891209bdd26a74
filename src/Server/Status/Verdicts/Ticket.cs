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

    /// <summary>The paths to the other members can return one by one. A page waits as long.</summary>
    private static readonly TimeSpan DoubtLasts = TimeSpan.FromSeconds(80);

    /// <summary>When the ticket was last about another member of a sidecar that was cut off; otherwise null.</summary>
    private DateTimeOffset? CutOffAt { get; init; }

    /// <summary>Prometheus takes no vote on tickets, so a sidecar that is or was just cut off exports those about other
    /// members as pending. That opens no ticket, and keeps an open one.</summary>
    public static ImmutableArray<Ticket> From(AlertList alerts, ImmutableArray<Ticket> before, ClusterSnapshot snapshot)
    {
        var known = before.ToLookup(ticket => (ticket.Alert.Name, ticket.Alert.Key));
        return
        [
            .. alerts
                .Alerts.Where(alert => alert.SentLabels.ContainsKey("ticket"))
                .DistinctBy(alert => (alert.Name, alert.Subject))
                .Select(alert => Take(alert, known[(alert.Name, alert.Key)].FirstOrDefault(), snapshot)),
        ];
    }

    private static Ticket Take(Alert alert, Ticket? known, ClusterSnapshot snapshot)
    {
        if (known is { IsFiring: true } && snapshot.At - known.TakenAt < RefreshInterval)
        {
            return known;
        }
        var isCutOff =
            alert.Labels.TryGetValue("member", out var member) && member != snapshot.OwnMember && snapshot.IsCutOff;
        var cutOffAt = isCutOff ? snapshot.At : known?.CutOffAt;
        return new(alert, snapshot.At, alert.IsFiring && !(snapshot.At - cutOffAt < DoubtLasts))
        {
            CutOffAt = cutOffAt,
        };
    }
}
