using System.Net.Http.Headers;
using System.Text.Json.Nodes;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Who sends an alert.</summary>
internal enum Sending
{
    /// <summary>This exporter.</summary>
    Always,

    /// <summary>Prometheus will, and until it does, who was told must not take it for over.</summary>
    UntilTakenOver,

    /// <summary>Prometheus.</summary>
    Never,
}

/// <summary>An alert as it is sent to Alertmanager.</summary>
/// <param name="EndsAt">When it ended; while it fires, when Alertmanager resolves it unless it is sent again.</param>
/// <param name="GeneratorUrl">The page that shows its cause; "" for none.</param>
internal sealed record AlertMessage(
    ImmutableArray<KeyValuePair<string, string>> Labels,
    ImmutableArray<KeyValuePair<string, string>> Annotations,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    bool Resolved,
    string GeneratorUrl = ""
)
{
    /// <summary>Its labels as one string; equal for all messages about the same alert.</summary>
    public string Key { get; } = string.Join('\u001f', Labels.Select(label => $"{label.Key}={label.Value}"));

    public string Cluster => Labels.FirstOrDefault(label => label.Key == "cluster").Value ?? "";

    public string Summary => Annotations.FirstOrDefault(text => text.Key == "summary").Value ?? "";

    public Sending Sending { get; init; }

    /// <summary>The same alert, which is over. It cannot end before it started, which Alertmanager rejects: the clock
    /// may have been set back.</summary>
    public AlertMessage End(DateTimeOffset at) => this with { EndsAt = at < StartsAt ? StartsAt : at, Resolved = true };

    /// <summary>The body of POST /api/v2/alerts.</summary>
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
