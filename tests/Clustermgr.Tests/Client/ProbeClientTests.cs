using Clustermgr.Configuration;

namespace Clustermgr.Tests.Client;

public sealed class ProbeClientTests
{
    [Theory]
    [InlineData(200, ProbeOutcome.Answers)]
    [InlineData(403, ProbeOutcome.Foreign)] // a 403 from CubeFS has no body
    [InlineData(407, ProbeOutcome.LocalFailure)]
    [InlineData(500, ProbeOutcome.Answers)]
    [InlineData(502, ProbeOutcome.Unreachable)]
    [InlineData(504, ProbeOutcome.Unreachable)]
    public async Task ProbeOutcomeDependsOnWhetherTheProcessOrAProxyResponded(int status, ProbeOutcome expected)
    {
        using var transport = new StreamHandler(status, new MemoryStream("[]"u8.ToArray()));

        Assert.Equal(expected, await ProbeAsync(transport));
    }

    [Theory]
    [InlineData(SocketError.ConnectionRefused, ProbeOutcome.Refused)]
    [InlineData(SocketError.ConnectionReset, ProbeOutcome.Unreachable)]
    [InlineData(SocketError.HostUnreachable, ProbeOutcome.Unreachable)]
    [InlineData(SocketError.TooManyOpenSockets, ProbeOutcome.LocalFailure)]
    public async Task SocketErrorIsAttributedToTheTargetUnlessItIsLocal(SocketError error, ProbeOutcome? expected)
    {
        using var transport = new ThrowingHandler(new HttpRequestException("", new SocketException((int)error)));

        Assert.Equal(expected, await ProbeAsync(transport));
    }

    /// <summary>For https, the proxy's status is the response to CONNECT.</summary>
    [Theory]
    [InlineData("http", 504, true)]
    [InlineData("https", 504, true)]
    [InlineData("http", 503, false)]
    [InlineData("https", 503, false)]
    public async Task ProcessMayBeHungOnlyIfTheProxyReportsATimeout(string scheme, int status, bool mayBeHung)
    {
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            await connection.SendAsync(RawServer.Response(status, ""));
        });
        var proxy = new HttpProxy(server.Url);
        using var transport = MemberTransport.Create(null, new NameResolver(), proxy);
        var client = new ProbeClient(
            transport,
            new()
            {
                Name = "prod",
                Members = [],
                Proxy = proxy,
            },
            Timeout.InfiniteTimeSpan,
            TimeProvider.System
        );

        var result = await client.ProbeAsync(
            new($"{scheme}://127.0.0.1:8889"),
            listsDisks: true,
            TestContext.Current.CancellationToken
        );

        Assert.Equal((ProbeOutcome.Unreachable, mayBeHung), (result.Outcome, result.MayBeHung));
    }

    private static async Task<ProbeOutcome?> ProbeAsync(HttpMessageHandler transport)
    {
        var client = new ProbeClient(
            transport,
            new() { Name = "prod", Members = [] },
            Timeout.InfiniteTimeSpan,
            TimeProvider.System
        );
        return (
            await client.ProbeAsync(
                new("http://127.0.0.1:8889"),
                listsDisks: true,
                TestContext.Current.CancellationToken
            )
        ).Outcome;
    }
}
