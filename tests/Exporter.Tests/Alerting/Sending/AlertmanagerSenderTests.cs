using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Alerting.Sending;

/// <summary>Sends alerts to servers that drop connections, stall or change their address, on a clock that the test
/// advances.</summary>
public sealed class AlertmanagerSenderTests
{
    private readonly FakeTimeProvider _time = new(AlertHarness.Start);
    private readonly RecordedLog _log = new();
    private readonly AlertingTelemetry _telemetry = new();
    private readonly ConcurrentQueue<string> _bodies = new();
    private double _now;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task FailureAtANewAddressIsCountedAndLoggedAfterTheOldAddressLeftDns()
    {
        await using var old = Server(() => RawServer.Response(200, ""));
        var moved = new IPEndPoint(IPAddress.Parse("127.0.0.2"), old.Port);
        await using var failing = Server(() => RawServer.Response(500, ""), new(), moved);
        IPAddress[] addresses = [IPAddress.Loopback];
        await using var sender = CreateSender(old.Port, () => addresses);
        await EvaluateUntilAsync(sender, () => Counts.ContainsKey("ok") && sender.Idle.IsCompleted, Message("a"));

        addresses = [moved.Address];
        await EvaluateUntilAsync(sender, () => Counts.ContainsKey("http_error"), Message("a"), Message("b"));

        Assert.Contains(_log.Lines, line => line.Contains("alerts do not reach", StringComparison.Ordinal));
    }

    [Fact]
    public async Task AnAlertFromBeforeARestartIsResolved()
    {
        await using var server = Server(() => RawServer.Response(200, ""));
        await using var sender = CreateSender(server.Url);
        sender.Restore([Message("old")]);

        await EvaluateUntilAsync(sender, () => Counts.ContainsKey("ok") && sender.Idle.IsCompleted, Message("new"));

        var alerts = _bodies.SelectMany(body => JsonNode.Parse(body)!.AsArray());
        var old = alerts.First(alert => (string?)alert!["labels"]!["alertname"] == "old")!;
        Assert.Equal("2026-11-30T00:00:00.000Z", (string?)old["endsAt"]);
    }

