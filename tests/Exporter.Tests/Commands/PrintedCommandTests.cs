using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Tests.Commands;

public sealed class PrintedCommandTests
{
    /// <summary>Exit code 1 is a finding, or a guard that refuses: the command has reached the cluster.</summary>
    [Fact]
    public void EveryCommandOfAnAlertOrARemediationRunsAsPrinted()
    {
        using var cli = new AdminCliFixture { Typed = "no" };
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            "clusters: [{ name: prod, members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998] }]"
        );
        var polled = new PollingFixture(
            transport: _ => new SimulatorHandler([cli.Cluster], cli.Clock),
            clock: cli.Clock
        )
        {
            Config = ConfigLoader.Load(file, new Dictionary<string, string>()).Config!,
        };
        polled.Start().Run(20);
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(BuiltInRules.LoadShipped(), times, null);
        var sample = times.Add(0, 60);
        evaluator.AddSamples(polled.Analysis, sample);
        var context = AlertTexts.CreateContext(
            new()
            {
                ["cluster"] = "prod",
                ["disk_id"] = "5",
                ["task"] = "balance",
                ["idc"] = "z0",
            },
            1,
            evaluator.CreateInstant(sample, cli.Clock.GetUtcNow()),
            new Dictionary<string, string>()
        );

        var commands = Matrix
            .Rules.All.SelectMany(rule => rule.Annotations)
            .Where(text => text.Key == "command")
            .Select(text => AlertTexts.Render(text.Value, context))
            .Concat(
                Enum.GetValues<RemediationAction>()
                    .Select(action => CommandText.GetCommand(new(action, GetTarget(action)), polled.Analysis.Snapshot))
            )
            .Concat(
                Enum.GetValues<TicketCommand>()
                    .Select(command =>
                        TicketTexts.GetCommand(command, new(Task: "balance", Disk: "5"), polled.Analysis.Snapshot)
                    )
            )
            .Except([""])
            .ToList();

        Assert.InRange(commands.Count, 12, 100);
        Assert.All(commands, command =>
        {
            Assert.Contains($"--config.file={file}", command, StringComparison.Ordinal);
            var (exit, _, error) = cli.Run(
                command[CommandText.Call.Length..].Replace(" --watch", "", StringComparison.Ordinal)
            );
            Assert.True(exit is 0 or 1, error);
        });
    }

    private static string GetTarget(RemediationAction action) =>
        action switch
        {
            RemediationAction.EnableSwitch or RemediationAction.DisableSwitch => "balance",
            RemediationAction.GiveUpHost => "10.1.0.1:8889",
            _ => "5",
        };
}
