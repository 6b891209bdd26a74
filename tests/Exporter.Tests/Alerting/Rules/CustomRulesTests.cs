using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using static ClustermgrExporter.Tests.Support.SiteRules;

namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>Tests how the exporter evaluates a site's own Prometheus rules file (rules_file).</summary>
public sealed class CustomRulesTests : IDisposable
{
    private const string Head = "groups:\n- name: site\n  rules:\n";

    private const string OurRule = """
          - alert: ClustermgrMemberDown
            expr: max by (cluster, member) (clustermgr_up) == 0
            labels: { severity: critical }

        """;

    private const string Mixed =
        "its result has no label cluster, or depends on several clusters, but clusters are evaluated separately";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void ARulesFileWithTheShippedTextGivesTheBuiltInRules()
    {
        var (rules, problems) = Parse(BuiltInRules.Read());
        var builtIn = BuiltInRules.LoadShipped();

        Assert.Empty(problems.Warnings);
        Assert.Empty(problems.Errors);
        Assert.Equal(builtIn.All.Select(Describe), rules.All.Select(Describe));
        Assert.Equal(builtIn.Tickets.Rules.Order(), rules.Tickets.Rules.Order());
        Assert.Equal(builtIn.Tickets.Labels, rules.Tickets.Labels);

        static string Describe(Rule rule) =>
            string.Join(
                ' ',
                [
                    $"{rule.Name} {rule.For} {rule.KeepFiringFor}",
                    .. rule.Labels.Select(label => $"{label}"),
                    .. rule.Annotations.Select(text => text.Value.Text),
                    .. rule.Reads.Select(read => $"{read}"),
                    .. rule.Expression.All().Select(part => part.GetType().Name),
                ]
            );
    }

    [Theory]
    [InlineData("node_load1 > 5", "the exporter has no series node_load1")]
    [InlineData("sum(clustermgr_up) == 0", Mixed)]
    [InlineData("clustermgr_up * on (member) clustermgr_up", Mixed)]
    [InlineData("clustermgr_up and on (member) clustermgr_up == 0", Mixed)]
    [InlineData("topk(1, sum by (cluster) (clustermgr_disks_registered)) > 0", Mixed)]
    [InlineData("clustermgr_up / on (cluster) group_left () sum(clustermgr_up)", Mixed)]
    [InlineData(
        "clustermgr_up{member=~'\\\\d+'} == 0",
        "the pattern \\d+ uses syntax that the exporter does not support"
    )]
    [InlineData(
        "predict_linear(clustermgr_up[1h], 60) < 0",
        "the function predict_linear is not supported by the exporter"
    )]
    public void UnsupportedRuleIsSkippedWithAWarningAndOthersAreKept(string expression, string reason)
    {
        var (rules, problems) = Parse($"{Head}{OurRule}  - alert: Own\n    expr: {expression}\n");
        Assert.Equal("ClustermgrMemberDown", Assert.Single(rules.All).Name);
        Assert.Empty(problems.Errors);
        Assert.Equal($"site.yaml:7: Own is not evaluated: {reason}", Assert.Single(problems.Warnings));
    }

    [Fact]
    public void AnAnnotationWithTooManyActionsIsAWarning()
    {
        var text = string.Concat(Enumerable.Repeat("{{ $value }}", 1001));

        var (_, problems) = Parse(
            $"{Head}{OurRule}  - {{ alert: Own, expr: clustermgr_up == 0, annotations: {{ summary: '{text}' }} }}\n"
        );

        Assert.Matches("summary of Own is not rendered: .* more than 1000", Assert.Single(problems.Warnings));
    }

    [Fact]
    public void CustomAlertIsLoadedTogetherWithShippedAlerts()
    {
        var (rules, problems) = Parse($"{Head}{OurRule}  - alert: Own\n    expr: clustermgr_up == 0\n");
        Assert.Equal(["ClustermgrMemberDown", "Own"], rules.All.Select(rule => rule.Name));
        Assert.Empty(problems.Warnings);
    }

