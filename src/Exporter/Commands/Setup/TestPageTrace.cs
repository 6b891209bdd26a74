using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Exposition.Families;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Raises a test page, and waits for it at each hop. A hop that fails ends the trace with a
/// <see cref="CheckException"/>.</summary>
/// <param name="patience">How long to wait for each hop.</param>
internal sealed class TestPageTrace(
    Site site,
    CheckList checks,
    TimeSpan patience,
    AdminSession session,
    CancellationToken ct
)
{
    private const string Alert = "ClustermgrTestPage";

    private readonly Guid _id = Guid.NewGuid();
    private long? _raisedAt;
    private string? _cluster;
    private string? _delivery;

    private string Subject => TestPageEndpoint.GetSubject(_id);

    public async Task RunAsync(string? cluster)
    {
        await RaiseAsync(cluster);
        List<Uri> attached = [];
        // An exporter that always sends its own alerts needs no Prometheus.
        if (site is not { Direct.SendAlways: true, Prometheus: null, RuleEngine: null })
        {
            using var store = site.ConnectStore();
            using var engine = site.ConnectRuleEngine();
            await FollowToStoreAsync(store);
            await FollowToRuleEngineAsync(engine);
            attached = engine is null ? [] : await engine.GetAlertmanagersAsync(ct) ?? [];
        }
        foreach (var (name, client) in site.ConnectAlertmanagers(attached, session.Time))
        {
            using (client)
            {
                await FollowToAlertmanagerAsync(name, client);
            }
        }
        if (_delivery is null)
        {
            checks.Add(Check.Skip("alertmanager", "it has no address", "give --alertmanager=URL"));
        }
    }

    public string Conclude() =>
        _raisedAt is null ? "No test page was raised."
        : checks.Failed > 0 ? $"The test page stopped at {checks.All[^1].Link}. It resolves by itself after 5 minutes."
        : _delivery is not null
            ? $"Your phone should show this after the route's group_wait (30 s by default): {_delivery}"
        : $"Your phone should show this within 3 minutes: \"{_cluster}: {PageFamilies.TestTitle}\"";

    private async Task RaiseAsync(string? cluster)
    {
        using var exporter = ExporterChecks.Connect(site.Exporter!, session);
        try
        {
            var status = await exporter.GetExporterAsync(ct);
            var list = await exporter.GetClustersAsync(withReports: false, ct);
            _cluster = cluster ?? list.Clusters.FirstOrDefault()?.Name ?? "";
            if (!list.Clusters.Any(watched => watched.Name == _cluster))
            {
                throw Stop(
                    "exporter",
                    $"{site.Exporter!.Url} does not watch {cluster ?? "any cluster"}",
                    "leave out --cluster, or name the exporter or shard that watches it with --exporter=URL"
                );
            }
            await using (CreateProof(status.StoragePath))
            {
                await exporter.RaiseTestPageAsync(_cluster, _id, ct);
            }
            _raisedAt = session.Time.GetTimestamp();
            await AwaitAsync(
                "exporter",
                async () =>
                    (await exporter.GetMetricsAsync(list.TelemetryPath, _cluster, ct)).Contains(
                        $"subject=\"{Subject}\"",
                        StringComparison.Ordinal
                    )
                        ? $"test page {Subject} of {_cluster} is on {list.TelemetryPath}"
                        : null,
                $"it is not on {list.TelemetryPath}",
                "name one exporter with --exporter=URL, not a load balancer"
            );
        }
        catch (ExporterException e) when (e.Status == HttpStatusCode.Forbidden)
        {
            throw Stop(
                "exporter",
                "only who may reload the exporter can raise a test page",
                "run this on the exporter's host, as a user who may write to its --storage.path; "
                    + "or start the exporter with --web.enable-lifecycle"
            );
        }
        catch (ExporterException e)
        {
            throw new CheckException(ExporterChecks.Fail(e));
        }
    }

    /// <summary>Returns null without access to the directory; the exporter may allow the request anyway.</summary>
    private FileStream? CreateProof(string? storagePath)
    {
        try
        {
            return storagePath is null
                ? null
                : File.Create(TestPageEndpoint.GetProofFile(storagePath, _id), 1, FileOptions.DeleteOnClose);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    private async Task FollowToStoreAsync(PrometheusClient? store)
    {
        const string Link = "store";
        var query = $"clustermgr_page{{page=\"{TestPage.Name}\",subject=\"{Subject}\"}}";
        if (store is null)
        {
            checks.Add(Check.Skip(Link, "it has no address", "give --prometheus=URL"));
        }
        else if (await store.QueryAsync(query, ct) is null)
        {
            checks.Add(
                Check.Skip(Link, $"{store.Url} answers no queries", "give the central server as --prometheus=URL")
            );
        }
        else
        {
            await AwaitAsync(
                Link,
                async () => await store.QueryAsync(query, ct) is [_, ..] ? $"clustermgr_page is in {store.Url}" : null,
                $"{store.Url} does not have {query}",
                "check that this exporter is scraped, and that no relabeling or limit drops the series; run doctor"
            );
        }
    }

    private async Task FollowToRuleEngineAsync(PrometheusClient? engine)
    {
        const string Link = "rules";
        if (engine is null || await engine.GetRulesAsync(ct) is not { } rules)
        {
            checks.Add(Check.Skip(Link, "no rule engine has an address", "give --rule-engine=URL"));
            return;
        }
        if (!rules.Exists(IsOurs))
        {
            throw Stop(Link, $"{engine.Url} has no rule {Alert}", RuleEngineChecks.PrintRules);
        }
        await AwaitAsync(
            Link,
            async () =>
                (await engine.GetRulesAsync(ct) ?? [])
                    .Where(IsOurs)
                    .SelectMany(rule => PrometheusClient.Items(rule["alerts"]))
                    .Any(alert => $"{alert["labels"]?["subject"]}" == Subject && $"{alert["state"]}" == "firing")
                    ? $"{Alert} fires in {engine.Url}"
                    : null,
            $"{Alert} does not fire in {engine.Url}",
            "check the rule's error and --selector. The classic rules also need recording rules and the _info series"
        );

        static bool IsOurs(JsonNode rule) => $"{rule["name"]}" == Alert;
    }

    private async Task FollowToAlertmanagerAsync(string name, AlertmanagerClient client)
    {
        const string Link = "alertmanager";
        JsonNode? alert = null;
        await AwaitAsync(
            Link,
            async () =>
            {
                var answer = await client.ReadGroupsAsync(
                    $"subject=\"{Subject}\"",
                    groups =>
                        alert = groups
                            .EnumerateArray()
                            .SelectMany(group => group.GetProperty("alerts").EnumerateArray())
                            .Select(found => JsonObject.Create(found.Clone()))
                            .FirstOrDefault(),
                    ct
                );
                return !answer.Accepted ? throw new CheckException(AlertmanagerChecks.Fail(name, answer))
                    : alert is null ? null
                    : $"{name} routes it to {GetReceivers(alert)}";
            },
            $"{name} has not received it",
            "check the rule engine's login for Alertmanager, its alert_relabel_configs, and its log"
        );

        if (alert!["status"]?["silencedBy"] is JsonArray { Count: > 0 } silences)
        {
            throw Stop("silences", $"it is silenced by {silences[0]}", "expire that silence, or add a subject to it");
        }
        if (alert["status"]?["inhibitedBy"] is JsonArray { Count: > 0 } sources)
        {
            throw Stop(
                "inhibitions",
                $"it is inhibited by the alert with the fingerprint {sources[0]}",
                "exclude alertname=~\"Clustermgr.+\" from that entry of inhibit_rules"
            );
        }
        if (alert["status"]?["mutedBy"] is JsonArray { Count: > 0 } intervals)
        {
            throw Stop(
                "routes",
                $"it is muted by the time interval {intervals[0]}",
                "route pages without that interval"
            );
        }
        var summary = $"{alert["annotations"]?["summary"]}";
        _delivery = $"\"{summary}\", from {GetReceivers(alert)}";
        if (!summary.Contains(PageFamilies.TestTitle, StringComparison.Ordinal))
        {
            checks.Add(
                Check.Warn(
                    "text",
                    "it has only the fixed summary, so real pages name no cause and no advice",
                    "keep clustermgr_page_info in metric_relabel_configs; the rule engine must support query in templates"
                )
            );
        }

        static string GetReceivers(JsonNode alert) =>
            PrometheusClient.Items(alert["receivers"]) is var all && all.Count == 1
                ? $"the receiver {all[0]["name"]}"
                : $"the receivers {string.Join(", ", all.Select(receiver => receiver["name"]))}";
    }

    /// <param name="find">Describes the arrival; null until then.</param>
    private async Task AwaitAsync(string link, Func<Task<string?>> find, string missing, string fix)
    {
        var began = session.Time.GetTimestamp();
        for (var round = 0; ; round++)
        {
            if (await find() is { } found)
            {
                var seconds = session.Time.GetElapsedTime(_raisedAt!.Value).TotalSeconds;
                checks.Add(Check.Ok(link, $"after {seconds:0} s: {found}"));
                return;
            }
            if (session.Time.GetElapsedTime(began) >= patience)
            {
                throw Stop(link, $"after a wait of {DurationText.Format(patience)}, {missing}", fix);
            }
            if (round == 2)
            {
                session.WriteError($"waiting for {link}, up to {DurationText.Format(patience)} …");
            }
            await Task.Delay(TimeSpan.FromSeconds(1), session.Time, ct);
        }
    }

    private static CheckException Stop(string link, string detail, string fix) => new(Check.Fail(link, detail, fix));
}
