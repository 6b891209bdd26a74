namespace ClustermgrExporter.Tests.Support;

/// <summary>A fake Alertmanager that receives alerts and tracks which of them are firing. AlertMergeTests of the
/// end-to-end tests compares it with a real one.</summary>
internal sealed class FakeAlertmanager(TimeProvider clock)
{
    /// <summary>How long an alert without an end time lives.</summary>
    private static readonly TimeSpan ResolveTimeout = TimeSpan.FromMinutes(5);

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

    public HttpMessageHandler Connect() => Connect(() => null);

    /// <param name="findFailure">Returns the error that a proxy answers with; null to pass the request on.</param>
    public HttpMessageHandler Connect(Func<HttpStatusCode?> findFailure) => new Connection(this, clock, findFailure);

    /// <summary>Alertmanager does not store its alerts.</summary>
    public void Restart() => _alerts.Clear();

    public (DateTimeOffset Starts, DateTimeOffset Ends) GetTimes(string key) => _alerts[key];

    /// <summary>Returns false for an alert that ends before it starts, which Alertmanager rejects.</summary>
    public bool Take(JsonNode alert)
    {
        var key = GetKey(
            alert["labels"]!.AsObject().Select(label => KeyValuePair.Create(label.Key, (string)label.Value!))
        );
        var now = clock.GetUtcNow();
        var (starts, ends) = (Parse(alert["startsAt"]) ?? now, Parse(alert["endsAt"]) ?? now + ResolveTimeout);
        if (ends < starts)
        {
            return false;
        }
        if (
            _alerts.TryGetValue(key, out var old)
            && ((ends > old.Starts && ends < old.Ends) || (starts > old.Starts && starts < old.Ends))
        )
        {
            starts = starts < old.Starts ? starts : old.Starts;
            // As in Alertmanager, an earlier end time replaces a later one only if it resolves a firing alert.
            ends = old.Ends > ends && (ends > now || old.Ends <= now) ? old.Ends : ends;
        }
        _alerts[key] = (starts, ends);
        Summaries[key] = $"{alert["annotations"]?["summary"]}";
        return true;
    }

    private static DateTimeOffset? Parse(JsonNode? time) =>
        time is null ? null : DateTimeOffset.Parse((string)time!, CultureInfo.InvariantCulture);

    private sealed class Connection(FakeAlertmanager to, TimeProvider clock, Func<HttpStatusCode?> findFailure)
        : HttpMessageHandler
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
                var status = findFailure() ?? Take(JsonNode.Parse(body)!.AsArray());
                // The header has whole seconds.
                var date = DateTimeOffset.FromUnixTimeSeconds(clock.GetUtcNow().ToUnixTimeSeconds());
                return new(status) { Content = new StringContent(""), Headers = { Date = date } };
            }
        }

        private HttpStatusCode Take(JsonArray alerts) =>
            alerts.Count(alert => to.Take(alert!)) == alerts.Count ? HttpStatusCode.OK : HttpStatusCode.BadRequest;
    }
}
