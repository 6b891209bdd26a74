namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>One notification from Alertmanager to a receiver.</summary>
/// <param name="GroupKey">Alertmanager's key of the alert group.</param>
/// <param name="Cluster">The group's `cluster` label; empty if the route does not group by cluster.</param>
internal sealed record Notification(
    DateTimeOffset At,
    string Receiver,
    string Status,
    string GroupKey,
    string Cluster,
    ImmutableArray<NotifiedAlert> Alerts
)
{
    public bool Firing => Status == "firing";

    /// <summary>The names of the firing alerts, without the prefix "Clustermgr".</summary>
    public IEnumerable<string> FiringAlerts =>
        Alerts.Where(alert => alert.Firing).Select(alert => alert.Name).Distinct().Order(StringComparer.Ordinal);

    public bool Has(string alert) => Alerts.Any(notified => notified.Firing && notified.Name == alert);

    public static Notification Read(string receiver, JsonNode body, DateTimeOffset at) =>
        new(
            at,
            receiver,
            body["status"]!.GetValue<string>(),
            body["groupKey"]!.GetValue<string>(),
            body["groupLabels"]!["cluster"]?.GetValue<string>() ?? "",
            [
                .. body["alerts"]!
                    .AsArray()
                    .Select(alert => new NotifiedAlert(
                        AlertNames.Short(alert!["labels"]!["alertname"]!.GetValue<string>()),
                        alert["status"]!.GetValue<string>() == "firing",
                        Texts(alert["labels"]!),
                        Texts(alert["annotations"]!)
                    )
                    {
                        FiredAt = alert["startsAt"]!.GetValue<DateTimeOffset>(),
                    }),
            ]
        );

    public override string ToString() =>
        $"{At:HH:mm:ss.f} {Receiver} {Status} {Cluster} "
        + $"[{string.Join(", ", Alerts.Select(alert => $"{alert.Name}{(alert.Firing ? "" : " resolved")}"))}]";

    private static ImmutableDictionary<string, string> Texts(JsonNode pairs) =>
        pairs.AsObject().ToImmutableDictionary(pair => pair.Key, pair => pair.Value!.GetValue<string>());
}

internal sealed record NotifiedAlert(
    string Name,
    bool Firing,
    ImmutableDictionary<string, string> Labels,
    ImmutableDictionary<string, string> Annotations
)
{
    public DateTimeOffset FiredAt { get; init; }
}
