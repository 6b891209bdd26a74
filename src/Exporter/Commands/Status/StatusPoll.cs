using System.Collections.Concurrent;
using Clustermgr.Admin;
using Clustermgr.Admin.Disks;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Paging;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Logging;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Commands.Status;

/// <param name="transport">Creates the connections to a cluster, which are closed after its poll.</param>
/// <param name="log">Receives internal errors and the request log.</param>
internal sealed class StatusPoll(
    ExporterConfig config,
    Func<ClusterConfig, HttpMessageHandler> transport,
    TimeProvider time,
    ILogger log
)
{
    // Polling 1000 clusters at once would exceed the file descriptor limit, and they would be reported as down.
    private const int MaxConcurrentClusters = 32;

    private const int MaxPolls = 4;

    /// <summary>The deadline for a sidecar's cluster, in request timeouts: five sequential rounds of requests to
    /// discover all members, plus four as for any other cluster.</summary>
    private const int PollsToFindAll = 9;

    private static readonly TimeSpan SecondPollAfter = TimeSpan.FromSeconds(1);

    private readonly AlertRules _rules = BuiltInRules.Load(config);
    private readonly CollectorFactory _collectors = new(time, RequestLog.CreateObserver(log));
    private readonly ConcurrentDictionary<string, ImmutableDictionary<ulong, DiskProgress>> _progress = new(
        StringComparer.Ordinal
    );

    /// <summary>A running exporter that can supply a sidecar's peers while there is no leader to list them.</summary>
    public ExporterQuery? Exporter { get; init; }

    public bool Volumes { get; init; }

    /// <summary>Whether a stalled disk is watched until it works or counts as hung, which takes up to 30 s.</summary>
    public bool NeedsProof { get; init; }

    public Removal SimulatedRemoval { get; init; } = Removal.Nothing;

    public Action<string>? Progress { get; init; }

    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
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
            QueryExporterAsync = async (target, stop) =>
                Exporter is null ? null : await Exporter.AskAsync(target, stop),
        };
        // The deadline allows one timeout for the parallel /stat requests, one per member for a read that fails over
        // through all members, and one spare.
        using var deadline = new CancellationTokenSource(
            config.Timeout * (cluster.Role is LoneSidecar ? PollsToFindAll : cluster.Members.Length + 2),
            time
        );
        using var caller = ct.Register(deadline.Cancel);
        // Only a sidecar discovers peers. A configuration with a single member describes a one-member cluster.
        await RunGuardedAsync(cluster.Role is LoneSidecar ? view.RefreshAsync : view.PollAsync, deadline.Token, ct);
        var collector = view.Collector;
        // Restore the repair progress of the previous --watch round: a rate needs several polls.
        var progress = _progress.GetValueOrDefault(cluster.Name, ImmutableDictionary<ulong, DiskProgress>.Empty);
        collector.State.Apply(before => before with { Disks = before.Disks with { Progress = progress } });
        List<string> unread = [];
        var readsBegan = time.GetTimestamp();
        // These reads run after /stat, so that they can go to the leader first.
        foreach (var reads in new ReadSchedule(collector, config).GetOneOffReads())
        {
            var finished = await Task.WhenAll(reads.Select(read => ReadInTimeAsync(read.ReadAsync)));
            unread.AddRange(reads.Where((_, index) => !finished[index]).Select(read => read.Name));
        }

        if (
            time.GetElapsedTime(readsBegan) >= config.Timeout
            && collector.State.Snapshot.Switches.Any(entry => entry.Reading is null)
        )
        {
            unread.Add("switches");
        }

        _progress[cluster.Name] = collector.State.Snapshot.Disks.Progress;
        for (
            var round = 1;
            round < MaxPolls
                && (
                    !collector.State.Analysis.Diagnosis.CanDecide
                    || LeaderEligibility.IsAnyInTransition(collector.State.Analysis.Raft)
                    || (round == 1 && ForeignMembers.DescribeDoubt(collector.State.Snapshot) is not null)
                );
            round++
        )
        {
            // Poll again to rule out transient effects. Members may merely spell the leader's address differently,
            // which matching commit indexes then show. And the leader sometimes reports a healthy peer as inactive for
            // about a second.
            await RunGuardedAsync(PollAgainAsync, deadline.Token, ct);
        }
        var exporter = SimulatedRemoval.IsEmpty ? null : await view.QueryExporterAsync(view.Cluster, ct);
        if (exporter is not null && DoAllBlobnodesAnswer(collector.State.Analysis))
        {
            collector.State.Apply(before => before with { ExpiredByExporter = exporter.ExpiredDisks });
        }
        if (collector.DiskIo is { } io)
        {
            collector.State.AdoptDamage(exporter);
            await RunGuardedAsync(stop => io.MeasureAsync(TimeSpan.Zero, _ => NeedsProof, Progress, stop), ct, ct);
            if (collector.State.Analysis.Clients.Requests.Counted.Any(access => access.Repairs.Messages > 0))
            {
                // Only a second sample shows how many blobs the writes have.
                await Task.Delay(SecondPollAfter, time, ct);
                await RunGuardedAsync(stop => io.MeasureAsync(TimeSpan.Zero, _ => false, Progress, stop), ct, ct);
            }
            await RunGuardedAsync(collector.LostUnits.CollectAsync, ct, ct);
        }
        collector.State.Apply(SnapshotUpdates.EndOneOffCheck);
        var analysis = new ClusterAnalysis(
            collector.State.Snapshot,
            collector.State.Analysis.Memory with
            {
                Paging = PageList.None,
                IsOneOffCheck = true,
            }
        );
        string?[] doubts =
        [
            ForeignMembers.DescribeDoubt(analysis.Snapshot),
            DescribeUnknownAllocatable(analysis.Snapshot),
        ];
        var report = new StatusReport(new(analysis), [.. view.Missing, .. doubts.OfType<string>()]);
        if (Volumes || !SimulatedRemoval.IsEmpty)
        {
            report = await ScanAsync(collector, report, ct);
        }
        if (DescribeUnknownAllocatable(analysis.Snapshot) is not null)
        {
            unread.Add("volumes");
        }
        // Without a leader, more time would not help, and the report already says what is missing.
        if (unread.Count > 0 && analysis.Raft.Leader is not null)
        {
            report = report.WithUnread([.. unread.Distinct()]);
        }
        report = report.CheckSample().CheckSources();
        var alerts = OneOffCheck.Evaluate(_rules, report.Analysis);
        return report with { Status = report.Status with { Evaluated = alerts } };

        // A read that fails at once, as on a version without its endpoint, is reported by the analysis.
        async Task<bool> ReadInTimeAsync(Func<CancellationToken, Task<bool>> read)
        {
            var (began, hasSucceeded) = (time.GetTimestamp(), false);
            return await RunGuardedAsync(async stop => hasSucceeded = await read(stop), deadline.Token, ct)
                && (hasSucceeded || time.GetElapsedTime(began) < config.Timeout / 2);
        }

        async Task<ClusterAnalysis> PollAgainAsync(CancellationToken stop)
        {
            await Task.Delay(SecondPollAfter, time, stop);
            return await view.PollAsync(stop);
        }
    }

    /// <summary>Only a probe shows whether a blobnode has come back with all its disks.</summary>
    private static bool DoAllBlobnodesAnswer(ClusterAnalysis analysis) =>
        analysis
            .Services.Hosts.Get(ServiceRecord.Blobnode)
            .All(host => host.Liveness == Liveness.Retired || host.Probes.Verdict == ProbeOutcome.Answers);

    private static string? DescribeUnknownAllocatable(ClusterSnapshot snapshot) =>
        snapshot.VolumeStock?.IsUndecided(snapshot.CodeModes) is true
            ? "whether clients get a volume is unknown: the newest ones cannot be allocated, and there was no time to "
                + "read all; a running exporter reads the rest"
            : null;

    private async Task<StatusReport> ScanAsync(ClusterCollector collector, StatusReport report, CancellationToken ct)
    {
        var scan = new StatusScan(collector, SimulatedRemoval, Progress) { ScansAll = Volumes };
        await RunGuardedAsync(scan.RunAsync, ct, ct);
        // A long scan would make all other data stale, so analyze the snapshot from before the scan.
        var analysis = new ClusterAnalysis(
            report.Analysis.Snapshot with
            {
                VolumeScan = scan.Scan,
            },
            report.Analysis.Memory
        );
        return report with
        {
            Status = new(analysis),
            Notes = [.. report.Notes, .. scan.Remarks, .. scan.Notes],
            Impact = scan.Impact,
            IsImpactUnknown = scan.IsInconclusive,
        };
    }

    /// <summary>Runs a read, and returns whether it finished before the deadline. Any other exception is a bug, which
    /// is logged so that the other reads continue.</summary>
    private async Task<bool> RunGuardedAsync(
        Func<CancellationToken, Task> work,
        CancellationToken deadline,
        CancellationToken ct
    )
    {
        try
        {
            await work(deadline);
            return true;
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            ct.ThrowIfCancellationRequested();
        }
        catch (Exception e)
        {
            log.Error(e, "a poll failed because of a bug in this program; please report it");
        }
        return false;
    }
}
