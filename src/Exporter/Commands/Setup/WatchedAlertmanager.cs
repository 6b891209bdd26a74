using System.Text.Json.Nodes;
using ClustermgrExporter.Alerting.Sending;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>What one Alertmanager has done since its first reading, which precedes the test page.</summary>
/// <param name="subject">The subject of the test page.</param>
internal sealed partial class WatchedAlertmanager(string name, AlertmanagerClient client, string subject) : IDisposable
{
    private string? _firstMetrics;
    private string _metrics = "";

    public string Name => name;

    public AlertmanagerStatus? Status { get; private set; }

    /// <summary>The test page; null until it has arrived.</summary>
    public JsonNode? Alert { get; private set; }

    public Dictionary<string, string> Labels =>
        Alert!["labels"]!.AsObject().ToDictionary(label => label.Key, label => $"{label.Value}");

    /// <summary>Whether the test page was in one group with another alert.</summary>
    public bool HasJoinedGroup { get; private set; }

    /// <summary>The receivers of other alerts, each with the name of one such alert.</summary>
    public Dictionary<string, string> BusyReceivers { get; } = [];

    /// <summary>Why the counters prove nothing; null if they can be used.</summary>
    public string? InconclusiveReason =>
        Status is null ? $"{name} does not show its configuration"
        : !Counter().IsMatch(_firstMetrics ?? "") || !Counter().IsMatch(_metrics)
            ? $"{name} does not show its counters of notifications"
        : StartTime().Match(_firstMetrics!).Value != StartTime().Match(_metrics).Value
            ? $"{name} has restarted, or is a load balancer"
        : null;

    public async Task<AlertDelivery> ReadAsync(CancellationToken ct)
    {
        if (Status is null)
        {
            await client.ReadStatusAsync(status => Status = new(status), ct);
        }
        _metrics = "";
        await client.ReadMetricsAsync(text => _metrics = text, ct);
        _firstMetrics ??= _metrics;
        return await client.ReadGroupsAsync(filter: null, ReadGroups, ct);
    }

    /// <summary>Returns the counter of a receiver's integration. Unless Alertmanager runs with the feature
    /// receiver-name-in-metrics, all receivers share one counter for each kind.</summary>
    public RequestCounter GetCounter(string receiver, string kind) =>
        new(kind, Counter().Match(_metrics).Groups["receiver"].Success ? receiver : "");

    public double CountFailed(RequestCounter counter) => CountNew(counter, onlyFailed: true);

    public double CountSent(RequestCounter counter) => CountNew(counter, onlyFailed: false) - CountFailed(counter);

    public void Dispose() => client.Dispose();

    private void ReadGroups(JsonElement groups)
    {
        foreach (var group in PrometheusClient.Items(JsonArray.Create(groups)))
        {
            var alerts = PrometheusClient.Items(group["alerts"]);
            var own = alerts.Find(alert => $"{alert["labels"]?["subject"]}" == subject);
            Alert = own ?? Alert;
            HasJoinedGroup |= own is not null && alerts.Count > 1;
            if (alerts.Find(alert => alert != own && $"{alert["status"]?["state"]}" != "suppressed") is { } other)
            {
                BusyReceivers[$"{group["receiver"]?["name"]}"] = $"{other["labels"]?["alertname"]}";
            }
        }
    }

    private double CountNew(RequestCounter counter, bool onlyFailed)
    {
        return Count(_metrics) - Count(_firstMetrics ?? "");

        double Count(string metrics) =>
            Counter()
                .Matches(metrics)
                .Where(line => line.Groups["failed"].Success == onlyFailed)
                .Where(line =>
                    counter
                    == new RequestCounter(line.Groups["kind"].Value, Regex.Unescape(line.Groups["receiver"].Value))
                )
                .Sum(line => double.Parse(line.Groups["value"].Value, CultureInfo.InvariantCulture));
    }

    [GeneratedRegex(
        "^alertmanager_notification_requests(?<failed>_failed)?_total"
            + """\{integration="(?<kind>\w+)"(.*,receiver_name="(?<receiver>(\\[\\"n]|[^"\\])*)")?"""
            + """.*\} (?<value>[0-9.e+]+)$""",
        RegexOptions.Multiline
    )]
    private static partial Regex Counter();

    [GeneratedRegex("^process_start_time_seconds .*", RegexOptions.Multiline)]
    private static partial Regex StartTime();
}

/// <param name="Kind">The kind of integration, such as "slack".</param>
/// <param name="Receiver">Empty if all receivers share the counter.</param>
internal sealed record RequestCounter(string Kind, string Receiver);