    /// <summary>Covers group labels, templated labels, and YAML anchors and merge keys.</summary>
    [Theory]
    [InlineData("    expr: SUM(clustermgr_up == 0) BY (cluster) + 1 > 1e-3\n", "ticket")]
    [InlineData("    expr: clustermgr_up{cluster=~\"p(r|x)o.*\"} == 0\n", "ticket")]
    [InlineData("    expr: count by (cluster) (clustermgr_up ^ on (cluster, member) clustermgr_up) == 3\n", "ticket")]
    [InlineData(
        "    expr: count by (cluster) (clustermgr_up)\n"
            + "    labels: { severity: '{{ if gt $value 2.0 }}page{{ else }}ticket{{ end }}' }\n",
        "page"
    )]
    [InlineData("    expr: clustermgr_up == 0\n    labels: *oncall\n", "page")]
    [InlineData("    expr: clustermgr_up == 0\n    labels: { <<: *oncall, severity: low }\n", "low")]
    public void SeverityLabelIsResolvedAsInPrometheus(string rule, string severity)
    {
        var file =
            "groups:\n- name: site\n  labels: { team: storage, severity: ticket }\n  rules:\n"
            + "  - alert: ClustermgrOther\n    expr: clustermgr_up == 2\n    labels: &oncall { severity: page }\n"
            + $"  - alert: Own\n{rule}";
        var (rules, problems) = Parse(file);

        var result = OneOffCheck.Evaluate(rules, ClusterDiagram.Cluster("1L 2 3x"));

        Assert.Empty(problems.Errors);
        Assert.Empty(problems.Warnings);
        var finding = Assert.Single(result.Alerts);
        Assert.Equal(("Own", severity), (finding.Name, finding.SeverityLabel));
        Assert.Contains("team=storage", finding.Key, StringComparison.Ordinal);
    }

    /// <summary>An alert with a broken annotation is better than no alert.</summary>
    [Theory]
    [InlineData("{{ if eq $labels.cluster \"x\" }}a{{ else if eq $labels.cluster \"prod\" }}b{{ end }}", "b")]
    [InlineData(
        "{{ nothing $value }}",
        "<error expanding template: the function nothing is not supported by the exporter>"
    )]
    [InlineData("{{ if }}", "<error expanding template:")]
    [InlineData("{{ title \"its in prod-z0 now\" }}", "Its In Prod-Z0 Now")]
    [InlineData("{{ query \"time()\" | first | value | humanize }} s", "1.")]
    [InlineData("{{ reReplaceAll \"(?=a)\" \"b\" $labels.cluster }}", "<error expanding template:")]
    public void AlertFiresEvenWhenItsAnnotationTemplateFails(string summary, string expected)
    {
        var (rules, _) = Parse($"{Head}{OurRule}    annotations: {{ summary: '{summary}' }}\n");

        var result = OneOffCheck.Evaluate(rules, ClusterDiagram.Cluster("1L 2 3x"));

        Assert.StartsWith(expected, Assert.Single(result.Alerts).Sentence, StringComparison.Ordinal);
    }

    /// <summary>Prometheus adds target labels such as job and instance, which the exporter's own series do not
    /// have.</summary>
    [Theory]
    [InlineData("job=\"cm\",instance!=\"x\"", 1)]
    [InlineData("dc=~\"eu.*\",job=\"cm\"", 1)]
    [InlineData("instance=~\"127\\\\.0\\\\.0\\\\.1:.+\",job=\"cm\"", 1)]
    [InlineData("other=\"eu1\"", 0)]
    public void MatchersOnPrometheusTargetLabelsAreIgnored(string matchers, int expected)
    {
        var (rules, problems) = Parse(
            $"""
            {CustomRules.SelectorComment}dc, job
            {Head}  - alert: ClustermgrMemberDown
                expr: max by (cluster, member) (clustermgr_up{"{"}{matchers}{"}"}) == 0
            """
        );

        Assert.Empty(problems.Errors);
        var alerts = OneOffCheck.Evaluate(rules, ClusterDiagram.Cluster("1L 2 3x")).Alerts;
        Assert.Equal(expected, alerts.Length);
    }

