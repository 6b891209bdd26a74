using ClustermgrExporter.Commands.Setup;
using ClustermgrExporter.Tests.Cli.RulesAndDashboards;

namespace ClustermgrExporter.Tests.Cli.Setup;

public sealed class LoadedRulesTests
{
    [Theory]
    [InlineData("compact", "--profile=compact --watchdog", "ok compact")]
    [InlineData("compact", "--profile=classic", "failed the classic rules .* rules --config.file=a.yaml --output")]
    [InlineData("compact", "--profile=compact --drop=QuorumDown", "failed ClustermgrQuorumDown is missing")]
    [InlineData("compact", "--profile=compact --drop=QuorumDown,RulesOutdated", "failed ClustermgrQuorumDown")]
    [InlineData("compact", "--profile=compact --set=DiskHung.severity=info", "failed .* info instead of critical")]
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
        var loaded = RuleTexts
            .ListAlerts(CommandOutput.Run(["rules", .. flags.Split(' ')]).Output)
            .ConvertAll(alert =>
                JsonSerializer.SerializeToNode(
                    new
                    {
                        name = alert.Name,
                        query = "clustermgr_page > 1",
                        labels = new { severity = alert.Severity },
                    }
                )!
            );

        var check = new LoadedRules(loaded, config, "a.yaml").Judge(version: 1);

        Assert.Matches($"^{expected}", $"{check.Status} {check.Detail} {check.Fix}");
    }
}
