using static ClustermgrExporter.Tests.Support.Dashboard;

namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>Checks that panel colours change exactly at the thresholds of pages and tickets.</summary>
public sealed class ThresholdTests
{
    private static readonly Dictionary<string, DrawnThreshold[]> DrawnThresholds = new()
    {
        ["cluster"] =
        [
            new("Leader", 1, PageKind.QuorumDown, PageTrigger.NoLeader, "members that lead == 0"),
            new("Leader", 2, PageKind.DataAtRisk, PageTrigger.TwoLeadersInOneTerm, "leaders in one term > 1"),
            new("Clients write", 1, PageKind.SomeClientsFail, PageTrigger.ClientsCannotWrite, "clients_can_write < 1"),
            new("Quorum reads", 1, PageKind.QuorumDown, PageTrigger.QuorumLost, "linearizable_read_up == 0"),
            new(
                "Fault tolerance",
                1,
                PageKind.MemberFault,
                PageTrigger.NoQuorumMargin,
                "voters that follow - majority <= 0"
            ),
            new("Units the worst volume can lose", 1, PageKind.DataAtRisk, PageTrigger.VolumeAtRisk, "units left <= 0"),
            new("IDCs with lost disks", 2, PageKind.DataAtRisk, PageTrigger.BrokenInTwoIdcs, "IDCs >= 2"),
            new("Broken disks", 1, PageKind.DiskBroken, PageTrigger.DiskBroken, "broken > 0"),
            new(
                "Space left at this rate",
                172_800,
                "WritableSpaceCritical",
                "< 2 * (last_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[1d])",
                "lasts < 2 * 86400"
            ),
            new("Space left at this rate", 1_209_600, "WritableSpaceRunway", "< 14 * 86400"),
            new("Lag of each peer", 1000, "PeerLagging", "> 1000") { Continuous = true },
            new("Writable share", 0.05, "WritableSpaceCritical", "judged:ratio < 0.05"),
            new("Writable share", 0.3, "WritableSpaceRunway", "ratio) < 0.3"),
            new("Free chunks by IDC", 0.1, "IdcBottleneck", "ratio < 0.1"),
            new(
                "Disks by IDC/expired",
                0.1,
                PageKind.HostsDown,
                PageTrigger.ExpiredSurge,
                FormattableString.Invariant($"share >= {PagingSettings.Default.ExpiredPercent / 100}")
            ),
            new("Disks by IDC/broken", 1, PageKind.DiskBroken, PageTrigger.DiskBroken, "broken > 0"),
            new("Time since the last progress", 3600, "RepairStalled", ") > 3600") { Continuous = true },
            new("Time since the last progress", 3600, "DropStalled", ") > 3600") { Continuous = true },
            new("Services/offline", 1, "ServiceOffline", "== 1") { ReadsAs = "> 0" },
            new(
                "Volumes that can be allocated",
                1,
                PageKind.OutOfSpace,
                PageTrigger.NoAllocatableVolumes,
                "volumes_allocatable == 0"
            ),
        ],
        ["fleet"] =
        [
            new(
                "Clusters/fault tolerance",
                1,
                PageKind.MemberFault,
                PageTrigger.NoQuorumMargin,
                "voters that follow - majority <= 0"
            ),
            new("Clusters/worst volume", 1, PageKind.DataAtRisk, PageTrigger.VolumeAtRisk, "units left <= 0"),
            new("Clusters/broken disks", 1, PageKind.DiskBroken, PageTrigger.DiskBroken, "broken > 0"),
            new("Clusters/writable", 0.05, "WritableSpaceCritical", "judged:ratio < 0.05"),
            new("Clusters/writable", 0.3, "WritableSpaceRunway", "ratio) < 0.3"),
            new(
                "Clusters/space lasts",
                172_800,
                "WritableSpaceCritical",
                "< 2 * (last_over_time(cubefs_cluster_node_type:clustermgr_space_filled:ratio1d[1d])",
                "lasts < 2 * 86400"
            ),
            new("Clusters/space lasts", 1_209_600, "WritableSpaceRunway", "< 14 * 86400"),
        ],
        ["exporter"] =
        [
            new("Oldest answer", 300, "StaleData", "> 300") { Continuous = true },
            new("Age of the last answer", 300, "StaleData", "> 300") { Continuous = true },
            new("Unknown or missing fields", 1, "SchemaDrift", "> 0"),
        ],
    };

