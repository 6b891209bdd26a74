using System.Text.Json.Nodes;

namespace ClustermgrExporter.Tests.Explored;

/// <summary>Takes alerts as an Alertmanager does, and knows which it holds for firing.</summary>
internal sealed class PretendedAlertmanager(TimeProvider clock)
{
    private readonly Dictionary<string, (DateTimeOffset Starts, DateTimeOffset Ends)> _alerts = [];

    public bool IsDown { get; set; }

    /// <summary>By their labels, without the one that always fires.</summary>
    public IEnumerable<string> Firing =>
        _alerts
            .Where(alert =>
                alert.Value.Ends > clock.GetUtcNow() && !alert.Key.Contains("Watchdog", StringComparison.Ordinal)
            )
            .Select(alert => alert.Key);

    public bool HasWatchdog =>
        _alerts.Any(alert =>
            alert.Value.Ends > clock.GetUtcNow() && alert.Key.Contains("Watchdog", StringComparison.Ordinal)
        );

    public static string GetKey(IEnumerable<KeyValuePair<string, string>> labels) =>
        string.Join(' ', labels.Select(label => $"{label.Key}={label.Value}").Order(StringComparer.Ordinal));

    public HttpMessageHandler Connect() => new Connection(this);

    public void Take(JsonNode alert)
    {
        var key = GetKey(
            alert["labels"]!.AsObject().Select(label => KeyValuePair.Create(label.Key, (string)label.Value!))
        );
        var (starts, ends) = (Parse(alert["startsAt"]), Parse(alert["endsAt"]));
        if (
            _alerts.TryGetValue(key, out var old)
            && ((ends > old.Starts && ends < old.Ends) || (starts > old.Starts && starts < old.Ends))
        )
        {
            starts = starts < old.Starts ? starts : old.Starts;
            // An earlier end counts only if it has come: what goes on lasts as long as was ever said.
            var now = clock.GetUtcNow();
            ends = old.Ends > ends && (ends > now || old.Ends <= now) ? old.Ends : ends;
        }
        _alerts[key] = (starts, ends);
    }

    private static DateTimeOffset Parse(JsonNode? time) =>
        DateTimeOffset.Parse((string)time!, CultureInfo.InvariantCulture);

    private sealed class Connection(PretendedAlertmanager to) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var body = await request.Content!.ReadAsStringAsync(ct);
            if (to.IsDown)
            {
                throw new HttpRequestException("down", new SocketException((int)SocketError.ConnectionRefused));
            }
            JsonNode.Parse(body)!.AsArray().ToList().ForEach(alert => to.Take(alert!));
            return new(HttpStatusCode.OK) { Content = new StringContent("") };
        }
    }
}
