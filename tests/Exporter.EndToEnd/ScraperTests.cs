using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.EndToEnd;

/// <summary>The shipped rules and doctor in a real Prometheus, whose samples come from scrapers that are not plain.
/// </summary>
public sealed class ScraperTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SamplesThatArriveLateStillOpenAndResolveAPage()
    {
        ExternalTool.Require("prometheus");
        var vote = 1;
        using var agent = Serve(() =>
        {
            var at = DateTimeOffset.UtcNow.AddSeconds(-80).ToUnixTimeMilliseconds();
            return $$"""
                clustermgr_exporter_build_info 1 {{at}}
                clustermgr_up{cluster="clustermgr",member="a"} 1 {{at}}
                clustermgr_page{cluster="clustermgr",page="quorum_down"} {{Volatile.Read(ref vote)}} {{at}}

                """;
        });
        await using var prometheus = await StartAsync($"{{ targets: ['127.0.0.1:{agent.Port}'] }}");

        await AwaitAlertAsync(prometheus, "QuorumDown", isFiring: true);
        Assert.Matches("warning +lag +the newest sample of .* is over 70 s old", await RunDoctorAsync(prometheus));
        Volatile.Write(ref vote, 0);
        await AwaitAlertAsync(prometheus, "QuorumDown", isFiring: false);
    }

    [Fact]
    public async Task ALabelThatSplitsTheVotesIsNamed()
    {
        ExternalTool.Require("prometheus");
        using var exporter = Serve(() =>
            "clustermgr_exporter_build_info 1\nclustermgr_up{cluster=\"clustermgr\",member=\"a\"} 1\n"
        );
        await using var prometheus = await StartAsync(
            $"{{ targets: ['127.0.0.1:{exporter.Port}'], labels: {{ instance: a, host: a }} }}, "
                + $"{{ targets: ['127.0.0.1:{exporter.Port}'], labels: {{ instance: b, host: b }} }}"
        );

        var alert = await AwaitAlertAsync(prometheus, "LabelClash", isFiring: true);

        Assert.StartsWith(
            "Your scrapers add the label host, so",
            $"{alert!["annotations"]!["description"]}",
            StringComparison.Ordinal
        );
        var doctor = await RunDoctorAsync(prometheus);
        Assert.Matches("warning +labels +your scrapers add the label host,", doctor);
        Assert.Matches("warning +sample-limit +sample_limit is 1000", doctor);
    }

    [Fact]
    public async Task TheCommandOfAHeldPageQuotesTheNameOfItsCluster()
    {
        ExternalTool.Require("prometheus");
        using var exporter = Serve(() => "clustermgr_page{cluster=\"it's $(id)\",page=\"quorum_down\"} 1\n");
        await using var prometheus = await StartAsync($"{{ targets: ['127.0.0.1:{exporter.Port}'] }}");

        var alert = await AwaitAlertAsync(prometheus, "QuorumDown", isFiring: true);

        Assert.Equal(@"clustermgr-exporter status --cluster='it'\''s $(id)'", $"{alert!["annotations"]!["command"]}");
    }

    private static WireMockServer Serve(Func<string> getMetrics)
    {
        var server = WireMockServer.Start(
            new WireMock.Settings.WireMockServerSettings { Urls = ["http://127.0.0.1:0"] }
        );
        server
            .Given(Request.Create().WithPath("/metrics"))
            .RespondWith(Response.Create().WithHeader("Content-Type", "text/plain").WithBody(_ => getMetrics()));
        return server;
    }

    /// <summary>Scrapes and evaluates every second, and divides the delays of the rules by 60.</summary>
    private static async Task<PrometheusProcess> StartAsync(string targets)
    {
        using var folder = new TempFolder();
        var rules = ShippedAlerts.Divide(ShippedAlerts.Rules, 60, "for", "interval");
        var file = folder.Write("rules.yaml", rules);
        return await PrometheusProcess.StartAsync(
            _ =>
                $"global: {{ scrape_interval: 1s }}\nrule_files: ['{file}']\nscrape_configs: [{{ job_name: clustermgr, "
                + $"honor_labels: true, sample_limit: 1000, static_configs: [{targets}] }}]\n",
            Ct
        );
    }

    private static async Task<JsonNode?> AwaitAlertAsync(PrometheusProcess prometheus, string name, bool isFiring)
    {
        JsonNode? found = null;
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            $"{name} {(isFiring ? "fires" : "resolves")}",
            async stop =>
            {
                found = (await prometheus.GetAsync("/api/v1/alerts", stop))["data"]!["alerts"]!
                    .AsArray()
                    .FirstOrDefault(alert =>
                        $"{alert!["labels"]!["alertname"]} {alert["state"]}" == $"Clustermgr{name} firing"
                    );
                return found is not null == isFiring;
            },
            () => prometheus.Child,
            Ct
        );
        return found;
    }

    private static async Task<string> RunDoctorAsync(PrometheusProcess prometheus)
    {
        await using var cluster = LocalCluster.Start();
        string[] flags = [.. cluster.Flags, "--exporter=none", $"--prometheus={prometheus.Url}"];
        return (await ExporterProcess.RunAsync(["doctor", .. flags], Ct)).Output;
    }
}
