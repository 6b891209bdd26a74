using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks that Prometheus scrapes the exporter, evaluates its rules, and knows an Alertmanager.</summary>
internal sealed class PrometheusChecks(HttpClient http, ExporterConfig config, CancellationToken ct)
{
    private const string PrintRules = "load one file, from clustermgr-exporter rules --profile=compact, in rule_files";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>After a reload, Prometheus takes 5 s to discover targets and Alertmanagers.</summary>
    private static readonly TimeSpan DiscoveryTime = TimeSpan.FromSeconds(7);

    /// <returns>Null if Prometheus cannot be read.</returns>
    public static async Task<AlertSetup?> RunAsync(
        ExporterAddress address,
        ExporterConfig config,
        ExporterDocument? exporter,
        AdminSession session,
        Action<IEnumerable<Check>> add,
        CancellationToken ct
    )
    {
        using var http = address.Connect(Timeout, maxBytes: 256 << 20);
        try
        {
            return await new PrometheusChecks(http, config, ct).RunAsync(exporter, session, add);
        }
        catch (Exception e) when (DescribeFailure(address, e) is { } reason)
        {
            add([
                Check.Fail(
                    "prometheus",
                    $"{address.Url}: {reason}",
                    e is HttpRequestException { StatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden }
                        ? "give --prometheus.username and --prometheus.password-file"
                        : "start it, or correct --prometheus=URL"
                ),
            ]);
            return null;
        }
    }

    private static string? DescribeFailure(ExporterAddress address, Exception e) =>
        e switch
        {
            HttpRequestException { StatusCode: { } status } => $"HTTP {(int)status}",
            JsonException or InvalidOperationException or UriFormatException => "this is not the API of Prometheus",
            _ => address.DescribeFailure(e, Timeout, "--prometheus.ca-file"),
        };

    private async Task<AlertSetup> RunAsync(
        ExporterDocument? exporter,
        AdminSession session,
        Action<IEnumerable<Check>> add
    )
    {
        var rules = (await ListAsync("rules?type=alert", "groups"))
            .SelectMany(group => Items(group["rules"]))
            .Where(rule => $"{rule["name"]}".StartsWith(DirectRules.Prefix, StringComparison.Ordinal))
            .ToList();
        var isClassic = rules.Exists(rule => $"{rule["name"]}" is "ClustermgrQuorumLost" or "ClustermgrMemberDown");
        var maxInterval = TimeSpan.FromSeconds(isClassic ? 30 : 60);
        var targets = await AwaitTargetsAsync(maxInterval, session);
        add([CheckTargets(targets)]);
        add(targets.Exists(target => $"{target["health"]}" == "up") ? [await CheckLabelsAsync()] : []);
        add(targets.Count > 0 ? [CheckInterval(targets, maxInterval)] : []);
        add([CheckRules(rules, isClassic, exporter?.RulesVersion ?? DirectRules.LoadShipped().Version)]);

        // The URLs end with api/v2/alerts.
        var alertmanagers = (await ListAsync("alertmanagers", "activeAlertmanagers")).ConvertAll(entry => new Uri(
            new Uri($"{entry["url"]}"),
            "../../"
        ));
        add(
            alertmanagers.Count > 0
                ? []
                :
                [
                    Check.Fail(
                        "alertmanager",
                        "Prometheus sends alerts to none",
                        "add yours to alerting.alertmanagers in prometheus.yml"
                    ),
                ]
        );
        var settings = YamlTree.Parse($"{(await GetAsync("status/config"))["yaml"]}", new(""), isRules: true);
        var external = (settings?.Find("global")?.Find("external_labels")?.Entries ?? []).ToDictionary(
            label => label.Key.Text,
            label => label.Value.Text
        );
        var pages = rules.FindAll(rule => config.PageSeverities.Contains($"{rule["labels"]?["severity"]}"));
        return new(
            pages.ConvertAll(rule =>
                AlertSetup.GetLabels(
                    $"{rule["name"]}",
                    rule["labels"]!
                        .AsObject()
                        .ToDictionary(label => label.Key, label => $"{label.Value}")
                        .Concat(external)
                )
            ),
            alertmanagers,
            !AlertSetup.ReplacesLinks(external)
                && (
                    pages.Count == 0
                    || pages.Exists(rule =>
                        $"{rule["annotations"]}".Contains("clustermgr:url", StringComparison.Ordinal)
                    )
                )
        );
    }

    /// <summary>Waits for the first scrape of a job that has just been added.</summary>
    private async Task<List<JsonNode>> AwaitTargetsAsync(TimeSpan maxInterval, AdminSession session)
    {
        var began = session.Time.GetTimestamp();
        for (var round = 0; ; round++)
        {
            var jobs = (await QueryAsync("last_over_time(clustermgr_exporter_build_info[1h])"))
                .Select(series => $"{series["job"]}")
                .ToHashSet();
            var targets = (await ListAsync("targets?state=active", "activeTargets")).FindAll(target =>
                $"{target["labels"]?["job"]}" is var job
                && (
                    jobs.Count > 0
                        ? jobs.Contains(job)
                        : job.Contains("clustermgr", StringComparison.Ordinal)
                            || $"{target["scrapeUrl"]}".Contains(":19998/", StringComparison.Ordinal)
                )
            );
            var patience =
                targets.Count == 0 ? DiscoveryTime
                : targets.Exists(target => $"{target["health"]}" == "unknown" && GetInterval(target) <= maxInterval)
                    ? DiscoveryTime + maxInterval
                : TimeSpan.Zero;
            if (session.Time.GetElapsedTime(began) >= patience)
            {
                return targets;
            }
            if (round == 0)
            {
                session.WriteError("waiting for the first scrape …");
            }
            await Task.Delay(TimeSpan.FromSeconds(1), session.Time, ct);
        }
    }

