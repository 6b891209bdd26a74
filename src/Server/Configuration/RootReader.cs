using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads the top level of the configuration file, and hands each block to its reader.</summary>
internal static class RootReader
{
    private const int MaxClusters = 10_000;

    private const int DnsPort = 53;

    /// <param name="root">The top level of the configuration; null after a syntax error.</param>
    public static ConfigResult Read(YamlNode? root, ConfigContext context)
    {
        if (root is { IsNull: true })
        {
            context.Problems.Error(1, "the file holds no settings; start from exporter.example.yaml");
            return context.Problems.ToResult(null);
        }
        if (root is null || ConfigSection.Open(root, "", context.Problems) is not { } top)
        {
            return context.Problems.ToResult(null);
        }
        var config = new ExporterConfig { Clusters = [] };
        config = config with
        {
            PollInterval = top.Duration("poll_interval") ?? config.PollInterval,
            Timeout = top.Duration("timeout") ?? config.Timeout,
            TaskInterval = top.Duration("task_interval") ?? config.TaskInterval,
            DiskInterval = top.Duration("disk_interval") ?? config.DiskInterval,
            ServiceInterval = top.Duration("service_interval") ?? config.ServiceInterval,
            SchedulerInterval = top.DurationOrOff("scheduler_interval") ?? config.SchedulerInterval,
            ProbeInterval = top.DurationOrOff("probe_interval") ?? config.ProbeInterval,
            DiskHealthInterval = top.DurationOrOff("disk_health_interval") ?? config.DiskHealthInterval,
            VolumeScanInterval = top.Parse<TimeSpan?>("volume_scan_interval", ParseVolumeScanInterval) ?? TimeSpan.Zero,
            StaleAfter = top.Number("stale_after", 1, 100, "must be a number of failed polls from 1 to 100, such as 3")
                ?? config.StaleAfter,
            MaxBodyBytes = top.Parse<int?>("max_body_bytes", ByteSizeText.Parse) ?? config.MaxBodyBytes,
            DnsServers = top.ParseEach("dns_servers", ParseDnsServer),
            Paging = PagingReader.Read(top),
            Links = ReadLinks(top),
            RuleSettings = RulesReader.ReadSettings(top),
            Rules = top.Parse("rules_file", path => RulesReader.Read(path, context.Folder)),
            PageSeverities = top.Has("page_severities") ? top.Texts("page_severities") : config.PageSeverities,
        };
        var alerting = new AlertingReader(context).Read(top);
        config = config with { Paging = config.Paging with { SendsAlways = alerting is { SendAlways: true } } };
        var patterns = ClusterFiles.ReadPatterns(top, context);
        var usedNames = new NameRegistry();
        var hasClusters = top.Has("clusters");
        var mayBeEmpty = !patterns.IsEmpty || top.Has("retired_clusters");
        var own = hasClusters || !mayBeEmpty ? ReadClusters(top, context, usedNames, mayBeEmpty) : [];
        config = config with
        {
            ClusterFiles = patterns,
            Clusters = [.. own, .. ClusterFiles.Read(patterns, context, usedNames)],
            RetiredClusters = top.Has("retired_clusters")
                ? [.. top.Texts("retired_clusters").Distinct(StringComparer.Ordinal)]
                : config.RetiredClusters,
        };
        foreach (var name in config.RetiredClusters.Intersect(config.Clusters.Select(cluster => cluster.Name)))
        {
            top.Error(
                "retired_clusters",
                $"names {Quoted.From(name)}, which is still configured; remove it from one of the two"
            );
        }
        if (config.Clusters.Length > MaxClusters)
        {
            context.Problems.Error(0, DescribeTooMany(config.Clusters.Length));
        }
        var line = top.GetLine(top.Has("timeout") ? "timeout" : "poll_interval");
        // Skip this check after errors: an invalid duration has been replaced by its default.
        if (!context.Problems.HasErrors && config.Timeout > config.PollInterval)
        {
            var (timeout, interval) = (DurationText.Format(config.Timeout), DurationText.Format(config.PollInterval));
            context.Problems.PollingWarning(
                line,
                $"timeout {timeout} is longer than poll_interval {interval}: "
                    + $"a member that does not answer in time skips polls; set timeout to {interval} or less"
            );
        }
        return context.Problems.ToResult(config) with { Alerting = alerting };
    }

    private static Parsed<TimeSpan?> ParseVolumeScanInterval(string text) =>
        DurationText.ParseUnbounded(text)
            is { } interval
                and ({ Ticks: 0 } or { TotalMinutes: >= 1, TotalHours: <= 24 })
            ? interval
            : new Invalid($"{Quoted.From(text)} must be from 1m to 24h, such as 1h, or 0 for never");

    private static Parsed<IPEndPoint> ParseDnsServer(string text) =>
        IPEndPoint.TryParse(text, out var server)
            ? new IPEndPoint(server.Address, server.Port == 0 ? DnsPort : server.Port)
            : new Invalid(
                $"{Quoted.From(text)} is not an address; write one such as 10.0.0.53, 10.0.0.53:8600 or [fd00::53]:53"
            );

    private static SiteLinks ReadLinks(ConfigSection top) =>
        top.Section("links") is { } links
            ? new SiteLinks
            {
                Grafana = ReadLink(links, "grafana"),
                Prometheus = ReadLink(links, "prometheus"),
                Alertmanager = ReadLink(links, "alertmanager"),
                Exporter = ReadLink(links, "exporter"),
            }
            : new SiteLinks();

    /// <summary>Reads a base URL, which may have no query or fragment because paths are appended to it.</summary>
    private static Uri? ReadLink(ConfigSection links, string key)
    {
        var example = $"https://{key}.example.com";
        var url = links.HttpUrl(key, example);
        if (url is null or { Query: "", Fragment: "" })
        {
            return url;
        }
        links.Error(key, $"has a query or a fragment; write it without them: {example}");
        return null;
    }

    /// <param name="mayBeEmpty">True if other files can supply the clusters, or the last one was retired.</param>
    public static ImmutableArray<ClusterConfig> ReadClusters(
        ConfigSection top,
        ConfigContext context,
        NameRegistry usedNames,
        bool mayBeEmpty
    )
    {
        if (!top.Has("clusters"))
        {
            context.Problems.Error(top.Line, "clusters is missing; list at least one cluster with name and members");
        }
        if (top.List("clusters") is not { Count: var count })
        {
            return [];
        }
        if (count == 0 && !mayBeEmpty)
        {
            top.Error("clusters", "is empty; list at least one cluster with name and members");
        }
        if (count > MaxClusters)
        {
            context.Problems.Error(top.GetLine("clusters"), DescribeTooMany(count));
            return [];
        }
        var reader = new ClusterReader(context, usedNames);
        return [.. top.Sections("clusters").Select(reader.Read).OfType<ClusterConfig>()];
    }

    private static string DescribeTooMany(int clusters) =>
        $"clusters has {clusters} entries; one exporter polls at most {MaxClusters}, shard them across several exporters";
}
