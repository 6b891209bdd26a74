using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Timing;
using ClustermgrExporter.Access;

namespace ClustermgrExporter.Polling;

/// <summary>Schedules the canary of one cluster, with separate loops for each access service.</summary>
internal sealed class CanaryPoller(
    CanaryConfig config,
    HttpMessageHandler transport,
    ClusterState state,
    SteadyClock clock,
    PollScheduler scheduler,
    TimeProvider time
)
{
    /// <summary>Runs until cancelled, then deletes the test blobs.</summary>
    public Task RunAsync(PollPhase phase, CancellationToken ct) =>
        Task.WhenAll(
            config.Access.Select(address => RunAsync(new(address, config, transport, state, clock, time), phase, ct))
        );

    private async Task RunAsync(Canary canary, PollPhase phase, CancellationToken ct)
    {
        await Task.WhenAll(
            scheduler.RunAsync(config.Interval, phase.Offset, [canary.TryAsync], ct, phase.Since),
            scheduler.RunAsync(config.Interval / 5, phase.Offset, [canary.ProbeAsync], ct, phase.Since)
        );
        await canary.CleanUpAsync();
    }
}
