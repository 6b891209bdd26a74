using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>A successful probe counts only if the blobnode itself responded. A failed probe counts only if the fault is
/// not on the exporter's side.</summary>
public sealed class ProbeEvidenceTests : SimulatedPolling
{
    private const string First = "http://10.1.0.1:8889";

    private Liveness StateOfFirst => Analysis.Services.Hosts.Find(First)!.Liveness;

    [Theory]
    [InlineData("""[{"cluster_id":1,"host":"http://10.1.0.2:8889","disk_id":1,"status":1}]""")]
    [InlineData("""[{"cluster_id":2,"host":"http://10.1.0.1:8889","disk_id":1,"status":1}]""")]
    [InlineData("""[{"disk_id":4,"status":1}]""")]
    public void DisksAreNotLostWhenAnotherBlobnodeAnswersAtTheAddress(string body)
    {
        Start(new() { RefreshInterval = TimeSpan.FromSeconds(10) });

        AnswerProbes(_ => Respond(HttpStatusCode.OK, body), First);
        Polled.Run(120);

        Assert.Equal(Liveness.Foreign, StateOfFirst);
        Assert.Empty(Risk.Disks);
        Assert.Empty(Analysis.Incidents);
    }

    [Fact]
    public void ADiskIsNotLostWhileClustermgrReceivesItsHeartbeats()
    {
        Start(new() { RefreshInterval = TimeSpan.FromSeconds(10) });

        AnswerProbes(_ => Respond(HttpStatusCode.OK, $$"""[{"host":"{{First}}","disk_id":1,"status":1}]"""), First);
        Polled.Run(120);

        Assert.Empty(Analysis.Services.Hosts.LostDisks);
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, "<html>It works!</html>", "text/html")]
    [InlineData(HttpStatusCode.NotFound, "not found", "text/plain")]
    [InlineData(HttpStatusCode.Forbidden, "<html>Access denied</html>", "text/html")]
    public void VolumeAtRiskHoldsEvenIfAWebServerRespondsAtDeadBlobnodeAddresses(
        HttpStatusCode status,
        string body,
        string type
    )
    {
        Start(new());

        AnswerProbes(_ => Respond(status, body, type), [.. Cluster.GetBlobnodes("z0"), .. Cluster.GetBlobnodes("z1")]);
        Play("host z0 off; host z1 off", seconds: 200);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
    }

    [Theory]
    [InlineData(SocketError.TryAgain, "host names do not resolve")]
    [InlineData(SocketError.NetworkUnreachable, "there is no route")]
    [InlineData(SocketError.TooManyOpenSockets, "no file descriptor is left")]
    public void AFailureOnTheExportersSideBlamesNoHost(SocketError error, string reason)
    {
        Start(new());

        AnswerProbes(
            _ => throw new HttpRequestException("", new SocketException((int)error)),
            [.. Cluster.Blobnodes.Skip(1)]
        );
        Polled.Run(60);

        Assert.Empty(Analysis.Services.Hosts.Unhealthy);
        Assert.Empty(Analysis.Incidents);
        Assert.Contains(reason, Assert.Single(Polled.Registry.FindProblems()).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void ABlobnodeThatRefusesConnectionsWithALiveHeartbeatIsStarting()
    {
        Start(new());

        Play("process 1 starting", seconds: 300);

        var incident = Assert.Single(Analysis.Incidents);
        Assert.Equal("blobnode 10.1.0.1:8889 is starting or crash-looping", $"{incident.Fault}");
        Assert.StartsWith("Check the log of 10.1.0.1:8889", $"{incident.Remediation[0]}", StringComparison.Ordinal);
        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.BlobnodeDown));
    }

    [Fact]
    public void OversizedProbeResponseCountsAsHealthy()
    {
        Start(new());

        AnswerProbes(_ => Respond(HttpStatusCode.OK, $"[{new string(' ', 2 << 20)}]", "application/json"), First);
        Polled.Run(60);

        Assert.Equal(Liveness.Healthy, StateOfFirst);
    }

    [Fact]
    public void ABlobnodeThatRejectsTheTokenIsProbedAtAPathThatNeedsNone()
    {
        Start(new());
        var rejected = 0;

        AnswerProbes(path => path == "/stat" && ++rejected > 0 ? Respond(HttpStatusCode.Forbidden, "") : null, First);
        Polled.Run(600);

        Assert.Equal((1, Liveness.Healthy), (rejected, StateOfFirst));
        Play("process 1 hung", seconds: 30);
        Assert.Equal(Liveness.Hung, StateOfFirst);
    }

    [Fact]
    public async Task HungStateIsClearedWhenTheHostIsNoLongerProbed()
    {
        Start(new());
        Play("process PROXY hung z0", seconds: 45);
        Assert.Single(Analysis.Services.Hosts.Get(Liveness.Hung));

        // A scheduler interval of zero also disables the probes of proxies.
        await Polled.Registry.ApplyAsync(Polled.Config with { SchedulerInterval = TimeSpan.Zero });
        Polled.Run(10);
        Assert.Empty(Analysis.Services.Hosts.Get(Liveness.Hung));
    }

    [Fact]
    public async Task AnIncidentKeepsItsStartOverAReloadThatChangesTheTimeout()
    {
        Start(new());
        Play("kill 3", seconds: 60);
        var since = Analysis.Incidents[0].Since;

        await Polled.Registry.ApplyAsync(Polled.Config with { Timeout = TimeSpan.FromSeconds(2) });
        Polled.Run(30);

        Assert.Equal(since, Analysis.Incidents[0].Since);
        Assert.InRange(Analysis.Snapshot.At - since, TimeSpan.FromSeconds(80), TimeSpan.FromSeconds(90));
    }

    [Fact]
    public void RemediationForALostDiskChecksTheDeviceAndWarnsAgainstARestart()
    {
        Start(new() { RefreshInterval = TimeSpan.FromSeconds(10) });

        Play("mount 5 off", seconds: 120);

        Assert.StartsWith(
            "Check the device at 10.1.0.2:8889:/data/disk1",
            $"{Analysis.Incidents[0].Remediation[0]}",
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "restart the blobnode with a dead disk",
            $"{Analysis.Incidents[0].Never}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void TheApiCountsABrokenDiskBeforeTheLeadersStatisticsDo()
    {
        Start(new() { RefreshInterval = TimeSpan.FromHours(1) });

        Play("disk 5 broken", seconds: 70);

        Assert.Equal(0, Analysis.Raft.Leader!.Reading!.Blobnodes!.Idcs.Sum(idc => idc.Broken));
        Assert.Equal(1, new ClustermgrExporter.Status.Documents.ClusterDetail(Analysis.Evaluated(), "").BrokenDisks);
    }

    [Fact]
    public void ASidecarThatDiscoversNoPeersRaisesNoVoterMismatch()
    {
        Start(new() { FirstLeader = 1 });
        var own = Analysis.Snapshot with
        {
            Members = [Analysis.Snapshot.Members[0]],
            Settings = Analysis.Snapshot.Settings with { Role = new LoneSidecar() },
        };
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(
            BuiltInRules.SelectClusterRules(BuiltInRules.LoadShipped()),
            times,
            null
        );

        var alerts = evaluator.Evaluate(new ClusterAnalysis(own), times.Add(0, 60), own.At);

        Assert.DoesNotContain(alerts.Alerts, alert => alert.Name == "VoterMismatch");
    }

    [Theory, InlineData(false, Liveness.Healthy), InlineData(true, Liveness.Foreign)]
    public void OnlyCubeFsOwnRefusalOfOtherHostsIsAnAnswer(bool isOtherServer, Liveness state)
    {
        Start(new());
        Network.Intercept = (request, _) =>
            isOtherServer && request.RequestUri!.Port == 9600
                ? Respond(HttpStatusCode.Forbidden, "Forbidden", "text/plain")
                : null;

        Play("process PROXY localonly", seconds: 40);

        Assert.All(Analysis.Services.Hosts.Get(ServiceRecord.Proxy), proxy => Assert.Equal(state, proxy.Liveness));
    }

    private void AnswerProbes(Func<string, Task<HttpResponseMessage>?> answer, params string[] hosts) =>
        Network.Intercept = (request, _) =>
            hosts.Contains(request.RequestUri!.GetLeftPart(UriPartial.Authority))
                ? answer(request.RequestUri.AbsolutePath)
                : null;
}
