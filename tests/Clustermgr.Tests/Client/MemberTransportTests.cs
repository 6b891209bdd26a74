namespace Clustermgr.Tests.Client;

/// <summary>The transport sends only GET requests to members, and a hung request delays no other.</summary>
public sealed class MemberTransportTests : ClientTestBase
{
    private static readonly string Stat = RawServer.Response(200, SmallStat);
    private static readonly string Enabled = RawServer.Response(200, "\"true\"");

    [Theory]
    [InlineData("POST")]
    [InlineData("PUT")]
    [InlineData("DELETE")]
    [InlineData("HEAD")]
    public async Task MemberTransportRejectsEveryMethodExceptGet(string method)
    {
        await using var server = RawServer.Always(Stat);
        using var http = new HttpMessageInvoker(MemberTransport.Create(null, new NameResolver()));
        using var request = new HttpRequestMessage(new HttpMethod(method), new Uri(server.Url, "/config/set"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => Bounded(http.SendAsync(request, Ct)));
        Assert.Equal(0, server.Connections);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task HungMemberDoesNotDelayOtherMembersBehindTheSameProxy(bool byProxyUrl)
    {
        await using var proxy = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } head)
            {
                if (head.Contains("node-1", StringComparison.Ordinal))
                {
                    await connection.HangAsync();
                }
                await connection.SendAsync(head.Contains("/stat", StringComparison.Ordinal) ? Stat : Enabled);
            }
        });
        using var http = MemberTransport.Create(null, new NameResolver(), byProxyUrl ? new(proxy.Url) : null);
        var clients = Enumerable
            .Range(1, 2)
            .Select(node =>
                Client(byProxyUrl ? new($"http://node-{node}.test:9998") : new(proxy.Url, $"node-{node}"), http: http)
            )
            .ToArray();
        var hung = TaskSwitches.Keys.Take(2).Select(key => clients[0].GetSwitchAsync(key, Ct)).ToList();
        var stat = clients[0].GetStatAsync(Ct);
        Assert.Equal(Outcome.Ok, (await Bounded(clients[1].GetSwitchAsync("balance", Ct))).Outcome);
        Assert.Equal(Outcome.Ok, (await Bounded(clients[1].GetStatAsync(Ct))).Outcome);
        Assert.False(stat.IsCompleted);
        Clock.Advance(TimeSpan.FromSeconds(3));
        await Bounded(Task.WhenAll(hung));
        Assert.Equal(Outcome.Timeout, (await Bounded(stat)).Outcome);
    }
}
