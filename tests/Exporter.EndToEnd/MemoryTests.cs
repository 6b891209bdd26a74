namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the program with a small heap.</summary>
public sealed class MemoryTests
{
    /// <summary>The heap of the shipped sidecar, whose container has 128 MiB.</summary>
    private static readonly KeyValuePair<string, string>[] SidecarHeap = [new("DOTNET_GCHeapHardLimit", "6000000")];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory, InlineData(1_500_000), InlineData(3_300_000), InlineData(7_000_000)]
    public async Task MegabytesOfForeignJsonMarkOnlyThatMemberAsDown(int bytes)
    {
        await using var cluster = LocalCluster.Start();
        await using var foreign = RawServer.Always(
            RawServer.Response(200, $"{{\"items\":[{string.Concat(Enumerable.Repeat("[],", bytes / 3))}0]}}")
        );
        await using var exporter = await ExporterProcess.StartAsync(
            [.. cluster.Flags.Take(2), $"--clustermgr.url={foreign.Url}"],
            Ct,
            SidecarHeap
        );

        await exporter.ScrapeUntilAsync(
            "two members are up, and one is down",
            page => page.All("clustermgr_up").Select(up => up.Text).Order().SequenceEqual(["0", "1", "1"]),
            Ct
        );

        Assert.DoesNotContain("out of memory", exporter.Child.Error, StringComparison.Ordinal);
        Assert.False(exporter.Child.Ended);
    }

    /// <summary>Clustermgr lists the 4,200 active volumes in one response. The exporter asks for them once a drop has
    /// paused for two minutes.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task ASidecarFindsWhyADropWaitsAmongThousandsOfActiveVolumes()
    {
        await using var cluster = LocalCluster.Start(
            new()
            {
                Volumes = 6000,
                BlobnodesPerIdc = 20,
                DisksPerBlobnode = 20,
                SchedulersRun = true,
                Timings = new() { RepairJob = TimeSpan.FromSeconds(0.1) },
            }
        );
        SimulatorCommands.Execute(cluster.Simulated, "repair held");
        SimulatorCommands.Execute(cluster.Simulated, "disk 5 dropping");
        await using var exporter = await ExporterProcess.StartAsync(cluster.Flags, Ct, SidecarHeap);

        await Eventually.HoldsAsync(
            4 * ExporterProcess.Patience,
            "the status page says that the drop waits for active volumes",
            async stop =>
                (await exporter.TextAsync("/?cluster=clustermgr", stop)).Contains(
                    " active volume",
                    StringComparison.Ordinal
                ),
            () => exporter.Child,
            Ct,
            between: TimeSpan.FromSeconds(2)
        );

        Assert.DoesNotContain("too large", exporter.Child.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("out of memory", exporter.Child.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task HundredsOfUnreadPagesLeaveMemoryForScrapes()
    {
        await using var cluster = LocalCluster.Start();
        await using var exporter = await ExporterProcess.StartAsync(cluster.Flags, Ct, SidecarHeap);

        var readers = await Task.WhenAll(Enumerable.Range(0, 400).Select(_ => RequestRunbooksAsync(exporter.Root)));
        try
        {
            await exporter.ScrapeUntilAsync(
                "all members are up",
                page => page.All("clustermgr_up").Count(up => up.Text == "1") == 3,
                Ct
            );
        }
        finally
        {
            Array.ForEach(readers, reader => reader.Dispose());
        }

        Assert.DoesNotContain("out of memory", exporter.Child.Error, StringComparison.Ordinal);
        Assert.False(exporter.Child.Ended);
    }

    /// <summary>The first limit is too low to start. The second is too low for the polls and their evaluation.
    /// </summary>
    [Theory, InlineData(16), InlineData(48)]
    public async Task AMemoryLimitThatIsTooLowIsNamedAndEndsTheProcess(int heapMib)
    {
        ShippedProgramTests.NeedNative(); // the runtime of the other build crashes when its heap is full
        using var folder = new TempFolder();
        await using var demo = await ExporterProcess.StartAsync(["demo", "--clusters=200"], Ct);
        await demo.ReadyAsync(Ct);
        var clusters =
            from up in (await demo.ScrapeAsync(Ct)).All("clustermgr_up")
            group $"'http://{up.Label("member")}'" by up.Label("cluster") into members
            select $"- {{ name: {members.Key}, members: [{string.Join(", ", members)}] }}\n";
        var file = folder.Write("exporter.yaml", $"clusters:\n{string.Concat(clusters)}");

        var (exit, _, error) = await ExporterProcess.RunAsync(
            [$"--config.file={file}", "--web.listen-address=127.0.0.1:0"],
            Ct,
            [new("DOTNET_GCHeapHardLimit", $"{heapMib << 20:x}")]
        );

        Assert.Contains($"out of memory: the heap is limited to {heapMib} MiB", error, StringComparison.Ordinal);
        Assert.DoesNotContain("member down", error, StringComparison.Ordinal);
        Assert.Equal(1, exit);
    }

    /// <summary>Returns once the response has begun, and reads no further.</summary>
    private static async Task<Socket> RequestRunbooksAsync(Uri root)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4096 };
        await socket.ConnectAsync(IPAddress.Loopback, root.Port, Ct);
        await socket.SendAsync("GET /runbooks.md HTTP/1.1\r\nHost: x\r\n\r\n"u8.ToArray(), Ct);
        await socket.ReceiveAsync(new byte[16], Ct);
        return socket;
    }
}
