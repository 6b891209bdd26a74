namespace ClustermgrExporter.Tests.Alerts;

/// <summary>Checks that each condition has its alert rule, runbook and inhibition. A failure message names what to
/// add.</summary>
public sealed partial class CatalogTests
{
    /// <summary>The conditions whose alerts appear in no inhibition rule, each with the reason. Informational
    /// conditions need no entry.</summary>
    private static readonly (string Reason, ConditionKind[] Kinds)[] NotInhibited =
    [
        (
            "The metadata may diverge: nothing else explains that, and it explains no other alert.",
            [
                ConditionKind.TwoLeadersInOneTerm,
                ConditionKind.LeaderDisagreement,
                ConditionKind.CommitWentBack,
                ConditionKind.MemberDiffers,
            ]
        ),
        (
            "Data is at risk, whatever the cause.",
            [
                ConditionKind.VolumeAtRisk,
                ConditionKind.VolumeOneLossLeft,
                ConditionKind.UnitsLeftBehind,
                ConditionKind.BrokenInTwoIdcs,
                ConditionKind.AnotherDiskBroken,
            ]
        ),
        (
            "It needs its own remediation, also during another incident.",
            [
                ConditionKind.TwoVoters,
                ConditionKind.SchedulerLeaderDown,
                ConditionKind.ApplyStalled,
                ConditionKind.ReadOnlyMember,
                ConditionKind.TransferStuck,
                ConditionKind.DeletionsFail,
                ConditionKind.ServiceOffline,
                ConditionKind.DropStalled,
                ConditionKind.SlowProcess,
                ConditionKind.DiskSlow,
                ConditionKind.ShardRequestsFail,
                ConditionKind.DiskCorrupt,
                ConditionKind.VolumesStuckUnlocking,
            ]
        ),
        (
            "It is about capacity, and outlasts an incident.",
            [
                ConditionKind.NoVolumes,
                ConditionKind.HostShortOfChunks,
                ConditionKind.IdcBottleneck,
                ConditionKind.RepairReserveLow,
            ]
        ),
    ];

    public static TheoryData<string> Kinds =>
        [.. ConditionKind.All.Where(kind => kind.HasAlert).Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void AConditionHasItsRuleRunbookTranslationAndInhibition(string name)
    {
        var kind = ConditionKind.Find(name)!;
        var rules = AlertFiles.Text(AlertFiles.Rules);
        var released = AlertFiles.Text("tests/Exporter.Tests/Released/rules-inputs.txt").Split('\n');
        var alerts = AlertFiles.Alerts.Where(alert => IsAbout(alert, name)).ToList();
        // An auxiliary condition is only an input to other rules. It has no alert, runbook or inhibition of its own.
        if (kind.Role == ConditionRole.Auxiliary)
        {
            Assert.True(
                rules.Contains($"\"{name}\"") || released.Contains(name),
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
        var isNamed = alerts.Exists(alert => GetInhibitionNames().Contains(alert.Text("alert")["Clustermgr".Length..]));
        var hasReason = NotInhibited.Any(row => row.Kinds.Contains(kind));
        Assert.True(
            isNamed || hasReason || kind.Role == ConditionRole.Informational,
            $"Name the alert of {name} in inhibit_rules of alertmanager.example.yaml, or say why not in NotInhibited."
        );
        Assert.False(isNamed && hasReason, $"Remove {name} from NotInhibited.");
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

    private static IEnumerable<string> GetInhibitionNames() =>
        AlertFiles
            .Yaml("alerts/alertmanager.example.yaml")
            .List("inhibit_rules")
            .Cast<YamlMappingNode>()
            .SelectMany(rule => rule.Words("source_matchers").Concat(rule.Words("target_matchers")))
            .SelectMany(matcher => matcher.Replace("Clustermgr", "").Split('"', '(', '|', ')'));

    [GeneratedRegex("condition(?:=~?\"|: )([a-z_|]+)[\" ]")]
    private static partial Regex ConditionName();
}
