namespace ClustermgrExporter.EndToEnd;

/// <summary>Checks the exporter's sd_notify messages, with a test socket in place of systemd.</summary>
public sealed class SystemdTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ExporterSendsReadyWatchdogReloadingAndStoppingNotificationsToSystemd()
    {
        using var folder = new TempFolder();
        using var manager = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        var path = Path.Combine(folder.Path, "notify");
        manager.Bind(new UnixDomainSocketEndPoint(path));
        var file = folder.Write(
            "exporter.yaml",
            "poll_interval: 1s\ntimeout: 500ms\nclusters: [{ name: a, members: [http://127.0.0.1:1] }]\n"
        );
        await using var exporter = await ExporterProcess.StartAsync(
            [$"--config.file={file}"],
            Ct,
            [KeyValuePair.Create("NOTIFY_SOCKET", path), KeyValuePair.Create("WATCHDOG_USEC", "200000")]
        );

        Assert.Equal("READY=1\nSTATUS=serving 1 cluster", await ReceiveMessageAsync(manager));
        // The exporter sends several watchdog pings per watchdog interval, so that one late ping does no harm.
        for (var i = 0; i < 5; i++)
        {
            Assert.Equal("WATCHDOG=1", await ReceiveMessageAsync(manager));
        }

        exporter.Child.Signal(PosixSignal.SIGHUP);
        var reloading = await ReceiveSkippingWatchdogAsync(manager);
        Assert.Matches("^RELOADING=1\nMONOTONIC_USEC=[0-9]+$", reloading);
        // MONOTONIC_USEC must be this machine's monotonic time, at most a minute ago.
        var now = System.Diagnostics.Stopwatch.GetTimestamp() / (System.Diagnostics.Stopwatch.Frequency / 1_000_000.0);
        Assert.InRange(double.Parse(reloading.Split('=')[2]), now - 60_000_000, now);
        Assert.Equal("READY=1\nSTATUS=serving 1 cluster", await ReceiveSkippingWatchdogAsync(manager));

        exporter.Child.Signal(PosixSignal.SIGTERM);
        Assert.Equal("STOPPING=1", await ReceiveSkippingWatchdogAsync(manager));
        Assert.Equal(0, await exporter.Child.EndAsync(TimeSpan.FromSeconds(20), Ct));
    }

    /// <summary>The exporter keeps running if the notify socket is missing and the watchdog is meant for another
    /// process.</summary>
    [Fact]
    public async Task ExporterKeepsRunningWhenTheSystemdNotifySocketIsMissing()
    {
        await using var exporter = await ExporterProcess.StartAsync(
            ["--clustermgr.url=http://127.0.0.1:1"],
            Ct,
            [
                KeyValuePair.Create("NOTIFY_SOCKET", "/nonexistent/notify"),
                KeyValuePair.Create("WATCHDOG_USEC", "100000"),
                KeyValuePair.Create("WATCHDOG_PID", "1"),
            ]
        );
        await exporter.ReadyAsync(Ct);
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it says that nobody hears it",
            _ => Task.FromResult(exporter.Child.Error.Contains("systemd is unreachable: ", StringComparison.Ordinal)),
            () => exporter.Child,
            Ct
        );
        exporter.Child.Signal(PosixSignal.SIGTERM);
        Assert.Equal(0, await exporter.Child.EndAsync(TimeSpan.FromSeconds(20), Ct));
    }

    private static async Task<string> ReceiveSkippingWatchdogAsync(Socket manager)
    {
        string message;
        do
        {
            message = await ReceiveMessageAsync(manager);
        } while (message == "WATCHDOG=1");
        return message;
    }

    private static async Task<string> ReceiveMessageAsync(Socket manager)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        patience.CancelAfter(ExporterProcess.Patience);
        var buffer = new byte[4096];
        return Encoding.UTF8.GetString(buffer, 0, await manager.ReceiveAsync(buffer, patience.Token));
    }
}
