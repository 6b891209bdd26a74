using System.Text.Json.Nodes;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Reads the API of Prometheus, or of a server that has a part of it. A result is null if the server lacks
/// the endpoint; any other failure is a <see cref="CheckException"/>.</summary>
/// <param name="flag">The name of the flag with the address, which is also the name of the link.</param>
internal sealed class PrometheusClient(ExporterAddress address, string flag) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private readonly HttpClient _http = address.Connect(Timeout, maxBytes: 256 << 20);

    public Uri Url => address.Url;

    /// <summary>Returns the labels of each series in the result.</summary>
    public async Task<List<JsonNode>?> QueryAsync(string query, CancellationToken ct) =>
        await ListAsync($"query?query={Uri.EscapeDataString(query)}", "result", ct) is { } result
            ? [.. result.Select(series => series["metric"]).OfType<JsonNode>()]
            : null;

    public Task<List<JsonNode>?> GetTargetsAsync(CancellationToken ct) =>
        ListAsync("targets?state=active", "activeTargets", ct);

    /// <summary>Returns our alerting rules, each with its active alerts. Null if the server evaluates no rules: an
    /// agent refuses the request, and VictoriaMetrics answers with an empty list, but knows no Alertmanagers.</summary>
    public async Task<List<JsonNode>?> GetRulesAsync(CancellationToken ct) =>
        await ListAsync("rules?type=alert", "groups", ct) is { } groups
        && (groups.Count > 0 || flag != "prometheus" || await GetAlertmanagersAsync(ct) is not null)
            ?
            [
                .. groups
                    .SelectMany(group => Items(group["rules"]))
                    .Where(rule => $"{rule["name"]}".StartsWith(BuiltInRules.Prefix, StringComparison.Ordinal)),
            ]
            : null;

    public async Task<List<Uri>?> GetAlertmanagersAsync(CancellationToken ct) =>
        // The URLs end with api/v2/alerts.
        (await ListAsync("alertmanagers", "activeAlertmanagers", ct))
            ?.Select(entry => WebUrl.Parse($"{entry["url"]}"))
            .OfType<Uri>()
            .Select(url => new Uri(url, "../../"))
            .ToList();

    public async Task<YamlNode?> GetConfigAsync(CancellationToken ct) =>
        await GetAsync("status/config", ct) is JsonObject data
            ? YamlTree.Parse($"{data["yaml"]}", new(""), isRules: true)
            : null;

    /// <summary>Returns the server's own metrics.</summary>
    public Task<string?> GetMetricsAsync(CancellationToken ct) => ReadAsync("metrics", ct);

    public CheckException NotPrometheus() => Fail("this is not the API of Prometheus");

    public void Dispose() => _http.Dispose();

    public static List<JsonNode> Items(JsonNode? list) => [.. (list as JsonArray ?? []).OfType<JsonObject>()];

    private async Task<List<JsonNode>?> ListAsync(string path, string list, CancellationToken ct) =>
        await GetAsync(path, ct) is JsonObject data ? Items(data[list]) : null;

    private async Task<JsonNode?> GetAsync(string path, CancellationToken ct)
    {
        try
        {
            return await ReadAsync($"api/v1/{path}", ct) is { } text ? JsonNode.Parse(text)?["data"] : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw NotPrometheus();
        }
    }

    private async Task<string?> ReadAsync(string path, CancellationToken ct)
    {
        try
        {
            using var response = await _http.GetAsync(path, ct);
            var body = await response.Content.ReadAsStringAsync(ct);
            // VictoriaMetrics answers 400 to an unknown path, and an agent 422 to what it cannot do.
            return (int)response.StatusCode switch
            {
                200 => body,
                401 when AlertmanagerClient.LacksTenant(body) => throw Fail(
                    "HTTP 401: no org id",
                    $"give --{flag}.org-id=TENANT"
                ),
                400 or 404 or 405 or 410 or 422 or 501 => null,
                // A gateway may allow only queries.
                403 when !path.StartsWith("api/v1/query", StringComparison.Ordinal) => null,
                (401 or 403) and var status => throw Fail(
                    $"HTTP {status}",
                    $"give --{flag}.username and --{flag}.password-file, or --{flag}.bearer-token-file"
                ),
                var status => throw Fail($"HTTP {status}"),
            };
        }
        catch (Exception e) when (address.DescribeFailure(e, Timeout, $"--{flag}.ca-file") is { } reason)
        {
            throw Fail(reason);
        }
    }

    private CheckException Fail(string reason, string? fix = null) =>
        new(Check.Fail(flag, $"{address.Url}: {reason}", fix ?? $"start it, or correct --{flag}=URL"));

    /// <summary>Waits while the list is empty, as it is for some seconds after a reload.</summary>
    public async Task<List<Uri>?> AwaitAlertmanagersAsync(TimeProvider time, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        List<Uri>? attached;
        while (
            (attached = await GetAlertmanagersAsync(ct)) is []
            && time.GetElapsedTime(began) < ScrapeChecks.DiscoveryTime
        )
        {
            await Task.Delay(TimeSpan.FromSeconds(1), time, ct);
        }
        return attached;
    }
}
