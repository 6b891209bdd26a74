namespace ClustermgrExporter.Tests.Alerting.State;

public sealed class FaultFileTests
{
    private const string NoMetrics = "process 2 nometrics; process 3 nometrics";

    [Theory]
    [InlineData("io 5 corrupt", "inspect 5 reset", "disk_corrupt")]
    [InlineData("io 5 hung", "process 2 nometrics", "disk_hung", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("io 5 hung", "io 5 none", null, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task AVerdictSurvivesARestartUntilAMeasurementClearsIt(string fault, string meanwhile, string? cause)
    {
        using var recorded = new RecordedCluster();
        recorded.Run(90, fault);

        await recorded.RestartAsync(30, meanwhile);
        recorded.Run(300);

        Assert.Equal(cause, recorded.Polled.Analysis.Incidents.SingleOrDefault()?.Cause.Name);
    }

    /// <summary>The first form of faults.json has no time of its own, so the time of the file counts.</summary>
    [Theory]
    [InlineData("kill 2 3", "start 2 3", true)]
    [InlineData("kill 2 3", "start 2 3", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("io 5 hung", "io 5 none", true)]
    [InlineData("io 5 hung", "io 5 none", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("", "disk 5 repaired", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("", "disk 5 repaired", false, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task AnOldFilePagesForNoFaultThatIsOver(string fault, string meanwhile, bool isDated)
    {
        using var recorded = new RecordedCluster();
        recorded.Run(90, fault);

        await recorded.RestartAsync(2 * 3600, meanwhile, isDated);

        for (var step = 0; step < 18; step++)
        {
            recorded.Run(10);
            Assert.DoesNotMatch(@"(?m)^clustermgr_page\{.* 1$", recorded.Polled.Page);
            Assert.False(isDated && recorded.Polled.Analysis.Paging.Open.Length > 0);
        }
        Assert.Empty(recorded.Polled.Analysis.Paging.Open);
    }

    [Theory]
    [InlineData("kill 3", "", false)]
    [InlineData("io 5 hung", "", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("", "disk 5 repaired", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("", "disk 5 repaired", false, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task APageHasItsVoteBackWithin90SecondsOfAShortRestart(string fault, string meanwhile, bool isDated)
    {
        using var recorded = new RecordedCluster();
        recorded.Run(660, fault);

        await recorded.RestartAsync(30, meanwhile, isDated);
        recorded.Run(20 + 90);

        Assert.Matches(@"(?m)^clustermgr_page\{.* 1$", recorded.Polled.Page);
    }

    /// <param name="ageSeconds">Negative if the clock was set back.</param>
    [Theory]
    [InlineData(90, 60)]
    [InlineData(91, 0)]
    [InlineData(-600, 0)]
    public void OnlyAPageThatHasJustOpenedKeepsItsTimer(int ageSeconds, int timerSeconds)
    {
        var start = new ClusterAnalysis(ClustermgrExporter.Tests.Support.Cluster.Healthy());
        var page = new Page(new(PageKind.QuorumDown), start.Snapshot.At.AddSeconds(-ageSeconds), default, "", "", []);
        var timer = new PageTimer(page.Key, PageTrigger.NoLeader, TimeSpan.FromSeconds(60), Away: default);
        var saved = new SavedFaults("prod", [], null, [], [page], [timer]);

        Assert.Equal(timerSeconds, saved.Restore(start).Memory.Paging.Timers.Single().Age.TotalSeconds);
    }

    [Fact]
    public async Task ADiskThatRecoveredDuringAShortStopIsNotCalledHung()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(90, "io 5 hung");

        await recorded.RestartAsync(600, "io 5 none; process 2 slow");

        for (var second = 0; second < 120; second++)
        {
            recorded.Polled.Run(1);
            Assert.False(recorded.Polled.Analysis.Diagnosis.Holds(ConditionKind.DiskHung));
            Assert.DoesNotContain(recorded.Polled.Analysis.Paging.Open, page => page.HasVote);
        }
    }

    [Fact]
    public async Task ARequestThatGoesOnFailingKeepsItsAgeWhileARestartedExporterFindsTheHosts()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(120, NoMetrics);
        var since = recorded.Polled.Analysis.Snapshot.Reads.Unread.Single().Since;

        await recorded.RestartAsync(30, "kill all");
        recorded.Run(10);
        recorded.Run(300, "start all");

        Assert.Equal(since, recorded.Polled.Analysis.Snapshot.Reads.Unread.Single().Since);
    }

    /// <summary>The ticket has a delay of five minutes.</summary>
    [Fact]
    public async Task ARequestThatIsNotSentAfterARestartIsForgottenBeforeItsTicket()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(120, NoMetrics);

        await recorded.RestartAsync(600, "firewall reject");
        recorded.Run(150);

        Assert.False(recorded.Polled.Analysis.Diagnosis.Holds(ConditionKind.StaleData));
    }

    [Fact]
    public async Task ADiskThatWasHungLongAgoPagesWhenItIsBroken()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(90, "io 5 hung");

        await recorded.RestartAsync(2 * 3600, "io 5 none; disk 5 broken");
        recorded.Run(30);

        Assert.Equal(PageKind.DiskBroken, Assert.Single(recorded.Polled.Analysis.Paging.Open).Key.Kind);
    }

    [Fact]
    public async Task TheProcessesOfAClusterThatIsDownSurviveRestarts()
    {
        using var recorded = new RecordedCluster();
        var known = List();

        await recorded.RestartAsync(30, "kill all");
        recorded.Run(120);
        await recorded.RestartAsync(30);

        Assert.Equal(15, known.Count);
        Assert.Equal(known, List());

        List<ListedProcess> List() =>
            [.. recorded.Polled.Registry.Processes.Find(recorded.Polled.Analysis, "blobnode")?.Processes ?? []];
    }
}
