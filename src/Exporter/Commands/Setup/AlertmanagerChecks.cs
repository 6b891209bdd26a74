using Clustermgr.Client;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks that Alertmanager is reachable, and that its routes and silences let pages through.</summary>
internal static class AlertmanagerChecks
{
    private static readonly Check DefaultSlackText = Check.Warn(
        "slack",
        "a receiver has Alertmanager's default text, which shows neither the cause nor the advice",
        "in its slack_configs, set "
            + """title: '{{ .Alerts.Firing | len }} firing: {{ .CommonLabels.alertname }} """
            + """{{ .CommonLabels.cluster }}' and """
            + """text: '{{ range .Alerts.Firing }}"""
            + """{{ println .Annotations.description .Annotations.runbook_url }}{{ end }}'"""
    );

    public static async Task<List<Check>> RunAsync(
        AlertmanagerClient client,
        string name,
        ExporterConfig config,
        AlertSetup alerts,
        int addresses,
        CancellationToken ct
    )
    {
        List<Check> checks = [];
        var answer = await client.ReadStatusAsync(
            json =>
            {
                var status = new AlertmanagerStatus(json);
                var pages = config.Clusters.SelectMany(cluster => alerts.GetPages(cluster.Name)).ToList();
                Check?[] found =
                [
                    CheckConfiguration(name, status.Yaml),
                    status.CheckReceivers(pages),
                    status.CheckSeverity(pages),
                    status.CheckGrouping(pages),
                    status.CheckInterval(pages),
                    status.CheckDelays(pages),
                    status.CheckInhibitions(pages),
                    status.CheckPeers(addresses),
                    status.Yaml.Contains("slack.default.text", StringComparison.Ordinal) ? DefaultSlackText : null,
                ];
                checks.AddRange(found.OfType<Check>());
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

    /// <summary>Counts the addresses of the sender that has the fewest; 0 if no sender is known. The exporter posts to
    /// each address of a name, and Prometheus to each URL.</summary>
    public static async Task<int> CountAddressesAsync(AlertingConfig? direct, AlertSetup alerts, CancellationToken ct)
    {
        var own = await Task.WhenAll((direct?.Alertmanagers ?? []).Select(CountAsync));
        int[] senders = [own.Sum(), alerts.Alertmanagers.Distinct().Count()];
        return senders.Where(count => count > 0).DefaultIfEmpty().Min();

        async Task<int> CountAsync(AlertmanagerConfig server)
        {
            try
            {
                return server.Proxy is null
                    ? (await new NameResolver().ResolveAsync(server.Url.DnsSafeHost, ct)).Length
                    : 1;
            }
            catch (SocketException)
            {
                return 1; // the request to that server reports the failure
            }
        }
    }

    public static Check Fail(string name, AlertDelivery answer) =>
        Check.Fail(
            "alertmanager",
            $"{name}: {answer.Detail}",
            answer.Outcome switch
            {
                Outcome.Auth when AlertmanagerClient.LacksTenant(answer.Detail) => "give --alertmanager.org-id=TENANT",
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
    /// the pages about the quorum and about clients.</summary>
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
                .GetPages(cluster.Name)
                .Where(page => Matches(silence, page))
                .Select(page => page["alertname"])
                .ToList()
            where hidden.Count > 0
            let isFatal = hidden.Count == alerts.Pages.Count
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
            .Select(matcher => new AlertMatcher(
                $"{matcher.GetProperty("name")}",
                $"{matcher.GetProperty("value")}",
                matcher.GetProperty("isRegex").GetBoolean(),
                !matcher.TryGetProperty("isEqual", out var isEqual) || isEqual.GetBoolean()
            ))
            .All(matcher => matcher.Matches(name => labels.GetValueOrDefault(name, "")));
}
