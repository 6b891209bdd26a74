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
