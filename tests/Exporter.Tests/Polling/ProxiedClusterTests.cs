namespace ClustermgrExporter.Tests.Polling;

/// <summary>Pages about a cluster that is polled through proxy_url. Member 1 leads.</summary>
public sealed class ProxiedClusterTests : SimulatedPolling
{
    private const string Follower = "10.0.0.3";

    private bool _hasNoRoute;

    [Theory]
    [InlineData("hang 3", false)]
    [InlineData("vanish 3", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("vanish 3", true, Traits = [Tier.Name, Tier.Sweeps])]
    public void FirstPageNamesAFollowerThatIsHungOrOff(string fault, bool hasNoRoute)
    {
        StartBehindProxy();
        _hasNoRoute = hasNoRoute;

        var page = PlayUntilPaged(fault);

        Assert.Contains($"{Follower}:9998 is hung or unreachable", page.Title, StringComparison.Ordinal);
        Assert.StartsWith($"Restart clustermgr on {Follower}", page.Advice, StringComparison.Ordinal);
        Assert.Contains("they are healthy", page.Advice, StringComparison.Ordinal);
        AssertNoPageBlamesHosts(minutes: 4);
    }

    [Fact]
    public void HungFollowerIsNoLongerBlamedForHeartbeatsOnceItIsKilled()
    {
        StartBehindProxy();
        Play("hang 3", seconds: 180);

        Play("kill 3", seconds: 70);

        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.HeartbeatsWait));
        AssertNoPageBlamesHosts(minutes: 2);
    }

    [Fact]
    public void HungFollowerIsStillBlamedAfterTheTcpTimeoutOfHeartbeats()
    {
        StartBehindProxy();

        Play("hang 3", seconds: 1020);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.HeartbeatsWait));
        AssertNoPageBlamesHosts(minutes: 1);
    }

    [Theory]
    [InlineData("hang 3", "10.0.0.3:9998 is hung")]
    [InlineData("vanish 3", "host 10.0.0.3:9998 is unreachable")]
    [InlineData("process 1 hung", "blobnode 10.1.0.1:8889 is hung")]
    public void ExporterWithoutAProxyTellsAHangFromAHostThatIsOff(string fault, string cause)
    {
        Start(new() { FirstLeader = 1 });

        Play(fault, seconds: 40);

        Assert.Equal(cause, $"{Analysis.Incidents[0].Fault}");
    }

    [Theory]
    [InlineData("kill 3", false, "is down")]
    [InlineData("fault 3 late", false, "is not responding")]
    [InlineData("fault 3 none", true, "is down")]
    public void StoppedOrWorkingFollowerIsNotBlamedForHeartbeats(string fault, bool hasNoRoute, string state)
    {
        StartBehindProxy();
        _hasNoRoute = hasNoRoute;

        Play(fault, seconds: 180);

        Assert.Equal($"{Follower}:9998 {state}", $"{Assert.Single(Analysis.Incidents).Fault}");
        Assert.Empty(Analysis.Paging.Open);
    }

    [Fact]
    public void HungProxyBlamesNoMember()
    {
        StartBehindProxy();
        Network.Intercept = async (_, ct) =>
        {
            await Clock.Delay(TimeSpan.FromDays(1), ct);
            return new();
        };

        Polled.Run(60);

        var steps = Analysis.Incidents.SelectMany(incident => incident.Remediation);
        Assert.Equal(RemediationAction.ReachMember, Assert.Single(steps).Action);
    }

    [Theory]
    [InlineData("host 1 off")]
    [InlineData("host 1 off; kill 3")]
    public void DeadBlobnodePages(string fault)
    {
        StartBehindProxy();

        var page = PlayUntilPaged(fault);

        Assert.EndsWith("blobnode 10.1.0.1:8889 is unreachable", page.Title, StringComparison.Ordinal);
        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.HeartbeatsWait));
    }

    [Fact]
    public void DeadBlobnodePagesBesideAHungFollower()
    {
        StartBehindProxy();

        Play("hang 3; host 1 off", seconds: 400);

        Assert.Equal(
            ["10.0.0.3:9998", "10.1.0.1:8889"],
            Analysis.Paging.Open.Select(page => page.Key.Subject.Label).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void PageAboutABlobnodeThatTimesOutAlsoAdvisesARestart()
    {
        StartBehindProxy();

        var page = PlayUntilPaged("process 1 hung");

        Assert.EndsWith("blobnode 10.1.0.1:8889 is hung or unreachable", page.Title, StringComparison.Ordinal);
        Assert.Contains("If the host is up, restart the process.", page.Advice, StringComparison.Ordinal);
    }

    [Theory, InlineData("firewall reject"), InlineData("service SCHEDULER off z1")]
    public void ErrorPagesOfTheProxyAreNotAnswersOfAScheduler(string fault)
    {
        Start(new() { FirstLeader = 1, SchedulersRun = true }, proxy: cluster => new ForwardProxy(cluster));

        Play(fault, seconds: 900);

        Assert.DoesNotContain(Analysis.Snapshot.Reads.Unread, source => source.Group == "scheduler");
    }

    private void StartBehindProxy() =>
        Start(new() { FirstLeader = 1, BlobnodesPerIdc = 4 }, proxy: cluster => new ForwardProxy(cluster)
        {
            HasNoRoute = host => _hasNoRoute && host == Follower,
        });

    private PageText PlayUntilPaged(string fault)
    {
        Play(fault, seconds: 0);
        for (var seconds = 0; seconds < 180 && !Analysis.Paging.Open.Any(); seconds += 5)
        {
            Polled.Run(5);
        }
        return PageText.Create(Assert.Single(Analysis.Paging.Open), Analysis.Snapshot);
    }

    private void AssertNoPageBlamesHosts(int minutes)
    {
        for (var seconds = 0; seconds < minutes * 60; seconds += 10)
        {
            Polled.Run(10);
            Assert.DoesNotContain(Analysis.Paging.Open, page => page.Key.Kind == PageKind.HostsDown);
        }
    }
}
