using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.RuleEngine.Templates;
using YamlNode = YamlDotNet.RepresentationModel.YamlNode;

namespace ClustermgrExporter.Tests.Commands.RulesAndDashboards;

/// <summary>Tests the rules command, which prints the alert rules with a site's customizations.</summary>
public sealed class RulesCommandTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void ASiteCanRaiseTheNumberOfClustersThatKeepTheirOwnExporterAbsent() =>
        Assert.Contains(
            ")) > 500 # threshold: clusters",
            Print("--set=ExporterAbsent.clusters=500"),
            StringComparison.Ordinal
        );

    [Fact]
    public void RulesCommandPrintsTheShippedFilesWithoutFlags()
    {
        Assert.Equal(AlertFiles.Text(AlertFiles.Rules), Print());
        GoldenFile.AssertMatches("alerts/prometheus-rule.yaml", Print("--format=operator"));
    }

    [Fact]
    public void OnlyTheWatchdogFlagAddsAnAlertThatAlwaysFires()
    {
        var rules = Print("--watchdog");

        Assert.DoesNotContain("ClustermgrWatchdog", Print(), StringComparison.Ordinal);
        Assert.StartsWith(Print(), rules, StringComparison.Ordinal);
        Assert.Equal(("vector(1)", "none"), (Alert(rules, "Watchdog").Text("expr"), Severity(rules, "Watchdog")));
    }

    [Theory]
    [InlineData(
        "--set=CommitWentBack.for=1h",
        "--set \"CommitWentBack.for=1h\": the alert compares with the last hour"
    )]
    [InlineData(
        "--set=ExporterAbsent.for=5s",
        "--set \"ExporterAbsent.for=5s\": shipped with 5m, so that nothing normal fires it"
    )]
    [InlineData(
        "--drop=Watchdog",
        "--drop Watchdog: without it nobody notices that Prometheus or Alertmanager is dead"
    )]
    [InlineData("--set=ExporterAbsent.for=10m", "")]
    [InlineData("--drop=QuorumDown", "")]
    public void ShorteningAPageDelayOrDroppingTheWatchdogCausesAWarning(string flag, string warning)
    {
        var (exit, _, error) = CommandOutput.Run("rules", "--watchdog", flag);

        Assert.Equal(ExitCodes.Done, exit);
        Assert.StartsWith(warning.Length > 0 ? $"warning: {warning}" : "", error, StringComparison.Ordinal);
        Assert.Equal(warning.Length == 0, error.Length == 0);
    }

    [Fact]
    public void RepeatedSeverityAndSelectorFlagsAreCombined()
    {
        var text = Print("--severity=page=p1", "--severity=ticket=p3", "--selector=a=\"b\"", "--selector=c=\"d\"");

        Assert.Equal(Print("--severity=page=p1,ticket=p3", "--selector=a=\"b\",c=\"d\""), text);
        Assert.DoesNotContain("severity: warning", text, StringComparison.Ordinal);
        Assert.DoesNotContain("severity: critical", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--severity=page=a", "--severity=page=b")]
    [InlineData("--selector=site=\"a\"", "--selector=site=\"b\"")]
    public void LastValueWinsWhenASeverityOrSelectorNameIsRepeated(string first, string last) =>
        Assert.Equal(Print(last), Print(first, last));

    /// <summary>Mimir rejects a group with more rules than its configured limit.</summary>
    [Fact]
    public void NoGroupHasMoreThanFiftyRules() =>
        Assert.All(Regex.Split(Print(), "^ *- name: ", RegexOptions.Multiline)[1..], group =>
            Assert.InRange(Regex.Count(group, "^ *- (alert|record): ", RegexOptions.Multiline), 1, 50)
        );

    [Fact]
    public void OutputFileIsReplacedOnlyOnSuccessAndKeepsItsSymlink()
    {
        using var folder = new TempFolder();
        var before = Print().ReplaceLineEndings("\r\n");
        var file = folder.Write("rules.yaml", before);
        var link = Path.Combine(folder.Path, "link.yaml");
        File.CreateSymbolicLink(link, "rules.yaml");

        Assert.Equal(2, CommandOutput.Run("rules", $"--output={file}", "--drop=Nothing").Exit);
        Assert.Equal(before, File.ReadAllText(file));

        Assert.Equal((0, "", $"written to {link}\n"), CommandOutput.Run("rules", $"--output={link}"));
        Assert.Equal(("rules.yaml", Print()), (new FileInfo(link).LinkTarget, File.ReadAllText(file)));
        Assert.Equal([link, file], Directory.GetFileSystemEntries(folder.Path).Order());
    }

    /// <summary>An open file stands for a container's mount: both refer to the file, and not to its name.</summary>
    [Theory, InlineData(0), InlineData(1 << 18)]
    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    public void OutputFileKeepsItsModeAndItsMounts(int emptyLines)
    {
        const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        using var folder = new TempFolder();
        var file = folder.Write("rules.yaml", emptyLines == 0 ? "" : Print() + new string('\n', emptyLines));
        File.SetUnixFileMode(file, Mode);
        using var mounted = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

        Assert.Equal(0, CommandOutput.Run("rules", $"--output={file}").Exit);

        Assert.Equal((Mode, Print()), (File.GetUnixFileMode(file), mounted.ReadToEnd()));
    }

    [Theory]
    [InlineData("rules", "rules.yaml", true)]
    [InlineData("dashboards", "cluster.json", true)]
    [InlineData("dashboards", "cluster.json", false)]
    [System.Runtime.Versioning.SupportedOSPlatform("linux")]
    public async Task AnOutputFileIsReplacedUnlessItIsReadOnly(string command, string name, bool isReadOnly)
    {
        using var folder = new TempFolder();
        var file = folder.Write(name, "");
        File.SetUnixFileMode(file, isReadOnly ? UnixFileMode.UserRead : UnixFileMode.UserRead | UnixFileMode.UserWrite);

        var exit = await Unprivileged.RunAsync(() =>
            CommandOutput.Run(command, $"--output={(command == "rules" ? file : folder.Path)}").Exit
        );

        Assert.Equal((isReadOnly ? 1 : 0, isReadOnly), (exit, new FileInfo(file).Length == 0));
    }

    [Theory]
    [InlineData("none/rules.yaml")]
    [InlineData("taken")]
    [InlineData("/dev/clustermgr.rules.yaml")]
    public void UnwritableOutputPathFailsAndLeavesNoFiles(string name)
    {
        using var folder = new TempFolder();
        var taken = Directory.CreateDirectory(Path.Combine(folder.Path, "taken")).FullName;
        var file = Path.Combine(folder.Path, name);

        var (exit, output, error) = CommandOutput.Run("rules", $"--output={file}");

        Assert.Equal((1, ""), (exit, output));
        Assert.StartsWith($"--output {file}: ", error, StringComparison.Ordinal);
        Assert.Equal([taken], Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact]
    public void PrometheusRuleObjectContainsTheShippedRules()
    {
        var made = AlertFiles.Parse(Print("--format=operator", "--namespace=monitoring", "--label=release=kps"));

        Assert.Equal("monitoring.coreos.com/v1", made.Text("apiVersion"));
        Assert.Equal("PrometheusRule", made.Text("kind"));
        Assert.Equal("monitoring", made.Map("metadata").Text("namespace"));
        Assert.Equal("kps", made.Map("metadata").Map("labels").Text("release"));
        Assert.Equal(AlertFiles.Yaml(AlertFiles.Rules), (YamlNode)made.Map("spec"));
    }

    [Fact]
    public void PrometheusRuleOutputDoesNotIndentEmptyLinesAndEndsWithANewline() =>
        Assert.EndsWith(
            "spec:\n  groups:\n\n  - a: |\n      b\n",
            new KubernetesObjects(null, []).Rule("groups:\n\n- a: |\n    b\n"),
            StringComparison.Ordinal
        );

    [Fact]
    public void DropFlagRemovesOnlyTheAlertsAndTheirComments()
    {
        var lines = AlertFiles.Text(AlertFiles.Rules).Split('\n');
        var printed = Print("--drop=ShardMismatch,ClustermgrLabelClash", "--drop=BlobsLost").Split('\n');

        Assert.Equal(
            ListAlerts(Print()).Except(["ClustermgrShardMismatch", "ClustermgrLabelClash", "ClustermgrBlobsLost"]),
            ListAlerts(string.Join('\n', printed))
        );
        var comment = lines[Array.IndexOf(lines, "  - alert: ClustermgrBlobsLost") - 1];
        Assert.StartsWith("  # ", comment, StringComparison.Ordinal);
        Assert.DoesNotContain(comment, printed);
        Assert.Contains("# What needs hours of samples, or an observer outside the exporter.", printed);
        // The remaining lines keep their order.
        var at = -1;
        Assert.All(
            printed.Where(line =>
                line.Contains("alert:", StringComparison.Ordinal) || line.StartsWith("  #", StringComparison.Ordinal)
            ),
            line => Assert.True((at = Array.IndexOf(lines, line, at + 1)) >= 0, line)
        );
    }

    /// <summary>QuorumDown and ConfigNotLoaded define YAML anchors that the other alerts refer to.</summary>
    [Fact]
    public void DroppingAnAlertKeepsTheYamlAnchorsThatOthersUse()
    {
        var before = Print("--watchdog");

        var rules = Print("--watchdog", "--drop=QuorumDown,DataAtRisk,ConfigNotLoaded");

        Assert.All(["AllClientsFail", "DiskBroken", "Ticket", "ExporterImpaired", "Watchdog"], name =>
            Assert.Equal(Alert(before, name), Alert(rules, name))
        );
    }

    [Fact]
    public void SetFlagChangesDurationsSeveritiesAndThresholds()
    {
        var rules = Print(
            "--watchdog",
            "--set=BlobsLost.for=25m",
            "--set=BlobsLost.keep_firing_for=90s",
            "--set=ClustermgrTicket.for=30s", // the shipped rule has no "for"
            "--set=NameClash.keep_firing_for=1m", // the shipped rule has no keep_firing_for
            "--set=WritableSpaceCritical.share=0.1",
            "--set=WritableSpaceCritical.days=3",
            "--set=LabelClash.severity=info",
            "--severity=page=p1,ticket=p3"
        );

        Assert.Equal(("25m", "1m30s"), Times(rules, "BlobsLost"));
        Assert.Equal(("30s", ""), Times(rules, "Ticket"));
        Assert.Equal(("5m", "1m"), Times(rules, "NameClash"));
        Assert.Equal(("1m", ""), Times(rules, "CommitWentBack")); // as shipped
        var space = Alert(rules, "WritableSpaceCritical").Text("expr");
        Assert.Contains("judged:ratio < 0.1 # threshold: share\n", space, StringComparison.Ordinal);
        Assert.Contains("< 3 # threshold: days", space, StringComparison.Ordinal);
        Assert.Equal("p1", Severity(rules, "DiskBroken"));
        Assert.Equal("info", Severity(rules, "LabelClash"));
        Assert.Equal("p3", Severity(rules, "Ticket"));
        Assert.Equal("none", Severity(rules, "Watchdog"));
    }

    [Fact]
    public void UrlFlagsSetTheRunbookAndDashboardLinks()
    {
        var rules = Print("--runbook-url=https://wiki/runbooks", "--dashboard-url=https://grafana.example.com/");
        var alert = Alert(rules, "BlobsLost").Map("annotations");
        Assert.Equal("https://wiki/runbooks#clustermgrblobslost", RenderRunbook(alert));
        Assert.Equal(
            "https://grafana.example.com/d/clustermgr-cluster?var-cluster={{ $labels.cluster | urlquery }}",
            alert.Text("dashboard_url")
        );
        Assert.Equal(
            "https://grafana.example.com/d/clustermgr-exporter",
            Alert(rules, "ConfigNotLoaded").Map("annotations").Text("dashboard_url")
        );
        Assert.DoesNotContain("externalLabels", rules, StringComparison.Ordinal);
        Assert.Equal(
            "https://wiki/clustermgrblobslost.html",
            RenderRunbook(Alert(Print("--runbook-url=https://wiki/{alert}.html"), "BlobsLost").Map("annotations"))
        );

        static string RenderRunbook(YamlMappingNode annotations) =>
            AlertTemplate
                .Parse(annotations.Text("runbook_url"))
                .Render(
                    new(
                        new Dictionary<string, string> { ["alertname"] = "BlobsLost" },
                        new Dictionary<string, string>(),
                        1,
                        _ => []
                    )
                );
    }

    /// <summary>The selector applies to expressions and to queries in annotations, but not to recorded
    /// series.</summary>
    [Fact]
    public void SelectorIsAddedToEveryExportedSeriesButNotToRecordedSeries()
    {
        const string Matchers = "job=\"cm\",dc=~\"eu|us\"";
        var rules = Print($"--selector={{{Matchers}}}");
        Assert.StartsWith(CustomRules.SelectorComment, rules, StringComparison.Ordinal);

        var series = Regex.Matches(rules, "(?<![a-z0-9_:])clustermgr_[a-z0-9_]+(?![a-z0-9_:])");
        Assert.NotEmpty(series);
        Assert.All(series, match =>
        {
            var rest = rules[(match.Index + match.Length)..];
            Assert.True(
                rest.StartsWith($"{{{Matchers}", StringComparison.Ordinal)
                    || rest.StartsWith(
                        $"{{{Matchers.Replace("\"", "\\\"", StringComparison.Ordinal)}",
                        StringComparison.Ordinal
                    ),
                rules[Math.Max(0, match.Index - 100)..(match.Index + match.Length + 60)]
            );
        });
        Assert.DoesNotMatch(":[a-z0-9_]+\\{job=", rules);
    }

    [Theory]
    [InlineData("--set=DiskBrokn.for=1m", "--set: there is no alert \"DiskBrokn\"; did you mean \"DiskBroken\"?")]
    [InlineData("--drop=Nonsense", "--drop: there is no alert \"Nonsense\"; the runbooks list them all")]
    [InlineData(
        "--set=DiskBroken.fro=1m",
        "--set \"DiskBroken.fro=1m\": DiskBroken has no \"fro\"; did you mean \"for\"?"
    )]
    [InlineData(
        "--set=BlobsLost.for=5",
        "--set \"BlobsLost.for=5\": it must be a duration from 0s to 30d, such as 15m"
    )]
    [InlineData(
        "--set=BlobsLost.for=31d",
        "--set \"BlobsLost.for=31d\": it must be a duration from 0s to 30d, such as 15m"
    )]
    [InlineData(
        "--set=ExporterAbsent.clusters=3.5",
        "--set \"ExporterAbsent.clusters=3.5\": it must be a whole number from 3 to 100000 clusters"
    )]
    [InlineData(
        "--set=WritableSpaceCritical.share=NaN",
        "--set \"WritableSpaceCritical.share=NaN\": it must be a number from 0.001 to 0.5 share of the space"
    )]
    [InlineData("--set=TermChurn.elections=5", "--set \"TermChurn.elections=5\": the exporter decides this ticket")]
    [InlineData("--drop=MemberDown", "--drop: the exporter decides this ticket")]
    [InlineData("--set=DiskBroken", "--set \"DiskBroken\" is not an ALERT.KEY=VALUE; write ExporterAbsent.for=15m")]
    [InlineData(
        "--set=DiskBroken.severity=a b",
        "--set \"DiskBroken.severity=a b\": that is not a severity; write DiskBroken.severity=warning"
    )]
    [InlineData(
        "--severity=pgae=critical",
        "--severity \"pgae\" is not a severity of the rules; did you mean \"page\"?"
    )]
    [InlineData("--severity=page", "--severity \"page\" is not an OLD=NEW; write page=critical")]
    [InlineData("--severity=page=null", "--severity \"page=null\" is not an OLD=NEW; write page=critical")]
    [InlineData("--severity=page=1", "--severity \"page=1\" is not an OLD=NEW; write page=critical")]
    [InlineData("--format=yaml", "--format is \"yaml\"; known: prometheus, operator")]
    [InlineData(
        "--namespace=x",
        "--namespace and --label apply only to Kubernetes objects; give --format=operator too"
    )]
    [InlineData(
        "--runbook-url=wiki",
        "--runbook-url \"wiki\" is not an http or https URL; write one such as https://grafana.example.com"
    )]
    [InlineData("--runbook-url=https://a/{{ x }}", "--runbook-url \"https://a/{{ x }}\" is not an http or https URL")]
    [InlineData("--selector=job=cm", "--selector is \"job=cm\"; write matchers as in PromQL, ")]
    [InlineData("--selector=job=\"a\\\\d\"", "--selector is ")]
    [InlineData("--selector=job=\"a\" or x=\"b\"", "--selector is ")]
    public void InvalidRulesFlagFailsWithAnErrorAndPrintsNoRules(string flag, string expected)
    {
        var errors = Errors(flag);
        Assert.StartsWith(expected, errors, StringComparison.Ordinal);
    }

    [Fact]
    public void DuplicateKubernetesLabelIsAnError() =>
        Assert.Equal(
            "--label app.kubernetes.io/name is there already\n--label a is there already\n",
            Errors("--format=operator", "--label=app.kubernetes.io/name=x", "--label=a=b", "--label=a=c")
        );

    [Fact]
    public void SeverityMappingAlsoAppliesToSeveritiesGivenWithSet() =>
        Assert.Equal("p3", Severity(Print("--severity=ticket=p3", "--set=DiskBroken.severity=ticket"), "DiskBroken"));

    [Fact]
    public void AllInvalidFlagsAreReportedAtOnce() =>
        Assert.Equal(3, Errors("--drop=A", "--set=B.for=1m", "--selector=x").TrimEnd().Split('\n').Length);

    [Theory]
    [InlineData("--selector=job=\"cm\",datacenter!~\"test.*\"")]
    [InlineData("--severity=page=p1,ticket=p3", "--drop=QuorumDown,ConfigNotLoaded")]
    [InlineData("--runbook-url=https://wiki/{alert}", "--dashboard-url=https://g.example.com")]
    public Task PromtoolAcceptsRulesCustomizedByFlags(params string[] flags) => AcceptedAsync(flags);

    [Fact]
    public Task PromtoolAcceptsChangedDurationsAndThresholdsForEveryAlert()
    {
        var alerts = ListAlerts(Print("--watchdog")).ConvertAll(name => name[BuiltInRules.Prefix.Length..]);
        return AcceptedAsync([
            "--watchdog",
            .. alerts.Except(Enum.GetNames<PageKind>()).Select(alert => $"--set={alert}.for=0s"),
            .. alerts.Select(alert => $"--set={alert}.keep_firing_for=2h30m"),
            .. from threshold in RuleThresholds.All
            where alerts.Contains(threshold.Alert)
            select string.Create(
                CultureInfo.InvariantCulture,
                $"--set={threshold.Alert}.{threshold.Name}={threshold.Max}"
            ),
        ]);
    }

    private static List<string> ListAlerts(string rules) => RuleTexts.ListAlerts(rules).ConvertAll(alert => alert.Name);

    private static async Task AcceptedAsync(string[] flags)
    {
        using var folder = new TempFolder();
        var file = folder.Write("rules.yaml", Print(flags));
        var (exit, toolOutput) = await ExternalTool.RunAsync(
            "promtool",
            ["check", "rules", "--lint=all", "--lint-fatal", file],
            null,
            Ct
        );
        Assert.True(exit == 0, toolOutput);
    }

    private static string Print(params string[] flags)
    {
        var (exit, output, error) = CommandOutput.Run(["rules", .. flags]);
        Assert.Equal(0, exit);
        error = Regex.Replace(error, "(?m)^warning: .*\n", ""); // ignore warnings about short delays and the watchdog
        // Renaming the page severity prints a reminder to update the Alertmanager route.
        var pages = flags.LastOrDefault(flag => flag.StartsWith("--severity=page=", StringComparison.Ordinal));
        Assert.StartsWith(
            pages is null ? "" : $"Paging alerts have severity=\"{pages.Split('=', ',')[2]}\": " + "match it",
            error,
            StringComparison.Ordinal
        );
        Assert.Equal(pages is null, error.Length == 0);
        return output;
    }

    private static string Errors(params string[] flags)
    {
        var (exit, output, error) = CommandOutput.Run(["rules", .. flags]);
        Assert.Equal((2, ""), (exit, output));
        return error;
    }

    private static YamlMappingNode Alert(string rules, string name) =>
        AlertFiles
            .Parse(rules)
            .List("groups")
            .SelectMany(group => ((YamlMappingNode)group).List("rules"))
            .Cast<YamlMappingNode>()
            .Single(rule =>
                rule.Children.TryGetValue("alert", out var alert) && alert.ToString() == $"Clustermgr{name}"
            );

    private static (string For, string KeepFiringFor) Times(string rules, string name)
    {
        var alert = Alert(rules, name);
        string Text(string key) => alert.Children.TryGetValue(key, out var value) ? value.ToString() : "";
        return (Text("for"), Text("keep_firing_for"));
    }

    private static string Severity(string rules, string name) => Alert(rules, name).Map("labels").Text("severity");

    [Theory]
    [InlineData("env!=\"test\"", "env!=\"dev\"", "env!=\"test\",env!=\"dev\"")]
    [InlineData("env=~\"p.*\"", "env=\"prod\"", "env=~\"p.*\",env=\"prod\"")]
    [InlineData("env=\"test\"", "env=\"prod\"", "env=\"prod\"")]
    public void LaterSelectorReplacesAnEarlierOneOnlyWhenBothAreEqualityMatchers(
        string first,
        string second,
        string applied
    ) =>
        Assert.Contains(
            $"clustermgr_up{{{applied}}}",
            Print($"--selector={first}", $"--selector={second}"),
            StringComparison.Ordinal
        );

    [Fact]
    public void ASelectorLeavesUrlsAndLabelValuesAlone()
    {
        const string Url = "https://wiki.example.com/process_docs/http_api";

        var rules = Print("--selector=job=\"cm\"", $"--runbook-url={Url}", $"--dashboard-url={Url}");

        Assert.Contains(Url, rules, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"(process_docs|http_api)\{job", rules);
        Assert.Equal(
            "clustermgr_up{job=\"cm\",outcome=\"http_error\"}",
            SelectorText.Parse(["job=\"cm\""], [])!.AddTo("clustermgr_up{outcome=\"http_error\"}")
        );
    }
}
