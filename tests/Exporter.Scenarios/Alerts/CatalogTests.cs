using Clustermgr.Formatting;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that each condition has its ticket or page. A failure message names what to
/// add.</summary>
public sealed partial class CatalogTests
{
    /// <summary>The conditions that trigger a page of another name, or supply its words.</summary>
    private static readonly ConditionKind[] PartsOfPages =
    [
        ConditionKind.ClientsCannotRead,
        ConditionKind.RepairLacksHost,
    ];

    public static TheoryData<string> Kinds =>
        [
            .. from kind in ConditionKind.All.Except(PartsOfPages)
            where kind is { HasAlert: true, Role: not ConditionRole.Auxiliary }
            select kind.Name,
        ];

    /// <summary>RunbookTests checks that each alert has its runbook.</summary>
    [Theory]
    [MemberData(nameof(Kinds))]
    public void AConditionHasARuleOrTriggersAPage(string name) =>
        Assert.True(
            PageTrigger.All.Any(trigger => trigger.Key == name)
                || AlertFiles.AlertNames.Any(alert => LabelNames.ToSnakeCase(alert) == $"clustermgr_{name}"),
            $"Add the ticket of {name} to {AlertFiles.Tickets}, or its trigger to PageTrigger."
        );

    [Fact]
    public void TheManualListsTheDelayOfEachPage()
    {
        const string Manual = "docs/alerting.md";
        var rows =
            from trigger in PageTrigger.All
            orderby trigger.Delay
            select $"| `{trigger.Key}` | {DurationText.Format(trigger.Delay)} | {trigger.Why} |\n";
        var text = AlertFiles.Text(Manual);
        var table = Assert.Single(Regex.Matches(text, @"(?<=\| key \| default \| why \|\n.*\n)(\|.*\n)+"));

        GoldenFile.AssertMatches(Manual, text.Replace(table.Value, string.Concat(rows), StringComparison.Ordinal));
    }

    [Fact]
    public void RulesReadOnlyConditionsOfTheCatalog() =>
        Assert.All(
            ConditionName()
                .Matches(AlertFiles.Text(AlertFiles.Rules) + AlertFiles.Text(AlertFiles.Tickets))
                .SelectMany(found => found.Groups[1].Value.Split('|')),
            name => Assert.True(ConditionKind.Find(name) is not null, $"Add {name} to ConditionKind.")
        );

    [Fact]
    public void EachConditionIsComputedByEitherTheAnalysisOrARule()
    {
        var decided = new HashSet<ConditionKind>();
        IncidentRun.Play(IncidentTable.Create(["healthy", "1:00", "", "0:00 readonly 1 off"]), watch: (_, analysis) =>
            decided.UnionWith(analysis.Diagnosis.Conditions.Select(condition => condition.Kind))
        );

        Assert.All(ConditionKind.All.Where(kind => kind.Role != ConditionRole.Auxiliary), kind =>
            Assert.True(
                decided.Contains(kind) != kind.IsDecidedByRule,
                $"Either decide {kind} in Analysis/Conditions, or set IsDecidedByRule."
            )
        );
    }

    [GeneratedRegex("condition(?:=~?\"|: )([a-z_|]+)[\" ]")]
    private static partial Regex ConditionName();
}
