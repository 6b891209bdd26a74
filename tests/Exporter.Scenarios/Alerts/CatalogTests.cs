using Clustermgr.Formatting;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that each condition has its alert rule and runbook. A failure message names what to
/// add.</summary>
public sealed partial class CatalogTests
{
    public static TheoryData<string> Kinds =>
        [.. ConditionKind.All.Where(kind => kind.HasAlert).Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void AConditionHasItsRuleAndRunbook(string name)
    {
        var kind = ConditionKind.Find(name)!;
        var rules = AlertFiles.Text(AlertFiles.Rules);
        var released = AlertFiles.Text("tests/Exporter.Tests/Released/rules-inputs.txt").Split('\n');
        var alerts = AlertFiles.Alerts.Where(alert => IsAbout(alert, name)).ToList();
        // An auxiliary condition is only an input to other rules. It has no alert or runbook of its own.
        if (kind.Role == ConditionRole.Auxiliary)
        {
            Assert.True(
                Regex.IsMatch(rules, $@"""{name}\\?""") || released.Contains(name),
                $"No rule reads {name}: use it in {AlertFiles.Rules}."
            );
            return;
        }

        Assert.True(alerts.Count > 0, $"Add the alert of {name} to {AlertFiles.Rules}.");
        foreach (var alert in alerts)
        {
            AssertHasEntry("docs/runbooks.md", alert);
            // Only paging alerts have a Chinese runbook.
            if (alert.Map("labels").Text("severity") == "page")
            {
                AssertHasEntry("docs/zh/runbooks.md", alert);
            }
        }
    }

    [Fact]
    public void TheManualListsTheDelayOfEachPage()
    {
        const string Manual = "docs/alerting.md";
        var rows =
            from trigger in PageTrigger.All
            orderby trigger.Delay
            select $"| `{trigger.Key}` | {DurationText.Format(trigger.Delay)} | {trigger.Why} |\n";

        GoldenFile.AssertMatches(
            Manual,
            DocumentBlock.In(
                AlertFiles.Text(Manual),
                "delays",
                $"\n| key | default | why |\n|---|---|---|\n{string.Concat(rows)}\n"
            )
        );
    }

    [Fact]
    public void RulesReadOnlyConditionsOfTheCatalog() =>
        Assert.All(
            ConditionName()
                .Matches(AlertFiles.Text(AlertFiles.Rules))
                .SelectMany(found => found.Groups[1].Value.Split('|')),
            name => Assert.True(ConditionKind.Find(name) is not null, $"Add {name} to ConditionKind.")
        );

    [Fact]
    public void EachConditionIsComputedByEitherTheAnalysisOrARule()
    {
        var decided = new HashSet<ConditionKind>();
        IncidentRun.Play(
            IncidentTable.Create(["healthy", "1:00", "", "0:00 readonly 1 off"]),
            watch: (_, analysis) => decided.UnionWith(analysis.Diagnosis.Conditions.Select(condition => condition.Kind))
        );

        Assert.All(
            ConditionKind.All.Where(kind => kind.Role != ConditionRole.Auxiliary),
            kind =>
                Assert.True(
                    decided.Contains(kind) != kind.IsDecidedByRule,
                    $"Either decide {kind} in Analysis/Conditions, or set IsDecidedByRule."
                )
        );
    }

    private static bool IsAbout(YamlMappingNode alert, string name) =>
        LabelNames.ToSnakeCase(alert.Text("alert")) == $"clustermgr_{name}"
        || (
            !AlertFiles.AlertNames.Any(other => LabelNames.ToSnakeCase(other) == $"clustermgr_{name}")
            && ConditionName().Matches(alert.Text("expr")).Any(found => found.Groups[1].Value.Split('|').Contains(name))
        );

    private static void AssertHasEntry(string runbooks, YamlMappingNode alert) =>
        Assert.True(
            Markdown.Sections(AlertFiles.Text(runbooks)).Any(entry => entry.Title == alert.Text("alert")),
            $"Add the entry {alert.Text("alert")} to {runbooks}."
        );

    [GeneratedRegex("condition(?:=~?\"|: )([a-z_|]+)[\" ]")]
    private static partial Regex ConditionName();
}
