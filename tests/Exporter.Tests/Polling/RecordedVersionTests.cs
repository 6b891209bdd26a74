namespace ClustermgrExporter.Tests.Polling;

/// <summary>Replays all processes of real clusters: first healthy, then without the leading scheduler.</summary>
public sealed class RecordedVersionTests
{
    [Theory]
    [InlineData("v3.6.0")]
    [InlineData("master-2026-12")]
    public void AHealthyClusterRaisesNothingAndADeadLeadingSchedulerBlocksTheRepair(string version)
    {
        var (recording, clock) = (Recording.Of($"versions/{version}"), new ManualClock());
        var start = clock.GetUtcNow();
        var polled = new PollingFixture(
            transport: _ => new RequestRecorder(new HttpClientHandler())
            {
                Intercept = (request, _) => Task.FromResult(Answer(request.RequestUri!)),
            },
            clock: clock
        )
        {
            Config = new()
            {
                Clusters =
                [
                    new()
                    {
                        Name = "prod",
                        Members =
                        [
                            .. Enumerable
                                .Range(1, 3)
                                .Select(node => new MemberConfig($"cm-{node}", new($"http://127.0.1.{node}:21001"))),
                        ],
                    },
                ],
            },
        }.Start();

        polled.Run(595);
        Assert.Empty(polled.Analysis.FindAlerts());
        Assert.NotNull(polled.Analysis.Snapshot.WidestCodeMode);

        polled.Run(240);
        Assert.Equal(
            ["DiskBroken", "RepairBlocked"],
            polled.Analysis.Paging.Open.Select(page => $"{page.Key.Kind}").Order()
        );
        Assert.All(polled.Analysis.Paging.Open, page =>
            Assert.Contains("Start the scheduler", page.Advice, StringComparison.Ordinal)
        );

        // Any member gives the same lists, so each was recorded from only one.
        HttpResponseMessage Answer(Uri url)
        {
            var now = (clock.GetUtcNow() - start).TotalSeconds;
            var answers = recording
                .Answers.Where(one =>
                    one.Path == url.PathAndQuery
                    && (one.Member == url.Authority || (url.Port == 21001 && one.Path != "/stat"))
                )
                .ToList();

            // The first sample lacks the metrics of two blobnodes.
            var answer = answers.LastOrDefault(one => one.T <= now) ?? answers.Find(one => one.Path == "/metrics");
            return answer is { Status: { } status }
                ? new((HttpStatusCode)status) { Content = new StringContent(answer.Body!) }
                : throw new HttpRequestException(
                    HttpRequestError.ConnectionError,
                    "refused",
                    new SocketException((int)SocketError.ConnectionRefused)
                );
        }
    }
}
