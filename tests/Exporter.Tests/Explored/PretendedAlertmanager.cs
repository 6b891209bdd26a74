namespace ClustermgrExporter.Tests.Explored;

/// <summary>A fake Alertmanager that receives alerts and tracks which of them are firing.</summary>
internal sealed class PretendedAlertmanager(TimeProvider clock)
{
    private readonly Dictionary<string, (DateTimeOffset Starts, DateTimeOffset Ends)> _alerts = [];

    public Dictionary<string, string> Summaries { get; } = [];

    public bool IsDown { get; set; }

    /// <summary>The label sets of the firing alerts, except the Watchdog alert, which always fires.</summary>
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
            // As in Alertmanager, an earlier end time replaces a later one only if it resolves a firing alert.
            var now = clock.GetUtcNow();
            ends = old.Ends > ends && (ends > now || old.Ends <= now) ? old.Ends : ends;
        }
        _alerts[key] = (starts, ends);
        Summaries[key] = $"{alert["annotations"]?["summary"]}";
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
            lock (to._alerts)
            {
                JsonNode.Parse(body)!.AsArray().ToList().ForEach(alert => to.Take(alert!));
            }
            return new(HttpStatusCode.OK) { Content = new StringContent("") };
        }
    }
}
