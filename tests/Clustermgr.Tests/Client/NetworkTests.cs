using System.Net.NetworkInformation;

namespace Clustermgr.Tests.Client;

/// <summary>Network faults and the resulting outcomes.</summary>
public sealed class NetworkTests : ClientTestBase
{
    [Fact]
    public async Task ClosedPortHasTheOutcomeRefused()
    {
        using var held = new Socket(SocketType.Stream, ProtocolType.Tcp);
        held.Bind(new IPEndPoint(IPAddress.Loopback, 0)); // bound but not listening: no other process can take the port
        var url = new Uri($"http://127.0.0.1:{((IPEndPoint)held.LocalEndPoint!).Port}");
        Is(Outcome.Refused, "connection refused", await Bounded(Client(url).GetStatAsync(Ct)));
    }

    [Fact]
    public async Task ServerThatAcceptsButNeverRespondsIsReportedAsHung()
    {
        var asked = new TaskCompletionSource();
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            asked.SetResult();
            await connection.RequestAsync(); // waits until the client disconnects
        });
        var pending = Client(server.Url).GetStatAsync(Ct);
        await Bounded(asked.Task);
        Clock.Advance(TimeSpan.FromSeconds(3));
        Assert.Equal((Outcome.Timeout, Unresponsiveness.Hangs), ToSilence(await Bounded(pending)));
    }

    /// <summary>Simulates an unreachable host: the kernel drops SYN packets for a port whose accept queue is
    /// full.</summary>
    [Fact]
    public async Task ConnectTimeoutIsReportedAsUnreachable()
    {
        using var port = new Socket(SocketType.Stream, ProtocolType.Tcp);
        port.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        port.Listen(0);
        using var queued = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await queued.ConnectAsync(port.LocalEndPoint!, Ct);
        var number = ((IPEndPoint)port.LocalEndPoint!).Port;

        var pending = Client(new Uri($"http://127.0.0.1:{number}")).GetStatAsync(Ct);
        while (
            !IPGlobalProperties
                .GetIPGlobalProperties()
                .GetActiveTcpConnections()
                .Any(connection => connection.State == TcpState.SynSent && connection.RemoteEndPoint.Port == number)
        )
        {
            await Task.Delay(10, Ct);
        }
        Clock.Advance(TimeSpan.FromSeconds(3));
        Assert.Equal((Outcome.Timeout, Unresponsiveness.Unreachable), ToSilence(await Bounded(pending)));
    }

    private static (Outcome, Unresponsiveness?) ToSilence(Answer<StatReading> answer) =>
        (answer.Outcome, answer.Unresponsiveness);

    [Theory]
    [InlineData("")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-")]
    public async Task ConnectionClosedBeforeTheHeadersHasTheOutcomeRefused(string response) =>
        Is(
            Outcome.Refused,
            "connection closed before an answer; perhaps the port speaks TLS: write https://",
            await StatOfAsync(response)
        );

    [Fact]
    public async Task ConnectionResetBeforeTheResponseHasTheOutcomeRefused()
    {
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            connection.Reset();
        });
        Is(Outcome.Refused, "connection reset before an answer", await Bounded(Client(server.Url).GetStatAsync(Ct)));
    }

    /// <summary>A reused connection fails after the member has restarted, or after a firewall has dropped the
    /// connection.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RequestIsRetriedOnANewConnectionWhenAReusedConnectionFails(bool reset)
    {
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            await connection.SendAsync(RawServer.Response(200, SmallStat));
            await connection.RequestAsync();
            if (reset)
            {
                connection.Reset();
            }
        });
        using var http = MemberTransport.Create(null, new NameResolver());
        var client = Client(server.Url, http: http);
        for (var i = 1; i <= 4; i++)
        {
            Assert.Equal(Outcome.Ok, (await Bounded(client.GetStatAsync(Ct))).Outcome);
            Assert.Equal(i, server.Connections);
        }
    }

    [Fact]
    public async Task RequestIsSentThroughTheConfiguredHttpProxy()
    {
        var asked = "";
        await using var proxy = new RawServer(async connection =>
        {
            asked = await connection.RequestAsync() ?? "";
            await connection.SendAsync(RawServer.Response(200, SmallStat));
        });
        using var http = MemberTransport.Create(null, new NameResolver(), new(proxy.Url));
        var client = Client(new Uri("http://member.example:9998"), http: http);
        Assert.Equal(Outcome.Ok, (await Bounded(client.GetStatAsync(Ct))).Outcome);
        Assert.StartsWith("GET http://member.example:9998/stat HTTP/1.1\r\n", asked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http", "right", "")]
    [InlineData("http", "wrong", "HTTP 407: the proxy requires credentials, or rejects them; check proxy_auth")]
    [InlineData("http", null, "HTTP 407: the proxy requires credentials, or rejects them; check proxy_auth")]
    [InlineData("https", "wrong", "HTTP 407: the proxy requires credentials, or rejects them; check proxy_auth")]
    public async Task ProxyCredentialsAreSentAndA407IsAttributedToTheProxy(
        string scheme,
        string? password,
        string detail
    )
    {
        var right = $"Proxy-Authorization: Basic {Convert.ToBase64String("me:right"u8)}\r\n";
        await using var proxy = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } asked)
            {
                await connection.SendAsync(
                    asked.Contains(right, StringComparison.Ordinal)
                        ? RawServer.Response(200, SmallStat)
                        : RawServer.Response(407, "<html>", "Proxy-Authenticate: Basic realm=\"x\"\r\n")
                );
            }
        });
        using var http = MemberTransport.Create(
            null,
            new NameResolver(),
            new(proxy.Url, password is null ? null : new("me", new(password)))
        );

        var answer = await Bounded(Client(new Uri($"{scheme}://member.example:9998"), http: http).GetStatAsync(Ct));

        Assert.Equal(detail, answer.Detail);
    }

    [Fact]
    public async Task RequestIsNotRetriedWhenANewConnectionFails()
    {
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            connection.Reset();
        });
        using var http = MemberTransport.Create(null, new NameResolver());
        Is(
            Outcome.Refused,
            "connection reset before an answer",
            await Bounded(Client(server.Url, http: http).GetStatAsync(Ct))
        );
        Assert.Equal(1, server.Connections);
    }

    [Theory]
    [InlineData("220 smtp.example ESMTP\r\n")]
    [InlineData("HTTP/1.1 two hundred\r\n\r\n")]
    [InlineData("\0\u0001\u0002\u00ff\r\n\r\n")]
    public async Task NonHttpResponseIsInvalid(string response)
    {
        var answer = await StatOfAsync(response);
        Assert.Equal(Outcome.Invalid, answer.Outcome);
        Assert.StartsWith("not an HTTP answer: ", answer.Detail, StringComparison.Ordinal);
        Assert.DoesNotContain(answer.Detail, char.IsControl);
    }

    [Theory]
    [InlineData("Content-Length: 100\r\n\r\n{\"raft_status\":", "cut short after 15 bytes: ")]
    [InlineData("Content-Length: 100\r\n\r\n", "cut short after 0 bytes: ")]
    [InlineData("Transfer-Encoding: chunked\r\n\r\nf\r\n{\"raft_status\":\r\n", "cut short after 15 bytes: ")]
    [InlineData("Transfer-Encoding: chunked\r\n\r\nf\r\n{\"raft_status\":\r\nmud\r\n", "cut short after ")]
    public async Task ABodyThatEndsTooEarlyIsInvalid(string response, string detail)
    {
        var answer = await StatOfAsync("HTTP/1.1 200 OK\r\n" + response);
        Assert.Equal(Outcome.Invalid, answer.Outcome);
        Assert.StartsWith(detail, answer.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ABodyThatIsResetIsInvalid()
    {
        var got = new TaskCompletionSource();
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            await connection.SendAsync("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{\"raft_status\":");
            await got.Task; // otherwise the reset could arrive before the data
            connection.Reset();
        });
        using var http = new SeenHandler(got);
        var answer = await Bounded(Client(server.Url, http: http).GetStatAsync(Ct));
        Assert.Equal(Outcome.Invalid, answer.Outcome);
        Assert.StartsWith("cut short after ", answer.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ErrorStatusIsKeptWhenItsBodyIsTruncated()
    {
        var cut = "Content-Length: 100\r\n\r\n{\"err";
        Assert.Equal(Outcome.ReadIndex, (await StatOfAsync("HTTP/1.1 908 X\r\n" + cut)).Outcome);
        Is(Outcome.HttpError, "HTTP 500: {\"err", await StatOfAsync("HTTP/1.1 500 X\r\n" + cut));
    }

    [Fact]
    public async Task PollsShareOneConnection()
    {
        await using var server = RawServer.Always(RawServer.Response(200, SmallStat));
        var client = Client(server.Url);
        for (var i = 0; i < 20; i++)
        {
            Assert.Equal(Outcome.Ok, (await Bounded(client.GetStatAsync(Ct))).Outcome);
        }
        Assert.Equal(1, server.Connections);
    }

    [Fact]
    public async Task ConnectionIsReusedAfterAnErrorResponse()
    {
        await using var server = RawServer.Always(RawServer.Response(908, """{"error":"raft read index error"}"""));
        var client = Client(server.Url);
        for (var i = 0; i < 5; i++)
        {
            Assert.Equal(Outcome.ReadIndex, (await Bounded(client.GetStatAsync(Ct))).Outcome);
        }
        Assert.Equal(1, server.Connections);
    }

    [Fact]
    public async Task AConnectionThatClosedBetweenPollsIsReplaced()
    {
        await using var server = RawServer.Once(RawServer.Response(200, SmallStat));
        var client = Client(server.Url);
        for (var i = 0; i < 5; i++)
        {
            Assert.Equal(Outcome.Ok, (await Bounded(client.GetStatAsync(Ct))).Outcome);
        }
        Assert.Equal(5, server.Connections);
    }

    [Fact]
    public async Task ARequestThatHangsDoesNotHoldBackAnother()
    {
        await using var server = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } head)
            {
                if (head.StartsWith("GET /config", StringComparison.Ordinal))
                {
                    await connection.HangAsync();
                }
                await connection.SendAsync(RawServer.Response(200, SmallStat));
            }
        });
        var client = Client(server.Url);
        var hanging = client.GetSwitchAsync("disk_repair", Ct);
        Assert.Equal(Outcome.Ok, (await Bounded(client.GetStatAsync(Ct))).Outcome);
        Assert.False(hanging.IsCompleted);
        Clock.Advance(TimeSpan.FromSeconds(3));
        Is(Outcome.Timeout, "no answer within 3 s", await Bounded(hanging));
    }

    [Fact]
    public async Task UnresolvableHostNameHasTheOutcomeDns()
    {
        // First with a simulated error, then with the real resolver: .invalid never resolves.
        using var http = new ThrowingHandler(
            new HttpRequestException(HttpRequestError.NameResolutionError, "Name or service not known")
        );
        var url = new Uri("http://clustermgr.invalid:9998");
        Is(
            Outcome.Dns,
            "the host name does not resolve; check the URL and DNS",
            await Bounded(Client(url, http: http).GetStatAsync(Ct))
        );
        Is(
            Outcome.Dns,
            "the host name does not resolve; check the URL and DNS",
            await Bounded(Client(url).GetStatAsync(Ct))
        );
    }

    [Fact]
    public async Task UnreachableHostIsReportedAsRefusedWithTheSocketError()
    {
        using var http = new ThrowingHandler(
            new HttpRequestException(
                HttpRequestError.ConnectionError,
                "x",
                new SocketException((int)SocketError.HostUnreachable)
            )
        );
        var answer = await Bounded(Client(new Uri("http://10.0.0.1:9998"), http: http).GetStatAsync(Ct));
        Assert.Equal(Outcome.Refused, answer.Outcome);
        Assert.StartsWith("no connection: ", answer.Detail, StringComparison.Ordinal);
    }

    /// <summary>Signals when the response headers have arrived.</summary>
    private sealed class SeenHandler(TaskCompletionSource seen)
        : DelegatingHandler(
            global::Clustermgr.Client.ClustermgrTransport.Create(null, new global::Clustermgr.Client.NameResolver())
        )
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var response = await base.SendAsync(request, ct);
            seen.SetResult();
            return response;
        }
    }
}
