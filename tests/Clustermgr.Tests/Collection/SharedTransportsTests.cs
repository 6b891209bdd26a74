using System.Net.Security;
using Clustermgr.Configuration;

namespace Clustermgr.Tests.Collection;

/// <summary>Which clusters share connections, and how long a connection is kept.</summary>
public sealed class SharedTransportsTests : ClientTestBase
{
    private static readonly TlsConfig Unverified = new(null, null, null, null, InsecureSkipVerify: true);

    /// <summary>The shortest useful idle timeout: the runtime checks for idle connections once a second.</summary>
    private static readonly TimeSpan ShortIdle = TimeSpan.FromSeconds(1);

    private readonly SharedTransports _all = new(new NameResolver(), ShortIdle);

    /// <summary>The number of this test's requests on each connection. Requests from other tests are not counted; they
    /// can arrive if this server reuses the port of a closed server.</summary>
    private readonly List<int> _served = [];

    [Fact]
    public void ClustersWithTheSameConnectionSettingsShareATransport()
    {
        List<HttpMessageHandler> leases =
        [
            _all.Acquire(Cluster("http://10.0.0.1:9998", "http://10.0.0.2:9998"), Every(5)),
            _all.Acquire(Cluster("http://10.0.1.1:9998"), Every(5)),
            _all.Acquire(Cluster("https://10.0.2.1:9998"), Every(5)),
        ];
        Assert.Equal(1, _all.Count);

        leases.Add(_all.Acquire(Cluster("https://10.0.3.1:9998") with { Tls = Unverified }, Every(5)));
        Assert.Equal(2, _all.Count);
        leases.Add(_all.Acquire(Cluster("http://10.0.4.1:9998"), Every(15)));
        Assert.Equal(3, _all.Count);

        leases.Add(
            _all.Acquire(Cluster("http://10.0.5.1:9998") with { Proxy = new(new Uri("http://proxy:80")) }, Every(5))
        );
        Assert.Equal(4, _all.Count);

        leases.ForEach(lease => lease.Dispose());
        leases.ForEach(lease => lease.Dispose());
        Assert.Equal(0, _all.Count);
    }

    [Fact]
    public async Task RemovingAClusterKeepsSharedConnectionsOpen()
    {
        await using var server = Serve();
        var gone = Of(server, 5);
        var stays = Of(server, 5);
        Assert.Equal(Outcome.Ok, await AskAsync(server, gone));
        gone.Dispose();
        gone.Dispose();

        Assert.Equal(Outcome.Ok, await AskAsync(server, stays));
        Assert.Equal([2], Served);

        stays.Dispose();
        Assert.Equal(0, _all.Count);
        using var anew = Of(server, 5);
        Assert.Equal(Outcome.Ok, await AskAsync(server, anew));
        Assert.Equal([2, 1], Served);
    }

    [Fact]
    public async Task PlainConnectionIsClosedBetweenPollsWhenTheIntervalIsLong()
    {
        var ended = new TaskCompletionSource();
        await using var server = Serve(ended: ended);
        using var http = Of(server, 15);
        Assert.Equal(Outcome.Ok, await AskAsync(server, http));
        Assert.Equal(Outcome.Ok, await AskAsync(server, http));
        Assert.Equal([2], Served);

        await Bounded(ended.Task);
        Assert.Equal(Outcome.Ok, await AskAsync(server, http));
        Assert.Equal([2, 1], Served);
    }

    [Fact]
    public async Task ConnectionIsKeptBetweenPollsWithAShortIntervalOrTls()
    {
        using var certificates = new Certificates();
        using var certificate = certificates.Sign("CN=a member", "127.0.0.1");
        await using var plain = Serve();
        await using var secured = Serve(async stream =>
        {
            var tls = new SslStream(stream);
            await tls.AuthenticateAsServerAsync(certificate);
            return tls;
        });
        var securedUrl = new UriBuilder(secured.Url) { Scheme = "https" }.Uri;
        using var oftenAsked = Of(plain, 5);
        using var withTls = _all.Acquire(Cluster($"{securedUrl}") with { Tls = Unverified }, Every(15));
        Assert.Equal(Outcome.Ok, await AskAsync(plain, oftenAsked));
        Assert.Equal(Outcome.Ok, await AskAsync(securedUrl, withTls));

        await Task.Delay(ShortIdle * 2.5, Ct);

        Assert.Equal(Outcome.Ok, await AskAsync(plain, oftenAsked));
        Assert.Equal(Outcome.Ok, await AskAsync(securedUrl, withTls));
        Assert.Equal([2, 2], Served);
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

    private RawServer Serve(Func<Stream, Task<Stream>>? secure = null, TaskCompletionSource? ended = null) =>
        new(
            async connection =>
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
                if (mine is not null)
                {
                    ended?.TrySetResult();
                }
            },
            secure
        );

    private HttpMessageHandler Of(RawServer server, int seconds) =>
        _all.Acquire(Cluster($"{server.Url}"), Every(seconds));

    private Task<Outcome> AskAsync(RawServer server, HttpMessageHandler http) => AskAsync(server.Url, http);

    private async Task<Outcome> AskAsync(Uri url, HttpMessageHandler http) =>
        (await Bounded(Client(url, secret: "known", http: http).GetStatAsync(Ct))).Outcome;

    private static ExporterConfig Every(int seconds) =>
        new() { Clusters = [], PollInterval = TimeSpan.FromSeconds(seconds) };

    private static ClusterConfig Cluster(params string[] urls) =>
        new() { Name = "c", Members = [.. urls.Select(url => new MemberConfig(url, new Uri(url)))] };
}
