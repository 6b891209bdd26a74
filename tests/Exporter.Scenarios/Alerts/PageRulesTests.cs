namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Which pages the rules deliver, and for how long.</summary>
public sealed class PageRulesTests
{
    private const string Flapping =
        "2:00 service PROXY off z0; 3:30 service PROXY on z0; 7:00 service PROXY off z0; 8:30 service PROXY on z0; "
        + "12:00 service PROXY off z0; 13:30 service PROXY on z0; "
        + "17:00 service PROXY off z0; 18:30 service PROXY on z0";

    [Theory]
    [InlineData("2:00 kill 2; 2:30 start 2; 3:30 kill 3; 4:00 start 3; 5:00 kill 1; 5:30 start 1", "canary slow")]
    [InlineData("2:00 kill 1; 9:00 start 1", "canary")]
    [InlineData("0:30 kill 2; 6:00 start 2; 6:20 kill 3; 11:50 start 3", "")]
    [InlineData("2:00 host 1 off; 9:00 host 1 on", "canary")]
    [InlineData("2:00 service SCHEDULER off; 9:00 service SCHEDULER on", "canary jobs=2")]
    [InlineData("2:00 service PROXY off z1; 2:30 service PROXY on z1", "canary")]
    [InlineData(
        "2:00 service PROXY off z0; 2:40 service PROXY on z0; 2:40 service PROXY off z1; 3:20 service PROXY on z1",
        ""
    )]
    [InlineData(
        "1:00 host 1 off; 4:00 host 1 on; 4:00 host 2 off; 7:00 host 2 on; 7:00 host 3 off; 10:00 host 3 on",
        "canary"
    )]
    public void RoutineWorkPagesNobody(string steps, string settings) =>
        Assert.Empty(Play(12, steps, settings).Evaluate(Matrix.Rules).Pages);

    [Theory]
    [InlineData("kill 2 3", "prod: the quorum is lost, or there is no steady leader")]
    [InlineData("io 5 failing", "prod: a disk has failed: disk 5")]
    public void APageFiresWithItsFixedSummaryWithoutInfoSeriesAndRecordingRules(string fault, string summary)
    {
        var input = Play(5, $"2:00 {fault}", "").Renamed(series => series.Replace("_info{", "_dropped{"));

        Assert.Equal(summary, input.GetSentPages(Matrix.Rules.Where(rule => rule.IsAlert))[0].FirstTitle);
    }

    [Theory, InlineData(""), InlineData("clash=0:00-9:00")]
    public void APageNamesTheClusterOfTheExporterAndOutlivesIt(string settings)
    {
        var page = Assert.Single(Play(8, "1:00 kill 2 3; 3:00 gone", settings).GetSentPages(Matrix.Rules), sent =>
            sent.Alert == "QuorumDown"
        );

        Assert.StartsWith("prod: ", page.FirstTitle, StringComparison.Ordinal);
        Assert.Null(page.To);
    }

