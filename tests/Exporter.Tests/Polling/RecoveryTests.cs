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

        Assert.Equal(cause, Analysis.Incidents.First(incident => incident.FailsClients).Cause);
        Assert.Equal([page], Analysis.Paging.Open.Select(open => $"{open.Key.Kind}").Distinct());
    }
}
