using static ClustermgrExporter.Scenarios.Alerts.PageRulesTests;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>One Prometheus replaces its rules file while a page is open.</summary>
public sealed class RulesUpgradeTests
{
    private static readonly AlertRules Released = AlertRules.Parse(
        AlertFiles.Text(AlertFiles.ReleasedRules),
        "released"
    );

    /// <summary>After a restart without storage, the exporter does not vote for ten minutes.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("; 12:00 exporters restart")]
    public void APageFiresThroughAnUpgradeOfTheRulesUntilTheRecovery(string steps)
    {
        var input = Play(28, $"1:00 kill 3; 24:00 start 3{steps}", "");

        var pages = input.Evaluate(at => at.TotalMinutes < 14 ? Released : Matrix.Rules).Pages;

        Assert.True(Assert.Single(pages) is { From.TotalMinutes: < 12, To.TotalMinutes: > 24 and < 27 });
    }

    [Fact]
    public void TheRulesOfTheLastReleaseStillPageAndReportTheirAge()
    {
        var read = PromtoolRules.Parse(AlertFiles.Text(AlertFiles.ReleasedRules)).Metrics;
        var input = Play(16, "2:00 disk 5 broken; 5:00 kill 2 3; 8:00 start 2 3", "step=30", run =>
            run.Watchers[0].Metrics = [.. read]
        );

        var timeline = input.Evaluate(Released);

        Assert.Equal("", timeline.Errors);
        Assert.Superset(
            new HashSet<string> { "QuorumDown", "DiskBroken", "RulesOutdated" },
            timeline.Alerts.ToHashSet()
        );
        Assert.DoesNotContain("ExporterOutdated", timeline.Alerts);
    }

    /// <summary>No rules are loaded for an hour, so nothing records the end of the page.</summary>
    [Fact]
    public void RulesThatReturnAfterAnHourReviveNoPage()
    {
        var other = new AlertRules([]);

        var timeline = VoteOnce(hours: 2).Evaluate(at => at.TotalMinutes is > 4 and < 70 ? other : Matrix.Rules);

        Assert.Equal(4, Assert.Single(timeline.Pages, page => page.Alert == "QuorumDown").To.TotalMinutes);
    }

    [Fact]
    public void APageThatEndedWhileTheRulesWereNotLoadedIsNotHeld()
    {
        const string Labels = """{cluster="prod",page="disk_hung",subject="disk 5"}""";
        var (input, other) = (new InputSeries(TimeSpan.FromMinutes(1)), new AlertRules([]));
        input.Add([new($"clustermgr_page{Labels}", "1"), new($"clustermgr_page_info{Labels}", "1")]);
        while (input.Scrapes < 20)
        {
            input.Add(input.Scrapes is > 5 and < 12 ? [new($"clustermgr_page{Labels}", "0")] : []);
        }

        var timeline = input.Evaluate(at => at.TotalMinutes is > 4 and < 9 ? other : Matrix.Rules);

        Assert.Equal(4, Assert.Single(timeline.Pages, page => page.Alert == "DiskHung").To.TotalMinutes);
    }

    [Fact]
    public void APageIsHeldForADayWithoutAnExporter()
    {
        var timeline = VoteOnce(hours: 26).Evaluate(Matrix.Rules);

        Assert.InRange(Assert.Single(timeline.Pages, page => page.Alert == "QuorumDown").To.TotalHours, 24, 24.5);
    }

    private static InputSeries VoteOnce(int hours)
    {
        const string Labels = """{cluster="prod",page="quorum_down"}""";
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        input.Add([new($"clustermgr_page{Labels}", "1"), new($"clustermgr_page_info{Labels}", "1")]);
        while (input.Scrapes < hours * 60)
        {
            input.Add([]);
        }
        return input;
    }
}
