using static ClustermgrExporter.Scenarios.Alerts.PageRulesTests;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Pages from the counters of three access services, without a canary.</summary>
public sealed class ClientErrorTests
{
    [Theory]
    [InlineData("process ACCESS stranded z1", "SomeClientsFail", "% of reads fail: access service 10.4.1.1:9500 fails")]
    [InlineData(
        "access shared on; 2:00 process ACCESS stranded z1",
        "SomeClientsFail",
        "access service 10.4.1.1:9500",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("service ACCESS off z1", "SomeClientsFail", "10.4.1.1:9500", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("process ACCESS hung z1", "SomeClientsFail", "10.4.1.1:9500")]
    [InlineData("service PROXY off z1", "SomeClientsFail", "proxies in z1", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("access erratic on", "SomeClientsFail", "% of writes fail", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("process ACCESS stranded", "AllClientsFail", "No client can write or read")]
    [InlineData(
        "io 1 damaged; 2:00 io 2 damaged; 2:00 io 16 damaged; 2:00 io 17 stuck",
        "HostsDown",
        "fails shard requests",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void SustainedFailuresPageUnderOneNameUntilTheyEnd(string fault, string page, string title)
    {
        var input = Play(12, $"0:00 traffic 10; 2:00 {fault}; 5:00 exporters restart", "access", run =>
            run.At("8:00", () =>
            {
                run.Cluster.SetAccessTrait(ClustermgrSimulator.Access.AccessTraits.Erratic, false);
                SimulatorCommands.Restore(run.Cluster);
            })
        );

        var pages = input.GetSentPages(Matrix.Rules);
        Assert.Equal([page], pages.Select(sent => sent.Alert).Distinct());
        Assert.Contains(title, pages[0].FirstTitle, StringComparison.Ordinal);
        Assert.All(pages, sent => Assert.True(sent is { From: <= 120 + 80, To: > 480 and <= 480 + 150 }, $"{sent}"));
    }

    [Theory]
    [InlineData("2:00 access careless on")]
    [InlineData("1:00 traffic 0.02; 2:00 process ACCESS stranded z1", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 process ACCESS stranded; 2:20 process ACCESS none", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "2:00 service ACCESS off z0; 2:30 service ACCESS on; 2:40 service ACCESS off z1; 3:10 service ACCESS on",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("0:00 access balanced on; 2:00 access erratic on", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 readonly 1 on; 2:00 readonly 2 on; 2:00 readonly 3 on", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 process BLOBNODE overloaded", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("2:00 exporter 1 blind 10.4.1.1:9500", "twice", Traits = [Tier.Name, Tier.Sweeps])]
    public void NoFaultOfTheClusterRaisesNoAlert(string steps, string settings = "")
    {
        var input = Play(9, $"0:00 traffic 10; {steps}", $"access {settings}");

        Assert.Empty(input.Evaluate(Matrix.Rules).Alerts);
        Assert.Empty(input.Evaluate(Matrix.Tickets).Alerts);
    }

    [Theory]
    [InlineData(
        "io 4 busy; 1:00 io 6 idle; 1:00 io 5 damaged",
        "Degraded: disk 5 fails writes: /data/disk1 on 10.1.0.2:8889"
    )]
    [InlineData("io 5 damaged", "Degraded: blobnode 10.1.0.2:8889 fails shard requests")]
    [InlineData("io 6 idle; 1:00 io 5 stuck", "Degraded: blobnode 10.1.0.2:8889 fails shard requests")]
    [InlineData("io 5 hung", "Writes at risk: disk 5 is hung: /data/disk1 on 10.1.0.2:8889")]
    public void ADiskIsNamedOnlyIfTheCountersIdentifyIt(string fault, string title) =>
        Assert.Equal(title, Assert.Single(Analyze($"0:00 traffic 10; 1:00 {fault}").Incidents).Title);

    [Fact]
    public void ClientsThatFailOnHungMetadataPageAlthoughV35CountsNoShardError()
    {
        var analysis = Analyze(
            "0:00 traffic 10; 1:00 io 1 stuck; 1:00 io 2 stuck; 1:00 io 16 stuck; 1:00 io 17 stuck",
            ServerVersion.V35
        );

        Assert.Empty(analysis.Storage.FailingShards);
        Assert.Equal(PageKind.SomeClientsFail, Assert.Single(analysis.Paging.Open).Key.Kind);
    }

    [Fact]
    public void OversizedObjectsAndTheLimiterOfV350AreNoFailures()
    {
        var analysis = Analyze("0:00 traffic 10; 0:00 access careless on", ServerVersion.V350);

        Assert.Equal(0, analysis.Clients.Requests.GetFailedShare(requests => requests.Writes));
    }

    [Theory]
    [InlineData("noapi", "disable_api")]
    [InlineData("filtered", "metrics_filter")]
    [InlineData("foreign", "is not an access service")]
    public void UnusableCountersAreNotMeasuredAndSayWhy(string trait, string cause)
    {
        var analysis = Analyze($"0:00 access {trait} on; 0:00 traffic 10; 1:00 access erratic on");

        Assert.Empty(analysis.Clients.Requests.Measured);
        Assert.Empty(analysis.Paging.Open);
        Assert.Contains(cause, $"{analysis.Clients.Requests.DescribeGap()}", StringComparison.Ordinal);
        Assert.Contains(
            cause,
            Assert.Single(analysis.Diagnosis.FindHolding(ConditionKind.AccessNotMeasured)).Text,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(0, null)]
    [InlineData(10, 0.0)]
    public void WithoutTrafficTheShareOfFailuresIsUnknown(int traffic, double? share)
    {
        var measured = Analyze($"0:00 traffic {traffic}").Clients.Requests;

        Assert.Equal(3.0 * traffic, measured.GetRate(requests => requests.Writes));
        Assert.Equal(share, measured.GetFailedShare(requests => requests.Writes));
    }

    private static ClusterAnalysis Analyze(string steps, ServerVersion version = ServerVersion.Master2025)
    {
        ClusterAnalysis last = null!;
        IncidentRun.Play(
            IncidentTable.Create(["incident", "4:00", "", steps, "access"]),
            shape: options => options with { Version = version },
            watch: (_, analysis) => last = analysis
        );
        return last;
    }
}
