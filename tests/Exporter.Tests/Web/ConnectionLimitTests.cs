namespace ClustermgrExporter.Tests.Web;

public sealed class ConnectionLimitTests
{
    private const int Limit = 4;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task IdleConnectionsAreClosedForScrapesAtTheConnectionLimit()
    {
        await using var site = await StatusSite.StartAsync(
            new PollingFixture(),
            options: new([ListenAddress.Parse("127.0.0.1:0", _ => []).Result!], "/metrics") { MaxConnections = Limit }
        );
        var idle = new List<Socket>();
        for (var i = 0; i < Limit; i++)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            idle.Add(socket);
            await socket.ConnectAsync(site.Http.BaseAddress!.Host, site.Http.BaseAddress.Port, Ct);
        }

        for (var i = 0; i < 10 * Limit; i++)
        {
            using var scraper = new HttpClient { BaseAddress = site.Http.BaseAddress };
            Assert.Contains("clustermgr_up{", await scraper.GetStringAsync("/metrics", Ct), StringComparison.Ordinal);
        }

        // The server has closed the oldest idle connection to make room for a scrape.
        Assert.Equal(0, await idle[0].ReceiveAsync(new byte[1], Ct));
        idle.ForEach(socket => socket.Dispose());
    }
}
