using static ClustermgrExporter.Tests.Support.Dashboard;

namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>Options that Grafana's types allow, but that its code does not show as meant.</summary>
public sealed class GrafanaBehaviorTests
{
    private static readonly List<Dashboard> All = [.. Names.Select(name => Load(GoldenFile.GetRepositoryRoot(), name))];

    private static Dashboard Cluster => All.Single(dashboard => dashboard.Name == "cluster");

    private static IEnumerable<JsonObject> Annotations => All.SelectMany(dashboard => dashboard.Annotations);

    /// <summary>With thresholds, a timeline shows their labels, and ignores the value mappings.</summary>
    [Fact]
    public void TimelinesHaveAFixedColorMode() =>
        AssertEach(GetPanels("state-timeline"), panel => Text(GetDefaults(panel)["color"], "mode") == "fixed");

    /// <summary>Grafana 11 reads the top level, and Grafana 12 prefers the target.</summary>
    [Fact]
    public void AnnotationsHaveTheirQueryInBothPlaces() =>
        AssertEach(Annotations, note =>
            (Text(note, "expr"), Text(note, "step")) == (Text(note["target"], "expr"), Text(note["target"], "interval"))
        );

    /// <summary>In Grafana 11, the step of an annotation grows with the time range, and its rate interval does
    /// not.</summary>
    [Fact]
    public void AnnotationsUseNoRateInterval() =>
        AssertEach(Annotations, note => !Text(note["target"], "expr").Contains("$__rate_interval"));

    /// <summary>Consecutive samples become a region that shades every graph. A label that an alert lacks is printed as
    /// its name, so the query must join the labels.</summary>
    [Fact]
    public void AnAlertIsOneMarkThatNamesItsSubjectAndIsRedOnlyForAPage() =>
        AssertEach(Annotations.Where(note => Text(note["target"], "expr").Contains("ALERTS")), note =>
            note["useValueForTime"]!.GetValue<bool>()
            && Text(note, "titleFormat") == "{{text}}"
            && Text(note, "expr").Contains("\"ticket\", \"subject\"")
            && !Text(note, "textFormat").Contains("{{")
            && (Text(note, "iconColor") == "red") == Text(note, "expr").Contains("page|critical")
        );

    /// <summary>Grafana takes four times a query's minimum step as the rate interval, or else assumes the data source's
    /// scrape interval.</summary>
    [Fact]
    public void RatesHaveSamplesWhenScrapedEveryMinute() =>
        AssertEach(GetPanels().SelectMany(panel => Objects(panel, "targets")), target =>
            Text(target, "interval")
            == "1m"
            == QueryChecks.RateWithFallback().Replace(Text(target, "expr"), "").Contains("$__rate_interval")
        );

    /// <summary>When a query variable refreshes, Grafana replaces a value that the query does not list.</summary>
    [Fact]
    public void ARefreshKeepsTheChosenExporterAndCluster()
    {
        AssertEach(
            All.SelectMany(dashboard => dashboard.Variables).Where(variable => Text(variable, "name") == "exporter"),
            variable => Text(variable, "type") == "textbox"
        );
        Assert.Equal("1", $"{Cluster.Variables.Single(variable => Text(variable, "name") == "cluster")["refresh"]}");
    }

    [Fact]
    public void NoLinkPassesAllClustersToTheDashboardOfOne() =>
        AssertEach(All.SelectMany(dashboard => Objects(dashboard.Json, "links")), link =>
            !Text(link, "url").Contains("/d/clustermgr-cluster") || !link["includeVars"]!.GetValue<bool>()
        );

    /// <summary>Grafana also shows this text when the query fails.</summary>
    [Fact]
    public void AnEmptyResultNeverReadsAsGoodNews() =>
        AssertEach(GetPanels(), panel =>
            Regex.IsMatch(Text(GetDefaults(panel), "noValue"), "^(not known|not measured|no (data|exporter|member))")
        );

    /// <summary>With any other unit, the cluster 007 is shown as 7.</summary>
    [Fact]
    public void TablesShowLabelsAsStrings() =>
        AssertEach(GetPanels("table"), panel =>
            Everything(panel).Any(setting => (Text(setting, "id"), Text(setting, "value")) == ("unit", "string"))
        );

    /// <summary>Without a size, Grafana fits each text to its tile.</summary>
    [Fact]
    public void TilesHaveOneTextSize() =>
        Assert.NotEmpty(Assert.Single(GetPanels("stat").Select(tile => $"{tile["options"]!["text"]}").Distinct()));

    [Fact]
    public void TheTableOfAlertsShowsEveryLabelThatTellsTwoRowsApart()
    {
        var table = Cluster.Panels.Single(panel => Text(panel, "title") == "Firing alerts");
        var labels = Regex.Match(QueriesOf(table).Single().Expression, @"by \((.*?)\)").Groups[1].Value.Split(", ");
        var shown = table["transformations"]![0]!["options"]!["include"]!["names"]!.AsArray().GetValues<string>();

        Assert.Empty(labels.Append("subject").Except(shown));
    }

    [Fact]
    public void TheFleetIsSortedByImpactBeforeTheNumberOfPages() =>
        Assert.Equal(
            ["state", "pages"],
            GetPanels("table")
                .Where(panel => Text(panel, "title") == "Clusters")
                .SelectMany(panel => Objects(panel["options"]!.AsObject(), "sortBy"))
                .Select(order => Text(order, "displayName"))
        );

    private static IEnumerable<JsonObject> GetPanels(string? type = null) =>
        All.SelectMany(dashboard => dashboard.Panels)
            .Where(panel => type is null ? IsShown(panel) : Text(panel, "type") == type);

    private static JsonNode GetDefaults(JsonObject panel) => panel["fieldConfig"]!["defaults"]!;

    private static void AssertEach(IEnumerable<JsonObject> nodes, Func<JsonObject, bool> holds)
    {
        Assert.NotEmpty(nodes);
        Assert.Empty(nodes.Where(node => !holds(node)).Select(node => $"{node.Root["uid"]} {node.GetPath()}"));
    }
}
