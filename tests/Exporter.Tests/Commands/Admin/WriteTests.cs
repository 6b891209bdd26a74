using ClustermgrSimulator.Faults;
using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Sends writes over real sockets, and checks the outcome that each kind of response maps to.</summary>
public sealed class WriteTests
{
    private const string Secret = "s3cr3t-of-the-cluster";

    private static readonly WriteRequest SetRequest = WriteRequest.ConfigSet("balance", "false");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/config/set", """{"key":"balance","value":"false"}""", nameof(WriteOutcome.Accepted), "200")]
    [InlineData("/config/set", """{"key":"balance"}""", nameof(WriteOutcome.Refused), "HTTP 400: Illegal Arguments")]
    [InlineData(
        "/member/add",
        """{"peer_id":4,"host":"10.0.0.4:10110","member_type":2}""",
        nameof(WriteOutcome.Refused),
        "HTTP 400: Illegal Arguments"
    )]
    [InlineData(
        "/member/add",
        """{"peer_id":2,"host":"10.0.0.4:10110","member_type":2,"node_host":"10.0.0.4:9998"}""",
        nameof(WriteOutcome.Refused),
        "HTTP 910: duplicated member info"
    )]
    [InlineData("/member/remove", """{"peer_id":1}""", nameof(WriteOutcome.Refused), "HTTP 400: Request Not Allow")]
    [InlineData("/member/remove", """{"peer_id":9}""", nameof(WriteOutcome.Refused), "HTTP 400: Illegal Arguments")]
    [InlineData(
        "/leadership/transfer",
        """{"peer_id":9}""",
        nameof(WriteOutcome.Refused),
        "HTTP 400: Illegal Arguments"
    )]
    public async Task WriteReplyContainsTheStatusAndErrorFromTheServer(
        string path,
        string body,
        string outcome,
        string sentence
    )
    {
        await using var cluster = new WriteServerFixture();
        Assert.Equal(Reply(outcome, sentence), await cluster.SendAsync(1, new WriteRequest(path, body)));
        Assert.Equal(Reply(outcome, sentence), await cluster.SendAsync(2, new WriteRequest(path, body))); // forwarded
    }

    [Fact]
    public async Task WriteIsRefusedWhenTheServerReturns404()
    {
        await using var cluster = new WriteServerFixture();
        Assert.Equal(
            new WriteReply(WriteOutcome.Refused, "HTTP 404: 404 page not found"),
            await SendAsync(new Uri(cluster.Url(1), "/no/such/path"), SetRequest)
        );
    }

    [Fact]
    public async Task WriteIsRefusedWith907WhenThereIsNoLeader()
    {
        await using var cluster = new WriteServerFixture(
            new Timings { GiveUp = Delay.Exactly(0), ForwardTimeout = TimeSpan.FromSeconds(0.1) }
        );
        cluster.Simulated.Kill(1);
        cluster.Simulated.Kill(3);
        WriteReply answer;
        do
        {
            answer = await cluster.SendAsync(2, SetRequest);
        } while (answer.Outcome == WriteOutcome.Unknown); // until node 2 drops the dead leader
        Assert.Equal(new WriteReply(WriteOutcome.Refused, "907: the member knows no leader"), answer);
    }

    [Fact]
    public async Task WriteOutcomeIsUnknownWith906WhenThereIsNoQuorum()
    {
        await using var cluster = new WriteServerFixture();
        cluster.Simulated.Kill(2);
        cluster.Simulated.Kill(3);
        Assert.Equal(
            new WriteReply(
                WriteOutcome.Unknown,
                "HTTP 906: raft propose error; it reached no majority in time, and may take effect later"
            ),
            await cluster.SendAsync(1, SetRequest)
        );
    }

    [Theory]
    [InlineData("kill")] // 502 at once, with an empty body
    [InlineData("isolate")] // 502 after a timeout
    public async Task WriteOutcomeIsUnknownWhenForwardedToAnUnreachableLeader(string how)
    {
        await using var cluster = new WriteServerFixture();
        SimulatorCommands.Execute(cluster.Simulated, $"{how} 1");
        Assert.Equal(
            new WriteReply(WriteOutcome.Unknown, "HTTP 502, with an empty body"),
            await cluster.SendAsync(2, SetRequest)
        );
    }

    [Theory]
    [InlineData(
        908,
        """{"error":"raft read index error"}""",
        nameof(WriteOutcome.Refused),
        "908: a linearizable read reached no quorum"
    )]
    [InlineData(
        200,
        """{"Status":907,"Code":"","Err":{}}""",
        nameof(WriteOutcome.Refused),
        "907: the member knows no leader"
    )]
    [InlineData(200, "", nameof(WriteOutcome.Accepted), "200")]
    [InlineData(302, "", nameof(WriteOutcome.Refused), "HTTP 302, with an empty body")]
    [InlineData(500, "boom", nameof(WriteOutcome.Unknown), "HTTP 500: boom")]
    [InlineData(
        503,
        "<html>",
        nameof(WriteOutcome.Unknown),
        "HTTP 503, an HTML page: a proxy responded instead of the member; check its backend, or give the "
            + "member's own URL"
    )]
    [InlineData(400, "echoed s3cr3t-of-the-cluster", nameof(WriteOutcome.Refused), "HTTP 400: echoed (secret)")]
    public async Task UnusualResponsesMapToTheCorrectWriteOutcome(
        int status,
        string body,
        string outcome,
        string sentence
    )
    {
        using var server = WireMockServer.Start();
        server
            .Given(
                Request.Create().UsingPost().WithPath("/config/set").WithBody("""{"key":"balance","value":"false"}""")
            )
            .RespondWith(Response.Create().WithStatusCode(status).WithBody(body));
        Assert.Equal(Reply(outcome, sentence), await SendAsync(new Uri(server.Url!), SetRequest, Secret));
        Assert.Single(server.LogEntries);
    }

    [Theory]
    [InlineData(Secret, nameof(WriteOutcome.Accepted), "200")]
    [InlineData(
        "another",
        nameof(WriteOutcome.Refused),
        "HTTP 403: the member rejects the token; the secret does not match its auth section"
    )]
    [InlineData(
        null,
        nameof(WriteOutcome.Refused),
        "HTTP 403: the member requires a token; configure the secret of its auth section"
    )]
    public async Task WriteIsAcceptedOnlyWithTheCorrectSecret(string? secret, string outcome, string sentence)
    {
        await using var cluster = new WriteServerFixture(secret: Secret);
        Assert.Equal(Reply(outcome, sentence), await cluster.SendAsync(1, SetRequest, secret));
    }

    [Theory]
    [InlineData(WriteFault.CutBefore)]
    [InlineData(WriteFault.CutAfter)]
    public async Task WriteOutcomeIsUnknownAndNotRetriedAfterAConnectionReset(WriteFault fault)
    {
        await using var cluster = new WriteServerFixture();
        cluster.Simulated.SetFaults(1, new MemberFaults { Writes = fault });
        Assert.Equal(WriteOutcome.Unknown, (await cluster.SendAsync(1, SetRequest)).Outcome);
        Assert.Equal(1, cluster.Simulated.WritesReceived);
    }

    /// <summary>The HTTP handler retries a request by itself when a pooled connection turns out to be closed.</summary>
    [Fact]
    public async Task TransportDoesNotResendAWriteWhenAPooledConnectionCloses()
    {
        var bodies = 0;
        await using var server = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            await connection.SendAsync("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"u8.ToArray());
            if (await connection.RequestAsync() is not null)
            {
                Interlocked.Increment(ref bodies); // close the connection without responding
            }
        });
        using var http = ClustermgrTransport.Create(null, new NameResolver());
        var admin = new ClustermgrAdmin(http, Options(server.Url), TimeProvider.System);
        Assert.Equal(WriteOutcome.Accepted, (await admin.SendAsync(SetRequest, Ct)).Outcome);
        Assert.Equal(WriteOutcome.Unknown, (await admin.SendAsync(SetRequest, Ct)).Outcome);
        Assert.Equal((1, 1), (bodies, server.Connections));
    }

    [Fact]
    public async Task WriteIsReportedAsNotSentWhenTheConnectionIsRefused()
    {
        using var closed = new TcpListener(IPAddress.Loopback, 0);
        closed.Start();
        var port = ((IPEndPoint)closed.LocalEndpoint).Port;
        closed.Stop();
        Assert.Equal(
            new WriteReply(WriteOutcome.NotSent, "connection refused"),
            await SendAsync(new Uri($"http://127.0.0.1:{port}"), SetRequest)
        );
    }

    [Fact]
    public async Task PlainWriteToATlsPortIsUnknownAndAFailedHandshakeIsNotSent()
    {
        await using var server = RawServer.Once("\u0015\u0003\u0001\u0000\u0002\u0002\u0016");
        // The request was sent before the TLS alert arrived, so the outcome is unknown.
        Assert.Equal(WriteOutcome.Unknown, (await SendAsync(server.Url, SetRequest)).Outcome);
        await using var plain = new RawServer(connection => connection.SendAsync("not TLS at all"));
        Assert.Equal(
            WriteOutcome.NotSent,
            (await SendAsync(new Uri($"https://127.0.0.1:{plain.Port}"), SetRequest)).Outcome
        );
    }

    [Fact]
    public async Task WriteOutcomeIsUnknownWhenTheMemberTimesOut()
    {
        await using var cluster = new WriteServerFixture();
        cluster.Simulated.Hang(1);
        Assert.Equal(
            new WriteReply(WriteOutcome.Unknown, "no answer within 0.5 s"),
            await cluster.SendAsync(1, SetRequest, timeout: TimeSpan.FromSeconds(0.5))
        );
    }

    [Fact]
    public async Task WriteOutcomeIsUnknownWhenCancelledAfterSending()
    {
        await using var cluster = new WriteServerFixture();
        cluster.Simulated.Hang(1);
        using var stop = new CancellationTokenSource();
        using var http = ClustermgrTransport.Create(null, new NameResolver());
        var sending = new ClustermgrAdmin(http, Options(cluster.Url(1)), TimeProvider.System).SendAsync(
            SetRequest,
            stop.Token
        );
        await Wait.UntilAsync(() => cluster.Simulated.WritesReceived > 0);
        await stop.CancelAsync();
        Assert.Equal(new WriteReply(WriteOutcome.Unknown, "interrupted while waiting for the response"), await sending);
    }

    /// <summary>The transport never gets a connection, and ignores cancellation.</summary>
    [Fact]
    public async Task WriteThatTimesOutBeforeConnectingCannotBeSentLater()
    {
        var clock = new FakeTimeProvider();
        using var transport = new HangingHandler(readsContent: false);
        var sending = new ClustermgrAdmin(transport, Options(new Uri("http://a:1")), clock).SendAsync(SetRequest, Ct);
        clock.Advance(TimeSpan.FromSeconds(60));
        Assert.Equal(
            new WriteReply(WriteOutcome.NotSent, "no answer within 60 s"),
            await sending.WaitAsync(TimeSpan.FromSeconds(30), Ct)
        );
        // If the transport gets a connection after the deadline, it must not be able to send the body.
        await Assert.ThrowsAnyAsync<Exception>(() => transport.Content!.CopyToAsync(Stream.Null, Ct));
    }

    [Fact]
    public async Task WriteOutcomeIsUnknownWhenTheTransportStallsAfterSending()
    {
        var clock = new FakeTimeProvider();
        using var transport = new HangingHandler(readsContent: true);
        var sending = new ClustermgrAdmin(transport, Options(new Uri("http://a:1")), clock).SendAsync(SetRequest, Ct);
        clock.Advance(TimeSpan.FromSeconds(60) - TimeSpan.FromTicks(1));
        Assert.False(sending.IsCompleted);
        clock.Advance(TimeSpan.FromTicks(1));
        Assert.Equal(
            new WriteReply(WriteOutcome.Unknown, "no answer within 60 s"),
            await sending.WaitAsync(TimeSpan.FromSeconds(30), Ct)
        );
    }

    /// <summary>The status code decides the outcome, even if the response body stalls.</summary>
    [Theory]
    [InlineData(200, nameof(WriteOutcome.Accepted), "200")]
    [InlineData(400, nameof(WriteOutcome.Refused), "HTTP 400: {\"err")]
    [InlineData(500, nameof(WriteOutcome.Unknown), "HTTP 500: {\"err")]
    public async Task StatusCodeDecidesTheOutcomeWhenTheResponseBodyStalls(int status, string outcome, string sentence)
    {
        var clock = new FakeTimeProvider();
        using var body = new StalledStream("{\"err"u8.ToArray(), observesCancellation: false);
        using var transport = new StreamHandler(status, body);
        var sending = new ClustermgrAdmin(transport, Options(new Uri("http://a:1")), clock).SendAsync(SetRequest, Ct);
        await body.Stalled.Task.WaitAsync(TimeSpan.FromSeconds(30), Ct);
        clock.Advance(TimeSpan.FromSeconds(60));
        Assert.Equal(Reply(outcome, sentence), await sending.WaitAsync(TimeSpan.FromSeconds(30), Ct));
    }

    [Fact]
    public void WriteTimeoutExceedsTheForwardingTimeoutOfClustermgr() =>
        Assert.True(ClustermgrAdmin.AnswerTimeout > TimeSpan.FromSeconds(30));

    private static WriteReply Reply(string outcome, string sentence) =>
        new(Enum.Parse<WriteOutcome>(outcome), sentence);

    private static async Task<WriteReply> SendAsync(
        Uri url,
        WriteRequest write,
        string? secret = null,
        TimeSpan? timeout = null
    )
    {
        using var http = ClustermgrTransport.Create(null, new NameResolver());
        return await new ClustermgrAdmin(http, Options(url, secret, timeout), TimeProvider.System).SendAsync(write, Ct);
    }

    private static ClientOptions Options(Uri url, string? secret = null, TimeSpan? timeout = null) =>
        new(url, secret, timeout ?? TimeSpan.FromSeconds(60), 1 << 20);

    /// <summary>Serves three simulated members, with node 1 as leader. By default, reads and forwarded requests time
    /// out after 0.3 s instead of 10 s and 30 s.</summary>
    private sealed class WriteServerFixture : IAsyncDisposable
    {
        private readonly SimulatorServer _server;

        public WriteServerFixture(Timings? timings = null, string? secret = null)
        {
            Simulated = new SimulatedCluster(
                new SimulatorOptions
                {
                    FirstLeader = 1,
                    Secret = secret,
                    Timings = (timings ?? new Timings { ForwardTimeout = TimeSpan.FromSeconds(0.3) }) with
                    {
                        ReadTimeout = TimeSpan.FromSeconds(0.3),
                    },
                },
                TimeProvider.System
            );
            _server = SimulatorServer.Start([Simulated], IPAddress.Loopback, TimeProvider.System);
        }

        public SimulatedCluster Simulated { get; }

        public Uri Url(ulong member) => _server.GetUrls(Simulated)[member];

        public Task<WriteReply> SendAsync(
            ulong member,
            WriteRequest write,
            string? secret = null,
            TimeSpan? timeout = null
        ) => WriteTests.SendAsync(Url(member), write, secret, timeout);

        public async ValueTask DisposeAsync()
        {
            await _server.DisposeAsync();
            Simulated.Dispose();
        }
    }

    /// <summary>Simulates Ctrl-C while a command waits for its write to take effect.</summary>
    [Fact]
    public async Task CancelledChangeWatcherReturnsTheLastObservation()
    {
        using var stop = new CancellationTokenSource();
        // Delay the cancellation of linked tokens until the watcher has had a chance to resume.
        using var resumed = new ManualResetEventSlim();
        var last = await Task.Run(() =>
        {
            var watched = ChangeWatcher.WaitForChangeAsync(
                _ =>
                {
                    stop.Token.Register(() => resumed.Wait(TimeSpan.FromSeconds(0.2)));
                    return Task.FromResult(new Observation(false, "as before"));
                },
                TimeSpan.FromHours(1),
                new ManualClock(),
                stop.Token
            );
            watched.ContinueWith(_ => resumed.Set(), TaskScheduler.Default);
            stop.Cancel();
            return watched;
        });

        Assert.Equal("as before", last.Sentence);
    }

    /// <summary>A single check may query several hung members in turn, and so take longer than the whole
    /// wait.</summary>
    [Fact]
    public async Task ChangeWatcherTimeoutInterruptsASlowCheck()
    {
        var clock = new ManualClock();
        var watched = ChangeWatcher.WaitForChangeAsync(
            async stop =>
            {
                await Task.Delay(TimeSpan.FromSeconds(21), clock, stop);
                return new Observation(true, "too late");
            },
            TimeSpan.FromSeconds(2),
            clock,
            TestContext.Current.CancellationToken
        );

        clock.Advance(TimeSpan.FromSeconds(2));

        Assert.Equal(
            new Observation(false, "no member has answered"),
            await watched.WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken)
        );
    }
}
