using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Sources;
using Clustermgr.Timing;
using ClustermgrExporter.History;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Benchmarks.Micro;

/// <summary>Provides realistic benchmark input: a healthy simulated cluster of three members and three IDCs, polled
/// once by the exporter's own collector.</summary>
internal static class PolledCluster
{
    private static readonly AnalysisSettings Settings = new(
        new() { SchedulerInterval = TimeSpan.Zero, ProbeInterval = TimeSpan.Zero }
    );

    public static ClusterPublication Poll(int number, ServerVersion version = ServerVersion.Master2025)
    {
        var time = TimeProvider.System;
        var clock = new SteadyClock(time);
        using var cluster = Simulate(number, version);
        using var http = new SimulatorHandler([cluster], time);
        var members = cluster.Members;
        var clients = members.Select(member => new ClustermgrClient(
            http,
            new ClientOptions(new Uri($"http://{member.HttpHost}"), null, TimeSpan.FromSeconds(3), 8 << 20),
            time
        ));
        var start = ClusterSnapshot.CreateInitial(
            $"cluster-{number}",
            members.Select(member => (member.HttpHost, member.HttpHost)),
            ImmutableDictionary<string, bool>.Empty,
            Settings,
            clock.Now
        );
        var log = Serilog.Core.Logger.None;
        var state = new ClusterPublication(
            new ClusterAnalysis(start),
            new ClusterHistory($"cluster-{number}", new(TimeProvider.System)),
            new ThrottledLog(log, $"cluster-{number}", clock)
        );
        PollAsync(
                new ClusterCollector([.. clients], new ClusterState(state.Analysis, clock, state.Publish), clock),
                members.Count
            )
            .GetAwaiter()
            .GetResult();
        return state.Analysis is { Raft.Leader: not null, Raft.QuorumMargin: > 0 }
            ? state
            : throw new InvalidOperationException($"the simulated cluster {number} is not healthy");
    }

    /// <summary>Returns the body of the leader's /stat response.</summary>
    public static byte[] LeaderStat(ServerVersion version)
    {
        using var cluster = Simulate(1, version);
        var answer = cluster.AnswerAsync(cluster.Leader!.Value, "GET", "/stat", null, default, CancellationToken.None);
        return answer.GetAwaiter().GetResult().Body.ToArray();
    }

    private static SimulatedCluster Simulate(int number, ServerVersion version)
    {
        var hosts = Enumerable.Range(1, 3).Select(member => $"10.{number >> 8}.{number & 255}.{member}:9998");
        return new SimulatedCluster(
            new SimulatorOptions
            {
                Seed = (ulong)number,
                Version = version,
                MemberHosts = [.. hosts],
            },
            TimeProvider.System
        );
    }

    private static async Task PollAsync(ClusterCollector collector, int members)
    {
        for (var member = 0; member < members; member++)
        {
            await collector.CollectStatAsync(member, CancellationToken.None);
        }
        await collector.Switches.CollectAsync(CancellationToken.None);
        await collector.Disks.CollectAsync(CancellationToken.None);
        await collector.Services.CollectAsync(CancellationToken.None);
    }
}
