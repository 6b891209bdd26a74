namespace ClustermgrExporter.EndToEnd;

/// <summary>Sites that an earlier init has set up follow the manual and the runbooks. Only paths and addresses are
/// replaced.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class UpgradeTests
{
    private static readonly string[] Versions = ["1.5.0", "1.6.0", "1.7.0"];

    private static readonly string[] Documents = ["upgrading.md", "runbooks.md", "zh/runbooks.md", "alerting.md"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public Task ALostQuorumReachesTheCriticalRouteAfterTheDocumentedUpgrade() =>
        Task.WhenAll(Versions.Select(UpgradeAsync));

    private static async Task UpgradeAsync(string version)
    {
        AlertChain.Need();
        await using var site = new Site();
        var cluster = site.Keep(LocalCluster.Start());
        var init = $"tests/Exporter.Tests/Released/{version}/init";
        var oldRules = Read($"{init}/clustermgr.rules.yaml");
        site.Folder.Write("clustermgr.rules.yaml", oldRules);
        var members = new Queue<string>(cluster.Members);
        var config = site.Folder.Write(
            "exporter.yaml",
            Regex.Replace(Read($"{init}/exporter.yaml"), @"10\.0\.0\.\d:9998", _ => members.Dequeue())
        );
        var loaded = $"{site.CreateDirectory()}/clustermgr.rules.yaml";

        foreach (var command in Documents.SelectMany(FindCommands).Distinct())
        {
            await File.WriteAllTextAsync(loaded, oldRules, Ct);
            var line = Regex.Replace(
                Regex.Replace(command, "CONFIG|exporter.yaml", config),
                @"--output=\S+",
                $"--output={loaded}"
            );
            var result = await ExporterProcess.RunAsync(line.Split(' '), Ct);
            Assert.True(result.Exit == 0, $"{command}: {result.Error}");
            Assert.Equal(await File.ReadAllTextAsync(Site.CompactRules, Ct), await File.ReadAllTextAsync(loaded, Ct));
        }

        var exporter = site.Keep(await ExporterProcess.StartAsync([$"--config.file={config}"], Ct));
        var routes = $$"""
            {{Regex.Match(Read("README.md"), "(?m)^route:[^`]+").Value}}
            receivers:
            - { name: tickets, webhook_configs: [{ url: '{{site.Receiver.Root}}tickets' }] }
            - { name: pager, webhook_configs: [{ url: '{{site.Receiver.Root}}pager' }] }
            """;
        var alertmanager = site.Keep(await AlertmanagerProcess.StartAsync(routes, Ct));
        var prometheus = await site.StartServerAsync(
            $"rule_files: [{loaded}]\n{DoctorTests.Attach(alertmanager)}{Site.Scrape("", exporter)}"
        );
        await DoctorTests.AssertFailsAsync(
            "",
            [$"--config.file={config}", $"--exporter={exporter.Root}", $"--prometheus={prometheus}"]
        );

        SimulatorCommands.Execute(cluster.Simulated, "kill 2 3");

        var page = await Eventually.FindAsync(
            TimeSpan.FromMinutes(5),
            $"the site of {version} is paged",
            _ => Task.FromResult(site.Receiver.All.FirstOrDefault(sent => sent.Has("QuorumDown"))),
            () => site,
            Ct
        );
        Assert.Equal("pager", page.Receiver);
    }

    private static IEnumerable<string> FindCommands(string document)
    {
        var found = Regex.Matches(
            Read($"docs/{document}"),
            @"clustermgr-exporter (rules [^`\n]*clustermgr\.rules\.yaml)"
        );
        Assert.NotEmpty(found);
        return found.Select(command => command.Groups[1].Value);
    }

    private static string Read(string path) => File.ReadAllText($"{ProgramUnderTest.Repository}/{path}");
}
