namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the exporter with a low file descriptor limit, and with clients that keep connections open.</summary>
public sealed class DescriptorTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Opens three times as many connections as the descriptor limit allows. The clients send nothing, an
    /// incomplete request, or a request whose response they never read.</summary>
    [Theory]
    [InlineData(128, "")]
    [InlineData(128, "GET /metr")]
    [InlineData(200, "GET /metrics HTTP/1.1\r\nHost: x\r\n")]
    [InlineData(160, "GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n")]
    public async Task PollsAndScrapesSucceedWhenOpenConnectionsExceedTheDescriptorLimit(int limit, string sent)
    {
        NeedNative();
        await using var cluster = LocalCluster.Start();
        await using var exporter = await ExporterProcess.StartLimitedAsync(limit, cluster.Flags, Ct);
        await exporter.ReadyAsync(Ct);
        var sockets = new List<Socket>();
        try
        {
            for (var i = 0; i < 3 * limit; i++)
            {
                sockets.Add(await OpenAsync(exporter.Metrics, sent));
            }
            // Scrape on a new connection, like a restarted Prometheus. This fails until incomplete requests time out.
            var page = "";
            await Eventually.HoldsAsync(
                ExporterProcess.Patience,
                "a scrape is answered",
                async ct =>
                {
                    using var http = new System.Net.Http.HttpClient();
                    try
                    {
                        page = await http.GetStringAsync(exporter.Metrics, ct);
                        return true;
                    }
                    catch (HttpRequestException)
                    {
                        return false;
                    }
                },
                () => exporter.Child,
                Ct
            );
            Assert.Equal(
                3,
                page.Split('\n')
                    .Count(line =>
                        line.StartsWith("clustermgr_up{", StringComparison.Ordinal)
                        && line.EndsWith(" 1", StringComparison.Ordinal)
                    )
            );
            // Ignore polls of the schedulers: this simulated cluster runs none, so those polls always fail.
            var ofMembers = page.Split('\n')
                .Where(line => !line.Contains("endpoint=\"scheduler\"", StringComparison.Ordinal))
                .ToList();
            Assert.DoesNotContain(ofMembers, line =>
                (
                    line.Contains("\"refused\"", StringComparison.Ordinal)
                    || line.Contains("\"timeout\"", StringComparison.Ordinal)
                ) && !line.EndsWith(" 0", StringComparison.Ordinal)
            );
        }
        finally
        {
            foreach (var socket in sockets)
            {
                socket.Dispose();
            }
        }
        Assert.False(exporter.Child.Ended, exporter.Child.ToString());
        Assert.DoesNotContain("bug in this program", exporter.Child.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task LowDescriptorLimitLogsAWarningWithTheRequiredNumber()
    {
        NeedNative();
        await using var child = ProgramUnderTest.StartLimited(
            82,
            ["--clustermgr.url=http://127.0.0.1:1", "--web.listen-address=127.0.0.1:0"]
        );
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it serves",
            _ => Task.FromResult(child.Error.Contains("serving 1 cluster at", StringComparison.Ordinal)),
            () => child,
            Ct
        );
        Assert.Contains("1 member in 1 cluster need up to 84 file descriptors", child.Error, StringComparison.Ordinal);
        Assert.Contains("this process may open 82: raise the limit", child.Error, StringComparison.Ordinal);
    }

    private static void NeedNative() =>
        Assert.SkipUnless(
            ProgramUnderTest.IsNative,
            "only the native program is measured: the runtime of the other one uses 150 descriptors itself; run "
                + "tests/run-all.sh release"
        );

    private static async Task<Socket> OpenAsync(Uri metrics, string sent)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, metrics.Port, Ct);
        try
        {
            if (sent.Length > 0)
            {
                await socket.SendAsync(Encoding.ASCII.GetBytes(sent), Ct);
            }
        }
        catch (SocketException)
        {
            // The exporter has already closed this connection to make room for another.
        }
        return socket;
    }
}
