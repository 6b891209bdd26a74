namespace ClustermgrExporter.Tests.Polling;

public sealed class RequestPageTests : SimulatedPolling
{
    [Theory]
    [InlineData(1260, 1, 120)]
    [InlineData(300, 1, 600, Traits = [Tier.Name, Tier.Sweeps])] // a replica may have seen earlier waves
    [InlineData(1260, 2, 600, Traits = [Tier.Name, Tier.Sweeps])]
    public void AResolvedPageOverrulesOthersOnlyBrieflyUnlessAReplicaMayHoldItLonger(int age, int waves, int seconds)
    {
        Start(new(), access: true);
        Play("traffic 5", age);
        for (var wave = 0; wave < waves; wave++)
        {
            Play("failures 0", seconds: wave * 240);
            Play("failures 50", seconds: 150);
        }
        var key = Assert.Single(Analysis.Paging.Open).Key;

        Play("failures 0", seconds: 0);
        var votes = Enumerable
            .Range(0, 150)
            .Count(_ =>
            {
                Polled.Run(10);
                return Analysis.Paging.Clear.Contains(key);
            });

        Assert.InRange(votes * 10, seconds - 70, seconds + 10);
    }

    [Theory]
    [InlineData(true, PageKind.SomeClientsFail, "10.0.0.1:9500")]
    [InlineData(false, PageKind.AllClientsFail, "127.0.0.1:9500")]
    public void TheOnlyAccessServiceOfASidecarIsNotAllOfThem(bool isSidecar, PageKind kind, string subject)
    {
        Start(new());
        var refused = ProbeHistory
            .None.Add(new(ProbeOutcome.Refused), [], default)
            .Add(new(ProbeOutcome.Refused), [], default);
        var snapshot = Analysis.Snapshot with
        {
            Access = new([new(new("http://127.0.0.1:9500"), IsCanary: false) { Probes = refused }]),
            Settings = Analysis.Snapshot.Settings with
            {
                Role = isSidecar ? new SidecarWithPeers("10.0.0.1:9998") : new CentralExporter(),
            },
        };

        var page = Assert.Single(new ClusterAnalysis(snapshot, new() { IsOneOffCheck = true }).Paging.Open);

        Assert.Equal((kind, subject), (page.Key.Kind, page.Key.Subject.Label));
        Assert.Equal(!isSidecar, page.Title.StartsWith("No client", StringComparison.Ordinal));
    }

    [Theory, InlineData(7), InlineData(8), InlineData(30)]
    public void FailuresThatLastSinceTheStartPageAsSoonAsLaterOnes(int percent)
    {
        Start(new(), access: true, prepare: cluster =>
            Array.ForEach(["traffic 50", $"failures {percent}"], line => SimulatorCommands.Execute(cluster, line))
        );

        Polled.Run(50);

        Assert.Equal(PageKind.SomeClientsFail, Assert.Single(Analysis.Paging.Open).Key.Kind);
    }

    [Theory]
    [InlineData(3, 38, false)]
    [InlineData(5, 38, false)]
    [InlineData(7, 38, false)]
    [InlineData(5, 62, true)]
    public void JustAfterTheStartOnlyAnOutageThatOutlastsABurstPages(int delay, int seconds, bool pages)
    {
        Start(new(), access: true);
        Play("traffic 10", delay);
        Play("failures 100", seconds: 0);

        var paged = Enumerable
            .Range(0, 120)
            .Count(second =>
            {
                Play(second < seconds ? "failures 100" : "failures 0", seconds: 1);
                return !Analysis.Paging.Open.IsEmpty;
            });

        Assert.Equal(pages, paged > 0);
    }

    [Fact]
    public void FullDisksDoNotExplainFailingReads()
    {
        Start(new() { Fill = 1 }, access: true);

        Play("traffic 5; process ACCESS stranded z0; process ACCESS stranded z1", seconds: 180);

        var full = Analysis.Incidents.Single(incident => incident.Page == PageKind.OutOfSpace);
        Assert.DoesNotContain("read", full.Title, StringComparison.Ordinal);
        Assert.False(full.CanExplain(ConditionKind.ReadRequestsFail));
        Assert.True(full.CanExplain(ConditionKind.WriteRequestsFail));
    }
}
