using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Collection;

/// <summary>What the polls of one cluster's sources know of each other, and when each is due early. The rows of
/// <see cref="Source"/> use this.</summary>
public sealed class ReadSchedule(ClusterCollector cluster, ExporterConfig config)
{
    private static readonly TimeSpan HeartbeatRecheckInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FailureRecheckInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan EmptyStockInterval = TimeSpan.FromMinutes(1);

    private Task<bool> _listing = Task.FromResult(false);
    private Task<bool> _probing = Task.FromResult(false);
    private Task<bool> _measuring = Task.FromResult(false);
    private DateTimeOffset _disksListedAt;
    private (double, double, double, double, double)? _listedDiskCounts;

    internal ClusterCollector Cluster => cluster;

    private ClusterAnalysis Analysis => cluster.State.Analysis;

    private ClusterSnapshot Snapshot => cluster.State.Snapshot;

    /// <summary>While the quorum is in doubt, the switches are read at every tick to detect its loss and recovery.
    /// Other early reads are held back, since they would time out.</summary>
    internal bool IsQuorumInDoubt =>
        Analysis is { Snapshot.LinearizableReadUp: false } or { Raft.ReportedLeader: 0 } or { Raft.QuorumMargin: < 0 };

    internal Task<bool> ProbeHostsAsync(CancellationToken ct) => _probing = cluster.Probes!.CollectAsync(ct);

    internal Task<bool> MeasureDisksAsync(CancellationToken ct) => _measuring = cluster.DiskIo!.CollectAsync(ct);

    internal bool IsFollowUpDue() =>
        HaveCountsChanged || cluster.LostUnits.IsDue || cluster.Switches.HasNewFailure || FindRunningReads().Count > 0;

    /// <summary>Retries a failed read early once the quorum is back. It retries only once, because a read that fails
    /// for another reason would keep failing and add load.</summary>
    internal bool ShouldCatchUp(LastPoll last) =>
        last is { HasSucceeded: false, EarlyPolls: 0 } && Snapshot.LinearizableReadUp is true && !IsQuorumInDoubt;

    private bool HaveCountsChanged =>
        !IsQuorumInDoubt && CountAbnormalDisks() is { } counts && counts != _listedDiskCounts;

    private bool HasUnlistedFailure =>
        Analysis
            .Storage.Health.Get(DiskHealth.Failed)
            .Any(disk =>
                !Analysis.Storage.Health.MayBeHeldBack(disk.Id)
                && !Snapshot.Disks.ByHost[disk.Host].Any(record => record.Disk.Id == disk.Id)
            );

    internal Task<bool> ListDisksAsync(CancellationToken ct)
    {
        if (_listing.IsCompleted)
        {
            (_disksListedAt, _listedDiskCounts) = (Snapshot.At, CountAbnormalDisks() ?? _listedDiskCounts);
            _listing = cluster.Disks.CollectAsync(ct);
        }
        return _listing;
    }

    /// <summary>Follows up on each read of this round that can find a failed disk, as soon as that read ends. The
    /// leader's /stat response can arrive after those reads have started.</summary>
    internal async Task<bool> FollowUpDisksAsync(CancellationToken ct)
    {
        if (HaveCountsChanged)
        {
            await ListDisksAsync(ct);
        }

        var running = FindRunningReads();
        while (true)
        {
            var hasNewFailure = cluster.Switches.HasNewFailure;
            await cluster.Switches.CollectAfterFailureAsync(ct);

            // A disk that was counted before may be repaired by now. Its units must not add to those of the new one.
            if (hasNewFailure && HasUnlistedFailure && !Snapshot.LostUnits.Disks.IsEmpty)
            {
                await ListDisksAsync(ct);
            }
            var isCounted = await cluster.LostUnits.CollectAsync(ct);
            if (!isCounted || running.Count == 0)
            {
                return isCounted;
            }
            running.Remove(await Task.WhenAny(running));
        }
    }

    private List<Task> FindRunningReads() =>
        [.. ((Task[])[_listing, _probing, _measuring]).Where(read => !read.IsCompleted)];

