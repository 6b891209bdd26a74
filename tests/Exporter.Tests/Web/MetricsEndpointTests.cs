using System.IO.Compression;
using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Tests.Web;

public sealed class MetricsEndpointTests : IAsyncLifetime
{
    private const string OpenMetrics = "application/openmetrics-text;version=1.0.0";

    private readonly FakeTimeProvider _clock = new();
    private MetricsServer _server = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() =>
        _server = await MetricsServer.StartAsync(_clock, Ct, new ClusterStatus(Samples.Full()));

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData(null, "text/plain; version=0.0.4; charset=utf-8")]
    [InlineData(OpenMetrics, "application/openmetrics-text; version=1.0.0; charset=utf-8; escaping=underscores")]
    public async Task ScrapeReturnsACompleteBodyInTheNegotiatedFormat(string? accept, string contentType)
    {
        using var response = await _server.SendAsync(HttpMethod.Get, Ct, accept);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal(contentType, response.Content.Headers.NonValidated["Content-Type"].ToString());
        Assert.Equal(["Accept", "Accept-Encoding"], response.Headers.Vary);
        Assert.Equal(
            ("no-store", "nosniff"),
            (response.Headers.CacheControl!.ToString(), response.Headers.GetValues("X-Content-Type-Options").Single())
        );
        Assert.Empty(response.Content.Headers.ContentEncoding);
        Assert.Null(response.Headers.TransferEncodingChunked);
        var body = await response.Content.ReadAsByteArrayAsync(Ct);
        Assert.Equal(response.Content.Headers.ContentLength, body.Length);
        var page = ExpositionParser.Parse(body, accept is null ? MetricsFormat.Text004 : MetricsFormat.OpenMetrics1);
        Assert.Equal("1", page.One("clustermgr_up", "member=a:9998").Text);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(OpenMetrics)]
    public async Task GzipResponseMatchesThePlainOneAndIsMuchSmaller(string? accept)
    {
        using var plain = await _server.SendAsync(HttpMethod.Get, Ct, accept);
        using var gzip = await _server.SendAsync(HttpMethod.Get, Ct, accept, "gzip");

        Assert.Equal(["gzip"], gzip.Content.Headers.ContentEncoding);
        Assert.Equal(["Accept", "Accept-Encoding"], gzip.Headers.Vary);
        Assert.Equal(
            ("no-store", "nosniff"),
            (gzip.Headers.CacheControl!.ToString(), gzip.Headers.GetValues("X-Content-Type-Options").Single())
        );
        Assert.Equal(
            plain.Content.Headers.NonValidated["Content-Type"],
            gzip.Content.Headers.NonValidated["Content-Type"]
        );
        var expected = await plain.Content.ReadAsByteArrayAsync(Ct);
        var compressed = await gzip.Content.ReadAsByteArrayAsync(Ct);
        Assert.Equal(gzip.Content.Headers.ContentLength, compressed.Length);
        Assert.Equal(Encoding.UTF8.GetString(expected), Encoding.UTF8.GetString(Decompress(compressed)));
        Assert.InRange(compressed.Length, 1, expected.Length / 4);
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData(OpenMetrics, null)]
    [InlineData(null, "gzip")]
    public async Task HeadHasTheHeadersOfGetAndNoBody(string? accept, string? encoding)
    {
        using var get = await _server.SendAsync(HttpMethod.Get, Ct, accept, encoding);
        using var head = await _server.SendAsync(HttpMethod.Head, Ct, accept, encoding);

        Assert.Equal(HttpStatusCode.OK, head.StatusCode);
        Assert.Equal(Headers(get), Headers(head));
        Assert.Equal(get.Content.Headers.ContentLength, head.Content.Headers.ContentLength);
        Assert.Empty(await head.Content.ReadAsByteArrayAsync(Ct));

        static IEnumerable<string> Headers(HttpResponseMessage response) =>
            response
                .Headers.Concat(response.Content.Headers)
                .Where(h => h.Key != "Date")
                .Select(h => $"{h.Key}: {string.Join(", ", h.Value)}");
    }

    [Fact]
    public async Task ScrapeSeesNewlyPublishedDataWithAndWithoutGzip()
    {
        using var before = await _server.SendAsync(HttpMethod.Get, Ct, acceptEncoding: "gzip");
        _server.Publish();

        using var plain = await _server.SendAsync(HttpMethod.Get, Ct);
        using var gzip = await _server.SendAsync(HttpMethod.Get, Ct, acceptEncoding: "gzip");

        var read = ExpositionParser.Parse(
            Decompress(await gzip.Content.ReadAsByteArrayAsync(Ct)),
            MetricsFormat.Text004
        );
        Assert.Empty(read.All("clustermgr_up"));
        Assert.DoesNotContain("clustermgr_up", await plain.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ConcurrentScrapesShareOneRendering()
    {
        var rendered = 0;
        using var mayRender = new ManualResetEventSlim();
        var endpoint = new MetricsEndpoint(
            () =>
            {
                rendered++;
                mayRender.Wait(Ct);
                return [];
            },
            new ExporterMetrics(Samples.Telemetry(), _clock)
        );

        var scrapes = Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(_ => endpoint.InvokeAsync(new DefaultHttpContext { Request = { Method = "GET" } }))
        );
        mayRender.Set();
        await scrapes;

        Assert.Equal(1, rendered);
    }

    [Fact]
    public async Task UncompressedScrapeIsNotAffectedByTheSizeOrFormatOfEarlierScrapes()
    {
        var full = new ClusterStatus(Samples.Full());
        const int MembersUp = 2; // members with a clustermgr_up sample, whether 0 or 1
        foreach (var count in (int[])[1, 1, 0, 40, 2])
        {
            _server.Publish([.. Enumerable.Repeat(full, count)]);
            foreach (var accept in (string?[])[null, null, OpenMetrics, OpenMetrics, null])
            {
                using var response = await _server.SendAsync(HttpMethod.Get, Ct, accept);
                var text = await response.Content.ReadAsStringAsync(Ct);

                Assert.Equal(count * MembersUp, text.Split("\nclustermgr_up{").Length - 1);
                Assert.Equal(accept is not null, text.EndsWith("# EOF\n", StringComparison.Ordinal));
                Assert.Equal(response.Content.Headers.ContentLength, Encoding.UTF8.GetByteCount(text));
            }
        }
    }

    [Fact]
    public async Task ClientThatDisconnectsMidResponseDoesNotAffectLaterScrapes()
    {
        // Publish far more than the sockets can buffer, so that the server is still writing when the client
        // disconnects.
        _server.Publish([.. Enumerable.Repeat(new ClusterStatus(Samples.Full()), 800)]);
        using (var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp))
        {
            await socket.ConnectAsync(IPAddress.Loopback, _server.Http.BaseAddress!.Port, Ct);
            await socket.SendAsync("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n"u8.ToArray(), Ct);
            Assert.NotEqual(0, await socket.ReceiveAsync(new byte[100], Ct));
            socket.LingerState = new LingerOption(true, 0);
        }

        using var response = await _server.SendAsync(HttpMethod.Get, Ct);
        var body = await response.Content.ReadAsByteArrayAsync(Ct);
        Assert.Equal(response.Content.Headers.ContentLength, body.Length);
        Assert.True(body.Length > 10_000_000);
    }

    private static byte[] Decompress(byte[] compressed)
    {
        using var gzip = new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress);
        var plain = new MemoryStream();
        gzip.CopyTo(plain);
        return plain.ToArray();
    }
}
