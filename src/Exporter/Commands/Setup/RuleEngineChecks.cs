using System.Text.Json.Nodes;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks that the rule engine has our rules, and reaches an Alertmanager.</summary>
/// <param name="rules">Our alerting rules; null if the server evaluates none.</param>
internal sealed partial class RuleEngineChecks(PrometheusClient engine, List<JsonNode>? rules, CancellationToken ct)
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
        var alertmanagers = await engine.GetAlertmanagersAsync(ct);
        checks.Add(alertmanagers is [] ? NoAlertmanager : await CheckNotificationsAsync());
        var external = (
            (await engine.GetConfigAsync(ct))?.Find("global")?.Find("external_labels")?.Entries ?? []
        ).ToDictionary(label => label.Key.Text, label => label.Value.Text);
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
        );
    }

    /// <summary>The counters run since the engine started, so some errors among many attempts may be old.</summary>
    private async Task<Check> CheckNotificationsAsync()
    {
        const string Link = "notifications";
        var counters = Counter()
            .Matches(await engine.GetMetricsAsync(ct) ?? "")
            .GroupBy(line => line.Groups["url"].Value)
            .Select(same => (Url: same.Key, Errors: Sum(same, isError: true), Attempts: Sum(same, isError: false)))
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

        static double Sum(IEnumerable<Match> lines, bool isError) =>
            lines
                .Where(line => line.Groups["error"].Success == isError)
                .Sum(line => double.Parse(line.Groups["value"].Value, CultureInfo.InvariantCulture));
    }

    /// <summary>The attempts and errors for each Alertmanager, in the metrics of Prometheus and of vmalert.</summary>
    [GeneratedRegex(
        "^(prometheus_notifications_latency_seconds_count|vmalert_alerts_sent_total"
            + "|(?<error>prometheus_notifications_errors_total|vmalert_alerts_send_errors_total))"
            + """\{\w+="(?<url>[^"\\]*)"\} (?<value>[0-9.e+]+)$""",
        RegexOptions.Multiline
    )]
    private static partial Regex Counter();
}
