using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Tests.Commands.Rehearse;

public sealed class RehearsedRulesTests
{
    private readonly FakeTimeProvider _clock = new();
    private RehearsedRules _rules = new(SitesOfTests.Shipped);

    private TimeSpan _age;

    private ImmutableArray<(Rule Rule, AlertMessage Message)> _firing = [];

    [Fact]
    public void RehearsedAlertFiresAfterItsDelayAndResolvesWithTheFault()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, _clock);
        var registry = Started(cluster);
        Assert.Equal([], Run(registry, 60));
        cluster.Kill(2);
        cluster.Kill(3);
        Assert.Equal([], Run(registry, 10));

        var fired = Assert.Single(Run(registry, 30));

        Assert.Equal("QuorumDown", fired.Rule.ShortName);
        Assert.Equal("prod-z0: Writes at risk: quorum lost, 2 of 3 members are down", fired.Message.Summary);
        Assert.Equal(
            [
                ("alertname", "ClustermgrQuorumDown"),
                ("cluster", "prod-z0"),
                ("cubefs_cluster", "prod-z0"),
                ("page", "quorum_down"),
                ("rehearsal", "true"),
                ("severity", "critical"),
            ],
            fired.Message.Labels.Select(label => (label.Key, label.Value))
        );
        Assert.Equal(["QuorumDown"], _firing.Select(alert => alert.Rule.ShortName));
        cluster.Start(2);
        cluster.Start(3);
        Run(registry, 120); // covers the election and the hold-down
        Assert.Empty(_firing);
    }

    /// <summary>This site uses severity="page" for pages, and routes by a team label.</summary>
    [Fact]
    public void RehearsedAlertsUseTheSeveritiesLabelsAndLinksOfTheSite()
    {
        using var folder = new TempFolder();
        var (_, rules, _) = CommandOutput.Run("rules", "--severity=page=page");
        folder.Write("site.rules.yaml", rules);
        var site = SitesOfTests.Load(
            folder.Write(
                "exporter.yaml",
                """
                clusters: [{ name: prod-z0, members: [http://10.0.0.1:9998] }]
                rules_file: site.rules.yaml
                links: { exporter: "https://exporter.example.com/" }
                alerting:
                  alertmanagers: [{ url: http://127.0.0.1:9093 }]
                  external_labels: { team: storage }

                """
            ),
            null
        );
        _rules = new(site, site.Exporter);
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, _clock);
        var registry = Started(cluster);
        Run(registry, 60);
        cluster.Kill(2);
        cluster.Kill(3);

        var fired = Run(registry, 60).Single(alert => alert.Rule.ShortName == "QuorumDown");

        Assert.True(site.IsPage(fired.Rule));
        var labels = fired.Message.Labels.ToDictionary();
        Assert.Equal(("page", "storage", "true"), (labels["severity"], labels["team"], labels["rehearsal"]));
        Assert.StartsWith(
            "https://exporter.example.com/runbooks.md?",
            fired.Message.Annotations.ToDictionary()["runbook_url"],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void RehearsalFiresOneMemberDownAlertPerDeadMember()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1, Members = 5 }, _clock);
        var registry = Started(cluster);
        Run(registry, 60);
        cluster.Kill(2);
        cluster.Kill(3);
        var fired = Run(registry, 320)
            .Where(alert => alert.Rule.ShortName == "MemberDown")
            .Select(alert => alert.Message.Labels.ToDictionary()["subject"]);
        Assert.Equal(["10.0.0.2:9998", "10.0.0.3:9998"], fired.Order());
    }

    private ClusterRegistry Started(SimulatedCluster cluster) =>
        new TestExporter(_clock, _ => new SimulatorHandler([cluster], _clock)).Start(
            new() { Clusters = [StatusCliFixture.Config(cluster)] }
        );

    /// <summary>Advances the clock and returns the alerts that started firing in that time.</summary>
    private List<(Rule Rule, AlertMessage Message)> Run(ClusterRegistry registry, int seconds)
    {
        var fired = new List<(Rule, AlertMessage)>();
        for (var i = 0; i < seconds; i++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            _age += TimeSpan.FromSeconds(1);
            if (_age.Ticks % RehearsedRules.Interval.Ticks == 0)
            {
                var before = _firing;
                _firing = _rules.Evaluate(registry.Clusters.Single().Publication.Analysis, _age, _clock.GetUtcNow());
                fired.AddRange(_firing.ExceptBy(before.Select(alert => alert.Message.Key), alert => alert.Message.Key));
            }
        }
        return fired;
    }
}
