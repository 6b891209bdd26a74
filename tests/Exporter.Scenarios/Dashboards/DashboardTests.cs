using static ClustermgrExporter.Tests.Support.Dashboard;

namespace ClustermgrExporter.Scenarios.Dashboards;

public sealed class DashboardTests
{
    /// <summary>Keeps a ConfigMap with the escaped dashboard below the 256 KiB annotation limit of kubectl
    /// apply.</summary>
    private const int MaxBytes = 208 * 1024;

    /// <summary>The number of Grafana grid rows that fit on a laptop screen without scrolling.</summary>
    private const int FirstScreen = 20;

    public static TheoryData<string> Shipped => [.. Names];

    [Theory]
    [MemberData(nameof(Shipped))]
    public void ShippedDashboardPassesTheQueryAndNameChecks(string name) =>
        Assert.Empty(Problems(Load(GoldenFile.GetRepositoryRoot(), name)));

    [Theory]
    [MemberData(nameof(Shipped))]
    public void ShippedDashboardUsesSchemaVersion39AndTheUidThatAlertsLinkTo(string name)
    {
        var dashboard = Load(GoldenFile.GetRepositoryRoot(), name);

        Assert.Equal($"clustermgr-{name}", Text(dashboard.Json, "uid"));
        Assert.Equal(39, dashboard.Json["schemaVersion"]!.GetValue<int>());
        Assert.False(dashboard.Json.ContainsKey("id"), "an id is valid in one Grafana only");
        Assert.Distinct(dashboard.Panels.Select(panel => panel["id"]!.GetValue<int>()));
        Assert.False(dashboard.Json["editable"]!.GetValue<bool>());
        Assert.InRange(new FileInfo(PathOf(GoldenFile.GetRepositoryRoot(), name)).Length, 1, MaxBytes);
        Assert.Equal(
            ["Leader changes", "Exporter restarts"],
            dashboard.Annotations.Select(annotation => Text(annotation, "name")).Except(["Alerts", "Pages", "Tickets"])
        );
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("fleet")]
    public void TimeUntilFullIsComputedFromUsedAndFreeSpace(string name)
    {
        var text = File.ReadAllText(PathOf(GoldenFile.GetRepositoryRoot(), name));

        var compared = Regex
            .Matches(text, @"(clustermgr_space_\w+)\{[^}]*\}(\)\[2d:1h\])? offset 1d")
            .Select(match => match.Groups[1].Value);

        Assert.Equal(["clustermgr_space_used_bytes", "clustermgr_space_free_bytes"], compared.Distinct());
    }

    [Fact]
    public void ClusterDashboardShowsTheKeyPanelsWithoutScrolling()
    {
        var seen = Objects(Load(GoldenFile.GetRepositoryRoot(), "cluster").Json, "panels")
            .Where(panel =>
                panel["gridPos"]!["y"]!.GetValue<int>() + panel["gridPos"]!["h"]!.GetValue<int>() <= FirstScreen
            )
            .Select(panel => Text(panel, "title"))
            .ToList();

        string[] answers =
        [
            "Leader",
            "Fault tolerance",
            "IDCs with lost disks",
            "Disk repair",
            "Tasks not running",
            "What is broken",
            "Firing alerts",
            "Members",
            "Members over time",
        ];
        Assert.All(answers, answer => Assert.Contains(answer, seen));
    }

    [Fact]
    public void PanelsThatNeedMoreThanTheQuickStartAreInRowsThatSaySo() =>
        Assert.All(Objects(Load(GoldenFile.GetRepositoryRoot(), "cluster").Json, "panels"), panel =>
            Assert.Equal(
                Regex.IsMatch($"{panel}", "clustermgr_(client_requests|canary|volumes_tolerance)"),
                Text(panel, "title").Contains("(needs ")
            )
        );

    private static IEnumerable<string> Problems(Dashboard dashboard) =>
        [.. QueryChecks.Problems(dashboard), .. NameChecks.Problems(dashboard)];
}
