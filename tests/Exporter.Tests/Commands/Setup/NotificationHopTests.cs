using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

/// <summary>What test-page concludes from Alertmanager's counters. LastHopTests uses a real Alertmanager.</summary>
public sealed class NotificationHopTests
{
    private const string Shifts =
        "routes: [{ receiver: chat, mute_time_intervals: [always], continue: true }, "
        + "{ active_time_intervals: [always] }]";

    /// <param name="requests">The receiver of each request; ! marks a failure.</param>
    [Theory]
    [InlineData("", "", "pager", "ok sent by webhook$")]
    [InlineData("", "", "", "failed it was not sent by webhook")]
    [InlineData("", "", "pager! pager!", "failed .* 2 webhook attempts failed")]
    [InlineData("", "", "pager! chat", "warning not confirmed.* 1 webhook attempt failed")]
    [InlineData("", "watchdog", "pager", "warning not confirmed.* about Watchdog$")]
    [InlineData("", "watchdog", "pager! chat", "warning not confirmed.* 1 webhook attempt failed")]
    [InlineData("", "peer", "pager!", "warning .* another instance .* 1 webhook attempt failed")]
    [InlineData("", "watchdog names", "pager! chat", "failed .* 1 webhook attempt failed")]
    [InlineData("", "watchdog names", "pager chat!", "ok sent by webhook$")]
    [InlineData(Shifts, "", "pager", "ok sent by webhook; the route to chat is muted")]
    [InlineData("mute_time_intervals: [always]", "", "", "failed .* time interval always")]
    [InlineData("routes: [{ receiver: nobody }]", "", "", "failed .* notifies nobody")]
    [InlineData("group_wait: 1h", "", "", "warning not confirmed: the group_wait of 1h")]
    public async Task ThePageCountsAsSentOnlyIfTheCountersProveIt(
        string route,
        string site,
        string requests,
        string expected
    )
    {
        var server = new Server(route, site.Split(' '));
        var client = new AlertmanagerClient(new(new("http://127.0.0.1:1")), server, new FakeTimeProvider());
        using var watched = new WatchedAlertmanager("alertmanager", client, "test");
        await watched.ReadAsync(TestContext.Current.CancellationToken);
        server.Requests = requests.Split(' ');
        await watched.ReadAsync(TestContext.Current.CancellationToken);

        var check = new NotificationHop([watched], DateTimeOffset.UnixEpoch).Judge(
            TimeSpan.FromMinutes(2),
            TimeSpan.FromMinutes(2)
        );

        Assert.Matches($"^{expected}", $"{check?.Status} {check?.Detail}");
    }

    private sealed class Server(string route, string[] site) : HttpMessageHandler
    {
        public string[] Requests { get; set; } = [];

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var original = $$"""
                route: { receiver: pager, {{route}} }
                receivers: [{ name: pager, webhook_configs: [{}] }, { name: chat, webhook_configs: [{}] }]
                time_intervals: [{ name: always, time_intervals: [{}] }]
                """;
            var peers = site.Intersect(["peer"]).Append("own").Select(name => new { name });
            object[] groups = [Group("pager", "test"), Group("chat", "Watchdog")];
            var body = request.RequestUri!.Segments[^1] switch
            {
                "status" => JsonSerializer.Serialize(
                    new { config = new { original }, cluster = new { name = "own", peers } }
                ),
                "groups" => JsonSerializer.Serialize(site.Contains("watchdog") ? groups : groups[..1]),
                _ => Count("pager") + Count("chat"),
            };
            return Task.FromResult(
                new HttpResponseMessage { Content = new StringContent(body), RequestMessage = request }
            );
        }

        private static object Group(string name, string subject) =>
            new { receiver = new { name }, alerts = new[] { new { labels = new { alertname = subject, subject } } } };

        private string Count(string receiver)
        {
            var labels = "integration=\"webhook\"" + (site.Contains("names") ? $",receiver_name=\"{receiver}\"" : "");
            var (sent, failed) = (Requests.Count(receiver.Equals), Requests.Count($"{receiver}!".Equals));
            return $"alertmanager_notification_requests_total{{{labels}}} {sent + failed}\n"
                + $"alertmanager_notification_requests_failed_total{{{labels}}} {failed}\n";
        }
    }
}
