namespace ClustermgrExporter.EndToEnd;

/// <summary>The shipped rules on each kind of rule engine. They use the versions on PATH.</summary>
public abstract class RuleEngineTests(string engine, bool hasExternalCluster)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ALostQuorumAndABrokenDiskPageOnceWithTheirTextAndResolve()
    {
        AlertChain.Need();
        await using var site = new Site();
        var clusters = Array.ConvertAll(["a", "b", "c"], name => (Name: name, Local: site.Keep(LocalCluster.Start())));
        var file = site.Folder.Write(
            "exporter.yaml",
            "clusters:\n"
                + string.Concat(
                    clusters.Select(cluster =>
                        $"- {{ name: {cluster.Name}, members: [http://{string.Join(", http://", cluster.Local.Members)}] }}\n"
                    )
                )
        );
        var exporter = site.Keep(
            await ExporterProcess.StartAsync([$"--config.file={file}", $"--storage.path={site.CreateDirectory()}"], Ct)
        );
        var alertmanager = await site.StartAlertmanagerAsync();
        var (flags, agent) = await StartEngineAsync(site, exporter, alertmanager);
        string[] common =
        [
            $"--config.file={file}",
            $"--exporter={exporter.Root}",
            $"--alertmanager={alertmanager.Url}",
            .. flags,
        ];

        await using var test = ProgramUnderTest.Start(["test-page", .. common]);
        Assert.True(await test.EndAsync(AlertChain.Patience, Ct) == 0, $"{test}\n{site}");
        TestContext.Current.TestOutputHelper!.WriteLine(test.Output);
        Assert.Contains("a: Test page: nothing is broken", test.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("not checked", test.Output, StringComparison.Ordinal);
        await DoctorTests.AssertFailsAsync("", common);

        // The last votes of the dead agent are 0.
        agent?.Signal(PosixSignal.SIGTERM);
        var began = DateTimeOffset.UtcNow;
        Run("kill 2 3", "disk 5 broken");
        var pages = await AwaitAsync(isFiring: true);
        TestContext.Current.TestOutputHelper!.WriteLine($"{engine}: paged after {DateTimeOffset.UtcNow - began}");
        Run("start 2 3", "disk 5 repaired");
        await AwaitAsync(isFiring: false);

        Assert.Equal(
            ["DiskBroken c", "QuorumDown a", "QuorumDown b"],
            GetPages()
                .DistinctBy(page => (string.Join(',', page.Labels.OrderBy(label => label.Key)), page.FiredAt))
                .Select(page => $"{page.Name} {page.Labels["cubefs_cluster"]}")
                .Order()
        );
        Assert.All(pages, page =>
        {
            var (text, name) = (page.Annotations, page.Labels["cubefs_cluster"]);
            Assert.Matches($"^{name}: [A-Z].*: ", text["summary"]);
            Assert.Matches(page.Name == "QuorumDown" ? "Start clustermgr on" : "disk 5", text["description"]);
            Assert.Matches(
                $"^http.*runbooks.md.cluster={name}#clustermgr(quorumdown|diskbroken)$",
                text["runbook_url"]
            );
            Assert.EndsWith($"/?cluster={name}", text["dashboard_url"], StringComparison.Ordinal);
            Assert.Contains($"--cluster={name}", text["command"], StringComparison.Ordinal);
        });

        void Run(string members, string disk) =>
            Array.ForEach(clusters, cluster =>
                SimulatorCommands.Execute(cluster.Local.Simulated, cluster.Name == "c" ? disk : members)
            );

        IEnumerable<NotifiedAlert> GetPages() =>
            site
                .Receiver.All.SelectMany(notification => notification.Alerts)
                .Where(alert => alert.Labels["severity"] == "critical" && alert.Name != "TestPage");

        Task<List<NotifiedAlert>> AwaitAsync(bool isFiring) =>
            Eventually.FindAsync(
                2 * AlertChain.Patience,
                isFiring ? "three pages fire" : "they resolve",
                _ =>
                    Task.FromResult(
                        GetPages()
                            .Where(page => page.Firing == isFiring)
                            .DistinctBy(page => page.Labels["cubefs_cluster"])
                            .ToList()
                            is { Count: 3 } found
                            ? found
                            : null
                    ),
                () => site,
                Ct,
                between: TimeSpan.FromSeconds(1)
            );
    }

    /// <returns>The flags that name the servers, and the agent that may die.</returns>
    private async Task<(string[] Flags, ChildProcess? Agent)> StartEngineAsync(
        Site site,
        ExporterProcess exporter,
        AlertmanagerProcess alertmanager
    )
    {
        var scrape = Site.Scrape("", exporter);
        if (engine == "vmalert")
        {
            var (store, vmalert) = await site.StartVictoriaMetricsAsync(
                scrape,
                alertmanager.Url,
                hasExternalCluster ? ["-external.label=cluster=k8s"] : []
            );
            return ([$"--prometheus={store}", $"--rule-engine={vmalert}"], null);
        }
        var server = await site.StartServerAsync(
            $"{Label("server")}rule_files: [{Site.Rules}]\n{DoctorTests.Attach(alertmanager)}"
                + (engine == "agents" ? "" : scrape)
        );
        if (engine != "agents")
        {
            return ([$"--prometheus={server}"], null);
        }
        var (survivor, _) = await site.StartAgentAsync(server, Label("first") + scrape);
        var (_, dying) = await site.StartAgentAsync(server, Label("second") + scrape);
        await DoctorTests.AssertFailsAsync(
            "",
            [
                $"--config.file={site.Folder.Path}/exporter.yaml",
                $"--exporter={exporter.Root}",
                $"--prometheus={survivor}",
            ]
        );
        return ([$"--prometheus={server}"], dying);

        string Label(string replica) =>
            $"global: {{ external_labels: {{ replica: {replica}{(hasExternalCluster ? ", cluster: k8s" : "")} }} }}\n";
    }
}

// Each is a class, so that they run in parallel.
public sealed class PrometheusEngineTests() : RuleEngineTests("prometheus", false);

public sealed class LabeledPrometheusEngineTests() : RuleEngineTests("prometheus", true);

public sealed class AgentEngineTests() : RuleEngineTests("agents", false);

public sealed class LabeledAgentEngineTests() : RuleEngineTests("agents", true);

public sealed class VmalertEngineTests() : RuleEngineTests("vmalert", false);

public sealed class LabeledVmalertEngineTests() : RuleEngineTests("vmalert", true);
