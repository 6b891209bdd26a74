using System.Security.Authentication;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Tests.Discovery;

public sealed class SidecarClientTests
{
    private const string Report = """
        {"sidecar":{"cluster":"prod","memberPort":9998,"nodeId":"2","clear":[],"sending":[],"peers":[],
        "polledAt":"2026-01-01T00:00:00Z","access":[]}}
        """;

    [Theory]
    [InlineData(200, "prod", "prod", SidecarState.Voting)]
    [InlineData(200, "prod", "other", SidecarState.WithoutVote)]
    [InlineData(200, "9998", "9999", SidecarState.WithoutVote)]
    [InlineData(200, "2", "3", SidecarState.WithoutVote)]
    [InlineData(200, "sidecar", "unknown", SidecarState.WithoutVote)]
    [InlineData(200, "[]", "[null]", SidecarState.WithoutVote)]
    [InlineData(200, "[]", "null", SidecarState.WithoutVote)]
    [InlineData(200, "{", "<", SidecarState.WithoutVote)]
    [InlineData(200, "polledAt", "unknown", SidecarState.WithoutVote)]
    [InlineData(401, "prod", "prod", SidecarState.WithoutVote)]
    public async Task OnlyASidecarOfTheSameClusterHasAVote(int status, string old, string edited, SidecarState state)
    {
        using var peer = new StreamHandler(
            status,
            new MemoryStream(Encoding.UTF8.GetBytes(Report.Replace(old, edited)))
        );

        var record = await new SidecarClient(new FakeTimeProvider()).ReadAsync(
            SidecarHandler.OwnUrl,
            "prod",
            new(2, "cm-2", "http://127.0.0.1:9998"),
            known: null,
            TimeSpan.FromSeconds(5),
            peer,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(state, record.State);
    }

    [Theory]
    [InlineData(1000, SidecarState.Voting)]
    [InlineData(1 << 20, SidecarState.NeverSeen)]
    public Task AnAnswerOfMoreThanOneMebibyteIsNotRead(int blanks, SidecarState state) =>
        OnlyASidecarOfTheSameClusterHasAVote(200, "[]", $"[{new string(' ', blanks)}]", state);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ARefusedCertificatePausesTheQueriesButABrokenHandshakeDoesNot(bool isRefused)
    {
        Exception cause = isRefused ? new AuthenticationException() : new IOException("reset");
        using var peer = new ThrowingHandler(
            new HttpRequestException(HttpRequestError.SecureConnectionError, "TLS", cause)
        );
        var client = new SidecarClient(new FakeTimeProvider());

        await client.ReadAsync(
            SidecarHandler.OwnUrl,
            "prod",
            new(2, "cm-2", "http://127.0.0.1:9998"),
            known: null,
            TimeSpan.FromSeconds(5),
            peer,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(isRefused, client.WasRefused);
    }
}
