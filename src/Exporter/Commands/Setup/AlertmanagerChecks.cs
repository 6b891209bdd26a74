using Clustermgr.Client;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Sending;

namespace ClustermgrExporter.Commands.Setup;

internal static class AlertmanagerChecks
{
    private static readonly Check DefaultSlackText = Check.Warn(
        "slack",
        "a receiver has Alertmanager's default text, which shows neither the cause nor the advice",
        "in its slack_configs, set "
            + """title: '{{ .Status | toUpper }}: {{ (index .Alerts 0).Annotations.summary }}' and """
            + """text: '{{ range .Alerts }}{{ .Annotations.description }} {{ .Annotations.runbook_url }} {{ end }}'"""
    );

    public static async Task<List<Check>> RunAsync(
        AlertmanagerClient client,
        string name,
        ExporterConfig config,
        AlertSetup alerts,
        CancellationToken ct
    )
    {
        List<Check> checks = [];
        var answer = await client.ReadStatusAsync(
            status =>
            {
                var yaml = $"{status.GetProperty("config").GetProperty("original")}";
                checks.Add(CheckConfiguration(name, yaml));
                checks.AddRange(
                    yaml.Contains("slack.default.text", StringComparison.Ordinal) ? [DefaultSlackText] : []
                );
            },
            ct
        );
        if (answer.Accepted)
        {
            answer = await client.ReadSilencesAsync(
                silences => checks.Add(CheckSilences(silences, config, alerts)),
                ct
            );
        }
        return answer.Accepted ? checks : [Fail(name, answer)];
    }

    public static Check Fail(string name, AlertDelivery answer) =>
        Check.Fail(
            "alertmanager",
            $"{name}: {answer.Detail}",
            answer.Outcome switch
            {
                Outcome.Auth => "give --alertmanager.username and --alertmanager.password-file",
                Outcome.Tls => "give --alertmanager.ca-file",
                _ => "start it; if it has another address from here, give --alertmanager=URL",
            }
        );

    private static Check CheckConfiguration(string name, string yaml) =>
        Regex.IsMatch(yaml, @"template\s+\S?""clustermgr\.")
        && !Regex.IsMatch(yaml, @"define\s+\S?""clustermgr\.")
        && yaml.Contains("\ntemplates: []", StringComparison.Ordinal)
            ? Check.Fail(
                "alertmanager",
                $"{name}: a receiver uses our template, and none is loaded",
                "save the output of clustermgr-exporter alerting template, and list it under templates"
            )
            : Check.Ok("alertmanager", name);

    /// <summary>A silence that names one subject matches none of these label sets. It is fatal to hide every outage:
    /// the pages about the quorum and about clients, or the classic Outage.</summary>
    private static Check CheckSilences(JsonElement silences, ExporterConfig config, AlertSetup alerts)
    {
        var active = silences
            .EnumerateArray()
            .Where(silence => $"{silence.GetProperty("status").GetProperty("state")}" == "active")
            .ToList();
        var hiding = (
            from cluster in config.Clusters
            from silence in active
            let hidden = alerts
                .Pages.Where(page =>
                    Matches(silence, new(page) { ["cluster"] = cluster.Name, ["cubefs_cluster"] = cluster.Name })
                )
                .Select(page => page["alertname"])
                .ToList()
            where hidden.Count > 0
            let isFatal = hidden.Count == alerts.Pages.Count
                || hidden.Contains("ClustermgrOutage")
                || (hidden.Contains("ClustermgrQuorumDown") && hidden.Contains("ClustermgrAllClientsFail"))
            let id = silence.GetProperty("id")
            let what = hidden.Count == alerts.Pages.Count ? "all pages" : Check.List(hidden)
            select new Check(
                "silences",
                isFatal ? Check.Grade.Failed : Check.Grade.Warning,
                $"{id} hides {what} of {cluster.Name}",
                "expire that silence, or add a subject to it"
            )
        );
        return hiding.MaxBy(check => check.Result) ?? Check.Ok("silences", "none hides a whole alert");
    }

    private static bool Matches(JsonElement silence, Dictionary<string, string> labels) =>
        silence
            .GetProperty("matchers")
            .EnumerateArray()
            .All(matcher =>
            {
                var (actual, value) = (
                    labels.GetValueOrDefault($"{matcher.GetProperty("name")}", ""),
                    $"{matcher.GetProperty("value")}"
                );
                var matches = matcher.GetProperty("isRegex").GetBoolean() ? IsMatch(actual, value) : actual == value;
                return matches == (!matcher.TryGetProperty("isEqual", out var isEqual) || isEqual.GetBoolean());
            });

    private static bool IsMatch(string text, string pattern)
    {
        try
        {
            return Regex.IsMatch(text, $"^(?:{pattern})$", RegexOptions.None, TimeSpan.FromSeconds(1));
        }
        catch (Exception e) when (e is ArgumentException or RegexMatchTimeoutException)
        {
            // A pattern that only Go understands may match.
            return true;
        }
    }
}
