using ClustermgrSimulator.Faults;

namespace ClustermgrExporter.Tests.Simulator;

/// <summary>The simulator on real sockets, where clients also observe refused, reset and hung connections.</summary>
public sealed class ServerTests : IAsyncLifetime
{
    private readonly SimulatedCluster _cluster = new(
        new SimulatorOptions
        {
            FirstLeader = 1,
            Timings = new Timings { Boot = Delay.Exactly(0.05), Rejoin = Delay.Exactly(0.05) },
        },
        TimeProvider.System
    );

    private readonly HttpClient _client = new();
    private SimulatorServer _server = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync()
    {
        _server = SimulatorServer.Start([_cluster], IPAddress.Loopback, TimeProvider.System);
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _server.DisposeAsync();
        _cluster.Dispose();
    }

    [Fact]
    public async Task EveryMemberReportsItsOwnNodeIdAndTheLeadersAddress()
    {
        for (ulong id = 1; id <= 3; id++)
        {
            var body = await _client.GetStringAsync(Stat(id), Ct);
            Assert.Contains($"\"node_id\":{id},", body, StringComparison.Ordinal);
            Assert.Contains($"\"leader_host\":\"{Url(1).Authority}\"", body, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task UnknownPathReturnsAPlainText404AndLaterRequestsSucceed()
    {
        using var unknown = await _client.GetAsync(new Uri(Url(2), "/nothing"), Ct);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
        Assert.Equal("text/plain", unknown.Content.Headers.ContentType?.MediaType);
        Assert.Contains("leader_host", await _client.GetStringAsync(Stat(2), Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AKilledMemberRefusesAndComesBackOnItsPort()
    {
        Assert.NotEmpty(await _client.GetStringAsync(Stat(2), Ct));
        _cluster.Kill(2);
        // The first request may still use the old connection, which is reset.
        await Assert.ThrowsAsync<HttpRequestException>(() => _client.GetStringAsync(Stat(2), Ct));
        var refused = await Assert.ThrowsAsync<HttpRequestException>(() => _client.GetStringAsync(Stat(2), Ct));
        Assert.Equal(
            SocketError.ConnectionRefused,
            Assert.IsType<SocketException>(refused.InnerException).SocketErrorCode
        );
        _cluster.Start(2);
        await Wait.UntilAsync(() => AnswersAsync(2));
    }

    [Fact]
    public async Task ConnectToAnUnreachableHostHangsUntilTheMemberStarts()
    {
        _cluster.Vanish(2);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        var connecting = socket.ConnectAsync(IPAddress.Loopback, Url(2).Port, Ct).AsTask();
        await Task.Delay(200, Ct);
        Assert.False(connecting.IsCompleted);

        _cluster.Start(2);
        await Wait.UntilAsync(() => AnswersAsync(2));
    }

    [Fact]
    public async Task KillingAHungMemberResetsPendingConnections()
    {
        _cluster.Hang(3);
        var waiting = _client.PostAsync(new Uri(Url(3), "/config/set"), null, Ct);
        await Wait.UntilAsync(() => _cluster.WritesReceived > 0);
        _cluster.Kill(3);
        var reset = await Assert.ThrowsAsync<HttpRequestException>(() => waiting);
        Assert.Equal(SocketError.ConnectionReset, Assert.IsType<SocketException>(Innermost(reset)).SocketErrorCode);
    }

    [Fact]
    public async Task CutAfterFaultAppliesTheWriteAndResetsTheConnection()
    {
        _cluster.SetFaults(1, new MemberFaults { Writes = WriteFault.CutAfter });
        using var content = new StringContent("{\"key\":\"balance\",\"value\":\"Enable\"}");
        var reset = await Assert.ThrowsAsync<HttpRequestException>(() =>
            _client.PostAsync(new Uri(Url(1), "/config/set"), content, Ct)
        );
        Assert.Equal(SocketError.ConnectionReset, Assert.IsType<SocketException>(Innermost(reset)).SocketErrorCode);
        Assert.Equal("\"Enable\"", await _client.GetStringAsync(new Uri(Url(3), "/config/get?key=balance"), Ct));
    }

    [Fact]
    public async Task ChunkedRequestBodyIsAccepted()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(Url(1), "/config/set"));
        request.Content = new StringContent("{\"key\":\"balance\",\"value\":\"Enable\"}");
        request.Headers.TransferEncodingChunked = true;
        using var set = await _client.SendAsync(request, Ct);
        Assert.Equal(HttpStatusCode.OK, set.StatusCode);
        Assert.Equal("\"Enable\"", await _client.GetStringAsync(new Uri(Url(1), "/config/get?key=balance"), Ct));
    }

    [Fact]
    public async Task SeveralClustersAreServedOnConsecutivePortsFromTheRequestedPort()
    {
        using var first = new SimulatedCluster(new SimulatorOptions { Seed = 1 }, TimeProvider.System);
        using var second = new SimulatedCluster(new SimulatorOptions { Seed = 2 }, TimeProvider.System);
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        var address = IPAddress.Parse("127.0.83.1"); // no other test uses a port of this address
        taken.Bind(new IPEndPoint(address, 0));
        taken.Listen();
        var port = ((IPEndPoint)taken.LocalEndPoint!).Port;

        var refused = Assert.Throws<SocketException>(() =>
            SimulatorServer.Start([first, second], address, TimeProvider.System, port - 3)
        );
        Assert.Equal(SocketError.AddressAlreadyInUse, refused.SocketErrorCode);

        taken.Dispose();
        await using var both = SimulatorServer.Start([first, second], address, TimeProvider.System, port - 3);
        Assert.Equal(port, both.GetUrls(second)[1].Port);
        foreach (var url in both.GetUrls(first).Values.Concat(both.GetUrls(second).Values))
        {
            Assert.Contains("leader_host", await _client.GetStringAsync(new Uri(url, "/stat"), Ct));
        }
    }

    private Uri Url(ulong member) => _server.GetUrls(_cluster)[member];

    private Uri Stat(ulong member) => new(Url(member), "/stat");

    /// <summary>Returns false on a connection error: a member's port opens slightly after the cluster reports it as
    /// listening.</summary>
    private async Task<bool> AnswersAsync(ulong member)
    {
        try
        {
            var body = await _client.GetStringAsync(Stat(member), Ct);
            return body.Contains($"\"node_id\":{member},", StringComparison.Ordinal);
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return false;
        }
    }

    private static Exception Innermost(Exception e) => e.InnerException is { } inner ? Innermost(inner) : e;
}
