using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

public sealed class LoadedRulesTests
{
    [Theory]
    [InlineData("--watchdog", "ok version 1")]
    [InlineData("--drop=QuorumDown", "failed ClustermgrQuorumDown is missing .* rules --config.file=a.yaml --output")]
    [InlineData("--drop=QuorumDown,RulesOutdated", "failed ClustermgrQuorumDown")]
    [InlineData("--drop=RulesOutdated", "warning their version is unknown")]
    [InlineData("--set=DiskHung.severity=info", "warning .* info instead of critical")]
    [InlineData("--severity=page=p1", "warning .* p1 instead of critical")]
    [InlineData("--drop=ShardMismatch", "warning ClustermgrShardMismatch is missing")]
    public void DoctorComparesTheLoadedAlertsWithTheConfiguration(string flag, string expected)
    {
        var check = new LoadedRules(Load(Print(flag)), new() { Clusters = [] }, "a.yaml").Judge(version: 1);

        Assert.Matches($"^{expected}", $"{check.Status} {check.Detail} {check.Fix}");
    }

    [Theory]
    [InlineData(0, "^ok")]
    [InlineData(600, "^warning Ticket.for counts twice.* rules --config.file=a.yaml")]
    public void ADelayOfAllTicketsMustNotBeInTheLoadedRulesToo(int duration, string expected)
    {
        var change = new RuleChange("rules.set", "Ticket", "for", "10m") { Line = 1 };
        var config = new ExporterConfig { Clusters = [], RuleSettings = new([change]) };

        var check = new LoadedRules(Load(BuiltInRules.Read(), duration), config, "a.yaml").Judge(version: 1);

        Assert.Matches(expected, $"{check.Status} {check.Detail} {check.Fix}");
    }

    [Theory]
    [InlineData("--severity=page=p1", true)]
    [InlineData("--set=DiskHung.severity=warning", false)]
    public void TheRoutesAreCheckedForPagesWhoseSeverityWasRenamed(string flag, bool isPage)
    {
        var pages = LoadedRules.FindPages(Load(Print(flag)), new() { Clusters = [] });

        Assert.Contains(pages, page => $"{page["name"]}" == "ClustermgrQuorumDown");
        Assert.Equal(isPage, pages.Exists(page => $"{page["name"]}" == "ClustermgrDiskHung"));
    }

    private static string Print(string flag) => CommandOutput.Run("rules", flag).Output;

    /// <summary>Returns the alerts of a rules file as the API of Prometheus lists them.</summary>
    internal static List<JsonNode> Load(string rules, int duration = 0) =>
        RuleTexts
            .ListAlerts(rules)
            .ConvertAll(alert =>
                JsonSerializer.SerializeToNode(
                    new
                    {
                        name = alert.Name,
                        query = "clustermgr_page > 1",
                        labels = new { severity = alert.Severity },
                        duration,
                    }
                )!
            );
}
