using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Metrics.Families;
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
    private string? _summary;

    private string Subject => TestPageEndpoint.GetSubject(_id);

    public async Task RunAsync(string? cluster, ImmutableArray<ClusterConfig> configured)
    {
        using var store = site.ConnectStore();
        using var engine = site.ConnectRuleEngine();
        List<WatchedAlertmanager> alertmanagers =
        [
            .. from server in site.ConnectAlertmanagers(await FindAttachedAsync(engine), session.Time)
            select new WatchedAlertmanager(server.Name, server.Client, Subject),
        ];
        try
        {
            await ReadAsync(alertmanagers);
            await RaiseAsync(cluster, configured);
            // An exporter that always sends its own alerts needs no Prometheus.
            if (site is not { Direct.SendAlways: true, Prometheus: null, RuleEngine: null })
            {
                await FollowToStoreAsync(store);
                await FollowToRuleEngineAsync(engine);
            }
            await FollowToReceiversAsync(alertmanagers);
        }
        finally
        {
            alertmanagers.ForEach(alertmanager => alertmanager.Dispose());
        }
    }

    public string Conclude()
    {
        var text = _summary ?? $"{_cluster}: {PageFamilies.TestTitle}";
        var isSent = checks.All.Exists(check => check is { Link: NotificationHop.Link, Result: Check.Grade.Ok });
        return _raisedAt is null ? "No test page was raised."
            : checks.Failed > 0
                ? $"The test page stopped at {checks.All[^1].Link}. It resolves by itself after 5 minutes."
            : isSent ? $"Alertmanager has sent the page. Your phone should show \"{text}\""
            : $"Delivery is not confirmed. The test has passed only if your phone shows \"{text}\"";
    }

    /// <summary>Returns the Alertmanagers of the rule engine; none if it does not list them.</summary>
    private async Task<List<Uri>> FindAttachedAsync(PrometheusClient? engine)
    {
        if (engine is null)
        {
            return [];
        }
        if (site.Direct is { SendAlways: true })
        {
            return await engine.GetAlertmanagersAsync(ct) ?? [];
        }
        var attached = await engine.AwaitAlertmanagersAsync(session.Time, ct);
        return attached is [] ? throw new CheckException(RuleEngineChecks.NoAlertmanager) : attached ?? [];
    }

    private async Task RaiseAsync(string? cluster, ImmutableArray<ClusterConfig> configured)
    {
        using var exporter = ExporterChecks.Connect(site.Exporter!, session);
        try
        {
            await exporter.CheckMembersAsync(configured, ct);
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
                "a test page needs the permission to reload the exporter",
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
            throw Stop(Link, $"{engine.Url} has no rule {Alert}", $"load the output of {RulesFile.PrintCommand}");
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
            "check the rule's error and --selector"
        );

        static bool IsOurs(JsonNode rule) => $"{rule["name"]}" == Alert;
    }

    private async Task FollowToReceiversAsync(List<WatchedAlertmanager> alertmanagers)
    {
        if (alertmanagers.Count == 0)
        {
            checks.Add(Check.Skip("alertmanager", "it has no address", "give --alertmanager=URL"));
            return;
        }
        foreach (var alertmanager in alertmanagers)
        {
            await FollowToAlertmanagerAsync(alertmanager);
        }
        var clusters = alertmanagers
            .DistinctBy(server => server.Status?.Instance ?? server.Name)
            .GroupBy(server => server.Status?.Peers.Min() ?? server.Name);
        foreach (var instances in clusters)
        {
            CheckRoutes(instances.First());
            var hop = new NotificationHop([.. instances], session.Time.GetUtcNow());
            await AwaitAsync(NotificationHop.Link, async waited =>
            {
                await ReadAsync(instances);
                return hop.Judge(waited, patience);
            });
        }
        _summary = $"{alertmanagers[0].Alert!["annotations"]?["summary"]}";
        if (!_summary.Contains(PageFamilies.TestTitle, StringComparison.Ordinal))
        {
            checks.Add(
                Check.Warn(
                    "text",
                    "it has only the fixed summary, so real pages name no cause and no advice",
                    "keep clustermgr_page_info in metric_relabel_configs; the rule engine must support query in templates"
                )
            );
        }
    }

    private Task FollowToAlertmanagerAsync(WatchedAlertmanager server) =>
        AwaitAsync(
            "alertmanager",
            async () =>
            {
                var answer = await server.ReadAsync(ct);
                var receivers = PrometheusClient.Items(server.Alert?["receivers"]).Select(receiver => receiver["name"]);
                return !answer.Accepted ? throw new CheckException(AlertmanagerChecks.Fail(server.Name, answer))
                    : server.Alert is null ? null
                    : $"{server.Name} routes it to the receiver {string.Join(" and ", receivers)}";
            },
            $"{server.Name} has not received it",
            "check the rule engine's login for Alertmanager, its alert_relabel_configs, and its log"
        );

    /// <summary>Real pages have the labels of the test page, including those that the site adds.</summary>
    private void CheckRoutes(WatchedAlertmanager server)
    {
        var pages =
            from kind in Enum.GetNames<PageKind>()
            select AlertSetup.GetLabels(BuiltInRules.Prefix + kind, server.Labels);
        if (server.Status?.CheckGrouping(pages.Append(server.Labels)) is { } warning)
        {
            checks.Add(warning);
        }
        if (server.Status?.CheckSeverity([server.Labels]) is { } misrouted)
        {
            checks.Add(misrouted.Result == Check.Grade.Failed ? throw new CheckException(misrouted) : misrouted);
        }
    }

    private async Task ReadAsync(IEnumerable<WatchedAlertmanager> servers) =>
        await Task.WhenAll(servers.Select(server => server.ReadAsync(ct)));

    /// <param name="find">Describes the arrival; null until then.</param>
    private Task AwaitAsync(string link, Func<Task<string?>> find, string missing, string fix) =>
        AwaitAsync(link, async waited => await find() is { } found ? Check.Ok(link, found)
            : waited < patience ? null
            : Check.Fail(link, $"after a wait of {DurationText.Format(patience)}, {missing}", fix));

    /// <param name="judge">Gets the time waited so far, and returns null to wait longer.</param>
    private async Task AwaitAsync(string link, Func<TimeSpan, Task<Check?>> judge)
    {
        var began = session.Time.GetTimestamp();
        for (var round = 0; ; round++)
        {
            switch (await judge(session.Time.GetElapsedTime(began)))
            {
                case { Result: Check.Grade.Ok } arrived:
                    var seconds = session.Time.GetElapsedTime(_raisedAt!.Value).TotalSeconds;
                    checks.Add(arrived with { Detail = $"after {seconds:0} s: {arrived.Detail}" });
                    return;
                case { Result: Check.Grade.Warning } doubt:
                    checks.Add(doubt);
                    return;
                case { } failure:
                    throw new CheckException(failure);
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
