namespace ClustermgrExporter.Tests.Alerting.Sending;

public sealed class AlertmanagerClientTests
{
    private readonly FakeTimeProvider _time = new(AlertHarness.Start);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>A server may echo the request, including the credentials, in its error message.</summary>
    [Theory]
    [InlineData(400, "no\nlabels", "HTTP 400: no labels", false)]
    [InlineData(400, "Basic eDpwYXNzOndvcmQ=, x:pass:word", "HTTP 400: Basic (secret), x:(secret)", false)]
    [InlineData(413, "", "HTTP 413", false)]
    [InlineData(429, "slower", "HTTP 429: slower", true)]
    [InlineData(500, "on fire", "HTTP 500: on fire", true)]
    [InlineData(
        401,
        "pass:word",
        "HTTP 401: authentication failed; check basic_auth, authorization or http_headers",
        true
    )]
    public async Task DeliveryErrorQuotesTheResponseWithCredentialsRedacted(
        int status,
        string body,
        string detail,
        bool retriable
    )
    {
        using var server = new StubServer(status, body);
        using var sender = Create(server.Url);

        var delivery = await sender.SendAsync([Message()], Ct);

        var outcome = status == 401 ? Outcome.Auth : Outcome.HttpError;
        Assert.Equal((outcome, detail, retriable), (delivery.Outcome, delivery.Detail, delivery.IsRetriable));
        Assert.False(delivery.Accepted);
    }

    /// <summary>A real Alertmanager responds with an empty body.</summary>
    [Fact]
    public async Task DeliveryFailsWhenTheResponseIsAnHtmlPage()
    {
        using var server = new StubServer(200, "\n<!doctype html><title>Log in</title>");
        using var sender = Create(server.Url);

        var delivery = await sender.SendAsync([Message()], Ct);

        Assert.Equal((Outcome.Invalid, true), (delivery.Outcome, delivery.IsRetriable));
        Assert.Equal("the response is an HTML page, such as a login page; check the URL", delivery.Detail);
    }

    [Theory]
    [InlineData("Mon, 30 Nov 2026 00:03:05 GMT", "the clock here is 3m5s behind Alertmanager's")]
    [InlineData("Sun, 29 Nov 2026 23:58:00 GMT", "the clock here is 2m ahead of Alertmanager's")]
    [InlineData("Mon, 30 Nov 2026 00:00:29 GMT", "")]
    public async Task DeliveryWarnsAboutClockSkewToAlertmanager(string date, string warning)
    {
        await using var server = RawServer.Always(RawServer.Response(200, "", $"Date: {date}\r\n"));
        using var sender = Create(server.Url);

        var delivery = await sender.SendAsync([Message()], Ct);

        Assert.True(delivery.Accepted);
        Assert.Equal(warning, delivery.ClockWarning.Split(',')[0]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task StatusCodeIsReportedAtTheDeadlineWhenTheErrorBodyStalls(bool observesCancellation)
    {
        await using var body = new StalledStream([.. "half"u8], observesCancellation);
        using var sender = new AlertmanagerClient(
            new AlertmanagerConfig(new Uri("http://am")),
            new StreamHandler(503, body),
            _time
        );

        var sending = sender.SendAsync([Message()], Ct);
        await body.Stalled.Task.WaitAsync(Ct);
        _time.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal(new AlertDelivery(Outcome.HttpError, "HTTP 503", IsRetriable: true), await sending.WaitAsync(Ct));
    }

    [Fact]
    public async Task GetRealAlertsFiltersByClusterAndExcludesRehearsals()
    {
        using var transport = new RecordingHandler(
            """
            [{"labels":{"alertname":"A","cluster":"c"}},{"labels":{"alertname":"A","cluster":"c"}},
             {"labels":{"alertname":"B","rehearsal":"true"}},{"labels":{"alertname":"C"}}]
            """
        );
        using var client = new AlertmanagerClient(new(new Uri("http://am/below/")), transport, _time);

        var (answer, names) = await client.GetRealAlertsAsync("a\"b\\ &c", Ct);

        Assert.True(answer.Accepted);
        Assert.Equal(["A", "C"], names);
        Assert.Equal(
            "http://am/below/api/v2/alerts?active=true&filter=cluster%3D%22a%5C%22b%5C%5C%20%26c%22",
            transport.RequestedUri?.AbsoluteUri
        );
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[1]")]
    [InlineData("[{\"labels\":{\"alertname\":7}}]")]
    [InlineData("<html>")]
    public async Task GetRealAlertsFailsWhenTheResponseIsNotAnAlertList(string body)
    {
        using var transport = new RecordingHandler(body);
        using var client = new AlertmanagerClient(new(new Uri("http://am")), transport, _time);

        var (answer, _) = await client.GetRealAlertsAsync("c", Ct);

        Assert.Equal("the response is not from the Alertmanager API v2", answer.Detail);
    }

    private AlertmanagerClient Create(Uri url) =>
        AlertmanagerClient.Create(
            new AlertmanagerConfig(url) { Login = new("x", new Secret("pass:word")) },
            tls: null,
            new NameResolver(),
            _time
        );

    private AlertMessage Message() => new([], [], _time.GetUtcNow(), _time.GetUtcNow().AddMinutes(4), false);

    private sealed class RecordingHandler(string body) : HttpMessageHandler
    {
        public Uri? RequestedUri { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            RequestedUri = request.RequestUri;
            return Task.FromResult(new HttpResponseMessage { Content = new StringContent(body) });
        }
    }
}