    [Fact]
    public async Task AlertsAreSentInBatchesOf64InThePrometheusFormat()
    {
        await using var server = Server(() => RawServer.Response(200, ""));
        await using var sender = CreateSender(server.Url);
        Evaluate(sender, [.. Enumerable.Range(0, 130).Select(i => Message($"{i}"))]);
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("ok") == 130);
        Assert.Equal([64, 64, 2], _bodies.Select(body => JsonNode.Parse(body)!.AsArray().Count));
        var first = JsonNode.Parse(_bodies.First())![0]!;
        Assert.Equal("0", first["labels"]!["alertname"]!.GetValue<string>());
        Assert.Equal("a \"text\"\n", first["annotations"]!["summary"]!.GetValue<string>());
        Assert.Equal("2026-11-30T00:00:00.000Z", first["startsAt"]!.GetValue<string>());
        Assert.Equal("2026-11-30T00:04:00.000Z", first["endsAt"]!.GetValue<string>());
        Assert.Equal("http://exporter/?cluster=a", first["generatorURL"]!.GetValue<string>());
        Assert.Equal(0, Counts["waiting"]);
    }

    /// <summary>The first alert must be right too: an expired one would resolve that of another sender.</summary>
    [Theory]
    [InlineData("Mon, 30 Nov 2026 00:05:00", "none none", "00:00:00 00:00:00")]
    [InlineData("Mon, 30 Nov 2026 00:02:00", "00:02:00 00:06:00", "00:00:00 00:00:00")]
    [InlineData("Mon, 30 Nov 2026 00:00:50", "00:00:50 00:04:50", "00:00:00 00:00:00")]
    [InlineData("Mon, 30 Nov 2026 00:00:00", "00:00:00 00:04:00", "00:00:00 00:00:00")]
    [InlineData("Sun, 29 Nov 2026 23:59:10", "23:59:10 00:04:00", "23:59:10 23:59:10")]
    [InlineData("Sun, 29 Nov 2026 16:00:00", "none none", "16:00:00 16:00:00")]
    public async Task AnAlertFiresAndResolvesByBothClocks(string nowThere, string firing, string resolved)
    {
        await using var server = Server(() => RawServer.Response(200, "", $"Date: {nowThere} GMT\r\n"));
        await using var sender = CreateSender(server.Url);

        await EvaluateUntilAsync(sender, () => !_bodies.IsEmpty && sender.Idle.IsCompleted, Message("a"));
        _now += 10;
        await EvaluateUntilAsync(sender, () => _bodies.Count == 2);

        Assert.Equal(
            [firing, resolved],
            _bodies
                .Select(body => JsonNode.Parse(body)![0]!)
                .Select(alert => $"{Time(alert["startsAt"])} {Time(alert["endsAt"])}")
        );

        static string Time(JsonNode? node) => ((string?)node)?[11..19] ?? "none";
    }

    /// <summary>A central exporter with a storage directory promises that its pages outlive an hour of downtime.
    /// </summary>
    [Theory]
    [InlineData(2, "01:02:00"), InlineData(-2, "01:00:00"), InlineData(-59, "01:00:00")]
    [InlineData(61, null), InlineData(-480, null)]
    public async Task AnAlertKeepsItsTimesUnlessTheClocksDifferByMoreThanItsLifetime(int minutesAhead, string? ends)
    {
        var now = AlertHarness.Start;
        var alert = Message("a") with { EndsAt = now + AlertDispatcher.ExpiryOverRestarts };

        using var content = AlertMessage.CreateContent([alert.ToClock(now.AddMinutes(minutesAhead), now)]);

        var sent = JsonNode.Parse(await content.ReadAsStringAsync(TestContext.Current.CancellationToken))![0]!;
        Assert.Equal(ends, ((string?)sent["endsAt"])?[11..19]);
    }

    [Theory]
    [InlineData(2), InlineData(3)]
    public async Task EachBackendOfARoundRobinAddressLearnsThatAnAlertHasResolved(int backends)
    {
        var requests = 0;
        var lastBodies = new string[backends];
        await using var server = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } head)
            {
                var (backend, body) = (requests++ % backends, await connection.BodyAsync(head));
                lastBodies[backend] = body == "[]" ? lastBodies[backend] : body;
                await connection.SendAsync(RawServer.Response(200, ""));
            }
        });
        await using var sender = CreateSender(server.Url);

        for (var round = 0; round < 40; round++)
        {
            Evaluate(sender, round < 19 ? [Message("a")] : []);
            await sender.WaitUntilIdleAsync(TestContext.Current.CancellationToken);
        }

        Assert.All(lastBodies, body =>
            Assert.Contains("\"endsAt\":\"2026-11-30T00:00:00", body, StringComparison.Ordinal)
        );
    }

    /// <summary>The 307 case is a redirect with an invalid Location header, as seen from a real proxy.</summary>
    [Theory]
    [InlineData(500, "http_error", "")]
    [InlineData(401, "auth", "")]
    [InlineData(404, "http_error", "")]
    [InlineData(412, "http_error", "")]
    [InlineData(429, "http_error", "")]
    [InlineData(307, "http_error", "Location: //:9093/api/v2/alerts\r\n")]
    public async Task AlertsAreResentAfterARetriableErrorUntilAccepted(int status, string outcome, string header)
    {
        var failing = true;
        await using var server = Server(() => RawServer.Response(failing ? status : 200, "", header));
        await using var sender = CreateSender(server.Url);
        Evaluate(sender, Message("a"));
        await Wait.UntilAsync(() => !_log.Lines.IsEmpty);
        await Wait.UntilAsync(() => Counts.ContainsKey(outcome));
        var warning = Assert.Single(_log.Lines);
        Assert.StartsWith(
            $"Warning: alerts do not reach {sender.Name}: HTTP {status}",
            warning,
            StringComparison.Ordinal
        );
        Assert.EndsWith("; retrying until delivery succeeds", warning, StringComparison.Ordinal);
        failing = false;
        await EvaluateUntilAsync(sender, () => Counts.GetValueOrDefault("ok") == 1, Message("a", "newer"));
        Assert.Contains("newer", _bodies.Last(), StringComparison.Ordinal);
        Assert.Equal($"Information: alerts reach {sender.Name} again", _log.Lines.Last());
    }

    /// <summary>If the exporter restarts with different labels before the response arrives, it must still resolve the
    /// alert.</summary>
    [Fact]
    public async Task AlertInFlightCountsAsDelivered()
    {
        await using var server = Server(() => null);
        await using var sender = CreateSender(server.Url);

        Evaluate(sender, Message("a"));

        Assert.Equal([Message("a").Key], sender.Delivered.Select(alert => alert.Key));
    }

    [Fact]
    public async Task AlertRejectedWithHttp400IsDroppedAndDoesNotBlockOthers()
    {
        var bad = true;
        await using var server = Server(() => RawServer.Response(bad ? 400 : 200, ""));
        await using var sender = CreateSender(server.Url);
        Evaluate(sender, Message("bad"));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("dropped") == 1);
        Assert.Equal(
            $"Warning: alerts do not reach {sender.Name}: HTTP 400; valid alerts may have been accepted; firing alerts are resent in a minute",
            Assert.Single(_log.Lines)
        );
        bad = false;
        await EvaluateUntilAsync(sender, () => Counts.GetValueOrDefault("ok") == 1, Message("bad"), Message("good"));
        Assert.DoesNotContain("\"bad\"", _bodies.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task RecoveredAlertmanagerReceivesOnlyCurrentAlerts()
    {
        var down = true;
        await using var server = Server(() => down ? null : RawServer.Response(200, ""));
        await using var sender = CreateSender(server.Url);
        Evaluate(sender, Message("over"));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("refused") >= 1);
        Evaluate(sender, Message("fires", "old"));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("refused") >= 2);
        down = false;
        await EvaluateUntilAsync(sender, () => Counts.GetValueOrDefault("ok") >= 1, Message("fires", "new"));
        Assert.DoesNotContain("over", _bodies.Last(), StringComparison.Ordinal);
        Assert.Contains("new", _bodies.Last(), StringComparison.Ordinal);
    }

    /// <summary>A new page must not wait for another evaluation, and a failing Alertmanager must not be
    /// flooded.</summary>
    [Theory]
    [InlineData(200, "ok"), InlineData(500, "http_error")]
    public async Task EvaluationDuringAFailingRequestIsSentOnceWhenThatRequestEnds(int status, string outcome)
    {
        var hangUp = new TaskCompletionSource();
        await using var server = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } head)
            {
                await connection.BodyAsync(head);
                if (!hangUp.Task.IsCompleted)
                {
                    _bodies.Enqueue("unanswered");
                    await hangUp.Task.WaitAsync(Ct);
                    return;
                }
                await connection.SendAsync(RawServer.Response(status, ""));
            }
        });
        var lookups = 0;
        await using var sender = CreateSender(server.Port, () =>
            // A successful lookup would start the request too.
            lookups++ == 0
                ? [IPAddress.Loopback]
                : throw new SocketException((int)SocketError.HostNotFound));
        Evaluate(sender);
        await Wait.UntilAsync(() => !_bodies.IsEmpty);

        Evaluate(sender, Message("a"));
        hangUp.SetResult();
        await sender.WaitUntilIdleAsync(Ct);

        Assert.Equal((2, 1), (server.Connections, Counts.GetValueOrDefault(outcome)));
    }

    [Fact]
    public async Task HungAlertmanagerDoesNotDelayAnotherAlertmanager()
    {
        await using var hung = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            await connection.HangAsync();
        });
        await using var healthy = Server(() => RawServer.Response(200, ""));
        await using var first = CreateSender(hung.Url);
        await using var second = CreateSender(healthy.Url);
        Evaluate(first, Message("a"));
        Evaluate(second, Message("a"));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("ok") == 1 && hung.Connections == 1);
        Evaluate(first, Message("a")); // one request at a time
        _time.Advance(TimeSpan.FromSeconds(10));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("timeout") == 1);
        Assert.InRange(hung.Connections, 1, 2); // the retry may have connected already
        Assert.Contains(_log.Lines, line => line.Contains("no answer within 10 s", StringComparison.Ordinal));
    }

    /// <summary>A Kubernetes headless service has one address per Alertmanager. An instance that misses the repeated
    /// alerts would send a false "resolved" notification.</summary>
    [Fact]
    public async Task AlertsGoToEveryResolvedAddressEvenWhenOneIsHung()
    {
        await using var first = Server(() => RawServer.Response(202, ""));
        var second = IPAddress.Parse("127.0.0.2");
        await using var hung = new RawServer(
            async connection =>
            {
                await connection.RequestAsync();
                await connection.HangAsync();
            },
            at: new IPEndPoint(second, first.Port)
        );
        await using var sender = CreateSender(first.Port, () => [second, IPAddress.Loopback]);
        Evaluate(sender, Message("a"));
        await Wait.UntilAsync(() => hung.Connections == 1 && Counts.GetValueOrDefault("ok") == 1);
        await EvaluateUntilAsync(sender, () => Counts.GetValueOrDefault("ok") == 2, Message("a"), Message("b"));
        Assert.Equal((1, 1), (hung.Connections, Counts.Count(count => count.Key is "ok" or "timeout")));
        Assert.Equal(2, _bodies.Count);
    }

    [Fact]
    public async Task AddressThatReturnsToDnsReceivesTheResolutionItMissed()
    {
        await using var first = Server(() => RawServer.Response(200, ""));
        var second = IPAddress.Parse("127.0.0.2");
        var late = new ConcurrentQueue<string>();
        await using var other = Server(() => RawServer.Response(200, ""), late, new IPEndPoint(second, first.Port));
        IPAddress[] addresses = [IPAddress.Loopback, second];
        await using var sender = CreateSender(first.Port, () => addresses);
        Evaluate(sender, Message("a"));
        await Wait.UntilAsync(() => late.Count == 1 && _bodies.Count == 1 && sender.Idle.IsCompleted);
        addresses = [IPAddress.Loopback];
        Send(sender, [Message("a")]);
        await sender.WaitUntilIdleAsync(Ct);
        await EvaluateUntilAsync(sender, () => _bodies.Count == 2 && sender.Idle.IsCompleted);
        Assert.Single(late);
        addresses = [IPAddress.Loopback, second];
        _now += 60;
        await EvaluateUntilAsync(sender, () => late.Count == 2);
        Assert.Equal(_bodies.Last(), late.Last());
    }

    /// <summary>The server sends one byte at a time. The deadline covers the whole request, not the pause between
    /// bytes.</summary>
    [Fact]
    public async Task DeliveryTimesOutWhenTheResponseTricklesIn()
    {
        await using var slow = new RawServer(async connection =>
        {
            await connection.RequestAsync();
            foreach (var letter in RawServer.Response(200, "") + new string('x', 10_000))
            {
                await connection.SendAsync($"{letter}");
                await Task.Delay(50, Ct);
                _time.Advance(TimeSpan.FromSeconds(1));
            }
        });
        await using var sender = CreateSender(slow.Url);
        Evaluate(sender, Message("a"));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("timeout") >= 1);
    }

    [Fact]
    public async Task FailedDnsLookupIsRetriedAndTheLastAddressesStayInUse()
    {
        await using var server = Server(() => RawServer.Response(200, ""));
        var known = false;
        await using var sender = CreateSender(server.Port, () =>
            known ? [IPAddress.Loopback] : throw new SocketException((int)SocketError.HostNotFound)
        );
        Evaluate(sender, Message("a"));
        await Wait.UntilAsync(() => Counts.GetValueOrDefault("dns") == 1);
        known = true;
        await EvaluateUntilAsync(sender, () => Counts.GetValueOrDefault("ok") == 1, Message("a"));
        known = false;
        await EvaluateUntilAsync(sender, () => Counts.GetValueOrDefault("ok") == 2, Message("a"), Message("b"));
    }

    [Fact]
    public async Task HungDnsLookupCountsAsATimeout()
    {
        var names = new NameResolver(_ => new TaskCompletionSource<IPAddress[]>().Task);
        await using var sender = CreateSender(new AlertmanagerConfig(new Uri("http://am.example:9093/")), names);
        Evaluate(sender, Message("a"));
        await Wait.UntilAsync(
            () => _log.Lines.Any(line => line.Contains("no answer within 10 s", StringComparison.Ordinal)),
            () => _time.Advance(TimeSpan.FromSeconds(1))
        );
        await Wait.UntilAsync(() => Counts.ContainsKey("timeout"));
    }

    [Fact]
    public async Task BasicAndBearerCredentialsAreSentToAlertmanager()
    {
        var heads = new ConcurrentQueue<string>();
        await using var server = new RawServer(async connection =>
        {
            while (await connection.RequestAsync() is { } head)
            {
                if (await connection.BodyAsync(head) != "[]")
                {
                    heads.Enqueue(head);
                }
                await connection.SendAsync(RawServer.Response(200, ""));
            }
        });
        var config = new AlertmanagerConfig(new Uri(server.Url, "am/")) { Login = new("x", new Secret("pass:word")) };
        await using var basic = CreateSender(config);
        await using var bearer = CreateSender(config with { Login = new(null, new Secret("token")) });
        Evaluate(basic, Message("a"));
        Evaluate(bearer, Message("a"));
        await Wait.UntilAsync(() => heads.Count == 2);
        Assert.All(heads, head => Assert.StartsWith("POST /am/api/v2/alerts ", head, StringComparison.Ordinal));
        Assert.Contains(heads, head => head.Contains("Authorization: Bearer token", StringComparison.Ordinal));
        var login = Convert.ToBase64String(Encoding.UTF8.GetBytes("x:pass:word"));
        Assert.Contains(heads, head => head.Contains($"Authorization: Basic {login}", StringComparison.Ordinal));
    }

    /// <summary>Alert counts by delivery outcome, summed over all addresses.</summary>
    private Dictionary<string, long> Counts =>
        _telemetry
            .Sent.Select(sent => (sent.Key.Outcome, sent.Value))
            .Concat(_telemetry.Dropped.Select(dropped => ("dropped", dropped.Value)))
            .Concat(_telemetry.Waiting.Select(waiting => ("waiting", waiting.Value)))
            .GroupBy(count => count.Item1, count => count.Item2)
            .ToDictionary(counts => counts.Key, counts => counts.Sum());

    private AlertmanagerSender CreateSender(Uri url) => CreateSender(new AlertmanagerConfig(url));

    /// <param name="addresses">Returns the IP addresses that the Alertmanager's host name resolves to.</param>
    private AlertmanagerSender CreateSender(int port, Func<IPAddress[]> addresses) =>
        CreateSender(
            new AlertmanagerConfig(new Uri($"http://alertmanager.example:{port}/")),
            new NameResolver(async _ =>
            {
                await Task.Yield();
                return addresses();
            })
        );

    private AlertmanagerSender CreateSender(AlertmanagerConfig config, NameResolver? names = null) =>
        new(config, names ?? new NameResolver(), _telemetry, _time, _log.Logger);

    /// <summary>Simulates one rule evaluation in which the given alerts fire.</summary>
    private void Evaluate(AlertmanagerSender sender, params AlertMessage[] alerts)
    {
        _now += 10;
        Send(sender, alerts);
    }

    private void Send(AlertmanagerSender sender, AlertMessage[] alerts) =>
        sender.Send(new(alerts.ToDictionary(alert => alert.Key), _now, AlertHarness.Start.AddSeconds(_now)));

    private Task EvaluateUntilAsync(AlertmanagerSender sender, Func<bool> holds, params AlertMessage[] alerts) =>
        Wait.UntilAsync(holds, () => Send(sender, alerts));

    private RawServer Server(Func<string?> answer) => Server(answer, _bodies);

    /// <param name="answer">Returns the response; null closes the connection.</param>
    private static RawServer Server(Func<string?> answer, ConcurrentQueue<string> bodies, IPEndPoint? at = null) =>
        new(
            async connection =>
            {
                while (await connection.RequestAsync() is { } head)
                {
                    if (answer() is not { } response)
                    {
                        return;
                    }
                    if (await connection.BodyAsync(head) is not "[]" and var body)
                    {
                        bodies.Enqueue(body);
                    }
                    await connection.SendAsync(response);
                }
            },
            at: at
        );

    private static AlertMessage Message(string name, string summary = "a \"text\"\n") =>
        new(
            [KeyValuePair.Create("alertname", name)],
            [KeyValuePair.Create("summary", summary)],
            AlertHarness.Start,
            AlertHarness.Start.AddMinutes(4),
            false,
            "http://exporter/?cluster=a"
        );
}