    /// <summary>Panels that count the clusters or members in a bad state, and so change colour at 1. Query is a
    /// fragment of the rule's condition that the panel's query must contain.</summary>
    private static readonly (string Dashboard, string Panel, string Colour, string Query)[] Tallies =
    [
        ("fleet", "No member answers", "red", "== 0"),
        ("fleet", "Clients cannot write", "red", "< 1"),
        ("fleet", "No leader", "red", "== 0"),
        ("fleet", "No fault tolerance", "red", "<= bool 0"),
        ("fleet", "With broken disks", "red", "> 0"),
        ("fleet", "Repair off with broken disks", "red", "< bool 0"),
        ("fleet", "Nearly full", "red", "< 0.05"),
        ("fleet", "Clusters/pages", "red", "severity=~\"page|critical\""),
        ("fleet", "Clusters/tickets", "yellow", "severity=~\"ticket|warning\""),
        ("exporter", "Members without an answer", "yellow", "== 0"),
        ("exporter", "Invalid configuration", "yellow", "== 0"),
    ];

    public static TheoryData<string> Shipped => [.. Names];

    [Theory]
    [MemberData(nameof(Shipped))]
    public void EveryPanelThresholdMatchesAnAlertRule(string name)
    {
        var steps = Load(GoldenFile.GetRepositoryRoot(), name).Panels.SelectMany(StepsOf).ToList();

        foreach (var drawn in DrawnThresholds[name])
        {
            Assert.True(drawn.IsInRule(), $"{drawn.Alert} no longer contains: {drawn.Words}");
            Assert.Equal(drawn.At, drawn.ByRule());
            var (_, below, _, above) = Assert.Single(steps, step => step.Panel == drawn.Panel && step.At == drawn.At);
            Assert.Equal((drawn.Panel, drawn.Colour), (drawn.Panel, drawn.BadAbove ? above : below));
        }
        foreach (var (_, panel, colour, query) in Tallies.Where(tally => tally.Dashboard == name))
        {
            Assert.Equal(
                (panel, 1, colour),
                Assert.Single(steps.Select(step => (step.Panel, step.At, step.Above)), step => step.Panel == panel)
            );
            Assert.Contains(Load(GoldenFile.GetRepositoryRoot(), name).Queries, panelQuery =>
                panelQuery.Panel == panel.Split('/')[0]
                && panelQuery.Expression.Contains(query, StringComparison.Ordinal)
            );
        }
        Assert.Empty(
            steps
                .Select(step => (step.Panel, step.At))
                .Except(DrawnThresholds[name].Select(drawn => (drawn.Panel, drawn.At)))
                .Except(Tallies.Where(tally => tally.Dashboard == name).Select(tally => (tally.Panel, 1.0)))
        );
    }

    [Fact]
    public void ThresholdCheckDetectsAValueThatDiffersFromTheRule()
    {
        Assert.False(new DrawnThreshold("", 0.06, "WritableSpaceCritical", "judged:ratio < 0.06").IsInRule());
        Assert.NotEqual(0.06, new DrawnThreshold("", 0.06, "WritableSpaceCritical", "judged:ratio < 0.05").ByRule());
        Assert.Equal(1, new DrawnThreshold("", 1, "ServiceOffline", "> 0").ByRule());
        Assert.Equal("red", new DrawnThreshold("", 1, PageKind.DiskBroken, PageTrigger.DiskBroken, "> 0").Colour);
        Assert.Equal("yellow", new DrawnThreshold("", 1, "ServiceOffline", "> 0").Colour);
    }

    /// <summary>Returns each threshold of a panel with the colours below and above it. Thresholds of a table column are
    /// named "panel/column".</summary>
    private static IEnumerable<(string Panel, string Below, double At, string Above)> StepsOf(JsonObject panel)
    {
        if (panel["fieldConfig"] is not JsonObject config)
        {
            return [];
        }
        var title = Text(panel, "title");
        return StepsOf(title, config["defaults"]?["thresholds"])
            .Concat(
                Objects(config, "overrides")
                    .SelectMany(column =>
                        Objects(column, "properties")
                            .Where(property => Text(property, "id") == "thresholds")
                            .SelectMany(property =>
                                StepsOf($"{title}/{Text(column["matcher"], "options")}", property["value"])
                            )
                    )
            );
    }

    private static IEnumerable<(string Panel, string Below, double At, string Above)> StepsOf(
        string panel,
        JsonNode? thresholds
    )
    {
        if (thresholds is not JsonObject known)
        {
            return [];
        }
        var steps = Objects(known, "steps")
            .Select(step =>
                (
                    At: step["value"] is { } value
                        ? double.Parse(value.ToJsonString(), CultureInfo.InvariantCulture)
                        : double.NegativeInfinity,
                    // Stat tiles and table cells use the "dark-" variant of a colour, so that white text is readable.
                    Colour: Text(step, "color").Replace("dark-", "", StringComparison.Ordinal)
                )
            )
            .ToList();
        Assert.Equal(double.NegativeInfinity, steps[0].At);
        Assert.Equal(steps.Select(step => step.At).Order(), steps.Select(step => step.At));
        return steps.Zip(steps.Skip(1), (below, above) => (panel, below.Colour, above.At, above.Colour));
    }
}
