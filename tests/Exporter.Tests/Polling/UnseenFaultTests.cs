namespace ClustermgrExporter.Tests.Polling;

/// <summary>Faults that the exporter sees only in part, and must not take for health.</summary>
public sealed class UnseenFaultTests : SimulatedPolling
{
    private static readonly SimulatorOptions Site = new() { SchedulersRun = true };

    private IEnumerable<string> Pages => Analysis.Paging.Open.Select(page => $"{page.Key.Kind} {page.Key.Subject}");

    [Fact]
    public void BehindANewFirewallNothingSaysThatClientsWriteUntilADayHasPassed()
    {
        Start(Site);

        Play("firewall drop", seconds: 360);

        Assert.Contains(
            "Clients may be cut off too",
            Analysis.Diagnosis.FindHolding(ConditionKind.ConnectionsBlocked).Single().Text,
            StringComparison.Ordinal
        );
        Assert.Null(Analysis.Clients.ForViews.Writes);
        Assert.DoesNotMatch(@"clustermgr_clients_can_write\{.*\} 1", Polled.Page);
        Assert.Empty(Pages);

        var later = Analysis.Snapshot.WithUnread([]) with { At = Analysis.Snapshot.At.AddDays(1) };
        Assert.DoesNotContain(new ClusterAnalysis(later).Diagnosis.Holding, held =>
            held.Kind == ConditionKind.ConnectionsBlocked || held.Kind == ConditionKind.StaleData
        );
    }

    [Fact]
    public void WritesThatSucceedShowThatANewFirewallBlocksOnlyTheExporter()
    {
        Start(Site, access: true);
        Network.Intercept = (request, _) =>
            request.RequestUri!.Port is 9998 or 9500
                ? null
                : throw new HttpRequestException("", new TimeoutException());

        Play("traffic 5", seconds: 660);

        Assert.Equal(
            [ConditionKind.StaleData],
            Analysis
                .Diagnosis.Holding.Where(held => held.Kind.Role != ConditionRole.Auxiliary)
                .Select(held => held.Kind)
        );
        Assert.Equal(ClientCan.Yes, Analysis.Clients.ForViews.Writes?.Answer);
    }

    [Theory]
    [InlineData(true, "DiskBroken blobnode disks")]
    [InlineData(false, "DiskBroken disk 5")]
    public void ADiskInRepairPagesOnceWhetherOrNotTheListsCanBeRead(bool areListsBroken, string page)
    {
        Start(Site with { RefreshInterval = TimeSpan.FromSeconds(60) }, instead: path =>
            areListsBroken && path.StartsWith("/disk/", StringComparison.Ordinal) ? "{}" : null
        );

        Play("repair stalled; disk 5 repairing", seconds: 240);

        Assert.Equal([page], Pages);
    }

    /// <summary>Each phase of the hang against the exporter's reads.</summary>
    public static TheoryData<int, int, int> Hangs =>
        [.. Enumerable.Range(0, 30).SelectMany(phase => new[] { (20, 60, phase), (15, 30, phase) }).SampleEvery(11)];

    [Theory]
    [MemberData(nameof(Hangs))]
    public void AnAccessServiceThatKeepsHangingPagesWithinFiveMinutes(int hang, int period, int phase)
    {
        Start(Site, access: true);
        Play("traffic 5", seconds: 60 + phase);

        for (var second = 0; second < 300 && !Pages.Any(); second += period)
        {
            Play("process ACCESS hung z0", hang);
            Play("process ACCESS none z0", period - hang);
        }

        Assert.Equal(["SomeClientsFail 10.4.0.1:9500"], Pages);
    }

    [Fact]
    public void ASingleStallOfAnAccessServicePagesNobody()
    {
        Start(Site, access: true);

        Play("traffic 5; process ACCESS hung z0", seconds: 25);
        Play("process ACCESS none z0", seconds: 0);

        AssertNoPageWithin(seconds: 180);
    }

    [Fact]
    public void ALossyLinkOfTheExporterPagesNobody()
    {
        Start(Site, access: true);
        var random = new Random(1);
        Network.Intercept = (request, ct) => random.NextDouble() < 0.08 ? Hang(request, ct) : null;

        Play("traffic 5", seconds: 0);

        AssertNoPageWithin(seconds: 1200);
    }

    [Fact]
    public void ABlobnodeThatFailsStartsOneSweepOfTheOthersAMinute()
    {
        Start(
            new()
            {
                BlobnodesPerIdc = 300,
                DisksPerBlobnode = 1,
                Volumes = 50,
            }
        );
        Polled.Run(60);

        Play(string.Join(';', Enumerable.Range(0, 8).Select(host => $"host {1 + (host * 111)} off")), seconds: 0);
        for (var second = 0; second < 60 && Risk.Disks.Count == 0; second++)
        {
            Polled.Run(1);
        }
        Polled.Run(12);
        Assert.Equal(8, Analysis.Services.Hosts.GetUnavailable(ServiceRecord.Blobnode).Count());

        Network.Requests.Clear();
        Play("host 2 off; host 450 off; host 899 off", seconds: 30);

        // The regular probes are 20 a second, and a sweep would add 900.
        Assert.InRange(Network.Count("/stat"), 1, 900);
    }

    private void AssertNoPageWithin(int seconds)
    {
        for (var second = 0; second < seconds; second += 5)
        {
            Polled.Run(5);
            Assert.Empty(Pages);
        }
    }
}
