using Clustermgr.Admin;
using Clustermgr.Admin.Disks;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Paging;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The steps of a one-off check of one cluster.</summary>
internal sealed class ClusterCheck(
    StatusPoll options,
    ClusterView view,
    ExporterConfig config,
    TimeProvider time,
    ILogger log
)
{
    private const int MaxPolls = 4;

    /// <summary>The deadline for a sidecar's cluster, in request timeouts: five sequential rounds of requests to
    /// discover all members, plus four as for any other cluster.</summary>
    private const int PollsToFindAll = 9;

    private static readonly TimeSpan SecondPollAfter = TimeSpan.FromSeconds(1);

    /// <summary>Discovering a sidecar's peers replaces the collector.</summary>
    private ClusterCollector Collector => view.Collector;

    private ClusterState State => Collector.State;

    /// <param name="progress">That of the previous --watch round: the rate of a repair needs several polls.</param>
    public async Task<StatusReport> RunAsync(ImmutableDictionary<ulong, DiskProgress> progress, CancellationToken ct)
    {
        // The deadline allows one timeout for the parallel /stat requests, one per member for a read that fails over
        // through all members, and one spare.
        var isSidecar = view.Cluster.Role is LoneSidecar;
        using var deadline = new CancellationTokenSource(
            config.Timeout * (isSidecar ? PollsToFindAll : view.Cluster.Members.Length + 2),
            time
        );
        using var caller = ct.Register(deadline.Cancel);

        // Only a sidecar discovers peers. A configuration with a single member describes a one-member cluster.
        await RunGuardedAsync(isSidecar ? view.RefreshAsync : view.PollAsync, deadline.Token, ct);
        State.Apply(before => before with { Disks = before.Disks with { Progress = progress } });
        var unread = await ReadListsAsync(deadline.Token, ct);
        await PollUntilSettledAsync(deadline.Token, ct);
        await MeasureDisksAsync(ct);
        State.Apply(SnapshotUpdates.EndOneOffCheck);
        return await CreateReportAsync(unread, ct);
    }

    /// <summary>Runs after /stat, so that the reads can go to the leader first. Returns those that took too
    /// long.</summary>
    private async Task<List<string>> ReadListsAsync(CancellationToken deadline, CancellationToken ct)
    {
        List<string> unread = [];
        var readsBegan = time.GetTimestamp();
        var reader = new OneOffReader(Collector);
        foreach (var stage in Source.GetStages())
        {
            var finished = await Task.WhenAll(stage.Select(ReadInTimeAsync));
            unread.AddRange(stage.Where((_, index) => !finished[index]).Select(source => source.Name));
        }
        if (
            time.GetElapsedTime(readsBegan) >= config.Timeout
            && State.Snapshot.Switches.Any(entry => entry.Reading is null)
        )
        {
            unread.Add(Source.Switches.Name);
        }
        return unread;

        // A read that fails at once, as on a version without its endpoint, is reported by the analysis.
        async Task<bool> ReadInTimeAsync(Source source)
        {
            var (began, hasSucceeded) = (time.GetTimestamp(), false);
            return await RunGuardedAsync(async stop => hasSucceeded = await ReadAsync(source, stop), deadline, ct)
                && (hasSucceeded || time.GetElapsedTime(began) < config.Timeout / 2);
        }

        async Task<bool> ReadAsync(Source source, CancellationToken stop)
        {
            try
            {
                return await reader.ReadAsync([source], stop) || source.IsProbe;
            }
            catch (OperationCanceledException) when (source.IsProbe)
            {
                return true;
            }
        }
    }

    /// <summary>Rules out transient effects. Members may merely spell the leader's address differently, which matching
    /// commit indexes then show. And the leader sometimes reports a healthy peer as inactive for about a
    /// second.</summary>
    private async Task PollUntilSettledAsync(CancellationToken deadline, CancellationToken ct)
    {
        for (var round = 1; round < MaxPolls && IsUnsettled(round); round++)
        {
            await RunGuardedAsync(PollAgainAsync, deadline, ct);
        }

        bool IsUnsettled(int round) =>
            !State.Analysis.Diagnosis.CanDecide
            || LeaderEligibility.IsAnyInTransition(State.Analysis.Raft)
            || (round == 1 && ForeignMembers.DescribeDoubt(State.Snapshot) is not null);

        async Task PollAgainAsync(CancellationToken stop)
        {
            await Task.Delay(SecondPollAfter, time, stop);
            await view.PollAsync(stop);
        }
    }

    /// <summary>Before a removal, adds what a running exporter knows about the disks.</summary>
    private async Task MeasureDisksAsync(CancellationToken ct)
    {
        var exporter = options.SimulatedRemoval.IsEmpty ? null : await view.QueryExporterAsync(view.Cluster, ct);
        if (exporter is not null && DoAllBlobnodesAnswer(State.Analysis))
        {
            State.Apply(before => before with { ExpiredByExporter = exporter.ExpiredDisks });
        }
        if (Collector.DiskIo is null)
        {
            return;
        }
        State.AdoptDamage(exporter);
        var reader = new OneOffReader(Collector) { Progress = options.Progress };
        await ReadAsync(reader with { NeedsProof = _ => options.NeedsProof }, Source.DiskIo);
        if (State.Analysis.Clients.Requests.Counted.Any(access => access.Repairs.Messages > 0))
        {
            // Only a second sample shows how many blobs the writes have.
            await Task.Delay(SecondPollAfter, time, ct);
            await ReadAsync(reader, Source.DiskIo);
        }
        await ReadAsync(reader, Source.LostUnits);

        Task ReadAsync(OneOffReader by, Source source) => RunGuardedAsync(stop => by.ReadAsync([source], stop), ct, ct);
    }

    private async Task<StatusReport> CreateReportAsync(List<string> unread, CancellationToken ct)
    {
        var ignored = IgnoreAccessListing();
        var analysis = new ClusterAnalysis(
            State.Snapshot,
            State.Analysis.Memory with
            {
                Paging = PageList.None,
                IsOneOffCheck = true,
            }
        );
        var unknownVolumes = DescribeUnknownAllocatable(analysis.Snapshot);
        string?[] doubts = [ForeignMembers.DescribeDoubt(analysis.Snapshot), unknownVolumes, ignored];
        var report = new StatusReport(new(analysis), [.. view.Missing, .. doubts.OfType<string>()]);
        if (options.Volumes || !options.SimulatedRemoval.IsEmpty)
        {
            report = await ScanAsync(report, ct);
        }
        if (unknownVolumes is not null)
        {
            unread.Add(Source.VolumeStock.Name);
        }
        // Without a leader, more time would not help, and the report already says what is missing.
        if (unread.Count > 0 && analysis.Raft.Leader is not null)
        {
            report = report.WithUnread([.. unread.Distinct()]);
        }
        return report.CheckSample().CheckSources();
    }

    /// <summary>A gateway often hides /access/status. A removal can be judged without it, because the counters of the
    /// service still count. Returns a remark, or null if nothing was ignored.</summary>
    private string? IgnoreAccessListing()
    {
        var listing = State.Snapshot.Reads.Unread.FirstOrDefault(source => source.Group == UnreadSource.Access);
        if (listing is null || options.SimulatedRemoval.IsEmpty)
        {
            return null;
        }
        State.Apply(before => before.WithUnread(before.Reads.Unread.Remove(listing)));
        return $"{listing.Text}, so this assumes that the service has no put quorum of its own";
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

    private async Task<StatusReport> ScanAsync(StatusReport report, CancellationToken ct)
    {
        var scan = new StatusScan(Collector, options.SimulatedRemoval, options.Progress) { ScansAll = options.Volumes };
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
            // The first note is the reason of the answer "unknown".
            Notes = [.. scan.Notes, .. report.Notes, .. scan.Remarks],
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
