using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

public sealed class LoadedRulesTests
{
    [Theory]
    [InlineData("compact", "--profile=compact --watchdog", "ok compact")]
    [InlineData("compact", "--profile=classic", "failed the classic rules .* rules --config.file=a.yaml --output")]
    [InlineData("compact", "--profile=compact --drop=QuorumDown", "failed ClustermgrQuorumDown is missing")]
    [InlineData("compact", "--profile=compact --drop=QuorumDown,RulesOutdated", "failed ClustermgrQuorumDown")]
    [InlineData("compact", "--profile=compact --set=DiskHung.severity=info", "warning .* info instead of critical")]
    [InlineData("compact", "--profile=compact --severity=page=p1", "warning .* p1 instead of critical")]
    [InlineData("compact", "--profile=compact --drop=ShardMismatch", "warning ClustermgrShardMismatch is missing")]
    [InlineData("", "--profile=compact", "warning compact, but")]
    [InlineData("", "--severity=page=critical", "warning .* critical instead of page")]
    [InlineData("", "--profile=classic", "ok classic")]
    public void DoctorComparesTheLoadedAlertsWithTheConfiguration(string profile, string flags, string expected)
    {
        var config = new ExporterConfig
        {
            Clusters = [],
            RuleSettings = new(RuleProfile.Parse(profile, out _) ?? RuleProfile.Unnamed, []),
        };

        var check = new LoadedRules(Load(flags), config, "a.yaml").Judge(version: 1);

        Assert.Matches($"^{expected}", $"{check.Status} {check.Detail} {check.Fix}");
    }

    [Theory]
    [InlineData(0, "^ok")]
    [InlineData(600, "^warning Ticket.for counts twice.* rules --config.file=a.yaml")]
    public void ADelayOfAllTicketsMustNotBeInTheLoadedRulesToo(int duration, string expected)
    {
        var change = new RuleChange("rules.set", "Ticket", "for", "10m") { Line = 1 };
        var config = new ExporterConfig { Clusters = [], RuleSettings = new(RuleProfile.Compact, [change]) };

        var check = new LoadedRules(Load("--profile=compact", duration), config, "a.yaml").Judge(version: 1);

        Assert.Matches(expected, $"{check.Status} {check.Detail} {check.Fix}");
    }

    [Theory]
    [InlineData("--severity=page=p1", true)]
    [InlineData("--set=DiskHung.severity=warning", false)]
    public void TheRoutesAreCheckedForPagesWhoseSeverityWasRenamed(string flag, bool isPage)
    {
        var pages = LoadedRules.FindPages(Load($"--profile=compact {flag}"), new() { Clusters = [] });

        Assert.Contains(pages, page => $"{page["name"]}" == "ClustermgrQuorumDown");
        Assert.Equal(isPage, pages.Exists(page => $"{page["name"]}" == "ClustermgrDiskHung"));
    }

    private static List<JsonNode> Load(string flags, int duration = 0) =>
        RuleTexts
            .ListAlerts(CommandOutput.Run(["rules", .. flags.Split(' ')]).Output)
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
