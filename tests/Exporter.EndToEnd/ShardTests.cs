namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs two exporters as shards of the same configuration file.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class ShardTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EachClusterIsPolledByExactlyOneShard()
    {
        var clusters = Enumerable.Range(0, 6).Select(i => (Name: $"prod-z{i}", Cluster: LocalCluster.Start())).ToList();
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            "poll_interval: 1s\ntimeout: 1s\nclusters:\n"
                + string.Concat(
                    clusters.Select(entry =>
                        $"- name: {entry.Name}\n  members: [{string.Join(", ", entry.Cluster.Members.Select(member => $"'http://{member}'"))}]\n"
                    )
                )
        );
        try
        {
            await using var first = await ExporterProcess.StartAsync(
                [$"--config.file={file}", "--shard=0", "--total-shards=2"],
                Ct
            );
            await using var second = await ExporterProcess.StartAsync(
                [$"--config.file={file}", "--shard=1", "--total-shards=2", $"--web.peers={first.Root}"],
                Ct
            );
            var polled = new List<string>();
            foreach (var (shard, exporter) in ((string, ExporterProcess)[])[("0", first), ("1", second)])
            {
                var page = await exporter.ScrapeUntilAsync(
                    "every cluster of its own is up",
                    page =>
                        page.All("clustermgr_up").All(up => up.Text == "1")
                        && $"{page.All("clustermgr_up").DistinctBy(up => up.Label("cluster")).Count()}"
                            == page.One("clustermgr_exporter_clusters").Text,
                    Ct
                );
                polled.AddRange(page.All("clustermgr_up").Select(up => up.Label("cluster")).Distinct());
                Assert.Equal("6", page.One("clustermgr_exporter_clusters_configured").Text);
                var info = page.One("clustermgr_exporter_shard_info");
                Assert.Equal((shard, "2"), (info.Label("shard"), info.Label("total_shards")));
            }
            Assert.Equal(clusters.Select(entry => entry.Name), polled.Order());

            // A shard that does not poll the requested cluster must link to the shard that does.
            var other = (await first.ScrapeAsync(Ct)).All("clustermgr_up").First().Label("cluster");
            using var answer = await second.GetAsync($"/?cluster={other}", Ct);
            Assert.Contains($"href=\"{first.Root}?cluster={other}\"", await answer.Content.ReadAsStringAsync(Ct));
        }
        finally
        {
            foreach (var (_, cluster) in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }

    [Fact]
    public async Task EveryShardShowsThePageAndTheRunbookOfACluster()
    {
        await using var clusters = new NamedClusters("prod");
        using var folder = new TempFolder();
        var port = await FreePorts.FindAsync(1);
        string[] flags =
        [
            $"--config.file={folder.Write("exporter.yaml", clusters.Yaml)}",
            "--total-shards=2",
            $"--web.shard-url=http://127.0.{{shard}}.1:{port}/",
        ];
        await using var first = await ExporterProcess.StartAsync([.. flags, "--shard=0"], Ct, port: port);
        await using var second = await ExporterProcess.StartAsync(
            [.. flags, "--shard=1"],
            Ct,
            port: port,
            host: "127.0.1.1"
        );

        foreach (var shard in (ExporterProcess[])[first, second])
        {
            Assert.Contains(">prod</h1>", await shard.TextAsync("/?cluster=prod", Ct), StringComparison.Ordinal);
            Assert.Contains(
                "--cluster=prod",
                await shard.TextAsync("/runbooks.md?cluster=prod", Ct),
                StringComparison.Ordinal
            );
        }
    }
}
