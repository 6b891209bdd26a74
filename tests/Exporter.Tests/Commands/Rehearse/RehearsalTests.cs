namespace ClustermgrExporter.Tests.Commands.Rehearse;

public sealed class RehearsalTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RehearsalAlertsAndResolutionsCountAsDeliveredOnceAccepted()
    {
        var messages = new List<string>();
        var time = new FakeTimeProvider(DateTimeOffset.UnixEpoch.AddDays(1));
        using var alertmanager = new StubServer(503);
        await using var outbox = new RehearsalOutbox(new(alertmanager.Url), messages.Add, time);
        var now = time.GetUtcNow();
        var alert = new AlertMessage(
            [new("alertname", "QuorumDown")],
            [new("summary", "Writes at risk")],
            now,
            now + AlertDispatcher.Expiry,
            Resolved: false
        );

        await outbox.SendAsync([alert], "quorum-lost", TimeSpan.Zero);
        Assert.False(outbox.HasDeliveredAll);
        messages.RemoveAll(message => message.Contains("the clock here", StringComparison.Ordinal)); // it is fake
        Assert.Contains("alerts do not reach", Assert.Single(messages), StringComparison.Ordinal);

        alertmanager.Respond(200);
        await outbox.SendAsync([alert], "quorum-lost", TimeSpan.FromSeconds(10));
        Assert.True(outbox.HasDeliveredAll);
        Assert.Contains("\"summary\":\"REHEARSAL: Writes at risk\"", GetLastPost(), StringComparison.Ordinal);
        await outbox.SendAsync([], "quorum-lost", TimeSpan.FromSeconds(20));
        Assert.True(outbox.HasDeliveredAll);
        Assert.Contains("\"endsAt\":\"1970-01-02T00:00:00.000Z\"", GetLastPost(), StringComparison.Ordinal);

        string? GetLastPost() => alertmanager.Requests.Last(request => request.Method == "POST").Body;
    }

    [Theory]
    [InlineData(80, "about 1:20")]
    [InlineData(79, "never: it resolves within group_wait")]
    public void ThePlanSaysWhenAPageReachesItsReceiver(int seconds, string expected)
    {
        var rule = SitesOfTests.Shipped.Rules.All.Single(rule => rule.ShortName == "QuorumDown");
        var (scenario, duration) = (Scenario.Parse("quorum-lost"), TimeSpan.FromSeconds(seconds));

        var plan = RehearsalText.Plan(
            new(scenario, "rehearsal", null, duration, Force: false),
            scenario,
            duration,
            [new(rule, TimeSpan.FromSeconds(50))],
            []
        );

        Assert.Matches($"QuorumDown +critical +0:50 +{expected}", plan);
    }

    [Fact]
    public async Task RehearsalSummaryReportsAMissingAlertOnlyIfItWasDue()
    {
        var healthy = new ClusterAnalysis(Samples.Snapshot("prod"));
        var rehearsal = new Rehearsal(
            () => healthy,
            new RehearsedRules(SitesOfTests.Shipped),
            null,
            _ => { },
            new FakeTimeProvider()
        );
        var rule = SitesOfTests.Shipped.Rules.All.Single(rule => rule.ShortName == "QuorumDown");
        ImmutableArray<ExpectedAlert> expected = [new(rule, TimeSpan.Zero)];

        await rehearsal.RunAsync("quorum-lost", TimeSpan.Zero, Ct);

        Assert.False(rehearsal.HasSent(expected));
        Assert.Contains(
            "and not QuorumDown, although it was expected to fire by then",
            RehearsalText.Summary(rehearsal, expected, sent: true),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "QuorumDown",
            RehearsalText.Summary(rehearsal, [expected[0] with { FiresAt = TimeSpan.FromMinutes(1) }], sent: true),
            StringComparison.Ordinal
        );
    }
}
