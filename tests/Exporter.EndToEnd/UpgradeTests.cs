namespace ClustermgrExporter.EndToEnd;

/// <summary>Sites of 1.12.0 upgrade the exporter, and then follow the manual and the runbooks. Only paths and addresses
/// are replaced.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class UpgradeTests
{
    private const string Confirmation = "--severity=page=critical";

    private static readonly string[] Documents = ["upgrading.md", "runbooks.md", "zh/runbooks.md", "alerting.md"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public Task LostQuorumAndBrokenDiskStillPageWithTheOldRulesAndDoctorGivesTheStep() =>
        Task.WhenAll(
            KeepRulesAsync("classic", "page", "QuorumLost", "route severity=\"critical\" to your pager, then follow"),
            KeepRulesAsync("compact", "critical", "QuorumDown", "clustermgr-exporter rules --config.file=")
        );

    [Fact]
    public Task ALostQuorumReachesTheCriticalRouteAfterTheDocumentedUpgrade() =>
        Task.WhenAll(ReplaceRulesAsync("classic"), ReplaceRulesAsync("compact"));

    internal static string GetOldRules(string profile) =>
        AlertFiles.InRepository($"tests/Exporter.Tests/Released/1.12.0/{profile}/clustermgr.rules.yaml");

    /// <param name="severity">The only severity that the site routes to its pager.</param>
    private static async Task KeepRulesAsync(string profile, string severity, string quorumAlert, string step)
    {
        AlertChain.Need();
        await using var site = new Site();
        var clusters = site.Keep(new NamedClusters("quorum", "disk"));
        var flags = await StartAsync(site, WriteConfig(site, clusters, profile), GetOldRules(profile), severity);

        await DoctorTests.AssertFailsAsync("rules", flags);
        var checks = JsonNode.Parse((await ExporterProcess.RunAsync(["doctor", "-o", "json", .. flags], Ct)).Output)!;
        var rules = checks["checks"]!.AsArray().Single(check => $"{check!["link"]}" == "rules");
        Assert.Contains(step, $"{rules!["fix"]}", StringComparison.Ordinal);

        SimulatorCommands.Execute(clusters["quorum"].Simulated, "kill 2 3");
        SimulatorCommands.Execute(clusters["disk"].Simulated, "disk 5 broken");

        await site.WaitForPageAsync(quorumAlert, "quorum");
        await site.WaitForPageAsync("DiskBroken", "disk");
    }

    private static async Task ReplaceRulesAsync(string profile)
    {
        AlertChain.Need();
        await using var site = new Site();
        var clusters = site.Keep(new NamedClusters("prod"));
        var config = WriteConfig(site, clusters, profile);
        var oldRules = await File.ReadAllTextAsync(GetOldRules(profile), Ct);
        var loaded = $"{site.CreateDirectory()}/clustermgr.rules.yaml";

        // The confirmed command runs last, so that its file is the one that Prometheus loads.
        foreach (var command in Documents.SelectMany(FindCommands).Distinct().OrderBy(IsConfirmed))
        {
            await File.WriteAllTextAsync(loaded, oldRules, Ct);
            var line = Regex.Replace(
                Regex.Replace(command, "CONFIG|exporter.yaml", config),
                @"--output=\S+",
                $"--output={loaded}"
            );
            var result = await ExporterProcess.RunAsync(line.Split(' '), Ct);
            var isRefused = profile == "classic" && !IsConfirmed(command);
            Assert.True(result.Exit == (isRefused ? 2 : 0), $"{command}: {result.Error}");
            Assert.Equal(isRefused ? oldRules : ShippedAlerts.Rules, await File.ReadAllTextAsync(loaded, Ct));
        }
        await DoctorTests.AssertFailsAsync("", await StartAsync(site, config, loaded, "critical"));

        SimulatorCommands.Execute(clusters["prod"].Simulated, "kill 2 3");

        await site.WaitForPageAsync("QuorumDown", "prod");
    }

    private static bool IsConfirmed(string command) => command.Contains(Confirmation, StringComparison.Ordinal);

    /// <summary>In 1.12.0, a configuration without a profile selected the classic rules.</summary>
    private static string WriteConfig(Site site, NamedClusters clusters, string profile) =>
        site.Folder.Write("exporter.yaml", clusters.Yaml + (profile == "compact" ? "rules: { profile: compact }" : ""));

    /// <returns>The flags of doctor.</returns>
    private static async Task<string[]> StartAsync(Site site, string config, string rules, string severity)
    {
        var exporter = site.Keep(await ExporterProcess.StartAsync([$"--config.file={config}"], Ct));
        var routes = ShippedAlerts.Replace(
            ShippedAlerts.ReadmeAlertmanager(site.Receiver.Root),
            ("severity=critical", $"severity={severity}", 1)
        );
        var alertmanager = site.Keep(await AlertmanagerProcess.StartAsync(routes, Ct));
        var prometheus = await site.StartServerAsync(
            $"rule_files: [{rules}]\n{DoctorTests.Attach(alertmanager)}{Site.Scrape("", exporter)}"
        );
        return [$"--config.file={config}", $"--exporter={exporter.Root}", $"--prometheus={prometheus}"];
    }

    private static IEnumerable<string> FindCommands(string document)
    {
        var found = Regex.Matches(
            AlertFiles.Text($"docs/{document}"),
            @"clustermgr-exporter (rules [^`\n]*clustermgr\.rules\.yaml)"
        );
        Assert.NotEmpty(found);
        return found.Select(command => command.Groups[1].Value);
    }
}
