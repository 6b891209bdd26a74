using ClustermgrExporter.Commands.Setup;
using ClustermgrExporter.Tests.Commands.Setup;

namespace ClustermgrExporter.Tests.Released;

/// <summary>A site of the last release keeps its pages, or is told the step that it must take.</summary>
public sealed class UpgradeTests : IDisposable
{
    private const string Clusters = "clusters: [{ name: prod, members: [http://127.0.0.1:1] }]\n";

    private static readonly string ReleasedRules = AlertFiles.Text(AlertFiles.ReleasedRules);

    private readonly TempFolder _folder = new();

    private string Config => $"{_folder.Path}/exporter.yaml";

    private string Rules => $"{_folder.Path}/clustermgr.rules.yaml";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void TheKeyProfileIsRefusedByName()
    {
        var (exit, _, error) = Run("rules: { profile: compact }", "serve --config.check");

        Assert.NotEqual(ExitCodes.Done, exit);
        Assert.Matches("unknown .*profile", error);
    }

    [Theory]
    [InlineData("critical")]
    [InlineData("page")]
    public void PagesOfAnotherSeverityAreReplacedOnlyWithAnExplicitOne(string severity)
    {
        var old = ReleasedRules.Replace("severity: critical", "severity: page", StringComparison.Ordinal);
        File.WriteAllText(Rules, old);

        var refused = Run("", $"rules --output={Rules}");

        Assert.Equal((ExitCodes.Usage, old), (refused.Exit, File.ReadAllText(Rules)));
        Assert.Contains($"--severity=page={severity} ", refused.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Done, Run("", $"rules --output={Rules} --severity=page={severity}").Exit);
        Assert.Contains(("ClustermgrQuorumDown", severity), RuleTexts.ListAlerts(File.ReadAllText(Rules)));
    }

    [Theory]
    [InlineData("", "\n")]
    [InlineData("rules_file: clustermgr.rules.yaml", "\r\n")]
    public void UnchangedRulesAreReplacedWithoutAWarningOrACopy(string settings, string lineEnd)
    {
        File.WriteAllText(Rules, ReleasedRules.ReplaceLineEndings(lineEnd));

        Assert.Equal((0, "", $"written to {Rules}\n"), Run(settings, $"rules --output={Rules}"));
        Assert.Equal(BuiltInRules.Read(), File.ReadAllText(Rules));
        Assert.Equal([Rules, Config], Directory.GetFileSystemEntries(_folder.Path).Order());
    }

    [Fact]
    public void AnOldRulesFileStillPagesAndSendsTickets()
    {
        File.WriteAllText(Rules, ReleasedRules);
        var (exit, _, error) = Run("rules_file: clustermgr.rules.yaml", "serve --config.check");
        Assert.Equal(ExitCodes.Done, exit);
        Assert.Contains("is older than this exporter", error, StringComparison.Ordinal);
        using var site = new Site(new ManualClock());
        site.Start(_folder.Path, new ConfigSource(Config, null).Load(new Dictionary<string, string>()).Config!);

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

    [Fact]
    public void DoctorGivesTheStepForLoadedRules()
    {
        var check = new LoadedRules(LoadedRulesTests.Load(ReleasedRules), new() { Clusters = [] }, "a.yaml").Judge(99);

        Assert.Matches(
            "^failed version .* is loaded.* rules --config.file=a.yaml --output",
            $"{check.Status} {check.Detail} {check.Fix}"
        );
    }

    /// <summary>The exporter starts 45 s after the last release has saved its state, while the faults last.</summary>
    [Fact]
    public void AnOpenPageIsNeitherResolvedNorSentAgainAndATicketKeepsItsAge()
    {
        _folder.Write("faults.json", ReadState("faults.json"));
        _folder.Write("alerts.json", ReadState("alerts.json"));
        var saved = JsonNode.Parse(ReadState("alerts.json"))!;
        using var site = new Site(new ManualClock((DateTimeOffset)saved["savedAt"]! - TimeSpan.FromSeconds(45)));
        site.Play("disk 7 repaired; io 5 hung", 90);
        foreach (var sent in saved["sent"]!.AsArray())
        {
            sent!["endsAt"] = sent["until"]!.DeepClone();
            site.Alertmanager.Take(sent);
        }
        site.Start(_folder.Path, new() { Clusters = [] });
        var page = Assert.Single(site.Alertmanager.Firing);
        var before = site.Alertmanager.GetTimes(page);

        for (var seconds = 0; seconds < 240; seconds += 5)
        {
            site.Play("", 5);
            Assert.Equal([page], site.Alertmanager.Firing);
        }

        Assert.Equal(before.Starts, site.Alertmanager.GetTimes(page).Starts, TimeSpan.FromSeconds(1));
        Assert.True(site.Alertmanager.GetTimes(page).Ends > before.Ends, "the page was not renewed");
        var ticket = saved["alerts"]!
            .AsArray()
            .First(alert => $"{alert!["labels"]!["alertname"]}" == "ClustermgrDiskNotReplaced")!;
        var since = site.Exporter.Alerts!.Values.First(alert => alert.Name == "DiskNotReplaced").Since!.Value;
        Assert.Equal((DateTimeOffset)ticket["activeAt"]!, since, TimeSpan.FromSeconds(10));
    }

    private static string ReadState(string file) => ReleasedTests.ReadState(ReleasedTests.GetPath($"2.0.0/{file}"));

    private (int Exit, string Output, string Error) Run(string settings, string command)
    {
        File.WriteAllText(Config, Clusters + settings);
        return CommandOutput.Run([.. command.Split(' '), $"--config.file={Config}"]);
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