    /// <summary>A rule about the exporter process must not fire once per cluster.</summary>
    [Theory]
    [InlineData("process_resident_memory_bytes > 1e9")]
    [InlineData("time() - process_start_time_seconds < 300")]
    public void RuleAboutTheExporterIsEvaluatedOnceAndNotPerCluster(string expression)
    {
        var (rules, problems) = Parse($"{Head}{OurRule}  - alert: Own\n    expr: {expression}\n");
        Assert.Empty(problems.Warnings);
        Assert.Equal("Own", Assert.Single(BuiltInRules.SelectExporterRules(rules).All).Name);
        Assert.Equal("ClustermgrMemberDown", Assert.Single(BuiltInRules.SelectClusterRules(rules).All).Name);
    }

    /// <summary>Prometheus also fails the rule and raises neither alert.</summary>
    [Fact]
    public void RuleFailsWhenTwoOfItsAlertsHaveTheSameLabels()
    {
        var (rules, _) = Parse(
            $"{Head}{OurRule}  - {{ alert: Own, expr: clustermgr_up == 0, for: 1h, labels: {{ member: any }} }}\n"
        );
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        var sample = times.Add(0, 600);
        evaluator.AddSamples(ClusterDiagram.Cluster("1L 2x 3x"), sample);
        evaluator.Evaluate(evaluator.CreateInstant(sample, DateTimeOffset.UnixEpoch), isComplete: true);

        Assert.All(evaluator.Active, alert => Assert.Equal("ClustermgrMemberDown", alert.Rule.Name));
        Assert.StartsWith("two of its alerts have the labels ", evaluator.Failures["Own"], StringComparison.Ordinal);
    }

    /// <summary>An error message in place of the severity label would route the alert to the wrong receiver.</summary>
    [Fact]
    public void AlertWithAnUnsupportedLabelTemplateIsSkipped()
    {
        var (rules, problems) = Parse(
            $"{Head}{OurRule}  - alert: Own\n    expr: clustermgr_up == 0\n"
                + "    labels: { severity: '{{ tmpl $labels.member }}' }\n"
        );
        Assert.Equal("ClustermgrMemberDown", Assert.Single(rules.All).Name);
        Assert.Equal(
            "site.yaml:7: Own is not evaluated: the function tmpl is not supported by the exporter",
            Assert.Single(problems.Warnings)
        );
    }

    /// <summary>Evaluating the rule per cluster would fire the same alert once for each cluster.</summary>
    [Fact]
    public void AlertOnARecordedExporterSeriesIsEvaluatedOnceAndNotPerCluster()
    {
        var (rules, problems) = Parse(
            $"{Head}{OurRule}  - record: site:build\n    expr: clustermgr_exporter_build_info\n"
                + "  - alert: Own\n    expr: site:build == 1\n"
        );
        Assert.Empty(problems.Warnings);
        Assert.Equal(["site:build", "Own"], BuiltInRules.SelectExporterRules(rules).All.Select(rule => rule.Name));
        Assert.Equal("ClustermgrMemberDown", Assert.Single(BuiltInRules.SelectClusterRules(rules).All).Name);
    }

