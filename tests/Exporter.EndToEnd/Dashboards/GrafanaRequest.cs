using static ClustermgrExporter.Tests.Support.Dashboard;

namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>A query of a panel or annotation, with the step that Grafana uses in a window 1,920 pixels wide.</summary>
/// <param name="Name">Such as "cluster/Degraded volumes/A".</param>
/// <param name="Range">The selected time range, in seconds, as is the step.</param>
internal sealed record GrafanaRequest(string Name, string Query, bool IsInstant, long Range, long Step)
{
    private const int WindowWidth = 1920;

    /// <summary>The default of a data source's setting "Scrape interval", in seconds.</summary>
    private const long ScrapeInterval = 15;

    /// <summary>Grafana rounds a step to the nearest of these seconds.</summary>
    private static readonly long[] Steps = [15, 20, 30, 60, 120, 300, 600, 900, 1200, 1800, 3600, 7200, 10800, 21600];

    public static IEnumerable<GrafanaRequest> GetAll(Dashboard dashboard, long range) =>
        [
            .. from panel in dashboard.Panels
            from target in Objects(panel, "targets")
            let points = (int?)panel["maxDataPoints"] ?? (WindowWidth * (int)panel["gridPos"]!["w"]! / 24)
            select Create(dashboard, Text(panel, "title"), target, range, points),
            .. from annotation in dashboard.Annotations
            select Create(dashboard, Text(annotation, "name"), annotation["target"]!, range, WindowWidth),
        ];

    /// <returns>The body of the response, which has the error if the query failed.</returns>
    public async Task<JsonNode> SendAsync(HttpClient store, long end, CancellationToken ct)
    {
        using var form = new FormUrlEncodedContent(
            new Dictionary<string, string>
            {
                ["query"] = Query,
                ["time"] = $"{end}",
                ["start"] = $"{end - Range}",
                ["end"] = $"{end}",
                ["step"] = $"{Step}",
            }
        );
        using var response = await store.PostAsync(IsInstant ? "api/v1/query" : "api/v1/query_range", form, ct);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync(ct))!;
    }

    private static GrafanaRequest Create(Dashboard dashboard, string title, JsonNode target, long range, int points)
    {
        // A query's minimum step replaces the scrape interval, also in the rate interval.
        var minStep = Text(target, "interval") switch
        {
            "" => ScrapeInterval,
            [.. var minutes, 'm'] => 60 * long.Parse(minutes, CultureInfo.InvariantCulture),
            var seconds => long.Parse(seconds.TrimEnd('s'), CultureInfo.InvariantCulture),
        };
        var step = Math.Max(minStep, Steps.Reverse().MinBy(round => Math.Abs(round - ((double)range / points))));
        var query = Text(target, "expr")
            .Replace("$__rate_interval", $"{Math.Max(step + minStep, 4 * minStep)}s", StringComparison.Ordinal)
            .Replace("$__interval", $"{step}s", StringComparison.Ordinal)
            .Replace("$__range", $"{range}s", StringComparison.Ordinal)
            .Replace("$cluster", dashboard.Name == "cluster" ? StoredMonth.Cluster : ".+", StringComparison.Ordinal)
            .Replace("$idc", ".+", StringComparison.Ordinal)
            .Replace("$member", ".+", StringComparison.Ordinal);
        return new(
            $"{dashboard.Name}/{title}/{Text(target, "refId")}",
            query,
            (bool?)target["instant"] ?? false,
            range,
            step
        );
    }
}
