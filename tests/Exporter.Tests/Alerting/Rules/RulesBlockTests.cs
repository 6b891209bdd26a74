namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>The block rules of the configuration.</summary>
public sealed class RulesBlockTests : IDisposable
{
    private const string Compact = "rules: { profile: compact }";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void AMisspelledSeverityOfAPageCausesAWarning() =>
        Assert.Contains(
            "critcal",
            Assert.Single(Load("rules: { profile: compact, set: { QuorumDown: { severity: critcal } } }").Warnings),
            StringComparison.Ordinal
        );

    [Fact]
    public void ASelectorReachesEveryQueryForTheTextOfAnAlert() =>
        Assert.DoesNotMatch(
            """clustermgr_(ticket|page_info)\{(?![^}]*job=)""",
            CommandOutput.Run("rules", "--profile=compact", "--selector=job=\"a\"").Output
        );

    [Theory]
    [InlineData("kill 3")]
    [InlineData("kill 2 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host 1 off", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("io 5 hung", Traits = [Tier.Name, Tier.Sweeps])]
    public void DirectAlertsHaveTheNamesAndLabelsThatPrometheusSends(string fault)
    {
        var incident = IncidentTable.Create([$"direct {fault}", "20:00", "", $"1:00 {fault}", ""]);
        var scraped = Matrix.Timeline(incident).Firings.Where(alert => alert.To >= TimeSpan.FromMinutes(19.5));

        var direct = Play(Compact, 20, fault).Alerts.Where(alert => alert.IsFiring).Select(alert => alert.SentLabels);

        Assert.NotEmpty(direct);
        Assert.Equal(
            scraped.Select(alert => $"Clustermgr{alert.Alert} {alert.Severity} {alert.Labels}").Order(),
            direct.Select(labels => $"{labels["alertname"]} {labels["severity"]} {Format(labels)}").Order()
        );

        Assert.All(direct, labels => Assert.Equal("prod", labels["cubefs_cluster"]));

        static string Format(ImmutableSortedDictionary<string, string> labels) =>
            string.Join(
                ',',
                labels
                    .RemoveRange(["alertname", "severity", "cubefs_cluster"])
                    .Select(label => $"{label.Key}=\"{label.Value}\"")
            );
    }

    [Theory]
    [InlineData("", "ClustermgrMemberDown ticket")]
    [InlineData("rules_file: compact.yaml", "ClustermgrMemberDown warning")]
    [InlineData(Compact, "ClustermgrTicket warning")]
    [InlineData("rules: { profile: compact, set: { Ticket: { severity: info } } }", "ClustermgrTicket info")]
    [InlineData("rules: { profile: compact, set: { MemberDown: { for: 1h } } }", "")]
    [InlineData("rules: { profile: compact, drop: [MemberDown] }", "")]
    [InlineData("rules: { profile: compact, drop: [MemberDown, ClustermgrMemberDown] }", "")]
    [InlineData("rules: { profile: compact, set: { Ticket: { for: 1w } } }", "")]
    [InlineData("rules: { profile: compact, set: { Ticket: { for: 0 } } }", "ClustermgrTicket warning")]
    public void OnlyTheBlockRenamesOrChangesATicket(string settings, string expected)
    {
        var firing = Play(settings, 9, "kill 3").Alerts.Where(alert => alert is { IsFiring: true, Name: "MemberDown" });

        Assert.Equal(
            expected,
            string.Concat(firing.Select(alert => $"{alert.SentLabels["alertname"]} {alert.SentLabels["severity"]}"))
        );
    }

    [Theory]
    [InlineData(5, "kill 3", "MemberFault", false)]
    [InlineData(13, "kill 3", "MemberFault", true)]
    [InlineData(4, "kill 2 3", "QuorumDown", true)]
    public void APageIsListedOnceWithItsIncident(int minutes, string fault, string name, bool isFiring)
    {
        var status = Play(Compact, minutes, fault);

        var page = Assert.Single(status.Alerts, alert => alert.IsPage);
        Assert.Equal((name, isFiring), (page.Name, page.IsFiring));
        Assert.Equal($"Clustermgr{name}", page.SentLabels["alertname"]);
        Assert.Same(status.Incidents[0], page.Incident);
    }

    [Theory]
    [InlineData("kill 2 3", "QuorumDown")]
    [InlineData("kill 3", "MemberFault")]
    [InlineData("host 1 off", "")]
    [InlineData("disk 5 broken", "DiskBroken")]
    [InlineData("disk 5 repairing", "")]
    public void AOneOffCheckNamesThePageThatThePagerWillShow(string fault, string page)
    {
        var fixture = new StatusCliFixture { Rules = new(RuleProfile.Compact, []) };
        using var cluster = fixture.Simulated();
        SimulatorCommands.Execute(cluster, fault);
        fixture.Clock.Advance(TimeSpan.FromMinutes(1));

        var report = fixture.Judge(
            _ => new SimulatorHandler([cluster], fixture.Clock),
            StatusCliFixture.Config(cluster)
        )[0];

        Assert.Equal(
            page,
            string.Join(' ', report.Status.Alerts.Where(alert => alert.IsPage).Select(alert => alert.Name))
        );
        Assert.Equal(
            page.Length > 0 ? ExitCodes.Findings : ExitCodes.Done,
            new ExitRule(Severity.Page).GetCode(report)
        );
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("drop: [DiskBroken]", false)]
    [InlineData("set: { DiskBroken: { severity: warning } }", false)]
    public void TheStatusPageShowsOnlyAPageThatTheSiteSends(string change, bool pages)
    {
        var status = Play($"rules: {{ profile: compact, {change} }}", 2, "disk 5 broken");

        Assert.Equal(
            pages,
            ClustermgrExporter.Web.Html.IncidentView.DescribePage(status, status.Incidents[0]) is not null
        );
        Assert.Equal(pages, status.IsCritical);
    }

    [Fact]
    public void RulesPrintsTheSideOfPrometheus()
    {
        var file = Write(
            "rules: { profile: compact, set: { DiskBroken: { severity: warning }, Ticket: { for: 1h } }, "
                + "drop: [MemberDown] }"
        );

        var (exit, output, _) = CommandOutput.Run("rules", $"--config.file={file}");

        Assert.Equal(ExitCodes.Done, exit);
        Assert.Equal(
            CommandOutput.Run("rules", "--profile=compact", "--set=DiskBroken.severity=warning").Output,
            output[..output.LastIndexOf("# Generated from", StringComparison.Ordinal)]
        );
    }

    [Theory]
    [InlineData("rules: { profile: small }", "write compact or classic")]
    [InlineData("rules: { profile: compact, drop: [MemberDwn] }", "MemberDown")]
    [InlineData("rules: { profile: compact, set: { QuorumDown: { for: 1m } } }", "set paging.delays")]
    [InlineData("rules: { profile: compact, set: { MemberDown: { severity: critical } } }", "the label ticket")]
    [InlineData("rules: { profile: compact, drop: [BlobsLost] }\nrules_file: compact.yaml", "remove one of the two")]
    public void AMistakeIsReportedWithItsLineAndTheNextStep(string settings, string advice) =>
        Assert.Matches($"exporter.yaml:2: .*{advice}", Assert.Single(Load(settings).Errors));

    private string Write(string settings)
    {
        _folder.Write("compact.yaml", RuleProfile.Compact.ReadRules());
        return _folder.Write("exporter.yaml", $"clusters: [{{ name: prod, beside: http://127.0.0.1:1 }}]\n{settings}");
    }

    private ConfigResult Load(string settings) =>
        CustomRules.Check(ConfigLoader.Load(Write(settings), new Dictionary<string, string>()));

    private ClusterStatus Play(string settings, int minutes, string fault)
    {
        var rules = new RuleSelection(Load(settings).Config!).ClusterRules;
        var evaluator = new ClusterRuleEvaluator(rules, new(), null);
        ClusterStatus? status = null;
        IncidentRun.Play(
            IncidentTable.Create(["incident", $"{minutes}:00", "", $"1:00 {fault}", ""]),
            watch: (at, analysis) =>
            {
                var sample = evaluator.Store.Times.Add(at.TotalSeconds, rules.MaxLookbackSeconds);
                status = new(analysis)
                {
                    Evaluated = evaluator.Evaluate(analysis, sample, analysis.Snapshot.WallClockAt),
                };
            }
        );
        return status!;
    }
}