    /// <param name="until">The minute by which the page must have resolved.</param>
    [Theory]
    [InlineData("", "", 8)]
    [InlineData("", "twice", 8, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("", "beside", 8, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 kill all", "", 8, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("3:00 exporters restart", "", 7, Traits = [Tier.Name, Tier.Sweeps])]
    public void ATestPageFiresOnceAndEndsByItself(string steps, string settings, int until)
    {
        var input = Play(12, $"2:00 exporter 1 test-page; {steps}", settings);

        var page = Assert.Single(input.GetSentPages(Matrix.Rules), page => page.Alert == "TestPage");
        Assert.Equal("prod: Test page: nothing is broken", page.FirstTitle);
        Assert.InRange(page.To ?? int.MaxValue, 3 * 60, until * 60);
    }

    /// <summary>The other groups of the file may not run before the vote is gone.</summary>
    [Fact]
    public void TheGroupOfThePagesHoldsAPageThatHadOnlyOneVote()
    {
        var text = AlertFiles.Text(AlertFiles.Rules);
        var group = text[..text.IndexOf("- name: clustermgr-records", StringComparison.Ordinal)];
        var input = new InputSeries(TimeSpan.FromSeconds(15));
        input.Add([new("""clustermgr_page{cluster="prod",page="disk_broken",subject="disk 5"}""", "1")]);
        input.Add([]);
        input.Add([]);

        var page = Assert.Single(input.Evaluate(AlertRules.Parse(group, "pages")).Pages);

        Assert.Equal(TimeSpan.FromSeconds(30), page.To);
    }

    [Fact]
    public void AReplicaThatLosesItsOwnPathToTheAccessServicePagesNobody()
    {
        var input = Play(10, "3:00 exporter 1 blind 10.4.0.1:9500; 7:00 exporter 1 blind nothing", "canary twice");

        Assert.Empty(input.Evaluate(Matrix.Rules).Pages);
    }

    /// <summary>A sidecar without peers cannot tell a lost quorum from a partition of its member.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void ALostQuorumIsOnePageUntilASidecarRestartsWithoutStorage() =>
        Assert.Equal(
            [("QuorumDown", false, null), ("MemberFault", true, null)],
            Play(16, "2:00 kill 2 3; 10:00 exporters restart", "beside")
                .GetSentPages(Matrix.Rules)
                .Select(page => (page.Alert, page.From > 600, page.To))
        );

    [Theory]
    [InlineData("2:00-4:00 writable 0; 2:50 host z1 off; 3:50 host z1 on", "", "z1")]
    [InlineData("2:00-4:00 writable 0; 2:40 host 1 off; 3:50 host 1 on", "", "10.1.0.1:8889")]
    [InlineData("1:00 host 1 off; 2:20 host z0 off", "hosts=4", "z0")]
    public void AChangedDiagnosisDoesNotPostponeThePage(string steps, string settings, string subject)
    {
        DateTimeOffset? failing = null;
        Page? page = null;
        IncidentRun.Play(
            IncidentTable.Create(["changed", "5:00", "", steps, $"{settings} step=5"]),
            watch: (_, analysis) =>
            {
                failing ??= analysis.Diagnosis.Holds(ConditionKind.ClientsCannotWrite) ? analysis.Snapshot.At : null;
                page ??= analysis.Paging.Open.SingleOrDefault();
            }
        );

        Assert.Equal((subject, failing?.AddSeconds(75)), (page?.Key.Subject.Label, page?.Since));
    }

    [Fact]
    public void WritesThatFailTwiceForDifferentReasonsPage()
    {
        var input = Play(6, "2:00-2:50 writable 0; 2:52 host 1 off; 3:00-4:00 writable 0; 3:50 host 1 on", "");

        Assert.Equal("HostsDown", Assert.Single(input.GetSentPages(Matrix.Rules)).Alert);
    }

    [Fact]
    public void AFaultThatComesAndGoesOpensTwoIncidentsAndOneMoreAfterTenMinutes()
    {
        var input = Play(30, Flapping, "canary");

        Assert.Equal([true, true, true], input.GetSentPages(Matrix.Rules).Select(page => page.To is not null));
        Assert.Equal(
            3,
            AlertmanagerModel.Recommended.Notify(input.GetSentPages(Matrix.Rules), 1800).Count(sent => sent.IsFiring)
        );
    }

    [Theory]
    [InlineData("kill 2 3", "QuorumDown", "")]
    [InlineData("kill 2 3", "QuorumDown", "twice", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("hang 3", "MemberFault", "beside", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host z1 off", "HostsDown", "canary", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host z1 off", "HostsDown", "canary beside", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("process PROXY blocked z1", "SomeClientsFail", "")]
    [InlineData("io 5 hung", "DiskHung", "twice", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("io 5 failing", "DiskBroken", "step=60", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("hang 3", "MemberFault", "step=10", Traits = [Tier.Name, Tier.Sweeps])]
    public void OneFaultIsOnePageThroughRestarts(string fault, string page, string settings)
    {
        var input = Play(16, $"2:00 {fault}; 6:00 exporter 1 restart; 8:00 exporters restart", settings);

        var sent = Assert.Single(input.GetSentPages(Matrix.Rules));
        Assert.Equal((page, null), (sent.Alert, sent.To));
    }

    [Theory]
    [InlineData("disk 5 repairing", false)]
    [InlineData("disk 5 repaired", true)]
    public void ADiskThatFailsDuringARestartPages(string fault, bool hasStorage)
    {
        var input = Play(5, $"2:01 {fault}", "", run => run.At("2:01", () => run.Watchers[0].Restart(hasStorage)));

        Assert.Equal("5", Assert.Single(input.Evaluate(Matrix.Rules).Pages).GetLabel("disk_id"));
    }

    /// <summary>The new process finds the disks healthy before its canary has shown that clients can write.</summary>
    [Fact]
    public void APageThatCannotBeConfirmedAfterARestartDoesNotResolveAndFireAgain()
    {
        var input = Play(
            9,
            "2:00 io 1 hung; 2:00 io 9 hung; 4:00 io 1 none; 4:00 io 9 none",
            "canary hosts=4 disks=1",
            run => run.At("5:15", () => run.Watchers[0].Restart(hasStorage: true))
        );

        Assert.Equal(["1", "9"], input.Evaluate(Matrix.Rules).Pages.Select(page => page.GetLabel("disk_id")));
    }

    [Fact]
    public void AnExporterThatEvaluatesTheseRulesRestoresAPageOnlyForItsCluster()
    {
        using var folder = new TempFolder();
        var healthy = IncidentRun.Play(
            IncidentTable.Create(["well", "12:00", "", "", ""]),
            ExporterPlacement.Central,
            Matrix.Other
        );
        var input = Play(12, "1:00 kill 2 3; 5:00 start 2 3", "").Beside(healthy);

        var timeline = input.EvaluateApart(
            Matrix.Rules,
            (new HashSet<TimeSpan> { TimeSpan.FromMinutes(4) }, folder.Path)
        );

        Assert.Equal(input.Evaluate(Matrix.Rules).Pages, timeline.Pages);
    }

    [Fact]
    public void AProvenRepairDoesNotPageAgainAfterARestartWithStorage() =>
        Assert.Single(
            Play(26, "2:00 io 5 failing", "jobs=120", run =>
                    run.At("23:00", () => run.Watchers[0].Restart(hasStorage: true))
                )
                .Evaluate(Matrix.Rules)
                .Pages
        );

    [Theory]
    [InlineData(3, 1, 1)]
    [InlineData(30, 3, 21)]
    public void AllDisksOfAHostAreOnePageAndPagesAreBounded(int disks, int stride, int pages)
    {
        var steps = Enumerable.Range(0, disks).Select(disk => $"2:00 disk {1 + (disk * stride)} repairing");

        var timeline = Play(4, string.Join("; ", steps), "hosts=12").Evaluate(Matrix.Rules);

        Assert.Equal(pages, timeline.Pages.Count(page => page.Alert == "DiskBroken"));
    }

    [Fact]
    public void OneTimeoutOfTheLeaderBesideADeadMemberIsNoLostQuorum()
    {
        var causes = new HashSet<string>();
        IncidentRun.Play(
            IncidentTable.Create(["pause", "3:00", "", "1:00 kill 3; 2:00 hang 1; 2:09 resume 1", "step=1"]),
            watch: (_, analysis) => causes.UnionWith(analysis.Incidents.Select(incident => incident.Cause.Name))
        );

        Assert.Contains("member_down", causes);
        Assert.DoesNotContain("quorum_lost", causes);
    }

    [Fact]
    public void ALateResultDoesNotReviveAMemberThatHasJustStopped()
    {
        ClusterAnalysis? stopped = null;
        IncidentRun.Play(IncidentTable.Create(["late", "1:00", "", "0:31 kill 2", "step=1"]), watch: (at, analysis) =>
            stopped ??= at.TotalSeconds > 20 && !analysis.Snapshot.Members[1].Up ? analysis : null
        );
        var state = new ClusterState(stopped!, new(new ManualClock()));

        state.Apply(before => before with { At = before.At.AddSeconds(-3) });

        Assert.Equal(0, state.Analysis.Raft.QuorumMargin);
    }

    internal static InputSeries Play(int minutes, string steps, string settings, Action<IncidentRun>? more = null)
    {
        var incident = IncidentTable.Create(["incident", $"{minutes}:00", "", steps, settings]);
        return IncidentRun.Play(incident with { Script = incident.Script + more }, incident.Watching);
    }
}
