namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the rehearse command, scraped by a real Prometheus with the shipped rules and configuration.</summary>
public sealed class RehearseScrapedTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task PrometheusFiresAlertsWithTheRehearsalLabelWhenScrapingARehearsal()
    {
        AlertChain.Need();
        await using var rehearsal = await ExporterProcess.StartAsync(
            ["rehearse", "quorum-lost", "--cluster=prod-z0-rehearsal", "--duration=150s"],
            Ct
        );
        await using var chain = await AlertChain.StartAsync([rehearsal.Metrics], Ct);

        var page = await WaitForNotificationAsync(chain, rehearsal, notification => notification.Has("QuorumDown"));

        Assert.Equal(("pages", "prod-z0-rehearsal"), (page.Receiver, page.Cluster));
        Assert.All(page.Alerts, alert => Assert.Equal("true", alert.Labels["rehearsal"]));
        // When the rehearsal ends, the simulated cluster recovers and the alerts must resolve.
        await Eventually.HoldsAsync(
            AlertChain.Patience,
            "it is over",
            _ =>
                Task.FromResult(
                    rehearsal.Child.Output.Contains("All is restored; serving until Ctrl-C", StringComparison.Ordinal)
                ),
            () => rehearsal.Child,
            Ct
        );
        // The rehearsal evaluates the rules on its own schedule, so it may print this after the page.
        Assert.Contains(
            "  QuorumDown (critical) should fire: prod-z0-rehearsal: Writes at risk: quorum lost, 2 of 3 members are down\n",
            rehearsal.Child.Output,
            StringComparison.Ordinal
        );
        await WaitForNotificationAsync(chain, rehearsal, notification => !notification.Firing);
        rehearsal.Child.Signal(PosixSignal.SIGINT);
        Assert.Equal(0, await rehearsal.Child.EndAsync(ExporterProcess.Patience, Ct));
    }

    private static async Task<Notification> WaitForNotificationAsync(
        AlertChain chain,
        ExporterProcess rehearsal,
        Func<Notification, bool> wanted
    ) =>
        await Eventually.FindAsync(
            AlertChain.Patience,
            "a notification",
            _ => Task.FromResult(chain.Receiver.All.Find(notification => wanted(notification))),
            () => $"{chain}\n{rehearsal.Child}",
            Ct
        );
}
