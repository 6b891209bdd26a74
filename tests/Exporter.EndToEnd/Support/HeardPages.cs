namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Reduces notifications to those that are news about one incident. This is needed because Prometheus resends
/// a resolved alert for 15 minutes, and Alertmanager then lists it with new alerts or notifies it again.</summary>
internal static class HeardPages
{
    /// <param name="notifications">All notifications since the incident began.</param>
    /// <returns>The notifications without repetitions, and without alerts that resolved before the incident.</returns>
    public static List<Notification> Select(IEnumerable<Notification> notifications)
    {
        var fired = new HashSet<string>(StringComparer.Ordinal);
        var heard = new List<Notification>();
        foreach (var notification in notifications)
        {
            fired.UnionWith(notification.FiringAlerts);
            var own = notification with
            {
                Alerts = [.. notification.Alerts.Where(alert => fired.Contains(alert.Name))],
            };
            if (own.Alerts.Length > 0 && heard.LastOrDefault() is var last && !IsSame(last, own))
            {
                heard.Add(own);
            }
        }
        return heard;
    }

    private static bool IsSame(Notification? notification, Notification other) =>
        notification is not null
        && notification
            .Alerts.Select(alert => (alert.Name, alert.Firing))
            .SequenceEqual(other.Alerts.Select(alert => (alert.Name, alert.Firing)));
}
