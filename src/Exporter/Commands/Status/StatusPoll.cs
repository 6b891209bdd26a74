using System.Collections.Concurrent;

namespace ClustermgrExporter.Commands.Status;

/// <summary>Polls clusters once, with the same collectors as serve.</summary>
/// <param name="transport">The connections of one cluster, which are closed when it has answered.</param>
/// <param name="log">Receives internal errors, and what serve would log.</param>
internal sealed class StatusPoll(
    ExporterConfig config,
    Func<ClusterConfig, HttpMessageHandler> transport,
    TimeProvider time,
    ILogger log
)
{
    // A thousand clusters at once would need more sockets than a process may open, and would then look down.
    private const int MaxConcurrentClusters = 32;

    private const int MaxPolls = 4;

    /// <summary>Requests one after the other, each at all members at once: the one that was named, the leader, both,
    /// the others, all, and four more as for a cluster of a file.</summary>
    private const int PollsToFindAll = 9;

    private static readonly TimeSpan SecondPollAfter = TimeSpan.FromSeconds(1);

    private readonly AlertRules _rules = DirectRules.Load(config, out _);
    private readonly CollectorFactory _collectors = new(time, RequestLog.CreateObserver(log));
    private readonly ConcurrentDictionary<string, ImmutableDictionary<ulong, DiskProgress>> _progress = new(
        StringComparer.Ordinal
    );

    /// <summary>Knows a sidecar's peers while no leader does; null for none.</summary>
    public ExporterQuery? Exporter { get; init; }

    public bool Volumes { get; init; }

    public Removal SimulatedRemoval { get; init; } = Removal.Nothing;

    public Action<string>? Progress { get; init; }

    /// <summary>Polls all clusters, or those that are chosen; by name.</summary>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    /// <exception cref="OperationCanceledException"><paramref name="ct"/> was cancelled.</exception>
    public async Task<IReadOnlyDictionary<string, StatusReport>> PollAsync(
        Func<ClusterConfig, bool> chosen,
        CancellationToken ct
    )
    {
        var reports = new ConcurrentDictionary<string, StatusReport>(StringComparer.Ordinal);
        var left = new ConcurrentQueue<ClusterConfig>(config.Clusters.Where(chosen));
        await Task.WhenAll(Enumerable.Range(0, MaxConcurrentClusters).Select(_ => PollNextAsync()));
        return reports;

        async Task PollNextAsync()
        {
            while (left.TryDequeue(out var cluster))
            {
                reports[cluster.Name] = await PollAsync(cluster, ct);
            }
        }
    }

    private async Task<StatusReport> PollAsync(ClusterConfig cluster, CancellationToken ct)
    {
        using var view = new ClusterView(cluster, config, transport(cluster), _collectors, time, _ => { })
        {
            AssumesPeersDown = false,
            AskExporterAsync = async (asked, stop) => Exporter is null ? null : await Exporter.AskAsync(asked, stop),
        };
        // Enough for /stat of all members in parallel, then in the worst case for one read at each member in turn, and
        // one to spare.
        using var deadline = new CancellationTokenSource(
            config.Timeout * (cluster.Sidecar ? PollsToFindAll : cluster.Members.Length + 2),
            time
        );
        using var caller = ct.UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), deadline);
        // One member in a file is a cluster of one.
        await RunGuardedAsync(cluster.Sidecar ? view.RefreshAsync : view.PollAsync, deadline.Token, ct);
        var collector = view.Collector;
        // A rate needs several polls, so earlier progress is kept.
        var progress = _progress.GetValueOrDefault(cluster.Name, ImmutableDictionary<ulong, DiskProgress>.Empty);
        collector.State.Apply(before => before with { Disks = before.Disks with { Progress = progress } });
        // The leader is known now, if at all, and these reads go to it first.
        foreach (var reads in new ReadSchedule(collector, config).GetOneOffReads())
        {
            await Task.WhenAll(reads.Select(read => RunGuardedAsync(read, deadline.Token, ct)));
        }

        _progress[cluster.Name] = collector.State.Snapshot.Disks.Progress;
        for (
            var look = 1;
            look < MaxPolls
                && (
                    !collector.State.Analysis.CanDecide
                    || Handicaps.IsAnyInTransition(collector.State.Analysis)
                    || (look == 1 && ForeignMembers.DescribeDoubt(collector.State.Snapshot) is not null)
                );
            look++
        )
        {
            // Members may only spell the leader's address differently: the commits of one cluster agree in a second
            // look. Of a healthy peer too the leader says now and then that it does not hear it, for about a second.
            await RunGuardedAsync(PollAgainAsync, deadline.Token, ct);
        }
        if (collector.DiskIo is { } io)
        {
            await RunGuardedAsync(stop => io.MeasureAsync(TimeSpan.Zero, Progress, stop), ct, ct);
            await RunGuardedAsync(collector.LostUnits.CollectAsync, ct, ct);
        }
        collector.State.Apply(SnapshotUpdates.EndOneOffCheck);
        var analysis = collector.State.Analysis;
        var report = new StatusReport(
            new(analysis),
            [
                .. view.Missing,
                .. new[]
                {
                    ForeignMembers.DescribeDoubt(analysis.Snapshot),
                    DescribeStock(analysis.Snapshot),
                }.OfType<string>(),
            ]
        );
        if (Volumes || !SimulatedRemoval.IsEmpty)
        {
            report = await ScanAsync(collector, report, ct);
        }
        var alerts = ClusterRuleEvaluator.EvaluateOnce(_rules, report.Analysis);
        return report with { Page = report.Page with { Evaluated = alerts } };

        async Task<ClusterAnalysis> PollAgainAsync(CancellationToken stop)
        {
            await Task.Delay(SecondPollAfter, time, stop);
            return await view.PollAsync(stop);
        }
    }

    private static string? DescribeStock(ClusterSnapshot snapshot) =>
        snapshot.VolumeStock?.IsUndecided(snapshot.CodeModes) is true
            ? "whether clients get a volume is unknown: the newest ones cannot be allocated, and there was no time to "
                + "read all; a running exporter reads on"
            : null;

    private async Task<StatusReport> ScanAsync(ClusterCollector collector, StatusReport report, CancellationToken ct)
    {
        var scan = new StatusScan(collector, SimulatedRemoval, Progress) { ScansAll = Volumes };
        await RunGuardedAsync(scan.RunAsync, ct, ct);
        // A long scan makes everything else stale, so the judgement uses the values as they were read.
        var analysis = new ClusterAnalysis
        {
            Snapshot = report.Analysis.Snapshot with { VolumeScan = scan.Scan },
            Memory = report.Analysis.Memory,
        };
        return report with
        {
            Page = new(analysis),
            Notes = [.. report.Notes, .. scan.Remarks, .. scan.Notes],
            Impact = scan.Impact,
            IsImpactUnknown = scan.IsInconclusive,
        };
    }

    /// <summary>Runs a read. The deadline ends it silently. Any other exception is a bug, and must not affect other
    /// reads.</summary>
    private async Task RunGuardedAsync(
        Func<CancellationToken, Task> work,
        CancellationToken deadline,
        CancellationToken ct
    )
    {
        try
        {
            await work(deadline);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            ct.ThrowIfCancellationRequested();
        }
        catch (Exception e)
        {
            log.Error(e, "a poll failed because of a bug in this program; please report it");
        }
    }
}