    private static Check CheckTargets(List<JsonNode> targets) =>
        targets.Count == 0
            ? Check.Fail(
                "target",
                "Prometheus has no job for the exporter",
                "add the scrape job and reload; with the operator, check serviceMonitorSelector"
            )
        : targets.Find(target => $"{target["health"]}" != "up") is { } down
            ? Check.Fail(
                "target",
                $"{down["scrapeUrl"]} is {down["health"]}: {down["lastError"]}".TrimEnd(':', ' '),
                "correct the job's address, scheme or login, and open the exporter's port"
            )
        : Check.Ok("target", $"up: {Check.List(targets.ConvertAll(target => $"{target["scrapeUrl"]}"))}");

    private static bool ReadsPages(JsonNode rule) =>
        $"{rule["query"]}".Contains("clustermgr_page", StringComparison.Ordinal);

    private static TimeSpan? GetInterval(JsonNode target) => DurationText.ParseUnbounded($"{target["scrapeInterval"]}");

    private static Check CheckInterval(List<JsonNode> targets, TimeSpan most)
    {
        var slowest = targets.MaxBy(GetInterval)!;
        var detail = $"scraped every {slowest["scrapeInterval"]}";
        return GetInterval(slowest) <= most
            ? Check.Ok("interval", detail)
            : Check.Fail(
                "interval",
                $"{detail}; the rules need {DurationText.Format(most)} or less",
                "set scrape_interval: 15s for the job"
            );
    }

    private async Task<Check> CheckLabelsAsync()
    {
        const string Link = "labels";
        if (
            await QueryAsync(
                """count(clustermgr_up{exported_cluster!=""} or clustermgr_poll_outcome{exported_endpoint!=""})"""
            )
            is [_, ..]
        )
        {
            return Check.Fail(
                Link,
                "labels of the target replace those of the exporter",
                "set honor_labels: true for the job"
            );
        }
        var intact = await QueryAsync(
            """count by (cluster) (clustermgr_page{page!=""} """
                + """and on (cluster) clustermgr_up{member!=""} or clustermgr_up == 0)"""
        );
        var missing = config
            .Clusters.Select(cluster => cluster.Name)
            .Except(intact.Select(series => $"{series["cluster"]}"))
            .ToList();
        return missing.Count == 0
            ? Check.Ok(Link, "the series arrive with their labels")
            : Check.Fail(
                Link,
                $"series or labels of {Check.List(missing)} are missing",
                "scrape the exporter that watches it, and check metric_relabel_configs"
            );
    }

    private Check CheckRules(List<JsonNode> rules, bool isClassic, double? version)
    {
        const string Link = "rules";
        var sets = rules.Count(rule => $"{rule["name"]}" == "ClustermgrExporterAbsent");
        var outdated = rules.Find(rule => $"{rule["name"]}" == "ClustermgrRulesOutdated");
        var loaded = $"{outdated?["query"]}".Split(' ')[^1];
        var profile = isClassic ? "classic" : "compact";
        return rules.Count == 0
                ? Check.Fail(
                    Link,
                    "none is loaded, so nothing can page",
                    $"{PrintRules}; with the operator, check ruleSelector"
                )
            : sets > 1 ? Check.Fail(Link, $"{sets} sets are loaded", PrintRules)
            : rules.Find(rule => $"{rule["health"]}" == "err") is { } broken
                ? Check.Fail(Link, $"{broken["name"]} fails: {broken["lastError"]}", PrintRules)
            : outdated is null && !rules.Exists(ReadsPages)
                ? Check.Fail(Link, "they are from an older release", PrintRules)
            : outdated is null
                ? Check.Warn(
                    Link,
                    "their version is unknown: RulesOutdated was dropped, or the file is cut off",
                    PrintRules
                )
            : loaded != $"{version}"
                ? Check.Fail(Link, $"version {loaded} is loaded, and the exporter has version {version}", PrintRules)
            : DirectRules.Load(config, out _).IsCompact == isClassic
                ? Check.Warn(
                    Link,
                    $"{profile}, but the status page and rehearse use other alert names and severities",
                    "set rules_file to the file that Prometheus loads"
                )
            : Check.Ok(Link, $"{profile}, version {loaded}");
    }

    private async Task<List<JsonNode>> QueryAsync(string query) =>
        [
            .. (await ListAsync($"query?query={Uri.EscapeDataString(query)}", "result"))
                .Select(series => series["metric"])
                .OfType<JsonNode>(),
        ];

    private async Task<List<JsonNode>> ListAsync(string path, string list) => Items((await GetAsync(path))[list]);

    private async Task<JsonNode> GetAsync(string path) =>
        JsonNode.Parse(await http.GetByteArrayAsync($"api/v1/{path}", ct))?["data"] ?? throw new JsonException();

    private static List<JsonNode> Items(JsonNode? list) => [.. (list?.AsArray() ?? []).OfType<JsonNode>()];
}
