using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Tests the text of alerts that keep firing for some minutes after their cause is fixed.</summary>
public sealed class EndingAlertTests
{
    /// <summary>An operator who followed the outdated remediation could stop a healthy process.</summary>
    [Theory]
    [InlineData("isolate 2", "heal 2")]
    [InlineData("hang 2", "resume 2", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("kill 2; kill 3", "start 2; start 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host z1 off", "host z1 on", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("readonly 1 on", "readonly 1 off", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service PROXY off z0", "service PROXY on z0", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("isolate 2", "heal 2", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("hang 2", "resume 2", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host z1 off", "host z1 on", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service PROXY off z0", "service PROXY on z0", true, Traits = [Tier.Name, Tier.Sweeps])]
    public void AlertDropsItsRemediationOnceTheFaultIsFixed(string fault, string fix, bool hasCanary = false)
    {
        const int FixedAt = 600;
        var fixture = new StatusCliFixture();
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, fixture.Clock);
        var running = new SimulatedExporter(
            "exporter:19998",
            new ExporterConfig
            {
                Clusters =
                [
                    StatusCliFixture.Config(cluster) with
                    {
                        Canary = hasCanary ? new() { Access = [new(new("http://10.4.0.1:9500"))] } : null,
                    },
                ],
            },
            () => new SimulatorHandler([cluster], fixture.Clock),
            fixture.Clock
        );
        var rules = BuiltInRules.SelectClusterRules(BuiltInRules.LoadShipped());
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        var outdated = new List<string>();
        var earlier = new HashSet<string>(StringComparer.Ordinal);

        for (var second = 0; second < FixedAt + 600; second += 10)
        {
            if (second is 120 or FixedAt)
            {
                foreach (var command in (second == 120 ? fault : fix).Split("; "))
                {
                    SimulatorCommands.Execute(cluster, command);
                }
            }
            fixture.Clock.Advance(TimeSpan.FromSeconds(10));
            var sample = times.Add(second, rules.MaxLookbackSeconds);
            evaluator.AddSamples(running.Analysis!, sample);
            var at = evaluator.CreateInstant(sample, fixture.Clock.GetUtcNow());
            evaluator.Evaluate(at, isComplete: true);
            var holds = running
                .Analysis!.Diagnosis.Conditions.Where(condition =>
                    condition is { State: ConditionState.Yes, Text: not "" }
                )
                .Select(condition => condition.Text.Trim())
                .ToHashSet(StringComparer.Ordinal);
            earlier.UnionWith(holds);
            outdated.AddRange(
                evaluator
                    .Listing.GetResult(evaluator.Active, at, fixture.Clock.GetUtcNow())
                    .Alerts.Where(alert =>
                        !holds.Any(text => alert.Sentence.Contains(text, StringComparison.Ordinal))
                        && earlier.Any(text => alert.Sentence.Contains(text, StringComparison.Ordinal))
                    )
                    .Select(alert => $"{second} {alert.Name}: {alert.Sentence}")
            );
        }
        running.Stop();

        Assert.True(outdated.Count == 0, string.Join("\n", outdated));
    }
}
