namespace ClustermgrExporter.Tests.Polling;

/// <summary>After a lost quorum, a member rejects writes until it refreshes its statistics.</summary>
public sealed class RecoveryTests : SimulatedPolling
{
    [Theory]
    [InlineData("host 1 off", "hosts_return", "QuorumDown")]
    [InlineData("host 1 off; host 2 off", "hosts_down", "HostsDown")]
    public void DeadHostsAreBlamedOnlyIfTheirIdcHasTooFewOthers(string fault, string cause, string page)
    {
        Start(new() { FirstLeader = 1, RefreshInterval = TimeSpan.FromDays(1) });
        Play($"{fault}; kill 1 2", 150);
        Cluster.Update(() => Cluster.State.Raft.Members.ForEach(Cluster.State.Refresh));

        Play("start 1 2", 200);

        Assert.Equal(cause, Analysis.Incidents.First(incident => incident.FailsClients).Cause.Name);
        Assert.Equal([page], Analysis.Paging.Open.Select(open => $"{open.Key.Kind}").Distinct());
    }

    [Fact]
    public void ThePowerOfAnIdcIsRestoredWithoutWaitingForTheQuorum()
    {
        Start(new() { FirstLeader = 1 });
        Play("process all blocked z1; host z1 off", 240);

        Play("kill 2 3", 90);

        var idc = Analysis.Incidents.Single(incident => incident.Cause.Name == "idc_down");
        Assert.Equal(
            [RemediationAction.RestoreIdc, RemediationAction.Wait, RemediationAction.StartBlobnodes],
            idc.Remediation.Take(3).Select(step => step.Action)
        );
    }

    [Fact]
    public void BlobnodesAreStartedOnlyOnceTheQuorumIsBack()
    {
        Start(new() { FirstLeader = 1 });
        Play("service BLOBNODE off z1", 240);

        Play("kill 2 3", 90);

        var (quorum, idc) = (Analysis.Incidents[0], Analysis.Incidents[1]);
        Assert.Equal([RemediationAction.StartMember], quorum.Remediation.Select(step => step.Action));
        Assert.Contains("Also, all blobnodes in z1", quorum.Describe([]), StringComparison.Ordinal);
        Assert.Equal("Wait: the quorum must be back first.", $"{idc.Remediation[0]}");

        Play("start 2 3", 90);

        Assert.DoesNotContain(Analysis.Incidents[0].Remediation, step => step.Action == RemediationAction.Wait);
        Assert.Contains(Analysis.Incidents[0].Remediation, step => step.Action == RemediationAction.StartBlobnodes);
    }
}
