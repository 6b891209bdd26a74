namespace ClustermgrExporter.Tests.Polling;

/// <summary>The only configured address is a Kubernetes Service, as cubefs-helm creates one.</summary>
public sealed class LoadBalancerTests
{
    [Theory]
    [InlineData(3, false)]
    [InlineData(1, true)]
    public void AnAddressIsRefusedOnlyIfItLeadsToSeveralMembers(int backends, bool isAccepted)
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new(), clock);
        var polled = new PollingFixture(
            "s",
            _ => new Balancer(new SimulatorHandler([cluster], clock), backends),
            clock
        );

        polled.Start().Run(30);

        var member = Assert.Single(polled.Analysis.Snapshot.Members);
        Assert.Equal(isAccepted, member.Up);
        Assert.Equal(
            !isAccepted,
            polled.Analysis.Incidents[0].Title == "Check the setup: s:9998 is a load balancer, not a member"
        );
        Assert.Equal(
            !isAccepted,
            member.Detail.Contains("list each member by its own address", StringComparison.Ordinal)
        );
    }

    /// <summary>Keeps its backend until the client closes the connection.</summary>
    private sealed class Balancer(HttpMessageHandler members, int backends) : DelegatingHandler(members)
    {
        private int _connections;

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            request.RequestUri = new UriBuilder(request.RequestUri!)
            {
                Host = $"10.0.0.{1 + (_connections % backends)}",
            }.Uri;
            _connections += request.Headers.ConnectionClose is true ? 1 : 0;
            return base.SendAsync(request, cancellationToken);
        }
    }
}
