using Clustermgr.Analysis.Conditions;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources.Sidecars;

namespace ClustermgrExporter.Polling;

/// <summary>Schedules the polls of one cluster. Each member's /stat and each other data source is a separate job, so a
/// slow request never delays another.</summary>
internal sealed class ClusterPoller(
    ClusterConfig cluster,
    ExporterConfig config,
    ClusterCollector collector,
    ClusterPublication publication,
    PollScheduler scheduler,
    TimeProvider time
)
{
    public ClusterConfig Cluster => cluster;

    public TimeSpan Interval => config.PollInterval;

    public ClusterPublication Publication => publication;

    public bool PolledOnce => Publication.Snapshot.PolledOnce;

    public void RaiseTestPage(string subject) =>
        collector.State.Apply(before => before with { TestPage = new(subject, before.At) });

    public void UseSidecars(ImmutableArray<SidecarRecord> sidecars) =>
        collector.State.Apply(before => before with { Sidecars = sidecars });

    /// <summary>Whether this poller can keep running unchanged under a new configuration.</summary>
    public bool Matches(ClusterConfig other, ExporterConfig otherConfig) =>
        cluster.Matches(other)
        && config.ToPollSettings() == otherConfig.ToPollSettings()
        && ConditionKind.All.All(kind =>
            kind.GetThreshold(config.RuleSettings) == kind.GetThreshold(otherConfig.RuleSettings)
        );

    /// <summary>Polls until cancelled. All members of the cluster are polled at the same moment.</summary>
    public Task RunAsync(PollPhase phase, CancellationToken ct)
    {
        var firstResponses = new TaskCompletionSource();
        var polls = cluster.Members.Select<MemberConfig, Func<CancellationToken, Task>>(
            (_, member) => stop => CollectStatAsync(member, firstResponses, stop)
        );
        return Task.WhenAll(
            scheduler.RunAsync(config.PollInterval, phase.Offset, [.. polls], ct, phase.Since),
            ReadAfterFirstResponsesAsync(firstResponses.Task, phase, ct)
        );
    }

    private async Task CollectStatAsync(int member, TaskCompletionSource firstResponses, CancellationToken ct)
    {
        await collector.CollectStatAsync(member, ct);
        publication.Log.LogSuppressed();
        if (PolledOnce || (Publication.Analysis.Raft.Leader is not null && MajorityIsUp))
        {
            firstResponses.TrySetResult();
        }
    }

    private bool MajorityIsUp => Publication.Snapshot.Members.Count(member => member.Up) * 2 > cluster.Members.Length;

    /// <summary>Starts the reads other than /stat. They prefer the leader, so they wait until a leader and a majority
    /// have responded, or until every member has been polled.</summary>
    private async Task ReadAfterFirstResponsesAsync(Task firstResponses, PollPhase phase, CancellationToken ct)
    {
        await firstResponses.WaitAsync(ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (ct.IsCancellationRequested)
        {
            return;
        }
        // Start these reads after the /stat polls, whose responses determine what to read and from which member.
        var begin = phase.GetTickFrom(time.GetElapsedTime(phase.Since));
        var schedule = new ReadSchedule(collector, config);
        await Task.WhenAll(
            from source in Source.All
            where source.IsEnabled(collector)
            let interval = source.Interval(config)
            let tick = interval < config.PollInterval ? interval : config.PollInterval
            group CreateJob(source, interval, tick) by (Tick: tick, source.Delay) into jobs
            select scheduler.RunAsync(jobs.Key.Tick, begin + jobs.Key.Delay, [.. jobs], ct, phase.Since)
        );

        // All clusters do their first read at startup. Shorten the first wait by the cluster's phase, so that later
        // reads are spread over the read interval.
        Func<CancellationToken, Task> CreateJob(Source source, TimeSpan interval, TimeSpan tick) =>
            new ScheduledRead(
                source,
                schedule,
                interval,
                interval * (1 - (phase.Offset / config.PollInterval)),
                tick / 2,
                time
            ).TickAsync;
    }
}
