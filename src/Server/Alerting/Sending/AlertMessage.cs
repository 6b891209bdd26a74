using System.Net.Http.Headers;
using System.Text.Json.Nodes;

namespace ClustermgrExporter.Alerting.Sending;

/// <param name="EndsAt">When the alert resolved or, while it fires, when it expires unless it is resent.</param>
/// <param name="GeneratorUrl">A link to the cluster's status page; empty if there is none.</param>
internal sealed record AlertMessage(
    ImmutableArray<KeyValuePair<string, string>> Labels,
    ImmutableArray<KeyValuePair<string, string>> Annotations,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    bool Resolved,
    string GeneratorUrl = ""
)
{
    public string Key { get; } = string.Join('\u001f', Labels.Select(label => $"{label.Key}={label.Value}"));

    public string Cluster => Labels.FirstOrDefault(label => label.Key == "cluster").Value ?? "";

    public string Summary => Annotations.FirstOrDefault(text => text.Key == "summary").Value ?? "";

    public Sending Sending { get; init; }

    /// <summary>Whether the alert may stem from this host's own network. It then waits until Alertmanager has been
    /// reachable for a while, in which the exporter looks again.</summary>
    public bool NeedsSteadyLink { get; init; }

    /// <summary>Returns the resolved form of this alert. The end time is never before the start time, even if the clock
    /// was set back, because Alertmanager would reject the alert.</summary>
    public AlertMessage End(DateTimeOffset at) => this with { EndsAt = at < StartsAt ? StartsAt : at, Resolved = true };

    /// <summary>Creates the request body for POST /api/v2/alerts.</summary>
    public static HttpContent CreateContent(IEnumerable<AlertMessage> messages) =>
        new StringContent(
            new JsonArray([.. messages.Select(message => message.ToJson())]).ToJsonString(),
            new MediaTypeHeaderValue("application/json")
        );

    private JsonObject ToJson()
    {
        var json = new JsonObject
        {
            ["labels"] = ToJson(Labels),
            ["annotations"] = ToJson(Annotations),
            ["startsAt"] = JsonText.FormatTime(StartsAt),
            ["endsAt"] = JsonText.FormatTime(EndsAt),
        };
        if (GeneratorUrl.Length > 0)
        {
            json["generatorURL"] = GeneratorUrl;
        }
        return json;
    }

    private static JsonObject ToJson(ImmutableArray<KeyValuePair<string, string>> pairs) =>
        new(pairs.Select(pair => KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value)));
}
