using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Tests.Commands.Rehearse;

/// <summary>A rehearsal takes all its delays and inhibitions from the shipped rules and the Alertmanager
/// example.</summary>
public sealed class RulesReadTests
{
    [Fact]
    public void ExpectedAlertsHaveNotificationTimesAndAreMarkedWhenInhibited()
    {
        var rules = BuiltInRules.LoadShipped().All.Where(rule => rule.IsAlert).ToDictionary(rule => rule.ShortName);
        var expected = ExpectedAlert.FromFirings(
            [
                Fire(rules["NoLeader"], "1:26"),
                Fire(rules["QuorumLost"], "0:59"),
                Fire(rules["MemberDown"], "5:30"),
                Fire(rules["MemberDown"], "5:26"),
            ],
            AlertmanagerRouting.LoadShipped(),
            rule => rule.Severity == "page"
        );
        Assert.Equal(
            [("QuorumLost", "4:59", null), ("NoLeader", "5:26", "QuorumLost"), ("MemberDown", "10:26", null)],
            expected.Select(alert => (alert.Rule.ShortName, Rehearsal.Clock(alert.NotifiedAt), alert.InhibitedBy))
        );
    }

    private static (Rule, AlertMessage, TimeSpan) Fire(Rule rule, string at) =>
        (rule, new([new("alertname", rule.Name)], [], default, default, false, ""), IncidentRun.Time(at));
}
