namespace ClustermgrExporter.Tests.Cli.Rehearsing;

/// <summary>A rehearsal takes all its delays and inhibitions from the shipped rules and the Alertmanager
/// example.</summary>
public sealed class RulesReadTests
{
    [Fact]
    public void TheRoutesAndInhibitionsAreThoseOfTheExample()
    {
        var routes = AlertmanagerRouting.LoadShipped();
        Assert.Equal(TimeSpan.FromSeconds(3), routes.GetRoute("ClustermgrOutage", isPage: true).Wait);
        Assert.Equal(TimeSpan.FromSeconds(10), routes.GetRoute("ClustermgrQuorumLost", isPage: true).Wait);
        Assert.Equal(TimeSpan.FromMinutes(5), routes.GetRoute("ClustermgrMemberDown", isPage: false).Wait);
        Assert.True(HeldBack("QuorumLost", "NoLeader"));
        Assert.False(HeldBack("NoLeader", "QuorumLost"));
        Assert.True(HeldBack("RepairOffWithBrokenDisks", "DiskBroken"));
        Assert.True(HeldBack("ClusterBlind", "MemberDown"));
        Assert.False(HeldBack("ClusterBlind", "StaleData"));
        bool HeldBack(string target, string by) =>
            routes.Inhibitions.Any(rule => rule.Applies("Clustermgr" + target, "Clustermgr" + by));
    }

    [Fact]
    public void WhatAnotherAlertSaysIsNotTold()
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
            [("QuorumLost", "1:09", null), ("NoLeader", "2:19", "QuorumLost"), ("MemberDown", "10:26", null)],
            expected.Select(alert => (alert.Rule.ShortName, Rehearsal.Clock(alert.NotifiedAt), alert.InhibitedBy))
        );
    }
}
