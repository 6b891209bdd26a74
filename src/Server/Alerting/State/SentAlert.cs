using ClustermgrExporter.Alerting.Sending;

namespace ClustermgrExporter.Alerting.State;

/// <summary>An alert that was delivered to an Alertmanager, as stored in the state file.</summary>
/// <param name="Texts">The annotations.</param>
/// <param name="Until">When the alert expires in Alertmanager unless it is resent.</param>
internal sealed record SentAlert(
    string Alertmanager,
    Dictionary<string, string> Labels,
    Dictionary<string, string> Texts,
    DateTimeOffset StartsAt,
    DateTimeOffset Until,
    bool Unconfirmed = false
)
{
    public static SentAlert Create(string alertmanager, AlertMessage alert) =>
        new(
            alertmanager,
            alert.Labels.ToDictionary(),
            alert.Annotations.ToDictionary(),
            alert.StartsAt,
            alert.EndsAt,
            alert.IsUnconfirmed
        );

    public AlertMessage ToMessage() =>
        new([.. Labels.OrderBy(label => label.Key, StringComparer.Ordinal)], [.. Texts], StartsAt, Until, false)
        {
            IsUnconfirmed = Unconfirmed,
        };
}
