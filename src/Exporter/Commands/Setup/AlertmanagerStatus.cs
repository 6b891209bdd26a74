using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The configuration and the cluster of a running Alertmanager.</summary>
internal sealed class AlertmanagerStatus
{
    private const string ChildRoute =
        """{ matchers: ['alertname=~"Clustermgr.+"'], group_by: [alertname, cluster, ticket], group_interval: 90s }""";

    private readonly YamlNode _config;
    private readonly AlertRoute _root;

    /// <param name="status">The response to /api/v2/status.</param>
    /// <exception cref="JsonException">The response has no configuration with a route.</exception>
    public AlertmanagerStatus(JsonElement status)
    {
        Yaml = $"{status.GetProperty("config").GetProperty("original")}";
        _config = YamlTree.Parse(Yaml, new(""), isRules: true) ?? throw new JsonException();
        _root = new(_config.Find("route") ?? throw new JsonException());
        if (status.TryGetProperty("cluster", out var cluster) && cluster.TryGetProperty("name", out var name))
        {
            Instance = $"{name}";
            Peers = [.. cluster.GetProperty("peers").EnumerateArray().Select(peer => $"{peer.GetProperty("name")}")];
        }
    }

    public string Yaml { get; }

    /// <summary>The name of this instance in its cluster; null if clustering is off.</summary>
    public string? Instance { get; }

    /// <summary>All instances of the cluster, of which only one sends a notification.</summary>
    public ImmutableArray<string> Peers { get; } = [];

    /// <summary>Returns the routes of an alert whose receiver notifies somebody.</summary>
    public List<AlertRoute> GetNotifyingRoutes(Dictionary<string, string> alert) =>
        GetRoutes(alert).FindAll(route => GetIntegrations(route.Receiver).Any());

    /// <summary>Returns the kind of each integration of a receiver, such as "slack".</summary>
    public IEnumerable<string> GetIntegrations(string receiver) =>
        from entry in _config.Find("receivers")?.Items ?? []
        where entry.Find("name")?.Text == receiver
        from list in entry.Entries
        from integration in list.Value.Items
        select list.Key.Text.Replace("_configs", "", StringComparison.Ordinal);

    /// <summary>Returns a warning if a page reaches nobody.</summary>
    public Check? CheckReceivers(IEnumerable<Dictionary<string, string>> pages) =>
        pages.FirstOrDefault(page => GetNotifyingRoutes(page) is []) is { } lost
            ? Check.Warn(
                "receiver",
                $"{lost["alertname"]} goes to the receiver {GetRoutes(lost)[0].Receiver}, which notifies nobody",
                $"route severity=\"{lost.GetValueOrDefault("severity")}\" to your pager (Helm: alertmanagerConfig)"
            )
            : null;

    /// <summary>Reports a page that goes only where tickets go, although critical alerts have a route.</summary>
    public Check? CheckSeverity(IEnumerable<Dictionary<string, string>> pages)
    {
        var critical = BuiltInRules.PageSeverity;
        foreach (var page in pages)
        {
            var (name, severity) = (page["alertname"], page.GetValueOrDefault("severity", ""));
            var reached = GetReceivers(name, severity);
            var ofTickets = GetReceivers("ClustermgrTicket", BuiltInRules.TicketSeverity);
            if (reached.Count == 0 || reached.Except(ofTickets).Any())
            {
                continue;
            }
            var detail = $"{name} has severity=\"{severity}\", and reaches only {Check.List(reached)}, as tickets do";
            if (GetReceivers(name, critical).Except(ofTickets).FirstOrDefault() is { } pager)
            {
                return Check.Fail(
                    "severity",
                    $"{detail}; critical alerts reach {pager}",
                    $"route that severity to {pager} too, or give the pages severity=\"{critical}\""
                );
            }
            var usual = GetReceivers("Other", BuiltInRules.TicketSeverity).Concat(ofTickets);
            if (GetReceivers("Other", critical).Except(usual).FirstOrDefault() is { } ofOthers)
            {
                return Check.Warn(
                    "severity",
                    $"{detail}; other critical alerts reach {ofOthers}",
                    "unless that is intended, put the route for critical alerts before the one that matches ours"
                );
            }

            List<string> GetReceivers(string alert, string level) =>
                GetNotifyingRoutes(new(page) { ["alertname"] = alert, ["severity"] = level })
                    .ConvertAll(route => route.Receiver);
        }
        return null;
    }

