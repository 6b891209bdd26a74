namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Failing clients page, whatever their cause, and whatever else is open.</summary>
public sealed class FailingClientsTests
{
    private const string Waves = "2:00+1:00*12 failures 100; 2:20+1:00*12 failures 0";
    private const string WavesOfOneService =
        "2:00+1:00*8 process ACCESS stranded z1; 2:20+1:00*8 process ACCESS none z1";

    /// <param name="expected">Each page as its name, its subject, and the minute before which it must open.</param>
    [Theory]
    [InlineData(Waves, "SomeClientsFail requests 5")]
    [InlineData(
        WavesOfOneService,
        "SomeClientsFail requests through 10.4.1.1:9500 5",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "2:00 process ACCESS stranded z1; 2:35+0:40*14 service ACCESS off z1; 2:37+0:40*14 service ACCESS on z1",
        "SomeClientsFail requests through 10.4.1.1:9500 4, SomeClientsFail requests 14",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service ACCESS off z0; 13:00 failures 60",
        "SomeClientsFail 10.4.0.1:9500 3, SomeClientsFail requests 15",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service ACCESS off z0; 13:00 failures 100",
        "SomeClientsFail 10.4.0.1:9500 3, AllClientsFail requests 15",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service PROXY off z0; 13:00 failures 100",
        "SomeClientsFail proxies of z0 3, SomeClientsFail requests 12, AllClientsFail requests 15",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 failures 8; 13:00 failures 100",
        "SomeClientsFail requests 4, AllClientsFail requests 15",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("1:00 failures 100; 5:00 failures 8", "AllClientsFail requests 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 failures 100; 11:30 failures 0", "AllClientsFail requests 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 kill 2 3; 4:00 start 2 3", "QuorumDown  2", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "0:01 traffic 0.5; 0:01 noise 2; 1:00 kill 2 3; 6:00 start 2 3",
        "QuorumDown  2",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service PROXY off; 4:00 service PROXY on z1",
        "AllClientsFail all proxies 3, SomeClientsFail requests 13",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service ACCESS off z0; 3:00 failures 100",
        "SomeClientsFail 10.4.0.1:9500 3, AllClientsFail requests 5",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service PROXY off",
        "AllClientsFail all proxies 3, AllClientsFail requests 12",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service ACCESS off z0; 1:30 service ACCESS off z2; 3:00 process ACCESS stranded z1",
        "SomeClientsFail 10.4.0.1:9500 3, SomeClientsFail 10.4.2.1:9500 3, AllClientsFail requests 5",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void EachChangeForTheWorsePages(string steps, string expected)
    {
        var pages = Play(16, steps).GetSentPages(Matrix.Rules).OrderBy(page => page.From).ToList();

        var wanted = expected.Split(", ").Select(page => page.Split(' ')).ToList();
        Assert.Equal(
            wanted.Select(page => string.Join(' ', page[..^1])),
            pages.Select(page => $"{page.Alert} {page.GetLabel("subject")}")
        );
        Assert.All(pages.Zip(wanted), pair =>
            Assert.InRange(pair.First.From, 60, IncidentRun.Time($"{pair.Second[^1]}:00").TotalSeconds)
        );
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AFailingCanaryPagesWhileTheLeaderRejectsTheExporter()
    {
        var input = PageRulesTests.Play(18, "2:00 vanish 3; 2:03 fault 1 auth", "beside canary refresh=10");

        Assert.Contains(input.GetSentPages(Matrix.Rules), page => page.From < 5 * 60);
    }

    [Fact]
    public void ALaterOutageIsNotBlamedOnAnAccessServiceThatWasDeadBefore()
    {
        var pages = Play(16, "1:00 service ACCESS off z0; 13:00 failures 100").GetSentPages(Matrix.Rules);

        var later = Assert.Single(pages, page => page.From > 13 * 60);
        Assert.DoesNotContain("10.4.0.1", later.FirstTitle, StringComparison.Ordinal);
    }

    [Fact]
    public void TheStatusIsNotHealthyBetweenTwoWaves() =>
        Watch(6, Waves, (at, analysis) =>
            Assert.True(
                at.TotalSeconds < 150
                    || Regex.IsMatch(
                        analysis.Evaluated().Verdict.Text,
                        "% of writes fail|no client can|but have failed|failing on and off"
                    ),
                $"{at}: {analysis.Evaluated().Verdict.Text}"
            )
        );

    [Fact]
    public void TheStatusNeverSaysThatRequestsSucceedWhileWritesFail()
    {
        var failing = 0;

        Watch(5, "0:01 traffic 1; 2:00 process ACCESS stranded", (_, analysis) =>
        {
            if (analysis.Clients.ForViews.Writes?.Answer == ClientCan.No)
            {
                failing++;
                Assert.DoesNotContain("succeed now", analysis.Evaluated().Verdict.Text, StringComparison.Ordinal);
            }
        });

        Assert.NotEqual(0, failing);
    }

    [Theory]
    [InlineData(Waves, "Read the log of")]
    [InlineData(WavesOfOneService, "Restore connectivity")]
    public void APageAsksForActionBetweenTwoWaves(string steps, string expected)
    {
        HashSet<string> advice = [];

        Watch(8, steps, (_, analysis) =>
            advice.UnionWith(analysis.Paging.Open.Select(page => PageText.Create(page, analysis.Snapshot).Advice))
        );

        Assert.NotEmpty(advice);
        Assert.All(advice, text => Assert.Contains(expected, text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("2:00 hang 3", "", "MemberFault")]
    [InlineData("2:00 hang 3", "canary", "MemberFault", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 kill 2 3", "", "QuorumDown", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 kill 2 3", "beside", "QuorumDown", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "0:00 traffic 10; 2:00 io 1 hung; 2:10 failures 100",
        "access",
        "DiskHung",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void ACausePostponesThePageAboutClientsByTenMinutes(string steps, string settings, string cause)
    {
        var input = PageRulesTests.Play(18, steps, settings);
        var dropped = AlertRules.Parse(CommandOutput.Run("rules", $"--drop={cause}").Output, "");

        var first = input.GetSentPages(Matrix.Rules).MinBy(page => page.From)!;
        var second = Assert.Single(input.GetSentPages(dropped));

        Assert.Equal((cause, "AllClientsFail"), (first.Alert, second.Alert));
        Assert.InRange(second.From - first.From, 9 * 60, 12 * 60);
    }

    [Fact]
    public void ASecondCauseDoesNotPostponeThePageAboutSparseRequestsAgain()
    {
        const string Steps = "0:01 traffic 0.03; 1:00 failures 100; 1:00 host 1 off; 1:00 host 6 off; 9:00 use z0 1";

        var pages = Play(18, Steps, "").GetSentPages(Matrix.Rules).OrderBy(page => page.From).ToList();

        Assert.Equal(["HostsDown", "OutOfSpace", "AllClientsFail"], pages.Select(page => page.Alert).Distinct());
        Assert.InRange(pages[^1].From - pages[0].From, 9 * 60, 12 * 60);
    }

    [Theory]
    [InlineData("2:00 failures 100; 5:00 traffic 0; 5:10 failures 0", "")]
    [InlineData("2:00 failures 100; 5:00 traffic 0; 9:00 exporters restart", "")]
    [InlineData(
        "0:01 traffic 0.05; 1:00 failures 50; 9:00 exporter 2 restart",
        "twice",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "0:01 traffic 0.1; 1:00 process ACCESS stranded z1; 6:00 exporter 2 restart",
        "twice",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void OnlyASeenSuccessResolvesThePage(string steps, string settings)
    {
        var pages = Play(16, steps, settings).GetSentPages(Matrix.Rules);

        Assert.NotEmpty(pages);
        Assert.All(pages, page => Assert.Null(page.To));
    }

    [Fact]
    public void ThePageOfACauseEndsWithItAlthoughTheWritersHaveGivenUp()
    {
        var page = Assert.Single(Play(20, "1:00 hang 3; 5:00 traffic 0; 6:00 resume 3").GetSentPages(Matrix.Rules));

        Assert.InRange(page.To ?? 0, 7 * 60, 9 * 60);
    }

    [Fact]
    public void FailuresThroughSharedServicesPageAndSaySo()
    {
        var analysis = Watch(3, "0:00 access shared on; 1:00 failures 100");

        Assert.Contains("are shared", Assert.Single(analysis.Paging.Open).Advice, StringComparison.Ordinal);
        var total = analysis.Clients.Requests.Total;
        Assert.Equal(
            (ClientCan.No, 0, 0),
            (analysis.Clients.ForAlerts.Writes?.Answer, total.Writes.All, total.Reads.All)
        );
    }

    [Fact]
    public void AFaultThatPausesForThreeMinutesPagesOnlyTwice() =>
        Assert.Equal(2, Play(26, "1:00+5:00*5 failures 100; 3:00+5:00*5 failures 0").GetSentPages(Matrix.Rules).Count);

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AHostWhoseShardsFailInWavesPagesOnce()
    {
        int[] disks = [1, 16, 31];
        var waves = disks.Select(disk => $"1:46+1:00*11 io {disk} hung; 2:16+1:00*11 io {disk} none");

        var pages = Play(17, $"0:00 traffic 1; {string.Join("; ", waves)}", "beside").GetSentPages(Matrix.Rules);

        var ofHosts = pages.FindAll(page => page.Alert == "HostsDown");
        Assert.Equal(disks.Length, ofHosts.Count);
        Assert.All(ofHosts, page => Assert.InRange(page.To ?? 0, 13 * 60, 15 * 60));
    }

    [Fact]
    public void AProxyThatReturnsOpensNoPageAboutItsAccessService()
    {
        var pages = Play(7, "1:00 service PROXY off z1; 5:06 service PROXY on z1").GetSentPages(Matrix.Rules);

        Assert.Equal(["proxies of z1"], pages.Select(page => page.GetLabel("subject")));
    }

    /// <summary>The history takes the end of an outage from this answer.</summary>
    [Fact]
    public void ClientsCanWriteAMinuteAfterALongOutageDespiteBackgroundErrors() =>
        Assert.Equal(
            ClientCan.Yes,
            Watch(13, "0:00 noise 1; 0:30 failures 100; 11:45 failures 0").Clients.ForAlerts.Writes?.Answer
        );

    [Theory]
    [InlineData(3, "1:00 hang 3; 2:30 resume 3", "If it returns")]
    [InlineData(14, "0:30 kill 3; 12:00 kill 2", "This page is held")]
    [InlineData(5, "1:00 process ACCESS stranded z0; 4:00 process ACCESS none z0", "10.4.0.1")]
    public void APageWhoseFaultIsNotSeenSaysWhenItWasAndGivesNoOldOrForeignDetail(
        int minutes,
        string steps,
        string advice
    )
    {
        var analysis = Watch(minutes, steps);

        var page = Assert.Single(analysis.Paging.Open, page => page.State != PageState.Firing);
        var text = PageText.Create(page, analysis.Snapshot);
        Assert.Contains("(last seen 01-01 00:", text.Title, StringComparison.Ordinal);
        Assert.Contains(advice, text.Advice, StringComparison.Ordinal);
        Assert.DoesNotMatch("voters|no immediate action|10.4.1.1", $"{text}");
    }

    [Fact]
    public void SidecarsThatReturnWithTheirMembersDoNotEndThePageEarly()
    {
        var input = PageRulesTests.Play(
            9,
            "2:00 lose 2 3; 5:00 start 2 3; 5:00 exporter 2 join; 5:00 exporter 3 join",
            "beside"
        );

        var page = Assert.Single(input.GetSentPages(Matrix.Rules), page => page.Alert == "QuorumDown");

        Assert.InRange(page.To ?? 0, 6 * 60, 7 * 60);
    }

    [Fact]
    public void AHeldPageSaysSoInTheStatus() =>
        Assert.Contains(
            "is held",
            Watch(12, "2:00 failures 100; 4:00 traffic 0").Evaluated().Verdict.Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("restart")]
    [InlineData("resume")]
    public void AHeldPageSaysSoAndEndsWhenTheClusterIsRetiredForAWhile(string restart)
    {
        var input = Play(
            22,
            $"2:00 failures 100; 4:00 traffic 0; 5:00 exporters {restart}; 15:00 exporters retire; 18:00 exporters watch"
        );

        var page = Assert.Single(input.GetSentPages(Matrix.Rules));
        Assert.InRange(page.To ?? 0, 15 * 60, 18 * 60);
        Assert.Contains("Held", page.LastTitle, StringComparison.Ordinal);
    }

    /// <summary>A dead service counts no requests, so only its probes show these failures.</summary>
    [Theory]
    [InlineData("68+100*6 service ACCESS off; 101+100*6 service ACCESS on", 5)]
    [InlineData("68+45*14 service ACCESS off; 83+45*14 service ACCESS on", 10)]
    public void AccessServicesThatKeepCrashingPage(string steps, int minute) =>
        Assert.Contains(Play(minute, steps).GetSentPages(Matrix.Rules), page => page.Alert == "AllClientsFail");

    [Fact]
    public void TheOnlyAccessServiceIsDeadInTheAlertsNameAndInAOneOffCheck()
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        SimulatorCommands.Execute(cluster, "service ACCESS off z0");

        var report = fixture.Judge(
            _ => new SimulatorHandler([cluster], fixture.Clock),
            StatusCliFixture.Config(cluster) with
            {
                Access = [new("http://10.4.0.1:9500")],
            }
        )[0];
        var pages = Play(5, "2:00 service ACCESS off").GetSentPages(Matrix.Rules);

        Assert.Equal(
            (ClientCan.No, VerdictKind.Findings),
            (report.Analysis.Clients.ForAlerts.Writes?.Answer, report.Kind)
        );
        Assert.NotNull(report.Counts.GetWorst(onlyFiring: true));
        Assert.Equal(["AllClientsFail"], pages.Select(page => page.Alert).Distinct());
    }

    [Theory]
    [InlineData("2:00 exporter 1 blind 10.3.0.1:9600", "")]
    [InlineData("2:00 firewall reject", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 exporter 1 blind 10.3.0.1:9600; 6:00 exporters restart", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 failures 0.5; 2:00 failures 100; 2:20 failures 0.5", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:01 traffic 0.1; 2:00 failures 100; 2:25 failures 0", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 failures 100; 2:10 traffic 0", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:01 traffic 0.3; 0:01 noise 0.5; 0:01 access careless on", "", Traits = [Tier.Name, Tier.Sweeps])]
    public void AProbeABurstOrAHandfulOfFailuresPagesNobody(string steps, string settings) =>
        Assert.Empty(Play(14, steps, settings).Evaluate(Matrix.Rules).Pages);

    /// <summary>The sidecars probe at different moments, so one pages first, and is overruled between two outages.
    /// </summary>
    [Fact]
    public void SidecarsKeepPagingWhileAccessServicesKeepCrashing()
    {
        const string Steps = "0 traffic 10; 179+100*7 service ACCESS off; 212+100*7 service ACCESS on";
        const int FifthOutageEnds = 612;
        const int LastOutageEnds = 812;

        var pages = PageRulesTests.Play(14, Steps, "access beside").GetSentPages(Matrix.Rules);

        Assert.Contains(pages, page => page.From <= FifthOutageEnds && !(page.To < LastOutageEnds));
    }

    /// <summary>The page about the requests is due before the sidecar knows that it is cut off.</summary>
    [Fact]
    public void ASidecarThatLosesItsNetworkBlamesNoOtherMemberForFailingRequests()
    {
        const string Steps = "0 traffic 10; 240 failures 30; 305 isolate 2";
        var pages = PageRulesTests.Play(7, Steps, "access beside").GetSentPages(Matrix.Rules);

        Assert.Contains(pages, page => page is { Alert: "SomeClientsFail", From: <= 315 });
        Assert.DoesNotContain(pages, page => page.GetLabel("subject") is "10.0.0.1:9998" or "10.0.0.3:9998");
    }

    [Fact]
    public void AReplicaThatLosesItsPathToTheOnlyAccessServiceIsOverruledForGood() =>
        Assert.Empty(
            PageRulesTests.Play(16, "2:00 exporter 1 blind 10.4.0.1:9500", "canary twice").Evaluate(Matrix.Rules).Pages
        );

    [Theory]
    [InlineData(50, 0, "all clusters")]
    [InlineData(50, 25, "several clusters")]
    [InlineData(50, 49, "c49")]
    [InlineData(1, 0, "c0")]
    [InlineData(2, 0, "c0", 2)]
    [InlineData(50, 30, "c30", 20)]
    [InlineData(21, 0, "all clusters")]
    public void MoreThanTwentyClustersThatLoseTheirExporterAreOnePage(
        int clusters,
        int left,
        string name,
        int count = 1
    )
    {
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        for (var minute = 0; minute < 20; minute++)
        {
            input.Add(
                Enumerable
                    .Range(0, minute < 5 ? clusters : left)
                    .SelectMany(
                        cluster => new[] { "up", "command_info" },
                        (cluster, metric) => $"clustermgr_{metric}{{cluster=\"c{cluster}\"}}"
                    )
                    .ToDictionary(series => series, _ => "1")
            );
        }

        var pages = input.Evaluate(Matrix.Rules).Pages;

        Assert.Equal(Enumerable.Repeat("ExporterAbsent", count), pages.Select(page => page.Alert));
        Assert.Contains(name, pages.Select(page => page.GetLabel("cluster")));
    }

    [Fact]
    public void ARetiredClusterWhoseBlobnodesWereStoppedPagesNoMore()
    {
        var input = PageRulesTests.Play(
            45,
            "1:00 host z0 off; 1:00 host z1 off; 1:00 host z2 off; 6:00 exporters retire",
            ""
        );

        var pages = input.GetSentPages(Matrix.Rules);

        Assert.Contains(pages, page => page.Alert == "HostsDown");
        Assert.All(pages, page => Assert.InRange(page.To ?? 0, 6 * 60, 10 * 60));
    }

    [Fact]
    public void FailuresThatACauseHasExplainedStayExplainedAfterALongPause()
    {
        const string Steps =
            "1:00 kill 2 3; 4:00 traffic 0; 5:00 start 2 3; 17:00 failures 100; 17:00 traffic 1; 17:12 failures 0";

        Assert.Equal("QuorumDown", Assert.Single(Play(19, Steps).GetSentPages(Matrix.Rules)).Alert);
    }

    [Theory]
    [InlineData("0:10 io 40 corrupt; 2:00 process ACCESS stranded z1", "SomeClientsFail")]
    [InlineData("0:10 use z0 1; 4:00 process ACCESS stranded", "OutOfSpace AllClientsFail")]
    public void AFaultThatCannotExplainFailingRequestsDoesNotHideThem(string steps, string pages) =>
        Assert.Equal(pages, string.Join(' ', Play(6, steps).GetSentPages(Matrix.Rules).Select(page => page.Alert)));

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData("")]
    [InlineData("165+40*31 service ACCESS off; 169+40*31 service ACCESS on")]
    public void ARestartDoesNotResolveThePageAboutWavesOfFailures(string more)
    {
        const string Waves = "209+60*17 host 1 off; 209+60*17 host 6 off; 229+60*17 host 1 on; 229+60*17 host 6 on";

        var pages = Play(26, $"{Waves}; 990 exporters resume; {more}").GetSentPages(Matrix.Rules);

        var page = Assert.Single(pages, page => page.Alert == "SomeClientsFail");
        Assert.InRange(page.To.GetValueOrDefault(), 1189, 1189 + 240);
    }

    [Fact]
    public void ShortBurstsKeepAPageOpenOnlyForThreeMinutesAfterARestart()
    {
        const int Restart = 285;
        const string Bursts = "331+60*8 failures 100; 334+60*8 failures 0";

        var played = Play(15, $"60 failures 50; 280 failures 0; {Restart} exporters resume; {Bursts}");

        var page = Assert.Single(played.GetSentPages(Matrix.Rules));
        Assert.InRange(page.To.GetValueOrDefault(), Restart, Restart + 180 + 15);
    }

    internal static InputSeries Play(int minutes, string steps, string settings = "") =>
        PageRulesTests.Play(
            minutes,
            $"0:00 traffic 10; 0:00 noise 0.1; {steps}",
            $"access {settings}",
            SendRequests(minutes)
        );

    private static Action<IncidentRun> SendRequests(int minutes) =>
        run =>
            Enumerable
                .Range(0, minutes * 60)
                .ToList()
                .ForEach(second => run.At($"{second}", () => run.Cluster.SendClientRequests()));

    private static ClusterAnalysis Watch(int minutes, string steps, Action<TimeSpan, ClusterAnalysis>? watch = null)
    {
        ClusterAnalysis last = null!;
        var incident = IncidentTable.Create(["incident", $"{minutes}:00", "", $"0:00 traffic 10; {steps}", "access"]);
        IncidentRun.Play(
            incident with
            {
                Script = incident.Script + SendRequests(minutes),
            },
            watch: watch + ((_, analysis) => last = analysis)
        );
        return last;
    }
}
