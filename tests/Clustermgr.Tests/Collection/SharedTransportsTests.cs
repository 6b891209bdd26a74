using Clustermgr.Configuration;

namespace Clustermgr.Tests.Collection;

/// <summary>Which clusters share connections.</summary>
public sealed class SharedTransportsTests : ClientTestBase
{
    private static readonly TlsConfig Unverified = new(null, null, null, null, InsecureSkipVerify: true);

    private readonly SharedTransports _all = new(new NameResolver());

    /// <summary>The number of this test's requests on each connection. Requests from other tests are not counted; they
    /// can arrive if this server reuses the port of a closed server.</summary>
    private readonly List<int> _served = [];

    [Fact]
    public void ClustersWithTheSameConnectionSettingsShareATransport()
    {
        List<HttpMessageHandler> leases =
        [
            _all.Acquire(Cluster("http://10.0.0.1:9998", "http://10.0.0.2:9998")),
            _all.Acquire(Cluster("http://10.0.1.1:9998")),
            _all.Acquire(Cluster("https://10.0.2.1:9998")),
        ];
        Assert.Equal(1, _all.Count);

        leases.Add(_all.Acquire(Cluster("https://10.0.3.1:9998") with { Tls = Unverified }));
        Assert.Equal(2, _all.Count);

        leases.Add(_all.Acquire(Cluster("http://10.0.5.1:9998") with { Proxy = new(new Uri("http://proxy:80")) }));
        Assert.Equal(3, _all.Count);

        leases.ForEach(lease => lease.Dispose());
        leases.ForEach(lease => lease.Dispose());
        Assert.Equal(0, _all.Count);
    }

    [Fact]
    public async Task RemovingAClusterKeepsSharedConnectionsOpen()
    {
        await using var server = Serve();
        var gone = Of(server);
        var stays = Of(server);
        Assert.Equal(Outcome.Ok, await AskAsync(server, gone));
        gone.Dispose();
        gone.Dispose();

        Assert.Equal(Outcome.Ok, await AskAsync(server, stays));
        Assert.Equal([2], Served);

        stays.Dispose();
        Assert.Equal(0, _all.Count);
        using var anew = Of(server);
        Assert.Equal(Outcome.Ok, await AskAsync(server, anew));
        Assert.Equal([2, 1], Served);
    }

    private int[] Served
    {
        get
        {
            lock (_served)
            {
                return [.. _served];
            }
        }
    }

    private RawServer Serve() =>
        new(async connection =>
        {
            int? mine = null;
            while (await connection.RequestAsync() is { } head)
            {
                if (head.Contains(AuthToken.Header, StringComparison.OrdinalIgnoreCase))
                {
                    lock (_served)
                    {
                        if (mine is null)
                        {
                            mine = _served.Count;
                            _served.Add(0);
                        }
                        _served[mine.Value]++;
                    }
                }
                await connection.SendAsync(RawServer.Response(200, SmallStat));
            }
        });

    private HttpMessageHandler Of(RawServer server) => _all.Acquire(Cluster($"{server.Url}"));

    private async Task<Outcome> AskAsync(RawServer server, HttpMessageHandler http) =>
        (await Bounded(Client(server.Url, secret: "known", http: http).GetStatAsync(Ct))).Outcome;

    private static ClusterConfig Cluster(params string[] urls) =>
        new() { Name = "c", Members = [.. urls.Select(url => new MemberConfig(url, new Uri(url)))] };
}