    /// <summary>Returns a warning if pages with different names, or of different clusters, share a group.</summary>
    public Check? CheckGrouping(IEnumerable<Dictionary<string, string>> pages)
    {
        var groups =
            from page in pages
            from route in GetNotifyingRoutes(page)
            where !route.GroupBy.Contains("...")
            let values = string.Join('\n', route.GroupBy.Select(page.GetValueOrDefault))
            group page["alertname"] by (Route: route, Values: values);
        foreach (var names in groups)
        {
            var route = names.Key.Route;
            // A site may join the clusters of one dead exporter on purpose.
            var joinsClusters =
                !route.GroupBy.Intersect(CustomRules.ClusterLabels).Any()
                && names.Any(name => name != "ClustermgrExporterAbsent");
            var joinsNames = names.Distinct().Count() > 1 && !route.GroupBy.Contains("page");
            if (joinsNames || joinsClusters)
            {
                return Check.Warn(
                    "grouping",
                    $"pages {(joinsNames ? "with different names" : "of different clusters")} share a group "
                        + $"(group_by: [{string.Join(", ", route.GroupBy)}]), so a second page waits up to "
                        + $"{DurationText.Format(route.Interval)}, and opens no incident",
                    $"in the route to {route.Receiver}, add this as the last entry of routes: {ChildRoute}"
                );
            }
        }
        return null;
    }

    /// <summary>Returns a warning if pages are notified more often than their senders repeat them.</summary>
    public Check? CheckInterval(IEnumerable<Dictionary<string, string>> pages) =>
        pages.SelectMany(GetNotifyingRoutes).FirstOrDefault(route => route.Interval < TimeSpan.FromMinutes(1))
            is { } hasty
            ? Check.Warn(
                "repeats",
                $"the route of pages has group_interval: {DurationText.Format(hasty.Interval)}, so you are notified "
                    + "without news, and a resolved page can fire again",
                $"in the route to {hasty.Receiver}, set group_interval: 90s"
            )
            : null;

    /// <summary>Returns a warning if pages wait much longer than with Alertmanager's defaults.</summary>
    public Check? CheckDelays(IEnumerable<Dictionary<string, string>> pages) =>
        pages
            .SelectMany(GetNotifyingRoutes)
            .FirstOrDefault(route => route.Wait > TimeSpan.FromMinutes(1) || route.Interval > TimeSpan.FromMinutes(5))
            is { } slow
            ? Check.Warn(
                "delays",
                $"the route of pages has group_wait: {DurationText.Format(slow.Wait)} and group_interval: "
                    + $"{DurationText.Format(slow.Interval)}; short outages never notify, and second faults wait",
                $"in the route to {slow.Receiver}, set group_wait: 30s and group_interval: 90s"
            )
            : null;

    /// <summary>Returns a warning if a page mutes the tickets of other clusters. Alertmanager takes a label that both
    /// alerts lack for equal.</summary>
    public Check? CheckInhibitions(IEnumerable<Dictionary<string, string>> pages)
    {
        var muting =
            from rule in _config.Find("inhibit_rules")?.Items ?? []
            from page in pages
            let ticket = new Dictionary<string, string>(page)
            {
                ["alertname"] = "ClustermgrTicket",
                ["severity"] = BuiltInRules.TicketSeverity,
            }
            let equal = rule.GetTexts("equal")
            where Matches(rule, "source_", page) && Matches(rule, "target_", ticket)
            where !equal.Intersect([.. CustomRules.ClusterLabels, "alertname", "severity", "page", "ticket"]).Any()
            select Check.Warn(
                "inhibition",
                $"{page["alertname"]} mutes the tickets of all clusters (equal: [{string.Join(", ", equal)}])",
                "add cluster to equal in that entry of inhibit_rules"
            );
        return muting.FirstOrDefault();

        static bool Matches(YamlNode rule, string side, Dictionary<string, string> alert) =>
            AlertMatcher.Read(rule, side).All(matcher => matcher.Matches(name => alert.GetValueOrDefault(name, "")));
    }

    /// <summary>Returns a warning if some instances get no alerts of their own. They do not pass alerts on.</summary>
    /// <param name="addresses">The number of addresses to which alerts are sent; 0 if that is unknown.</param>
    public Check? CheckPeers(int addresses) =>
        addresses > 0 && Peers.Length > addresses
            ? Check.Warn(
                "peers",
                $"Alertmanager has {Peers.Length} instances, but alerts are sent to only {addresses}; "
                    + "behind a load balancer, a resolved page can fire again",
                "list each instance, or use a DNS name that has the addresses of all"
            )
            : null;

    /// <summary>Whether a time interval mutes the route; null if its time zone is unknown here.</summary>
    public bool? IsMuted(AlertRoute route, DateTimeOffset now)
    {
        try
        {
            return route.MuteIntervals.Any(IsNow)
                || (!route.ActiveIntervals.IsEmpty && !route.ActiveIntervals.Any(IsNow));
        }
        catch (Exception e) when (e is TimeZoneNotFoundException or FormatException)
        {
            return null;
        }

        bool IsNow(string name) => TimeIntervals.Contains(_config, name, now);
    }

    private List<AlertRoute> GetRoutes(Dictionary<string, string> alert) =>
        _root.Match(name => alert.GetValueOrDefault(name, ""));
}
