namespace ClustermgrExporter.Polling;

/// <summary>Schedules the reads of one cluster. Each member's /stat has its own loop, and so has each read of the
/// other sources. A loop never overlaps itself, and no loop waits for another.</summary>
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

    /// <summary>Whether every member has answered or failed at least once.</summary>
    public bool PolledOnce => Publication.Snapshot.PolledOnce;

    /// <summary>Whether a configuration asks for exactly what this poller does.</summary>
    public bool Matches(ClusterConfig other, ExporterConfig otherConfig) =>
        cluster.Matches(other) && config.ToPollSettings() == otherConfig.ToPollSettings();

    /// <summary>Polls until cancelled. The members of a cluster share one phase, so that they are polled at the same
    /// time.</summary>
    public Task RunAsync(PollPhase phase, CancellationToken ct)
    {
        var heard = new TaskCompletionSource();
        var loops = Enumerable
            .Range(0, cluster.Members.Length)
            .Select(member =>
                scheduler.RunAsync(
                    config.PollInterval,
                    phase.Offset,
                    stop => CollectStatAsync(member, heard, stop),
                    ct,
                    phase.Since
                )
            );
        return Task.WhenAll([.. loops, ReadAfterFirstAnswersAsync(heard.Task, phase, ct)]);
    }

    private async Task CollectStatAsync(int member, TaskCompletionSource firstAnswers, CancellationToken ct)
    {
        await collector.CollectStatAsync(member, ct);
        publication.FlushChanges();
        if (PolledOnce || (Publication.Analysis.Leader is not null && MajorityIsUp))
        {
            firstAnswers.TrySetResult();
        }
    }

    private bool MajorityIsUp => Publication.Snapshot.Members.Count(member => member.Up) * 2 > cluster.Members.Length;

    /// <summary>The other reads go to the leader, or else to the next member. They start once a leader and a majority
    /// have answered, or once every member was polled.</summary>
    private async Task ReadAfterFirstAnswersAsync(Task firstAnswers, PollPhase phase, CancellationToken ct)
    {
        await firstAnswers.WaitAsync(ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (ct.IsCancellationRequested)
        {
            return;
        }
        // Later than the polls of /stat, whose answers say what to read, and of whom.
        var begin = phase.GetTickFrom(time.GetElapsedTime(phase.Since));
        await Task.WhenAll(new ReadSchedule(collector, config).GetRepeatedReads().Select(RepeatAsync));

        Task RepeatAsync(RepeatedRead read)
        {
            var tick = read.Interval < config.PollInterval ? read.Interval : config.PollInterval;
            // The first reads of all clusters run at the start. Later reads are spread over the whole interval, as the
            // polls are spread over the poll interval.
            var first = read.Interval * (1 - (phase.Offset / config.PollInterval));
            var due = new ScheduledRead(read, first, tick / 2, time);
            return scheduler.RunAsync(tick, begin, due.TickAsync, ct, phase.Since);
        }
    }
}
