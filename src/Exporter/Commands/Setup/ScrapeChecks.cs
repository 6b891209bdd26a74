using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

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

    /// <param name="maxInterval">The longest scrape interval that the rules work with.</param>
    public async Task RunAsync(CheckList checks, TimeSpan maxInterval)
    {
        var (targets, hasSeries) = await AwaitTargetsAsync(maxInterval);
        var target = CheckTargets(targets, hasSeries);
        checks.Add(target);
        if (target.Result != Check.Grade.Failed)
        {
            checks.Add(await CheckLabelsAsync(hasTargets: targets is [_, ..]));
            checks.Add(await FindNameClashAsync());
            checks.Add(await FindLoadBalancerAsync());
        }
        if (targets is [_, ..])
        {
            checks.Add(CheckInterval(targets, maxInterval), CheckLabelLimit(await store.GetConfigAsync(ct), targets));
        }
    }

    /// <summary>Finds the exporter's targets, and waits for the first scrape of a job that has just been
    /// added.</summary>
    private async Task<(List<JsonNode>? Targets, bool HasSeries)> AwaitTargetsAsync(TimeSpan maxInterval)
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
                : targets?.Exists(target => $"{target["health"]}" == "unknown" && !(GetInterval(target) > maxInterval))
                    is true
                    ? DiscoveryTime + maxInterval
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

    private static Check CheckInterval(List<JsonNode> targets, TimeSpan most) =>
        targets.Max(GetInterval) is not { } slowest ? Check.Skip("interval", "this server does not report it")
        : slowest <= most ? Check.Ok("interval", $"scraped every {DurationText.Format(slowest)}")
        : Check.Fail(
            "interval",
            $"scraped every {DurationText.Format(slowest)}; the rules need {DurationText.Format(most)} or less",
            "set scrape_interval: 15s for the job"
        );

    /// <summary>Long labels appear only during an incident, and then fail the whole scrape.</summary>
    private static Check CheckLabelLimit(YamlNode? settings, List<JsonNode> targets)
    {
        const string Link = "label-limit";
        const string Key = "label_value_length_limit";
        if (settings is null)
        {
            return Check.Skip(Link, "this server does not show its configuration");
        }
        var jobs = targets.Select(target => $"{target["scrapePool"]}").ToHashSet();
        var lowest = (settings.Find("scrape_configs")?.Items ?? [])
            .Where(job => jobs.Contains(job.Find("job_name")?.Text ?? ""))
            .Select(job => (job.Find(Key) ?? settings.Find("global")?.Find(Key))?.Text)
            .Min(text => int.TryParse(text, out var limit) && limit > 0 ? limit : (int?)null);
        return lowest < Incident.MaxDescription
            ? Check.Fail(
                Link,
                $"{Key} is {lowest}, so the scrape fails during an incident",
                $"set it to {Incident.MaxDescription} or more for this job"
            )
            : Check.Ok(Link, lowest is null ? "none" : $"{lowest} bytes");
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
        if (missing.Count > 0)
        {
            return Check.Fail(
                Link,
                $"series or labels of {Check.List(missing)} are missing",
                $"scrape the exporter that watches it, and check {(hasTargets ? "metric" : "write")}_relabel_configs"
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
