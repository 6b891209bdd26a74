using YamlNode = YamlDotNet.RepresentationModel.YamlNode;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Reads the repository's files under alerts/ and docs/.</summary>
internal static class AlertFiles
{
    public const string Rules = "alerts/clustermgr.rules.yaml",
        ReleasedRules = "tests/Exporter.Tests/Released/2.0.0/clustermgr.rules.yaml",
        Tickets = "alerts/source/tickets.yaml";

    /// <summary>tickets.yaml, followed by the tickets of conditions as Prometheus would need them written. The exporter
    /// builds those rules without a text, and PromtoolTests compares the two.</summary>
    public static string TicketsText { get; } =
        TicketRules.Read()
        + string.Concat(ConditionKind.All.Where(kind => kind.Ticket is not null).Select(FormatTicket));

    /// <summary>The alerts for Prometheus with the Watchdog, and then the tickets that the exporter decides.</summary>
    public static IReadOnlyList<YamlMappingNode> Alerts { get; } =
    [.. ListAlerts(RulesWithWatchdog), .. ListAlerts(TicketsText)];

    public static string RulesWithWatchdog => $"{Text(Rules)}\n{Text("alerts/source/watchdog.yaml")}";

    public static IReadOnlyList<string> AlertNames => [.. Alerts.Select(alert => alert.Text("alert"))];

    /// <summary>The metric names that an expression may use: exported metrics, and those that Prometheus
    /// records.</summary>
    public static IReadOnlySet<string> SeriesNames =>
        Catalogue
            .Cluster.Select(entry => entry.Family.Name)
            .Concat(ExporterSeries.All.Select(series => series.Name))
            .Concat(Matrix.Rules.All.Where(rule => !rule.IsAlert).Select(rule => rule.Name))
            .ToHashSet();

    public static string InRepository(string path) => Path.Combine(GoldenFile.GetRepositoryRoot(), path);

    public static string Text(string path) => File.ReadAllText(InRepository(path));

    public static YamlMappingNode Yaml(string path) => Parse(Text(path));

    public static YamlMappingNode Parse(string yaml)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(yaml));
        return (YamlMappingNode)stream.Documents.Single().RootNode;
    }

    extension(YamlMappingNode node)
    {
        public string Text(string key) => ((YamlScalarNode)node.Children[key]).Value!;

        public YamlMappingNode Map(string key) => (YamlMappingNode)node.Children[key];

        /// <summary>Returns the list under the key, or an empty list if the key is missing.</summary>
        public IEnumerable<YamlNode> List(string key) =>
            node.Children.TryGetValue(key, out var list) ? ((YamlSequenceNode)list).Children : [];

        public IEnumerable<string> Words(string key) => node.List(key).Select(word => ((YamlScalarNode)word).Value!);
    }

    private static IEnumerable<YamlMappingNode> ListAlerts(string text) =>
        from YamlMappingNode list in Parse(text).List("groups")
        from YamlMappingNode rule in list.List("rules")
        where rule.Children.ContainsKey("alert")
        select rule;

    private static string FormatTicket(ConditionKind kind)
    {
        var (ticket, holds) = (kind.Ticket!, $"cluster:clustermgr_condition:best{{condition=\"{kind.Name}\"}}");
        return $"""

              - alert: {BuiltInRules.Prefix}{kind.ShortName}
                expr: {(ticket.Bridges is { } range ? $"last_over_time({holds}[{range}])" : holds)} == 1
                for: {ticket.For}
                keep_firing_for: {ticket.KeepFiringFor}

            """;
    }
}
