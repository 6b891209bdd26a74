using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Tests a normal failover: the leader dies, and the remaining majority elects a new one.</summary>
public sealed class FailoverTests
{
    /// <summary>The new leader does not respond at first, and the members learn of it at different times. The status
    /// page must not show a lost quorum at any moment.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(7)]
    [InlineData(8)]
    public void QuorumLostIsNeverShownDuringANormalFailover(int phase)
    {
        var fixture = new StatusCliFixture();
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, fixture.Clock);
        var running = new SimulatedExporter(
            "exporter:19998",
            new ExporterConfig
            {
                Clusters = [StatusCliFixture.Config(cluster)],
                PollInterval = TimeSpan.FromSeconds(5),
            },
            () => new SimulatorHandler([cluster], fixture.Clock),
            fixture.Clock
        );
        var rules = BuiltInRules.SelectClusterRules(BuiltInRules.LoadShipped());
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        var shown = new HashSet<string>(StringComparer.Ordinal);

        for (var second = 0; second < 120; second++)
        {
            if (second == 50 + phase)
            {
                cluster.Kill(1);
            }
            fixture.Clock.Advance(TimeSpan.FromSeconds(1));
            var sample = times.Add(second, rules.MaxLookbackSeconds);
            if (second % 10 == 0)
            {
                evaluator.AddSamples(running.Analysis!, sample);
                var at = evaluator.CreateInstant(sample, fixture.Clock.GetUtcNow());
                evaluator.Evaluate(at, isComplete: true);
                Show(evaluator.Listing.GetResult(evaluator.Active, at, fixture.Clock.GetUtcNow()));
            }
            else
            {
                Show(evaluator.Preview(running.Analysis!, sample, fixture.Clock.GetUtcNow()));
                times.RemoveLast();
            }
        }
        running.Stop();

        Assert.Contains("pending QuorumDown: election", shown);
        Assert.DoesNotContain(shown, alert => alert.StartsWith("firing", StringComparison.Ordinal));
        Assert.DoesNotContain("pending QuorumDown: quorum_lost", shown);

        void Show(AlertList result) =>
            shown.UnionWith(
                from alert in result.Link(running.Analysis!)
                select $"{(alert.IsFiring ? "firing" : "pending")} {alert.Name}: {alert.Incident?.Cause}"
            );
    }
}
