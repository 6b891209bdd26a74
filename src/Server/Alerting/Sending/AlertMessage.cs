using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using ClustermgrExporter.Formatting;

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

    public SendPolicy Sending { get; init; }

    public Renewal Renewal { get; init; }

    public bool IsPage { get; init; }

    /// <summary>Whether the alert was posted, or is about to be, and Alertmanager has not confirmed it.</summary>
    public bool IsUnconfirmed { get; init; }

    /// <summary>Whether both times are omitted. The alert then lives for Alertmanager's resolve_timeout.</summary>
    private bool IsTimeless { get; init; }

    /// <summary>Alertmanager's clock alone decides whether an alert has ended. The time in its responses can be that
    /// of a proxy, so either clock may be wrong. A resolved alert ends by the earlier clock. A firing alert ends by the
    /// later one, unless they differ by more than its lifetime: no sender can shorten an alert that ends hours too
    /// late, and it would hide the next outage. Alertmanager rejects an alert that ends before it starts.</summary>
    public AlertMessage ToClock(DateTimeOffset nowThere, DateTimeOffset nowHere)
    {
        var starts = StartsAt + (nowThere - nowHere);
        DateTimeOffset[] byBothClocks = [EndsAt, EndsAt + (nowThere - nowHere)];
        var ends = Resolved ? byBothClocks.Concat([nowHere, nowThere]).Min() : byBothClocks.Max();
        return this with
        {
            StartsAt = starts < ends ? starts : ends,
            EndsAt = ends,
            IsTimeless = !Resolved && (nowThere - nowHere).Duration() > EndsAt - nowHere,
        };
    }

    /// <summary>Creates the request body for POST /api/v2/alerts.</summary>
    public static HttpContent CreateContent(IEnumerable<AlertMessage> messages) =>
        new StringContent(
            new JsonArray([.. messages.Select(message => message.ToJson())]).ToJsonString(),
            new MediaTypeHeaderValue("application/json")
        );

    private JsonObject ToJson()
    {
        var json = new JsonObject { ["labels"] = ToJson(Labels), ["annotations"] = ToJson(Annotations) };
        if (!IsTimeless)
        {
            json["startsAt"] = JsonText.FormatTime(StartsAt);
            json["endsAt"] = JsonText.FormatTime(EndsAt);
        }
        if (GeneratorUrl.Length > 0)
        {
            json["generatorURL"] = GeneratorUrl;
        }
        return json;
    }

    private static JsonObject ToJson(ImmutableArray<KeyValuePair<string, string>> pairs) =>
        new(pairs.Select(pair => KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value)));
}
