using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>The block rules of the configuration.</summary>
public sealed class RulesBlockTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void AMisspelledSeverityOfAPageCausesAWarning() =>
        Assert.Contains(
            "critcal",
            Assert.Single(Load("rules: { set: { QuorumDown: { severity: critcal } } }").Warnings),
            StringComparison.Ordinal
        );

    [Fact]
    public void ASelectorReachesEveryQueryForTheTextOfAnAlert() =>
        Assert.DoesNotMatch(
            """clustermgr_(ticket|page_info)\{(?![^}]*job=)""",
            CommandOutput.Run("rules", "--selector=job=\"a\"").Output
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

        var direct = Play("", 20, fault).Alerts.Where(alert => alert.IsFiring).Select(alert => alert.SentLabels);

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
    [InlineData("", "ClustermgrTicket warning")]
    [InlineData("rules_file: site.yaml", "ClustermgrTicket warning", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("rules_file: site.yaml\nrules: { drop: [MemberDown] }", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "rules: { set: { Ticket: { severity: info } } }",
        "ClustermgrTicket info",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("rules: { set: { MemberDown: { for: 1h } } }", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("rules: { drop: [MemberDown] }", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("rules: { drop: [MemberDown, ClustermgrMemberDown] }", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("rules: { set: { Ticket: { for: 1w } } }", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "rules: { set: { Ticket: { for: 0 } } }",
        "ClustermgrTicket warning",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void ATicketIsSentAsClustermgrTicketWithTheChangesOfTheBlock(string settings, string expected)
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
        var status = Play("", minutes, fault);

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
        var fixture = new StatusCliFixture();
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
    [InlineData("rules: { drop: [DiskBroken] }", false)]
    [InlineData("rules: { set: { DiskBroken: { severity: warning } } }", false)]
    public void TheStatusPageShowsOnlyAPageThatTheSiteSends(string settings, bool pages)
    {
        var status = Play(settings, 2, "disk 5 broken");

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
            "rules: { set: { DiskBroken: { severity: warning }, Ticket: { for: 1h } }, " + "drop: [MemberDown] }"
        );

        var (exit, output, _) = CommandOutput.Run("rules", $"--config.file={file}");

        Assert.Equal(ExitCodes.Done, exit);
        Assert.Equal(
            CommandOutput.Run("rules", "--set=DiskBroken.severity=warning").Output,
            output[..output.LastIndexOf("# Generated from", StringComparison.Ordinal)]
        );
    }

    [Theory]
    [InlineData("rules: { drop: [MemberDwn] }", "MemberDown")]
    [InlineData("rules: { set: { QuorumDown: { for: 1m } } }", "set paging.delays")]
    [InlineData("rules: { set: { MemberDown: { severity: critical } } }", "the label ticket")]
    [InlineData("rules: { drop: [BlobsLost] }\nrules_file: site.yaml", "remove one of the two")]
    public void AMistakeIsReportedWithItsLineAndTheNextStep(string settings, string advice) =>
        Assert.Matches($"exporter.yaml:2: .*{advice}", Assert.Single(Load(settings).Errors));

    public static TheoryData<string, string> Thresholds =>
        [.. RuleThresholds.All.Select(threshold => (threshold.Alert, threshold.Name))];

    [Theory]
    [MemberData(nameof(Thresholds))]
    public void AThresholdChangesOneNumberOfItsRule(string alert, string name)
    {
        var threshold = RuleThresholds.All.Single(known => (known.Alert, known.Name) == (alert, name));
        foreach (var bound in (double[])[threshold.Min, threshold.Max])
        {
            var value = bound.ToString(CultureInfo.InvariantCulture);
            var loaded = Load($"rules: {{ set: {{ {alert}: {{ {name}: {value} }} }} }}");

            Assert.Empty(loaded.Errors.Concat(loaded.Warnings));
            if (ConditionKind.All.SingleOrDefault(kind => kind.ShortName == alert) is { Ticket: not null } condition)
            {
                Assert.Equal(bound, condition.GetThreshold(loaded.Config!.RuleSettings));
                continue;
            }
            var (shipped, changed) = Assert.Single(
                BuiltInRules.LoadShipped().All.Zip(BuiltInRules.Load(loaded.Config!).All),
                pair => !GetNumbers(pair.First).SequenceEqual(GetNumbers(pair.Second))
            );
            Assert.Equal(alert, changed.ShortName);
            var numbers = GetNumbers(shipped).Zip(GetNumbers(changed));
            Assert.Equal(bound, Assert.Single(numbers, pair => pair.First != pair.Second).Second);
        }

        static IEnumerable<double> GetNumbers(Rule rule) =>
            rule.Expression.All().OfType<NumberExpression>().Select(number => number.EvaluateScalar(default!));
    }

    private string Write(string settings)
    {
        _folder.Write("site.yaml", BuiltInRules.Read());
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
