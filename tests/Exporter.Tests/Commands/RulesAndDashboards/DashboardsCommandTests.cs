namespace ClustermgrExporter.Tests.Commands.RulesAndDashboards;

/// <summary>Tests the dashboards command, which prints the Grafana dashboards with a site's customizations.</summary>
public sealed partial class DashboardsCommandTests
{
    private const string Matchers = "job=\"cm\",dc=~\"eu|us\"";

    public static TheoryData<string> Names => [.. DashboardsCommand.Names];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Names))]
    public void DashboardsCommandPrintsTheShippedFileWithoutFlags(string name) =>
        Assert.Equal(Shipped(name), Print("dashboards", name));

    [Theory, InlineData("fleet"), InlineData("cluster"), InlineData("exporter")]
    public void ADashboardStartsWithGrafanasDefaultDataSource(string name)
    {
        var variables = JsonNode.Parse(CommandOutput.Run("dashboards", name).Output)!["templating"]!["list"]!.AsArray();

        Assert.Equal(
            "default",
            (string?)variables.Single(variable => (string?)variable!["type"] == "datasource")!["current"]!["value"]
        );
    }

    [Fact]
    public void OutputFlagWritesAllDashboardsToADirectory()
    {
        Assert.Equal(Dashboard.Names, DashboardsCommand.Names);
        using var folder = new TempFolder();
        var made = Path.Combine(folder.Path, "made");

        var (exit, output, error) = CommandOutput.Run("dashboards", $"--output={made}");

        Assert.Equal((0, "", $"written to {made}: fleet.json, cluster.json, exporter.json\n"), (exit, output, error));
        Assert.All(DashboardsCommand.Names, name =>
            Assert.Equal(Shipped(name), File.ReadAllText(Path.Combine(made, $"{name}.json")))
        );
    }

    [Fact]
    public void ConfigMapContainsTheDashboardAndTheGrafanaDiscoveryLabel()
    {
        var stream = new YamlStream();
        stream.Load(
            new StringReader(Print("dashboards", "--format=grafana-configmap", "--namespace=m", "--label=a=b"))
        );

        Assert.Equal(DashboardsCommand.Names.Length, stream.Documents.Count);
        foreach (var (name, document) in DashboardsCommand.Names.Zip(stream.Documents))
        {
            var map = (YamlMappingNode)document.RootNode;
            Assert.Equal("ConfigMap", map.Text("kind"));
            Assert.Equal("m", map.Map("metadata").Text("namespace"));
            Assert.Equal("1", map.Map("metadata").Map("labels").Text("grafana_dashboard"));
            Assert.Equal("b", map.Map("metadata").Map("labels").Text("a"));
            Assert.Equal(Shipped(name), map.Map("data").Text($"clustermgr-{name}.json"));
            // kubectl apply stores the whole object in an annotation, which is limited to 256 KiB.
            Assert.True(map.Map("data").Text($"clustermgr-{name}.json").Length < 256 << 10);
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task SelectorIsAddedToEverySeriesAndPromtoolAcceptsTheQueries(string name)
    {
        var text = Print("dashboards", name, $"--selector={Matchers}");

        var queries = Queries(text).ToList();
        Assert.NotEmpty(queries);
        var rules = new StringBuilder("groups:\n- name: queries\n  rules:\n");
        foreach (var (query, i) in queries.Select((query, i) => (query, i)))
        {
            Assert.All(Series().Matches(query), series => Assert.Equal($"{{{Matchers}", series.Groups["after"].Value));
            var plain = query
                .Replace("$__rate_interval", "1m", StringComparison.Ordinal)
                .Replace("$__interval", "1m", StringComparison.Ordinal)
                .Replace("$__range_s", "3600", StringComparison.Ordinal)
                .Replace("$__range", "1h", StringComparison.Ordinal)
                .Replace("\n", "\n      ", StringComparison.Ordinal);
            rules.Append($"  - record: query{i}\n    expr: |\n      {plain}\n");
        }
        using var folder = new TempFolder();
        var (exit, toolOutput) = await ExternalTool.RunAsync(
            "promtool",
            ["check", "rules", folder.Write("q.yaml", rules.ToString())],
            null,
            Ct
        );
        Assert.True(exit == 0, toolOutput);
        // Removing the selector again must give the shipped file.
        Assert.Equal(
            Shipped(name),
            text.Replace(Matchers.Replace("\"", "\\\"", StringComparison.Ordinal) + ",", "", StringComparison.Ordinal)
                .Replace(
                    $"{{{Matchers.Replace("\"", "\\\"", StringComparison.Ordinal)}}}",
                    "",
                    StringComparison.Ordinal
                )
        );
    }

    [Fact]
    public void SeverityFlagRenamesSeveritiesInQueriesAndColourMappings()
    {
        var fleet = Print("dashboards", "fleet", "--severity=page=ticket,ticket=info");
        Assert.Contains("severity=~\\\"ticket|info\\\"", fleet, StringComparison.Ordinal);
        Assert.DoesNotContain("severity=\\\"page\\\"", fleet, StringComparison.Ordinal);
        Assert.DoesNotContain("\"options\": \"page\"", fleet, StringComparison.Ordinal);
        var shipped = Evaluate(Shipped("cluster"));
        var made = Evaluate(Print("dashboards", "cluster", "--severity=page=ticket,ticket=info"));
        Assert.Equal((string?)shipped["page"]!["color"], (string?)made["ticket"]!["color"]);
        Assert.Equal((string?)shipped["ticket"]!["color"], (string?)made["info"]!["color"]);
        Assert.False(made.ContainsKey("page"));
    }

    [Fact]
    public void InvalidDashboardNameOrOutputPathIsAnError()
    {
        Assert.Equal(
            (2, "", "there is no dashboard \"flet\"; did you mean \"fleet\"?\n"),
            CommandOutput.Run("dashboards", "flet")
        );
        Assert.Equal(
            (2, "", "name one of fleet, cluster, exporter, or a directory for all: --output=DIR\n"),
            CommandOutput.Run("dashboards")
        );
        using var folder = new TempFolder();
        var (exit, _, error) = CommandOutput.Run("dashboards", $"--output={folder.Write("file", "")}");
        Assert.Equal(1, exit);
        Assert.StartsWith($"--output {folder.Path}/file: ", error, StringComparison.Ordinal);
    }

    private static string Shipped(string name) => AlertFiles.Text($"dashboards/{name}.json");

    private static string Print(params string[] arguments)
    {
        var (exit, output, error) = CommandOutput.Run(arguments);
        Assert.Equal((0, ""), (exit, error));
        return output;
    }

    private static IEnumerable<string> Queries(string dashboard) =>
        Dashboard
            .Everything(JsonNode.Parse(dashboard))
            .Select(node => node["expr"])
            .OfType<JsonValue>()
            .Select(query => query.GetValue<string>());

    private static JsonObject Evaluate(string dashboard) =>
        Dashboard
            .Everything(JsonNode.Parse(dashboard))
            .Single(node =>
                node.Count > 1
                && node.All(pair =>
                    pair.Value is JsonObject look && (string?)look["text"] == pair.Key && look.ContainsKey("color")
                )
                && node.ContainsKey("ticket")
            );

    [GeneratedRegex(
        """(?<![a-z0-9_:])(clustermgr|process|dotnet|http)_[a-z0-9_]+(?![a-z0-9_:])(?<after>\{job="cm",dc=~"eu\|us")?"""
    )]
    private static partial Regex Series();
}
