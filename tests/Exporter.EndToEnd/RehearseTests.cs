namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the rehearse command against a real Alertmanager with the shipped routes and a webhook
/// receiver.</summary>
public sealed class RehearseTests
{
    private const string Name = "prod-z0";

    private static readonly ImmutableArray<string> CommandArguments = ["rehearse", "quorum-lost", $"--cluster={Name}"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RehearsalSendsThePredictedPageAndResolvesItAtTheEnd()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(Routes(receiver), Ct);
        await using var rehearsal = ProgramUnderTest.Start([
            .. CommandArguments,
            $"--alertmanager.url={alertmanager.Url}",
            "--duration=100s",
        ]);

        var page = await WaitForNotificationAsync(receiver, rehearsal, notification => notification.Firing);

        Assert.Equal(("pages", Name), (page.Receiver, page.Cluster));
        var alert = Assert.Single(page.Alerts);
        Assert.Equal(
            new Dictionary<string, string>
            {
                ["alertname"] = "ClustermgrQuorumDown",
                ["cluster"] = Name,
                ["page"] = "quorum_down",
                ["cubefs_cluster"] = Name,
                ["rehearsal"] = "true",
                ["severity"] = "critical",
            },
            alert.Labels
        );
        Assert.Equal(
            $"REHEARSAL: {Name}: Writes at risk: quorum lost, 2 of 3 members are down",
            alert.Annotations["summary"]
        );
        Assert.EndsWith(
            "This is a rehearsal of the scenario quorum-lost: nothing is broken.",
            alert.Annotations["description"],
            StringComparison.Ordinal
        );
        Assert.Equal(
            $"http://{Environment.MachineName}:19998/runbooks.md?cluster={Name}#clustermgrquorumdown",
            alert.Annotations["runbook_url"]
        );
        Assert.Equal(0, await rehearsal.EndAsync(AlertChain.Patience, Ct));
        Assert.Equal("", rehearsal.Error);
        Assert.Contains(
            "  ALERT       SEVERITY  FIRES ABOUT  REACHES ITS RECEIVER\n  QuorumDown  critical  0:50",
            rehearsal.Output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "what should have reached its receiver:\n  QuorumDown  critical  sent at ",
            rehearsal.Output,
            StringComparison.Ordinal
        );
        var ended = await WaitForNotificationAsync(receiver, rehearsal, notification => !notification.Firing);
        Assert.Equal((page.GroupKey, "pages"), (ended.GroupKey, ended.Receiver));
        Assert.Equal([page, ended], receiver.All);
    }

    [Fact]
    public async Task InterruptedRehearsalResolvesItsAlerts()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(Routes(receiver), Ct);
        await using var rehearsal = ProgramUnderTest.Start([
            .. CommandArguments,
            $"--alertmanager.url={alertmanager.Url}",
        ]);
        await WaitForNotificationAsync(receiver, rehearsal, notification => notification.Has("QuorumDown"));

        rehearsal.Signal(PosixSignal.SIGINT);

