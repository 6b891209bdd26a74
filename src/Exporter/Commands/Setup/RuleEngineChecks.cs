using System.Text.Json.Nodes;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks that the rule engine has our rules, and reaches an Alertmanager.</summary>
/// <param name="rules">Our alerting rules; null if the server evaluates none.</param>
internal sealed partial class RuleEngineChecks(
    PrometheusClient engine,
    List<JsonNode>? rules,
    TimeProvider time,
    CancellationToken ct
)
{
    private const string FixNotifications = "correct the address, scheme and login under alerting in prometheus.yml";

    public static readonly Check NoAlertmanager = Check.Fail(
        "alertmanager",
        "Prometheus sends alerts to none",
        "add yours to alerting.alertmanagers in prometheus.yml"
    );

    /// <param name="version">The version of the rules that the running exporter ships.</param>
    /// <returns>Null if the server evaluates no rules.</returns>
    public async Task<AlertSetup?> RunAsync(CheckList checks, ConfigResult loaded, double? version)
    {
        if (rules is null)
        {
            checks.Add(
                Check.Skip("rules", "this server evaluates none", "name the one that does with --rule-engine=URL")
            );
            return null;
        }
        var config = loaded.Config!;
        checks.Add(new LoadedRules(rules, config, loaded.File).Judge(version));
        var alertmanagers = await engine.AwaitAlertmanagersAsync(time, ct);
        checks.Add(alertmanagers is [] ? NoAlertmanager : await CheckNotificationsAsync());
        var settings = await engine.GetConfigAsync(ct);
        var external = (settings?.Find("global")?.Find("external_labels")?.Entries ?? []).ToDictionary(
            label => label.Key.Text,
            label => label.Value.Text
        );
        var pages = LoadedRules.FindPages(rules, config);
        return new(
            pages.ConvertAll(rule =>
                AlertSetup.GetLabels(
                    $"{rule["name"]}",
                    (rule["labels"] as JsonObject ?? [])
                        .ToDictionary(label => label.Key, label => $"{label.Value}")
                        .Concat(external)
                )
            ),
            alertmanagers ?? [],
            !AlertSetup.ReplacesLinks(external)
                && (
                    pages.Count == 0
                    || pages.Exists(rule =>
                        $"{rule["annotations"]}".Contains("clustermgr:url", StringComparison.Ordinal)
                    )
                )
        )
        {
            Relabelings =
                settings?.Find("alerting") is { } node && ConfigSection.Open(node, "", new("")) is { } alerting
                    ? RelabelReader.Read(alerting)
                    : [],
        };
    }

    /// <summary>The counters run since the engine started, so errors may be old, unless every attempt has
    /// failed.</summary>
    private async Task<Check> CheckNotificationsAsync()
    {
        const string Link = "notifications";
        var metrics = await engine.GetMetricsAsync(ct) ?? "";
        var attempted = CountsRequests().IsMatch(metrics) ? "latency_seconds_count" : "sent_total";
        var counters = Counter()
            .Matches(metrics)
            .GroupBy(line => line.Groups["url"].Value)
            .Select(same => (Url: same.Key, Errors: Sum(same, "errors_total"), Attempts: Sum(same, attempted)))
            .Where(counter => counter.Attempts + counter.Errors > 0)
            .ToList();
        if (counters.Count == 0)
        {
            return Check.Skip(Link, "the rule engine has sent no alert yet, or does not count them");
        }
        var (url, errors, attempts) = counters.MaxBy(counter => counter.Errors / Math.Max(counter.Attempts, 1));
        if (errors == 0)
        {
            return Check.Ok(Link, "none has failed");
        }
        var recent = $"increase(prometheus_notifications_errors_total{{alertmanager=\"{url}\"}}[10m]) > 0";
        return errors >= attempts || await engine.QueryAsync(recent, ct) is [_, ..]
            ? Check.Fail(Link, $"the rule engine cannot send alerts to {url}", FixNotifications)
            : Check.Warn(Link, $"{errors} to {url} have failed since the start", "send a test page");

        static double Sum(IEnumerable<Match> lines, string counter) =>
            lines
                .Where(line => line.Groups["counter"].Value == counter)
                .Sum(line => double.Parse(line.Groups["value"].Value, CultureInfo.InvariantCulture));
    }

    /// <summary>The attempts and errors for each Alertmanager, in the metrics of Prometheus and of vmalert.</summary>
    [GeneratedRegex(
        "^(prometheus_notifications|vmalert_alerts(_send)?)_(?<counter>latency_seconds_count|sent_total|errors_total)"
            + """\{\w+="(?<url>[^"\\]*)"\} (?<value>[0-9.e+]+)$""",
        RegexOptions.Multiline
    )]
    private static partial Regex Counter();

    /// <summary>Prometheus before 3.1 counts the requests that failed. Later versions count their alerts.</summary>
    [GeneratedRegex("""^prometheus_build_info\{.*\bversion="(2|3\.0)\.""", RegexOptions.Multiline)]
    private static partial Regex CountsRequests();
}
