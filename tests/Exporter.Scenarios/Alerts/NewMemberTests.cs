namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>A member that starts empty reports no space until its first refresh, five minutes later.</summary>
public sealed class NewMemberTests
{
    private const string Replace = "0 traffic 10; 0+3*160 requests; 60 remove 3; 60 lose 3; 70 voter 4; 70 start 4",
        Name = "10.0.0.4:9998";

    private readonly SortedDictionary<int, ClusterAnalysis> _seen = [];

    [Theory, InlineData(""), InlineData("beside")]
    public void FailingClientsPageWithTheMemberAsTheCauseAndOneRestartHealsThem(string layout)
    {
        var alerts = Play(480, $"{Replace}; 240 kill 4; 243 start 4", $"access {layout}");

        Assert.Equal(["SomeClientsFail"], alerts.PageNames);
        Assert.All(During(150, 235), analysis =>
        {
            var incident = Assert.Single(analysis.Incidents);
            Assert.Matches($"^[1-6]\\d% of writes fail: {Name} reports no space yet$", incident.Title);
            Assert.Equal($"Restart clustermgr on {Name}.", $"{Assert.Single(incident.Instructions)}");
        });
        Assert.EndsWith("reports no space yet", Assert.Single(_seen[235].Paging.Open).Title, StringComparison.Ordinal);
        Assert.All(During(260, 480), analysis => Assert.False(analysis.Diagnosis.Holds(ConditionKind.MemberUncounted)));
        Assert.Empty(_seen[480].Paging.Open);
    }

    [Theory]
    [InlineData("100-300 peer 4 match -5000")]
    [InlineData("100 kill 2")]
    [InlineData("100 transfer 4")]
    public void TheAdviceIsToWaitWhileARestartIsUselessOrUnsafe(string step)
    {
        Play(180, $"{Replace}; {step}", "");

        var incident = Assert.Single(_seen[180].Incidents, IsOfNewMember);
        Assert.Equal(RemediationAction.Wait, Assert.Single(incident.Remediation).Action);
    }

    [Fact]
    public void AMemberThatNoClientAsksStaysQuiet()
    {
        var alerts = Play(420, $"{Replace}; 70 unasked 4", "access");

        Assert.Empty(alerts.Firings);
        Assert.All(During(120, 420), analysis => Assert.Empty(analysis.Incidents));
    }

    [Fact]
    public void TheMemberIsNotBlamedIfAllWritesFail()
    {
        Play(240, $"{Replace}; 100 failures 100", "access");

        Assert.Contains(_seen[240].Paging.Open, page =>
            page is { Key.Kind: PageKind.AllClientsFail, Cause.Name: "cause_unknown" }
        );
    }

    [Fact]
    public void WhileTheMemberLeadsTheSpaceIsUnknownAndADeadHostIsStillFound()
    {
        Play(400, $"{Replace}; 100 transfer 4; 120 host 1 off", "");

        Assert.Null(_seen[200].Storage.LeaderStat!.Blobnodes);
        Assert.True(_seen[200].Diagnosis.Holds(ConditionKind.DisksSilent));
        Assert.True(_seen[400].Storage.LeaderStat!.Blobnodes!.Total > 0);
    }

    [Fact]
    public void SidecarsWatchARemovedMemberUntilItStops()
    {
        Play(600, "60 remove 3; 500 lose 3", "beside");

        Assert.All(During(75, 495), analysis => Assert.Equal("member_removed", analysis.Incidents[0].Cause.Name));
        Assert.Equal(2, _seen[600].Snapshot.Members.Length);
    }

    private static bool IsOfNewMember(Incident incident) => incident.Cause.Name == "member_uncounted";

    private IEnumerable<ClusterAnalysis> During(int from, int to) =>
        _seen.Where(moment => moment.Key >= from && moment.Key <= to).Select(moment => moment.Value);

    private AlertTimeline Play(int seconds, string steps, string settings)
    {
        if (!settings.Contains("beside", StringComparison.Ordinal))
        {
            steps = $"{steps.Replace("lose", "kill", StringComparison.Ordinal)}; 75 exporters watch 1 2 4";
        }
        var incident = IncidentTable.Create([
            "new",
            $"{seconds}",
            "",
            steps,
            $"refresh=300 step=5 version=V35 {settings}",
        ]);
        return IncidentRun
            .Play(incident.WithDefaultIntervals(), incident.Watching, watch: (at, analysis) =>
                _seen[(int)at.TotalSeconds] = analysis
            )
            .Evaluate(Matrix.Rules);
    }
}