        Assert.Equal(0, await rehearsal.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Contains("  QuorumDown ends\n", rehearsal.Output, StringComparison.Ordinal);
        Assert.Contains("All alerts are resolved.", rehearsal.Output, StringComparison.Ordinal);
        using var http = new HttpClient { BaseAddress = alertmanager.Url };
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "no alert fires",
            async stop => JsonNode.Parse(await http.GetStringAsync("/api/v2/alerts", stop))!.AsArray().Count == 0,
            () => alertmanager.Child,
            Ct
        );
        await WaitForNotificationAsync(receiver, rehearsal, notification => !notification.Firing);
    }

    [Fact]
    public async Task RehearsalRequiresForceWhileARealAlertIsFiring()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(Routes(receiver), Ct);
        using var http = new HttpClient { BaseAddress = alertmanager.Url };
        using var real = JsonContent.Create(
            new[]
            {
                new
                {
                    labels = new Dictionary<string, string>
                    {
                        ["alertname"] = "ClustermgrDiskBroken",
                        ["cluster"] = Name,
                        ["severity"] = "critical",
                    },
                },
            }
        );
        (await http.PostAsync("/api/v2/alerts", real, Ct)).EnsureSuccessStatusCode();
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it fires",
            async stop => JsonNode.Parse(await http.GetStringAsync("/api/v2/alerts", stop))!.AsArray().Count == 1,
            () => alertmanager.Child,
            Ct
        );

        var (exit, output, error) = await ExporterProcess.RunAsync(
            [.. CommandArguments, $"--alertmanager.url={alertmanager.Url}"],
            Ct
        );

        Assert.Equal((1, ""), (exit, output));
        Assert.Equal(
            $"{Name} has alerts not from a rehearsal: ClustermgrDiskBroken. Wait until they have ended; --force "
                + "rehearses anyway\n",
            error
        );
        (exit, output, _) = await ExporterProcess.RunAsync(
            [
                "rehearse",
                "healthy",
                $"--cluster={Name}",
                "--duration=1s",
                "--force",
                $"--alertmanager.url={alertmanager.Url}",
            ],
            Ct
        );
        Assert.Equal(0, exit);
        Assert.Contains("  nothing fires: ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RehearsalReportsNothingStartedWhenInterruptedDuringTheAlertmanagerCheck()
    {
        var asked = new TaskCompletionSource();
        await using var slow = await LoopbackServer.StartAsync(
            context =>
            {
                asked.TrySetResult();
                return Task.Delay(Timeout.Infinite, context.RequestAborted);
            },
            Ct
        );
        await using var rehearsal = ProgramUnderTest.Start([.. CommandArguments, $"--alertmanager.url={slow.Root}"]);
        await asked.Task.WaitAsync(ExporterProcess.Patience, Ct);

        rehearsal.Signal(PosixSignal.SIGINT);

        Assert.Equal(1, await rehearsal.EndAsync(ExporterProcess.Patience, Ct));
        // The request to Alertmanager times out after 3 s. On a busy machine that may happen before SIGINT is handled.
        Assert.Matches(
            "^(stopped; nothing was started|nothing was started: .* cannot be used: no answer within 3 s.*)\n$",
            rehearsal.Error
        );
    }

    [Theory]
    [InlineData("rehearse", "no scenario is named; there are: healthy, leader-lost, ")]
    [InlineData(
        "rehearse quorum-lst --cluster=rehearsal",
        "there is no scenario \"quorum-lst\"; did you mean quorum-lost? "
    )]
    [InlineData(
        "rehearse quorum-lost",
        "no cluster is named; choose a name for the simulated cluster, such as --cluster=prod-z0-rehearsal\n"
    )]
    [InlineData(
        "rehearse quorum-lost --cluster=prod-z0",
        "--cluster \"prod-z0\" may be a real cluster's name, whose metrics a Prometheus would mix with the "
            + "simulated ones; choose one with the word rehearsal, as \"prod-z0-rehearsal\", "
    )]
    [InlineData(
        "rehearse quorum-lost --cluster=rehearsal --duration=10",
        "--duration \"10\" has no unit; write 10s or 10ms\n"
    )]
    [InlineData(
        "rehearse quorum-lost --cluster=rehearsal --alertmanager.url=http://u:s3cr3t@127.0.0.1:9093",
        "--alertmanager.url is not a valid URL; write scheme, host and port, such as " + "http://127.0.0.1:9093\n"
    )]
    [InlineData(
        "rehearse quorum-lost --cluster=prod-z0 --alertmanager.url=http://127.0.0.1:1",
        "nothing was started: http://127.0.0.1:1/ cannot be used: connection refused; see --alertmanager.url\n"
    )]
    [InlineData(
        "rehearse quorum-lost --cluster=prod-z0 --alertmanager.url=http://127.0.0.1:1 --web.listen-address=:9999 "
            + "--log.level=debug",
        "--web.listen-address cannot be combined with --alertmanager.url, which serves nothing\n--log.level cannot be "
            + "combined "
    )]
    [InlineData("rehearse quorum-lost --cluster=rehearsal --config.file=x.yaml", "x.yaml: no such file; ")]
    [InlineData(
        "rehearse quorum-lost --cluster=rehearsal --clustermgr.url=http://x:1",
        "--clustermgr.url cannot be used"
    )]
    public async Task RehearseRejectsInvalidArgumentsWithAHint(string arguments, string expected)
    {
        var (exit, output, error) = await ExporterProcess.RunAsync(arguments.Split(' '), Ct);

        // An unreachable Alertmanager is a runtime failure (exit code 1), not a usage error (exit code 2).
        var code = expected.StartsWith("nothing was started", StringComparison.Ordinal) ? 1 : 2;
        Assert.Equal((code, ""), (exit, output));
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cr3t", error, StringComparison.Ordinal);
    }

    /// <summary>The shipped routes with a tenth of the group_interval, so that resolved notifications arrive
    /// sooner.</summary>
    private static string Routes(WebhookReceiver receiver) =>
        ShippedAlerts.Divide(ShippedAlerts.Alertmanager(receiver.Root), 10, "group_interval");

    private static async Task<Notification> WaitForNotificationAsync(
        WebhookReceiver receiver,
        ChildProcess rehearsal,
        Func<Notification, bool> wanted
    ) =>
        await Eventually.FindAsync(
            AlertChain.Patience,
            "a notification",
            _ => Task.FromResult(receiver.All.Find(notification => wanted(notification))),
            () => $"{string.Join('\n', receiver.All)}\n{rehearsal}",
            Ct
        );
}