    [Fact]
    public void RuleThatDependsOnASkippedRuleIsSkipped()
    {
        var (rules, problems) = Parse(
            $"{Head}  - record: all:up\n    expr: sum(clustermgr_up)\n{OurRule}  - alert: Own\n    expr: all:up < 2\n"
        );

        Assert.Equal("ClustermgrMemberDown", Assert.Single(rules.All).Name);
        Assert.Equal(
            [
                $"site.yaml:4: all:up is not evaluated: {Mixed}",
                "site.yaml:9: Own is not evaluated: all:up, which it reads, is not evaluated",
            ],
            problems.Warnings
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("  - { alert: ClustermgrRulesOutdated, expr: clustermgr_exporter_rules_version > 1 }\n")]
    public void RulesCheckWarnsAboutUnknownSeveritiesAndOutdatedOrTruncatedFiles(string last)
    {
        _folder.Write("site.yaml", Head + OurRule.Replace("critical", "P1", StringComparison.Ordinal) + last);
        var file = _folder.Write(
            "exporter.yaml",
            "rules_file: site.yaml\nclusters: [{ name: a, members: [\"http://127.0.0.1:1\"] }]\n"
        );

        var warnings = CustomRules.Check(ConfigLoader.Load(file, new Dictionary<string, string>())).Warnings;

        Assert.Contains(warnings, line => line.Contains("severity P1 count as tickets", StringComparison.Ordinal));
        Assert.Contains(warnings, line =>
            line.Contains("older than this exporter, or cut off", StringComparison.Ordinal)
        );
    }

    /// <summary>Sites often define one alert name twice, for two thresholds. Editing the file must not resolve either
    /// alert.</summary>
    [Fact]
    public void RulesWithTheSameNameKeepTheirAlertStateAcrossAReload()
    {
        var twice = OurRule.Replace("critical", "warning", StringComparison.Ordinal) + OurRule;
        var (rules, _) = Parse(Head + twice);
        rules = rules with { PageSeverities = ["critical"] };
        var result = OneOffCheck.Evaluate(rules, ClusterDiagram.Cluster("1L 2 3x"));
        Assert.Equal(Severity.Page, Assert.Single(result.Alerts).Severity);
    }

    [Fact]
    public void RulesFileWithoutAnyShippedAlertIsAnError()
    {
        var (_, problems) = Parse($"{Head}  - alert: Own\n    expr: clustermgr_up == 0\n");
        Assert.StartsWith(
            "site.yaml: holds none of this program's alerts",
            Assert.Single(problems.Errors),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", "site.yaml:1: the file is empty; make it with: clustermgr-exporter rules")]
    [InlineData("groups:\n\u00A0\u00A0- name: a\n  x", "site.yaml:2: has a no-break space (U+00A0) where YAML needs")]
    public void EmptyOrMalformedRulesFileIsRejectedWithTheCause(string text, string expected) =>
        Assert.StartsWith(expected, Assert.Single(Parse(text).Problems.Errors), StringComparison.Ordinal);

    /// <summary>The site's rule has severity "critical", which counts as a page unless page_severities omits
    /// it.</summary>
    [Theory]
    [InlineData("", true)]
    [InlineData("page_severities: [disaster]\n", false)]
    public void PageSeveritiesDecideWhetherASiteAlertCountsAsAPage(string more, bool isPage)
    {
        _folder.Write("site.yaml", Head + OurRule);
        var file = _folder.Write(
            "exporter.yaml",
            $"rules_file: site.yaml\n{more}clusters: [{{ name: a, members: [\"http://127.0.0.1:1\"] }}]\n"
        );
        var config = ConfigLoader.Load(file, new Dictionary<string, string>()).Config!;

        var result = OneOffCheck.Evaluate(BuiltInRules.Load(config), ClusterDiagram.Cluster("1L 2 3x"));

        var alert = Assert.Single(result.Alerts);
        Assert.Equal(
            ("MemberDown", isPage, "critical"),
            (alert.Name, alert.Severity == Severity.Page, alert.SeverityLabel)
        );
    }

    [Fact]
    public void MissingRulesFileErrorSuggestsTheBuiltInRules()
    {
        var file = _folder.Write(
            "exporter.yaml",
            "rules_file: none.yaml\nclusters: [{ name: a, members: [\"http://a:1\"] }]\n"
        );
        Assert.Equal(
            $"{file}:1: rules_file \"none.yaml\": no such file; restore it, or use the built-in rules",
            Assert.Single(ConfigLoader.Load(file, new Dictionary<string, string>()).Errors)
        );
    }

    [Fact]
    public void AnnotationsMayContainUnicodeSpaces()
    {
        const string Start = "groups:\n- name: site\n  rules:\n  - alert: Mine\n    expr: clustermgr_up == 0\n";

        var read = Parse($"{Start}    annotations:\n      description: |\n        \u3000Note:\u00a0call them\n");

        Assert.DoesNotContain(read.Problems.Errors, error => error.Contains("blank", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("query_offset: 1m")]
    [InlineData("limit: 10")]
    public void UnsupportedGroupKeyCausesAWarning(string line)
    {
        var (_, problems) = Parse(
            AlertFiles.Text(AlertFiles.Rules).Replace("  interval: 30s", $"  {line}", StringComparison.Ordinal)
        );

        Assert.Contains($"{line.Split(':')[0]} is ignored", Assert.Single(problems.Warnings), StringComparison.Ordinal);
    }
}
