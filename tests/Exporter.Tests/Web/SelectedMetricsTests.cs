namespace ClustermgrExporter.Tests.Web;

/// <summary>Scraping selected clusters through /metrics?cluster= and /probe, and discovering them through
/// /sd.</summary>
public sealed class SelectedMetricsTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ClusterParameterSelectsClustersInTheRequestedOrder()
    {
        await using var site = await StatusSite.StartAsync("a", "b", "c");
        var one = await site.TextAsync("/prom/metrics?cluster=b");
        Assert.Equal(["b"], Clusters(one));
        Assert.Contains("clustermgr_exporter_build_info", one, StringComparison.Ordinal);
        var two = await site.TextAsync("/prom/metrics?cluster=c&cluster=a");
        Assert.Equal(["c", "a"], Clusters(two));
        Assert.Equal(["a", "c"], Clusters(await site.TextAsync("/prom/metrics?cluster=a&cluster=c&cluster=a")));
        Assert.Equal(["a", "b", "c"], Clusters(await site.TextAsync("/prom/metrics")));
        Assert.Equal(["a", "b", "c"], Clusters(await site.TextAsync("/prom/metrics?other=1")));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task HundredLongClusterNamesFitInOneScrapeRequest()
    {
        string[] names = [.. Enumerable.Range(0, 100).Select(i => $"{new string('n', 120)}-{i:D3}")];
        await using var site = await StatusSite.StartAsync(names);
        Assert.Equal(names, Clusters(await site.TextAsync($"/prom/metrics?cluster={string.Join("&cluster=", names)}")));
    }

    [Theory]
    [InlineData("/prom/metrics?cluster=prud", 404, "no cluster \"prud\" is configured; did you mean \"prod\"?\n")]
    [InlineData("/prom/metrics?cluster=prod&cluster=", 404, "no cluster \"\" is configured; /sd lists them all\n")]
    [InlineData("/probe?cluster=prud", 404, "no cluster \"prud\" is configured; did you mean \"prod\"?\n")]
    [InlineData("/probe", 400, "name the cluster to probe, as /probe?cluster=NAME; /sd lists them all\n")]
    [InlineData(
        "/probe?cluster=prod&cluster=test",
        400,
        "name one cluster; /metrics?cluster=A&cluster=B takes several\n"
    )]
    public async Task UnknownOrMissingClusterParameterReturnsAnErrorWithAHint(string path, int status, string expected)
    {
        await using var site = await StatusSite.StartAsync("prod", "test");
        Assert.Equal(expected, await site.TextAsync(path, (HttpStatusCode)status));
    }

    [Fact]
    public async Task ProbeReturnsOneClusterAndSucceedsIfAnyMemberResponds()
    {
        await using var site = await StatusSite.StartAsync("prod", "test");
        var page = await site.TextAsync("/probe?cluster=prod");
        Assert.Equal(["prod"], Clusters(page));
        Assert.EndsWith("\nprobe_success 1\n", page, StringComparison.Ordinal);
        Assert.DoesNotContain("clustermgr_exporter_", page, StringComparison.Ordinal);

        site.Polled.Members.Instead = (_, _, _) => throw ScriptedMembers.Refused;
        site.Polled.Run(60);
        Assert.EndsWith("\nprobe_success 0\n", await site.TextAsync("/probe?cluster=prod"), StringComparison.Ordinal);
        using var open = await site.GetAsync(
            "/probe?cluster=prod",
            ("Accept", "application/openmetrics-text; version=1.0.0")
        );
        Assert.EndsWith(
            "\nprobe_success 0\n# EOF\n",
            await open.Content.ReadAsStringAsync(Ct),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task ProbeSuccessOfASidecarReflectsItsOwnMember()
    {
        var cluster = PollingFixture.Cluster("prod", "abc");
        var polled = new PollingFixture
        {
            Config = new ExporterConfig
            {
                Clusters = [cluster with { Role = new SidecarWithPeers(cluster.Members[1].Name) }],
            },
        };
        await using var site = await StatusSite.StartAsync(polled);
        Assert.EndsWith("\nprobe_success 1\n", await site.TextAsync("/probe?cluster=prod"), StringComparison.Ordinal);

        polled.Members.Instead = (member, _, _) =>
            member == "b" ? throw ScriptedMembers.Refused : Task.FromResult<(int, string)?>(null);
        polled.Run(10);

        Assert.EndsWith("\nprobe_success 0\n", await site.TextAsync("/probe?cluster=prod"), StringComparison.Ordinal);
    }

    /// <summary>/probe waits for the first poll, but no longer than the scrape timeout.</summary>
    [Fact]
    public async Task ProbeWaitsForTheFirstPollUntilTheScrapeTimeout()
    {
        var polled = new PollingFixture
        {
            Config = new ExporterConfig { Clusters = [PollingFixture.Cluster("prod", "abc")] },
        };
        polled.Members.Instead = (_, _, ct) => polled.Members.HangAsync(ct);
        await using var site = await StatusSite.StartAsync(polled, seconds: 0.1);
        // A waiting /probe request checks every 50 ms, and no other timer is due that soon.
        bool IsProbeWaiting() => polled.Clock.NextDue - polled.Clock.GetUtcNow() <= TimeSpan.FromMilliseconds(50);
        Assert.False(IsProbeWaiting());
        var waiting = site.GetAsync("/probe?cluster=prod", ("X-Prometheus-Scrape-Timeout-Seconds", "2"));
        await Wait.UntilAsync(IsProbeWaiting);
        Assert.False(waiting.IsCompleted);
        // Advance to the scrape timeout (2 s), which expires before the poll timeout (3 s).
        polled.Run(1.9);
        await Wait.UntilAsync(() => waiting.IsCompleted || IsProbeWaiting());
        polled.Run(0.1);
        using var answer = await waiting.WaitAsync(TimeSpan.FromSeconds(30), Ct);
        Assert.Contains("probe_success 0", await answer.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ServiceDiscoveryListsEachClusterAtTheRequestsHost()
    {
        var polled = new PollingFixture
        {
            Config = new ExporterConfig
            {
                Clusters =
                [
                    PollingFixture.Cluster("prod z0", "abc") with
                    {
                        Labels = ImmutableSortedDictionary<string, string>.Empty.Add("region", "eu \"1\""),
                    },
                    PollingFixture.Cluster("test", "abc"),
                ],
            },
        };
        await using var site = await StatusSite.StartAsync(polled);
        using var request = new HttpRequestMessage(HttpMethod.Get, "/sd");
        request.Headers.Host = "exporter.example:19998";
        using var answer = await site.Http.SendAsync(request, Ct);
        Assert.Equal("application/json", answer.Content.Headers.ContentType!.MediaType);
        Assert.Equal(
            """
            [{"targets":["exporter.example:19998"],"labels":{"__metrics_path__":"/prom/metrics","__param_cluster":"prod z0",
            "__scheme__":"http","exporter_url":"http://exporter.example:19998","instance":"prod z0","region":"eu \u00221\u0022"}},
            {"targets":["exporter.example:19998"],"labels":{"__metrics_path__":"/prom/metrics","__param_cluster":"test",
            "__scheme__":"http","exporter_url":"http://exporter.example:19998","instance":"test"}}]
            """.ReplaceLineEndings(""),
            await answer.Content.ReadAsStringAsync(Ct)
        );
        Assert.Contains(
            "clustermgr_cluster_info{cluster=\"prod z0\",region=\"eu \\\"1\\\"\"} 1\n",
            await site.TextAsync("/prom/metrics"),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "clustermgr_cluster_info{cluster=\"test\"",
            await site.TextAsync("/prom/metrics"),
            StringComparison.Ordinal
        );
    }

    /// <summary>Labels of info series that stay allowed, because existing configurations may already use these
    /// names.</summary>
    private static readonly string[] Tolerated =
    [
        "target_disk",
        "target_host",
        "volume",
        "cause",
        "harm",
        "title",
        "advice",
        "command",
        "program",
        "flags",
        "operation",
        "result",
    ];

    /// <summary>A target label would override the series label of the same name, which the alert rules need.</summary>
    [Fact]
    public void SeriesLabelNamesAreReservedOrDiscouragedAsClusterLabels() =>
        Assert.Empty(
            Catalogue
                .Cluster.SelectMany(entry => entry.Family.Labels)
                .Distinct()
                .Except([.. LabelsReader.Reserved, .. LabelsReader.Discouraged, .. Tolerated], StringComparer.Ordinal)
        );

    [Fact]
    public async Task StatusPageWithoutClustersShowsANoticeAndRefreshesEveryFiveSeconds()
    {
        await using var site = await StatusSite.StartAsync(
            new PollingFixture { Config = new ExporterConfig { Clusters = [] } }
        );
        var page = await site.TextAsync("/?page=all");
        Assert.Contains("<title>No cluster is configured yet · ", page, StringComparison.Ordinal);
        Assert.DoesNotContain("healthy", page, StringComparison.Ordinal);
        Assert.Contains("data-every=\"5\"", page, StringComparison.Ordinal);
        Assert.Equal("[]", await site.TextAsync("/sd"));
    }

    [Fact]
    public async Task ScrapeOfSelectedClustersSupportsGzip()
    {
        await using var site = await StatusSite.StartAsync("a", "b");
        using var answer = await site.GetAsync("/prom/metrics?cluster=b", ("Accept-Encoding", "gzip"));
        Assert.Equal(["gzip"], answer.Content.Headers.ContentEncoding);
        await using var body = new System.IO.Compression.GZipStream(
            await answer.Content.ReadAsStreamAsync(Ct),
            System.IO.Compression.CompressionMode.Decompress
        );
        using var text = new StreamReader(body);
        Assert.Equal(["b"], Clusters(await text.ReadToEndAsync(Ct)));
    }

    private static IEnumerable<string> Clusters(string page) =>
        page.Split('\n')
            .Where(line => line.StartsWith("clustermgr_cluster_quorum{", StringComparison.Ordinal))
            .Select(line => line.Split('"')[1]);
}
