using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The configuration and the cluster of a running Alertmanager.</summary>
internal sealed class AlertmanagerStatus
{
    private const string ChildRoute = """{ matchers: ['alertname=~"Clustermgr.+"'], group_by: [alertname, cluster] }""";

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

    /// <summary>Returns a warning if pages with different names share a group.</summary>
    public Check? CheckGrouping(IEnumerable<Dictionary<string, string>> pages)
    {
        // The routes of the classic rules group by page, which joins the symptoms of one cause on purpose.
        var groups =
            from page in pages
            from route in GetNotifyingRoutes(page)
            where !route.GroupBy.Contains("...") && !route.GroupBy.Contains("page")
            let values = string.Join('\n', route.GroupBy.Select(page.GetValueOrDefault))
            group page["alertname"] by (Route: route, Values: values);
        return groups.FirstOrDefault(names => names.Distinct().Count() > 1)?.Key.Route is { } shared
            ? Check.Warn(
                "grouping",
                $"pages with different names share a group (group_by: [{string.Join(", ", shared.GroupBy)}]), so a "
                    + $"second page waits up to {DurationText.Format(shared.Interval)}, and opens no incident",
                $"in the route to {shared.Receiver}, add this as the last entry of routes: {ChildRoute}"
            )
            : null;
    }

    private List<AlertRoute> GetRoutes(Dictionary<string, string> alert) =>
        _root.Match(name => alert.GetValueOrDefault(name, ""));
}
