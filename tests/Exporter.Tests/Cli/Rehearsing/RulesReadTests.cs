namespace ClustermgrExporter.Tests.Cli.Rehearsing;

/// <summary>A rehearsal takes all its delays and inhibitions from the shipped rules and the Alertmanager
/// example.</summary>
public sealed class RulesReadTests
{
    [Fact]
    public void RoutesAndInhibitionsAreLoadedFromTheAlertmanagerExample()
    {
        var routes = AlertmanagerRouting.LoadShipped();
        Assert.Equal(TimeSpan.FromSeconds(3), routes.GetRoute("ClustermgrOutage", isPage: true).Wait);
        Assert.Equal(TimeSpan.FromSeconds(15), routes.GetRoute("ClustermgrQuorumLost", isPage: true).Wait);
        Assert.Equal(TimeSpan.FromMinutes(5), routes.GetRoute("ClustermgrMemberDown", isPage: false).Wait);
        Assert.True(Inhibits("QuorumLost", "NoLeader"));
        Assert.False(Inhibits("NoLeader", "QuorumLost"));
        Assert.True(Inhibits("DiskBroken", "RepairOffWithBrokenDisks"));
        Assert.True(Inhibits("ClusterBlind", "MemberDown"));
        Assert.False(Inhibits("ClusterBlind", "StaleData"));
        bool Inhibits(string source, string inhibited) =>
            routes.Inhibitions.Any(rule => rule.Applies("Clustermgr" + source, "Clustermgr" + inhibited));
    }

    [Fact]
    public void ExpectedAlertsHaveNotificationTimesAndAreMarkedWhenInhibited()
    {
        var rules = DirectRules.LoadShipped().All.Where(rule => rule.IsAlert).ToDictionary(rule => rule.ShortName);
        var expected = ExpectedAlert.FromFirings(
            [
                (rules["NoLeader"], IncidentRun.Time("1:26")),
                (rules["QuorumLost"], IncidentRun.Time("0:59")),
                (rules["MemberDown"], IncidentRun.Time("5:30")),
                (rules["MemberDown"], IncidentRun.Time("5:26")),
            ],
            AlertmanagerRouting.LoadShipped(),
            rule => rule.Severity == "page"
        );
        Assert.Equal(
            [("QuorumLost", "1:14", null), ("NoLeader", "1:41", "QuorumLost"), ("MemberDown", "10:26", null)],
            expected.Select(alert => (alert.Rule.ShortName, Rehearsal.Clock(alert.NotifiedAt), alert.InhibitedBy))
        );
    }
}
