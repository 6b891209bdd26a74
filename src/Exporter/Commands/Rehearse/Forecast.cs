using Clustermgr.Configuration;
using ClustermgrExporter.Polling;
using ClustermgrSimulator;
using ClustermgrSimulator.Network;
using ClustermgrSimulator.Scenarios;
using Serilog.Core;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>Predicts which alerts a scenario fires and when, by running the simulation and the real collectors on a
/// fast-forwarded clock.</summary>
internal static class Forecast
{
    /// <summary>Returns each alert with the time at which it first fires, in chronological order.</summary>
    public static async Task<ImmutableArray<ExpectedAlert>> PredictAsync(
        Scenario scenario,
        SimulatorOptions options,
        string cluster,
        RehearsedSite site,
        TimeSpan horizon
    )
    {
        var clock = new ManualClock();
        using var simulated = new SimulatedCluster(options, clock);
        scenario.Play(simulated);
        var registry = new ClusterRegistry(_ => new SimulatorHandler([simulated], clock), clock, Logger.None);
        var members = simulated.Members.Select(member => new MemberConfig(
            member.HttpHost,
            new($"http://{member.HttpHost}")
        ));
        await registry.ApplyAsync(new ExporterConfig { Clusters = [new() { Name = cluster, Members = [.. members] }] });
        var rules = new RehearsedRules(site);
        var fired = new List<ExpectedAlert>();
        for (var at = RehearsedRules.Interval; at <= horizon; at += RehearsedRules.Interval)
        {
            clock.Advance(RehearsedRules.Interval);
            var analysis = registry.Clusters.Single().Publication.Analysis;
            fired.AddRange(
                rules.Evaluate(analysis, at, clock.GetUtcNow()).Select(alert => new ExpectedAlert(alert.Rule, at))
            );
        }
        await registry.StopAsync();
        return [.. fired.DistinctBy(alert => alert.Rule.Name)];
    }
}
