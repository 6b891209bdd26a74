using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks that the exporter is scraped, and that its series arrive in the store.</summary>
internal sealed class ScrapeChecks(
    PrometheusClient store,
    ExporterConfig config,
    AdminSession session,
    CancellationToken ct
)
{
    /// <summary>After a reload, Prometheus takes 5 s to discover targets and Alertmanagers.</summary>
    public static readonly TimeSpan DiscoveryTime = TimeSpan.FromSeconds(7);

    private static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(60);

    public async Task RunAsync(CheckList checks)
    {
        var (targets, hasSeries) = await AwaitTargetsAsync();
        var target = CheckTargets(targets, hasSeries);
        checks.Add(target);
        if (target.Result != Check.Grade.Failed)
        {
            checks.Add(await CheckLabelsAsync(hasTargets: targets is [_, ..]));
            checks.Add(await FindAddedLabelsAsync());
            checks.Add(await FindLagAsync());
            checks.Add(await FindNameClashAsync());
            checks.Add(await FindLoadBalancerAsync());
        }
        if (targets is [_, ..])
        {
            var limits = new ScrapeLimits(await store.GetConfigAsync(ct), targets);
            checks.Add(CheckInterval(targets), limits.CheckLabels());
            checks.Add(limits.FindLowSampleLimit(config.Clusters.Length));
        }
    }

    /// <summary>Finds the exporter's targets, and waits for the first scrape of a job that has just been
    /// added.</summary>
    private async Task<(List<JsonNode>? Targets, bool HasSeries)> AwaitTargetsAsync()
    {
        var began = session.Time.GetTimestamp();
        for (var round = 0; ; round++)
        {
            var known = await store.QueryAsync("last_over_time(clustermgr_exporter_build_info[1h])", ct);
            var all = await store.GetTargetsAsync(ct);
            if (known is null && all is null)
            {
                throw store.NotPrometheus();
            }
            var targets = all is null ? null : SelectOwn(all, known ?? []);
            var patience =
                targets is [] && known is not [_, ..] ? DiscoveryTime
                : targets?.Exists(target => $"{target["health"]}" == "unknown" && !(GetInterval(target) > MaxInterval))
                    is true
                    ? DiscoveryTime + MaxInterval
                : TimeSpan.Zero;
            if (session.Time.GetElapsedTime(began) >= patience)
            {
                return (targets, known is [_, ..]);
            }
            if (round == 0)
            {
                session.WriteError("waiting for the first scrape …");
            }
            await Task.Delay(TimeSpan.FromSeconds(1), session.Time, ct);
        }
    }

    /// <summary>A job may also scrape other applications, so its name counts only if nothing else is known.</summary>
    private static List<JsonNode> SelectOwn(List<JsonNode> targets, List<JsonNode> known)
    {
        var scraped = known.Select(GetIdentity).ToHashSet();
        var own = targets.FindAll(target =>
            scraped.Contains(GetIdentity(target["labels"]))
            || $"{target["scrapeUrl"]}".Contains(":19998/", StringComparison.Ordinal)
        );
        return own.Count + known.Count > 0
            ? own
            : targets.FindAll(target => $"{target["labels"]?["job"]}".Contains("clustermgr", StringComparison.Ordinal));

        static (string, string) GetIdentity(JsonNode? labels) => ($"{labels?["job"]}", $"{labels?["instance"]}");
    }

    private static Check CheckTargets(List<JsonNode>? targets, bool hasSeries)
    {
        const string Link = "target";
        return targets switch
        {
            null => Check.Skip(Link, "this server lists no targets"),
            [] when hasSeries => Check.Skip(Link, "this server has series of the exporter, but does not scrape it"),
            [] => Check.Fail(
                Link,
                "Prometheus has no job for the exporter",
                "add the scrape job and reload; with the operator, check serviceMonitorSelector"
            ),
            _ when targets.Find(target => $"{target["health"]}" != "up") is { } down => Check.Fail(
                Link,
                $"{down["scrapeUrl"]} is {down["health"]}: {down["lastError"]}".TrimEnd(':', ' '),
                "correct the job's address, scheme or login, and open the exporter's port"
            ),
            _ => Check.Ok(Link, $"up: {Check.List(targets.ConvertAll(target => $"{target["scrapeUrl"]}"))}"),
        };
    }

    /// <summary>The rules count votes by these labels. If scrapers add one, no exporter overrules another.</summary>
    private async Task<IEnumerable<Check>> FindAddedLabelsAsync()
    {
        var groups = "count by (cluster, page, subject, host, disk_id) (clustermgr_up)";
        var split = await store.QueryAsync($"{groups} and on (cluster) count by (cluster) ({groups}) > 1", ct) ?? [];
        return from name in split.SelectMany(series => series.AsObject().Select(label => label.Key)).Distinct()
            where name != "cluster"
            select Check.Warn(
                "labels",
                $"your scrapers add the label {name}, so exporters cannot overrule each other, and pages can be false",
                "give that label another name in external_labels, or in the labels of the targets"
            );
    }

    private async Task<IEnumerable<Check>> FindLagAsync()
    {
        var late = await store.QueryAsync("time() - timestamp(clustermgr_exporter_build_info) > 70", ct) ?? [];
        return from series in late.Take(1)
            select Check.Warn(
                "lag",
                $"the newest sample of {series["instance"]} is over 70 s old, so pages come late",
                "repair the remote write of its scraper"
            );
    }

    /// <summary>Asks what the alert NameClash asks, but only of current series, so that a new name counts at
    /// once.</summary>
    private async Task<IEnumerable<Check>> FindNameClashAsync()
    {
        const string Peers =
            """clustermgr_raft_peer_match_index{exported_cluster="",exported_host="",exported_peer=""}""";
        const string Query = $"""
            count by (cluster) (count by (cluster, peer, host) ({Peers}))
              > max by (cluster) (count without (peer, host) ({Peers}))
            or min by (cluster) (max without (peer, host) ({Peers} and last_over_time({Peers}[70s])))
              < max by (cluster) ({Peers} offset 2m and {Peers})
            """;
        return from series in await store.QueryAsync(Query, ct) ?? []
            where config.Clusters.Any(cluster => cluster.Name == $"{series["cluster"]}")
            select Check.Fail(
                "names",
                $"two different clusters have the name {series["cluster"]}, so one hides the outages of the other",
                "give each cluster its own name in the configuration of its exporters"
            );
    }

    /// <summary>The start time of a target goes back only if an older process answers in its place.</summary>
    private async Task<IEnumerable<Check>> FindLoadBalancerAsync()
    {
        const string Query =
            "clustermgr_exporter_build_info and on (job, instance) resets(process_start_time_seconds[30m]) > 0";
        return from series in await store.QueryAsync(Query, ct) ?? []
            select Check.Fail(
                "replicas",
                $"several exporters take turns at {series["instance"]}, so rates and votes are wrong",
                "scrape each exporter at its own address, not through a load balancer"
            );
    }

    private static TimeSpan? GetInterval(JsonNode target) => DurationText.ParseUnbounded($"{target["scrapeInterval"]}");

    private static Check CheckInterval(List<JsonNode> targets) =>
        targets.Max(GetInterval) is not { } slowest ? Check.Skip("interval", "this server does not report it")
        : slowest <= MaxInterval ? Check.Ok("interval", $"scraped every {DurationText.Format(slowest)}")
        : Check.Fail(
            "interval",
            $"scraped every {DurationText.Format(slowest)}; the rules need {DurationText.Format(MaxInterval)} or less",
            "set scrape_interval: 15s for the job"
        );

    /// <summary>The exporter's own series have no label cluster, so one that arrives with it got it on the way. If the
    /// series of a cluster have the same value, that label has replaced the cluster's name.</summary>
    private async Task<string?> FindReplacedNameAsync()
    {
        const string Query = """clustermgr_exporter_build_info{cluster!=""} and on (cluster, instance) clustermgr_up""";
        return (await store.QueryAsync(Query, ct) ?? []).Select(series => $"{series["cluster"]}").FirstOrDefault();
    }

    /// <param name="hasTargets">Whether this server scrapes the exporter itself.</param>
    private async Task<Check> CheckLabelsAsync(bool hasTargets)
    {
        const string Link = "labels";
        const string Clash = """
            count(clustermgr_up{exported_cluster!=""} or clustermgr_poll_outcome{exported_endpoint!=""}
              or clustermgr_raft_peer_match_index{exported_host!=""}
              or clustermgr_raft_peer_match_index{exported_peer!=""})
            """;
        const string Intact =
            """count by (cluster) (clustermgr_page{page!=""} """
            + """and on (cluster) clustermgr_up{member!=""} or clustermgr_up == 0)""";
        if (await store.QueryAsync(Intact, ct) is not { } intact)
        {
            return Check.Skip(Link, "this server answers no queries", "give the central server as --prometheus=URL");
        }
        if (await store.QueryAsync(Clash, ct) is [_, ..])
        {
            return Check.Fail(
                Link,
                "labels of the target replace those of the exporter",
                "set honor_labels: true for the job"
            );
        }
        var missing = config
            .Clusters.Select(cluster => cluster.Name)
            .Except(intact.Select(series => $"{series["cluster"]}"))
            .ToList();
        if (missing.Count > 0 && await FindReplacedNameAsync() is { } replaced)
        {
            return Check.Fail(
                Link,
                $"a label cluster=\"{replaced}\" replaces the name {Check.List(missing)}, as an external label does in Thanos",
                "rename the label cluster in external_labels of that Prometheus, for example to prometheus_cluster"
            );
        }
        if (missing.Count > 0)
        {
            return Check.Fail(
                Link,
                $"series or labels of {Check.List(missing)} are missing",
                "if it is new, wait for one scrape; otherwise scrape the exporter that watches it, "
                    + $"and check {(hasTargets ? "metric" : "write")}_relabel_configs"
            );
        }
        return await store.QueryAsync("count(clustermgr_command_info)", ct) is []
            ? Check.Fail(
                Link,
                "the series that end in _info are missing, so pages have no cause and no advice",
                "keep clustermgr_.* in metric_relabel_configs"
            )
            : Check.Ok(Link, "the series arrive with their labels");
    }
}
