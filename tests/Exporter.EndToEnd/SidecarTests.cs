namespace ClustermgrExporter.EndToEnd;

/// <summary>Tests an exporter that is configured by flags for one cluster: with all members, or as a sidecar with only
/// the local member.</summary>
public sealed class SidecarTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ExporterCommandPrintedBySimulatePollsAllThreeMembers()
    {
        await using var simulate = ProgramUnderTest.Start([
            "simulate",
            $"--listen=127.0.0.1:{await FreePorts.FindAsync(3)}",
        ]);
        const string Tried = "  clustermgr-exporter ";
        var command = await Eventually.FindAsync(
            ExporterProcess.Patience,
            "it prints the command to try",
            _ =>
                Task.FromResult(
                    simulate.Output.Split('\n').FirstOrDefault(line => line.StartsWith(Tried, StringComparison.Ordinal))
                ),
            () => simulate,
            Ct
        );

        await using var exporter = await ExporterProcess.StartAsync(command[Tried.Length..].Split(' '), Ct);
        var page = await exporter.ScrapeUntilAsync(
            "three are up",
            page => page.All("clustermgr_up").Count(up => up.Text == "1") == 3,
            Ct
        );

        Assert.All(page.All("clustermgr_up"), up => Assert.Equal("clustermgr", up.Label("cluster")));
        Assert.Equal("1", page.One("clustermgr_cluster_quorum_margin").Text);
        simulate.Signal(System.Runtime.InteropServices.PosixSignal.SIGTERM);
        Assert.Equal(0, await simulate.EndAsync(ExporterProcess.Patience, Ct));
    }

    [Fact]
    public async Task SimulateFailsWithAHintWhenAPortIsInUse()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();

        var (exit, output, error) = await ExporterProcess.RunAsync(["simulate", $"--listen={taken.LocalEndpoint}"], Ct);

        Assert.Equal((1, ""), (exit, output));
        Assert.StartsWith(
            $"cannot listen at {taken.LocalEndpoint} and the ports after it: ",
            error,
            StringComparison.Ordinal
        );
        Assert.EndsWith("; choose others with --listen=127.0.0.1:PORT\n", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task SidecarNamesItsMemberAfterTheHostAndExportsClusterMetricsOnlyForALeader(bool besideLeader)
    {
        await using var cluster = LocalCluster.Start(new SimulatorOptions { FirstLeader = 1 });
        var member = cluster.Label(besideLeader ? 1UL : 2);
        await using var exporter = await ExporterProcess.StartAsync([$"--clustermgr.url=http://{member}"], Ct);

        var page = await exporter.ScrapeUntilAsync(
            "it is up",
            page =>
                page.All("clustermgr_up").Any(up => up.Text == "1")
                && (!besideLeader || page.All("clustermgr_member_safe_to_restart").Any()),
            Ct
        );

        var up = Assert.Single(page.All("clustermgr_up"));
        Assert.Equal($"{Environment.MachineName}:{member.Split(':')[1]}", up.Label("member"));
        Assert.Empty(page.All("clustermgr_cluster_quorum_margin"));
        Assert.Equal(besideLeader ? 3 : 0, page.All("clustermgr_raft_peer_match_index").Count());
        Assert.Equal(besideLeader ? ["3"] : [], page.All("clustermgr_cluster_voters").Select(voters => voters.Text));
        Assert.Equal(
            besideLeader ? ["100"] : [],
            page.All("clustermgr_volumes_registered").Select(volumes => volumes.Text)
        );
        Assert.Equal(besideLeader ? 1 : 0, page.All("clustermgr_member_safe_to_restart").Count());
    }

    [Fact]
    public async Task SidecarsDiscoverAllMembersAndUseTheSameMemberNames()
    {
        await using var cluster = await LocalCluster.StartOnHostsAsync(
            new SimulatorOptions { FirstLeader = 1, Secret = "testsecret" }
        );
        var port = await FreePorts.FindAsync(1);
        var exporters = await Task.WhenAll(
            Enumerable
                .Range(1, 3)
                .Select(i =>
                    ExporterProcess.StartAsync(
                        [
                            $"--clustermgr.url=http://{cluster.Members[i - 1]}",
                            $"--clustermgr.member=cm-{i}:9998",
                            "--clustermgr.poll-interval=1s",
                            "--clustermgr.auth.secret-env=CM_SECRET",
                        ],
                        Ct,
                        new Dictionary<string, string> { ["CM_SECRET"] = "testsecret" },
                        port,
                        $"127.0.0.{i}"
                    )
                )
        );
        try
        {
            foreach (var exporter in exporters)
            {
                await Eventually.HoldsAsync(
                    ExporterProcess.Patience,
                    "all members are up, by the names of their own exporters",
                    async _ =>
                    {
                        var api = JsonNode.Parse(await exporter.TextAsync("/api/v1/clusters/clustermgr", Ct))!;
                        return api["cluster"]!["memberList"]!
                            .AsArray()
                            .Where(member => (bool?)member!["up"] is true)
                            .Select(member => (string)member!["name"]!)
                            .Order(StringComparer.Ordinal)
                            .SequenceEqual(["cm-1:9998", "cm-2:9998", "cm-3:9998"]);
                    },
                    () => $"{exporter.Child}",
                    Ct
                );
                Assert.Single((await exporter.ScrapeAsync(Ct)).All("clustermgr_up"));
            }
            cluster.Simulated.Kill(2);
            cluster.Simulated.Kill(3);
            foreach (var exporter in exporters)
            {
                await exporter.ScrapeUntilAsync(
                    "the text of the alert names those that are dead",
                    page =>
                        page.All("clustermgr_condition_info", "condition=quorum_lost")
                            .Any(info =>
                                info.Label("text").Contains("Start clustermgr on cm-2:9998, cm-3:9998.", default)
                            ),
                    Ct
                );
            }
        }
        finally
        {
            await Task.WhenAll(exporters.Select(exporter => exporter.DisposeAsync().AsTask()));
        }
    }

    [Fact]
    public async Task SidecarTakesClusterAndMemberNamesFromFlagsOrEnvironment()
    {
        await using var cluster = LocalCluster.Start();
        var url = $"http://{cluster.Members[0]}";
        (string[] Flags, Dictionary<string, string> Environment)[] ways =
        [
            ([$"--clustermgr.url={url}", "--clustermgr.member=node-7:9998", "--clustermgr.cluster=prod-z0"], []),
            (
                [],
                new()
                {
                    ["CLUSTERMGR_EXPORTER_CLUSTERMGR_URL"] = url,
                    ["CLUSTERMGR_EXPORTER_CLUSTERMGR_MEMBER"] = "node-7:9998",
                    ["CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTER"] = "prod-z0",
                }
            ),
            (
                [$"--clustermgr.url={url}", "--clustermgr.member=node-7:9998"],
                new()
                {
                    ["CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTER"] = "prod-z0",
                    ["CLUSTERMGR_EXPORTER_CLUSTERMGR_MEMBER"] = "the flag wins",
                }
            ),
        ];
        foreach (var (flags, environment) in ways)
        {
            await using var exporter = await ExporterProcess.StartAsync(flags, Ct, environment);
            var page = await exporter.ScrapeUntilAsync(
                "it is up",
                page => page.All("clustermgr_up").Any(up => up.Text == "1"),
                Ct
            );
            Assert.Single(page.All("clustermgr_up", "cluster=prod-z0", "member=node-7:9998"));
        }
    }

    [Fact]
    public async Task CommaSeparatedUrlsInAnEnvironmentVariableFormOneCluster()
    {
        await using var cluster = LocalCluster.Start();
        await using var exporter = await ExporterProcess.StartAsync(
            [],
            Ct,
            new Dictionary<string, string>
            {
                ["CLUSTERMGR_EXPORTER_CLUSTERMGR_URL"] = string.Join(
                    ", ",
                    cluster.Members.Select(member => $"http://{member}")
                ),
                ["CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTR"] = "misspelt",
            }
        );

        var page = await exporter.ScrapeUntilAsync(
            "three are up",
            page => page.All("clustermgr_up").Count(up => up.Text == "1") == 3,
            Ct
        );

        Assert.Equal(cluster.Members.Order(), page.All("clustermgr_up").Select(up => up.Label("member")).Order());
        Assert.Contains(
            "CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTR matches no flag and is ignored; did you mean "
                + "\\\"CLUSTERMGR_EXPORTER_CLUSTERMGR_CLUSTER\\\"?", // the log escapes quotes
            exporter.Child.Error,
            StringComparison.Ordinal
        );
    }
}
