using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.Commands.Setup;
using ClustermgrExporter.Hosting;
using ClustermgrExporter.Tests.Commands.Setup;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Tests.Released;

/// <summary>A site of 1.12.0 keeps its pages, or is told the step that it must take. That release had the profiles
/// classic and compact, and has written the files in 1.12.0/classic and 1.12.0/compact.</summary>
public sealed class UpgradeTests : IDisposable
{
    private const string Clusters = "clusters: [{ name: prod, members: [http://127.0.0.1:1] }]\n";

    private const string Step = "route severity=\"critical\" to your pager, then follow \"From the classic rules\"";

    private readonly TempFolder _folder = new();

    private string Config => $"{_folder.Path}/exporter.yaml";

    private string Rules => $"{_folder.Path}/clustermgr.rules.yaml";

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("rules: { profile: PROFILE }", "serve --config.check")]
    [InlineData("rules: { profile: PROFILE }", "rules")]
    [InlineData("", "serve --config.check --rules.profile=PROFILE")]
    [InlineData("", "rules --profile=PROFILE")]
    public void TheCompactProfileChangesNothingAndTheClassicOneIsRefused(string settings, string command)
    {
        var usual = Run("", Regex.Replace(command, @" \S+PROFILE", ""));

        Assert.Equal((ExitCodes.Done, ""), (usual.Exit, usual.Error));
        Assert.Equal(usual, RunWith("compact"));
        AssertRefused(RunWith("classic"), Step);
        AssertRefused(RunWith("small"), "is \"small\"; remove it");

        (int, string, string) RunWith(string profile) =>
            Run(
                settings.Replace("PROFILE", profile, StringComparison.Ordinal),
                command.Replace("PROFILE", profile, StringComparison.Ordinal)
            );
    }

    [Fact]
    public void TheProfileInTheEnvironmentIsTreatedAsTheFlag()
    {
        const string Variable = "CLUSTERMGR_EXPORTER_RULES_PROFILE";
        using var cli = new AdminCliFixture();
        var usual = cli.Run("serve --config.check");

        cli.Set(Variable, "compact");
        Assert.Equal((ExitCodes.Done, usual.Output, ""), cli.Run("serve --config.check"));

        cli.Set(Variable, "classic");
        AssertRefused(cli.Run("serve --config.check"), Step);
    }

    /// <summary>The invalid number of clusters keeps the demo from starting.</summary>
    [Fact]
    public void TheDemoRefusesOnlyTheClassicProfile()
    {
        string[] demo = ["demo", "--clusters=0"];

        Assert.Equal(CommandOutput.Run(demo), CommandOutput.Run([.. demo, "--rules.profile=compact"]));
        AssertRefused(CommandOutput.Run([.. demo, "--rules.profile=classic"]), Step);
    }

    [Theory]
    [InlineData("")]
    [InlineData("--helm")]
    public void InitWritesNoProfile(string flag)
    {
        using var cli = new AdminCliFixture();

        Assert.Equal(ExitCodes.Done, cli.Run($"init 10.0.0.1 --output={_folder.Path} {flag}").Exit);

        Assert.All(Directory.GetFiles(_folder.Path, "*.yaml").Select(File.ReadAllText).Append(cli.Screen), text =>
            Assert.DoesNotMatch("profile|classic|compact", text)
        );
    }

    /// <summary>The manual page has the help of every command.</summary>
    [Fact]
    public void TheHelpOffersNoProfile()
    {
        var manual = CommandOutput.Run("man").Output;

        Assert.Contains("watchdog", manual, StringComparison.Ordinal);
        Assert.DoesNotMatch("profile|classic|compact rules", manual);
    }

    [Theory]
    [InlineData("")]
    [InlineData("--profile=compact")]
    [InlineData("--config.file=CONFIG")]
    [InlineData("--config.file=CONFIG --profile=compact")]
    public void ClassicRulesAreReplacedOnlyWithAnExplicitSeverity(string flags)
    {
        File.WriteAllText(Config, Clusters);
        string[] command =
        [
            "rules",
            $"--output={Rules}",
            .. flags
                .Replace("CONFIG", Config, StringComparison.Ordinal)
                .Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ];

        foreach (var severity in (string[])["critical", "page"])
        {
            var classic = InstallRules("classic");

            var refused = CommandOutput.Run(command);

            Assert.Equal((ExitCodes.Usage, classic), (refused.Exit, File.ReadAllText(Rules)));
            Assert.Contains(Step, refused.Error, StringComparison.Ordinal);
            Assert.Contains($"--severity=page={severity} ", refused.Error, StringComparison.Ordinal);

            Assert.Equal(ExitCodes.Done, CommandOutput.Run([.. command, $"--severity=page={severity}"]).Exit);
            Assert.Contains(("ClustermgrQuorumDown", severity), RuleTexts.ListAlerts(File.ReadAllText(Rules)));
        }
    }

    [Theory]
    [InlineData(null, "\n")]
    [InlineData("rules: { profile: compact }", "\n")]
    [InlineData("rules_file: clustermgr.rules.yaml", "\r\n")]
    public void UnchangedCompactRulesAreReplacedWithoutAWarningOrACopy(string? settings, string lineEnd)
    {
        File.WriteAllText(Rules, ReadRules("compact").ReplaceLineEndings(lineEnd));
        File.WriteAllText(Config, Clusters + settings);
        string[] config = settings is null ? [] : [$"--config.file={Config}"];

        Assert.Equal((0, "", $"written to {Rules}\n"), CommandOutput.Run(["rules", $"--output={Rules}", .. config]));

        Assert.Equal(BuiltInRules.Read(), File.ReadAllText(Rules));
        Assert.Equal([Rules, Config], Directory.GetFileSystemEntries(_folder.Path).Order());
    }

    /// <summary>A site may have dropped any alert from its file.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("QuorumLost")]
    [InlineData("Outage")]
    public void AClassicRulesFileIsRefused(string dropped)
    {
        var rules = RuleFile.Parse(ReadRules("classic"));
        if (dropped.Length > 0)
        {
            rules.Drop(dropped);
        }
        File.WriteAllText(Rules, $"{rules}");

        AssertRefused(Run("rules_file: clustermgr.rules.yaml", "serve --config.check"), Step);
        AssertRefused(Run("", $"serve --config.check --rules.file={Rules}"), Step);
    }

    [Fact]
    public async Task AReloadRefusesAClassicRulesFile()
    {
        InstallRules("compact");
        var loaded = Load("rules_file: clustermgr.rules.yaml");
        var (log, time) = (new RecordedLog(), new FakeTimeProvider());
        var options = new ServerOptions([ListenAddress.Parse("127.0.0.1:0", _ => [], out _)!], "/metrics");
        await using var running = await RunningExporter.StartAsync(loaded.Config!, options, log.Logger, time, null);

        InstallRules("classic");
        await running.ReloadAsync(loaded.Reload!);

        Assert.Contains(log.Lines, line => line.Contains(Step, StringComparison.Ordinal));
        using var http = new HttpClient();
        Assert.Contains(
            "clustermgr_exporter_config_last_reload_successful 0\n",
            await http.GetStringAsync(new Uri(running.Url, "metrics"), TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void ACompactRulesFileStillPagesAndSendsTickets()
    {
        InstallRules("compact");
        var (exit, _, error) = Run("rules_file: clustermgr.rules.yaml", "serve --config.check");
        Assert.Equal(ExitCodes.Done, exit);
        Assert.Contains("is older than this exporter", error, StringComparison.Ordinal);
        using var site = new Site(new ManualClock());
        site.Start(_folder.Path, Load("rules_file: clustermgr.rules.yaml").Config!);

        site.Play("disk 5 broken", 120);
        site.Play("kill 2 3", 360);

        Assert.All(
            [
                "^alertname=ClustermgrDiskBroken .*severity=critical",
                "^alertname=ClustermgrQuorumDown .*severity=critical",
                "^alertname=ClustermgrTicket .*severity=warning .*ticket=MemberDown",
            ],
            pattern => Assert.Contains(site.Alertmanager.Firing, alert => Regex.IsMatch(alert, pattern))
        );
    }

    [Theory]
    [InlineData("classic", $"^failed the classic rules are loaded.* {Step}")]
    [InlineData("compact", "^failed version 1 is loaded.* rules --config.file=a.yaml --output")]
    public void DoctorGivesTheStepForLoadedRules(string profile, string expected)
    {
        var rules = new LoadedRules(LoadedRulesTests.Load(ReadRules(profile)), new() { Clusters = [] }, "a.yaml");

        var check = rules.Judge(version: 2);

        Assert.Matches(expected, $"{check.Status} {check.Detail} {check.Fix}");
    }

    [Fact]
    public void AnOpenClassicPageResolvesAndItsFaultPagesUnderTheNewName()
    {
        using var site = Upgrade("classic", "switch balance Enable; kill 2 3");
        Assert.Equal(2, site.Alertmanager.Firing.Count());

        for (var seconds = 0; seconds < 120; seconds += 10)
        {
            site.Play("", 10);
            Assert.NotEmpty(site.Alertmanager.Firing);
        }

        Assert.Contains(
            "alertname=ClustermgrQuorumDown cluster=prod cubefs_cluster=prod page=quorum_down severity=critical",
            site.Alertmanager.Firing
        );
        Assert.All(site.Alertmanager.Firing, alert => Assert.DoesNotMatch("QuorumLost|Outage|severity=page", alert));
        AssertKeepsItsAge(site, "classic", "MemberDown");
    }

    [Fact]
    public void AnOpenCompactPageIsNeitherResolvedNorSentUnderNewLabels()
    {
        using var site = Upgrade("compact", "disk 7 repaired; io 5 hung");
        var page = Assert.Single(site.Alertmanager.Firing);
        var before = site.Alertmanager.GetTimes(page);

        for (var seconds = 0; seconds < 240; seconds += 5)
        {
            site.Play("", 5);
            Assert.Equal([page], site.Alertmanager.Firing);
        }

        Assert.Equal(before.Starts, site.Alertmanager.GetTimes(page).Starts, TimeSpan.FromSeconds(1));
        Assert.True(site.Alertmanager.GetTimes(page).Ends > before.Ends, "the page was not renewed");
        AssertKeepsItsAge(site, "compact", "DiskNotReplaced");
    }

    private static void AssertKeepsItsAge(Site site, string profile, string ticket)
    {
        var saved = JsonNode.Parse(ReadState(profile, "alerts.json"))!["alerts"]!
            .AsArray()
            .First(alert => (string?)alert!["labels"]!["alertname"] == $"Clustermgr{ticket}")!;
        var now = site.Exporter.Alerts!.Values.First(alert => alert.Name == ticket);

        Assert.Equal((DateTimeOffset)saved["activeAt"]!, now.Since!.Value, TimeSpan.FromSeconds(10));
        Assert.Equal(("ClustermgrTicket", "warning"), (now.SentLabels["alertname"], now.SentLabels["severity"]));
    }

    /// <summary>Starts the exporter 45 s after 1.12.0 has saved its state, while the faults last.</summary>
    private Site Upgrade(string profile, string faults)
    {
        _folder.Write("faults.json", ReadState(profile, "faults.json"));
        var saved = JsonNode.Parse(File.ReadAllText(_folder.Write("alerts.json", ReadState(profile, "alerts.json"))))!;
        var site = new Site(new ManualClock((DateTimeOffset)saved["savedAt"]! - TimeSpan.FromSeconds(45)));
        site.Play(faults, 90);
        foreach (var sent in saved["sent"]!.AsArray())
        {
            sent!["endsAt"] = sent["until"]!.DeepClone();
            site.Alertmanager.Take(sent);
        }
        site.Start(_folder.Path, new() { Clusters = [] });
        return site;
    }

    private static string ReadState(string profile, string file) =>
        ReleasedTests.ReadState(ReleasedTests.GetPath($"1.12.0/{profile}/{file}"));

    private static string ReadRules(string profile) =>
        File.ReadAllText(ReleasedTests.GetPath($"1.12.0/{profile}/clustermgr.rules.yaml"));

    private static void AssertRefused((int Exit, string Output, string Error) result, string advice)
    {
        Assert.NotEqual(ExitCodes.Done, result.Exit);
        Assert.Equal("", result.Output);
        Assert.Contains(advice, result.Error, StringComparison.Ordinal);
    }

    private string InstallRules(string profile)
    {
        var text = ReadRules(profile);
        File.WriteAllText(Rules, text);
        return text;
    }

    private (int Exit, string Output, string Error) Run(string settings, string command)
    {
        File.WriteAllText(Config, Clusters + settings);
        return CommandOutput.Run([.. command.Split(' '), $"--config.file={Config}"]);
    }

    private ConfigResult Load(string settings)
    {
        File.WriteAllText(Config, Clusters + settings);
        return new ConfigSource(Config, null).Load(new Dictionary<string, string>());
    }

    /// <summary>A simulated cluster, an exporter that sends alerts itself, and its Alertmanager.</summary>
    private sealed class Site(ManualClock clock) : IDisposable
    {
        /// <summary>The commit index must not be lower than in the saved state.</summary>
        private readonly SimulatedCluster _cluster = new(new() { FirstLeader = 1, FirstIndex = 1_000_000 }, clock);
        private ExploredExporter? _exporter;

        public FakeAlertmanager Alertmanager { get; } = new(clock);

        public ExploredExporter Exporter => _exporter!;

        public void Start(string storage, ExporterConfig config) =>
            _exporter = new(
                config with
                {
                    Clusters = [StatusCliFixture.Config(_cluster, "prod")],
                },
                _cluster,
                clock,
                storage,
                Alertmanager
            );

        public void Play(string faults, int seconds)
        {
            foreach (var fault in faults.Split("; ", StringSplitOptions.RemoveEmptyEntries))
            {
                SimulatorCommands.Execute(_cluster, fault);
            }
            for (var passed = 0; passed < seconds; passed += 5)
            {
                clock.Advance(TimeSpan.FromSeconds(5));
                _exporter?.Settle();
            }
            Assert.Empty(_exporter?.Errors ?? []);
        }

        public void Dispose()
        {
            _exporter?.Dispose();
            _cluster.Dispose();
        }
    }
}