    /// <summary>True if the leader's disk counts changed, a blobnode reports an unlisted disk failure, or the repair
    /// progress is old: progress changes more often than the disk lists do.</summary>
    internal bool AreDisksDue()
    {
        var due = Snapshot.At - config.SchedulerInterval + (config.PollInterval / 2);
        return HaveCountsChanged
            || (HasUnlistedFailure && Snapshot.At - _disksListedAt >= FailureRecheckInterval)
            || (
                config.SchedulerInterval > TimeSpan.Zero
                && _disksListedAt <= due
                && ProgressFacts.GetDisksInProgress(Analysis.Storage).MaxBy(disk => disk.ReadAt)?.ReadAt <= due
            );
    }

    /// <summary>Sums the leader's disk counts by state, as doubles so that corrupt values cannot overflow.</summary>
    private (double, double, double, double, double)? CountAbnormalDisks()
    {
        if (Analysis.Raft.Leader?.Reading?.Blobnodes is not { } blobnodes)
        {
            return null;
        }

        return (
            Sum(idc => idc.Broken),
            Sum(idc => idc.Repairing),
            Sum(idc => idc.Repaired),
            Sum(idc => idc.Dropping),
            Sum(idc => idc.Dropped)
        );

        double Sum(Func<IdcReading, long?> count) => blobnodes.Idcs.Sum(idc => (double)(count(idc) ?? 0));
    }

    /// <summary>Whether the list of live services predates a fault, or contradicts a probe or /stat.</summary>
    internal bool AreHeartbeatsDue()
    {
        if (!Snapshot.Services.Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes))
        {
            return false;
        }

        var (analysis, age) = (Analysis, Snapshot.At - blobnodes.ReadAt);

        // This runs in the middle of a round. Only a cluster with a fault pays for deciding all conditions twice.
        var hasFault =
            analysis.Clients.ForAlerts.Writes?.IsLasting is true
            || DiskFacts
                .Idcs(analysis.Storage.Statistics)
                .Any(row => analysis.Storage.CountExpired(row.Type, row.Idc) > 0);
        var predatesFault =
            hasFault
            && analysis
                .Diagnosis.FindHolding(ConditionKind.DisksSilent)
                .Concat(analysis.Diagnosis.FindHolding(ConditionKind.ClientsCannotWrite))
                .Any(condition => blobnodes.ReadAt < analysis.Diagnosis.GetBegin(condition));
        var mayHaveReturned = analysis.Services.Hosts.Unhealthy.Any(host =>
            host is { Liveness: Liveness.Running or Liveness.Unknown, ExpiredSince: not null }
        );
        var mayHaveExpired =
            analysis.Raft.Leader?.Reading?.Blobnodes?.Idcs.Any(idc => analysis.Storage.CountOffline(idc) > idc.Expired)
            is true;

        // The units of an unreachable host count as lost once its heartbeat expires. The wait ends within two minutes.
        var awaitsExpiry = analysis.Services.Hosts.Get(Liveness.HostDown).Any(host => host.ExpiredSince is null);
        return predatesFault
            || awaitsExpiry
            || (mayHaveReturned && age >= HeartbeatRecheckInterval / 3)
            || (mayHaveExpired && age >= HeartbeatRecheckInterval);
    }

    /// <summary>Whether to look for allocatable volumes early: the result is missing or outdated, or none was
    /// left.</summary>
    internal bool IsStockDue()
    {
        var (snapshot, statistics) = (Snapshot, Snapshot.RecentStatistics);
        if (!VolumeStock.IsNeeded(snapshot) || snapshot.CodeModes.Known.IsEmpty)
        {
            return false;
        }

        return snapshot.VolumeStock is not { } stock
            || stock.IsOutdated(statistics)
            || (
                (VolumeStock.IsNoneLeft(statistics) || !stock.HasAllocatable(snapshot.CodeModes))
                && snapshot.At - stock.At >= EmptyStockInterval
            );
    }

    /// <summary>While any volume can lose at most one more unit, volume scans run six times as often.</summary>
    internal bool IsScanDue() =>
        Snapshot is { VolumeScan: { } scan, At: var now }
        && scan.CountWithDataLeft(left => left <= 1) > 0
        && now - scan.At > config.VolumeScanInterval / 6;
}
