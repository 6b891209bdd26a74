namespace Clustermgr.Collection;

/// <summary>Decides whether to read before the interval is over.</summary>
/// <param name="hasSucceeded">Whether the last read succeeded.</param>
/// <param name="earlyReads">The number of early reads since the last regular one.</param>
public delegate bool EarlyRead(bool hasSucceeded, int earlyReads);

/// <param name="ReadAsync">Returns true if everything was read.</param>
public sealed record RepeatedRead(TimeSpan Interval, Func<CancellationToken, Task<bool>> ReadAsync, EarlyRead IsDue);

/// <summary>When each source of a cluster is read. /stat is not listed: it is read first, and shows which member to
/// query for the rest.</summary>
public sealed class ReadSchedule(ClusterCollector cluster, ExporterConfig config)
{
    private static readonly TimeSpan HeartbeatRecheckInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FailureRecheckInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StockInterval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan EmptyStockInterval = TimeSpan.FromMinutes(1);

    private DateTimeOffset _disksListedAt;
    private (double, double, double, double, double)? _listedDiskCounts;

    private ClusterAnalysis Analysis => cluster.State.Analysis;

    private ClusterSnapshot Snapshot => cluster.State.Snapshot;

    /// <summary>While this holds, the switches are read at every tick, which detects both the loss and the recovery of
    /// the quorum. Other reads wait: they would only time out.</summary>
    private bool IsQuorumInDoubt =>
        Analysis is { Snapshot.LinearizableReadUp: false } or { NamedLeader: 0 } or { QuorumMargin: < 0 };

    /// <summary>The reads of an exporter, in the order of their first runs. Each has its own loop.</summary>
    public IEnumerable<RepeatedRead> GetRepeatedReads()
    {
        yield return new(
            config.TaskInterval,
            cluster.Switches.CollectAsync,
            (isAsked, _) => IsQuorumInDoubt || !isAsked || cluster.Switches.HasUnconfirmed
        );
        yield return new(
            config.DiskInterval,
            ListDisksAsync,
            (hasSucceeded, early) => (!IsQuorumInDoubt && AreDisksDue()) || ShouldCatchUp(hasSucceeded, early)
        );
        yield return new(
            HostChunks.ScanInterval,
            ct => cluster.NormalDisks.CollectAsync(isUrgent: false, ct),
            ShouldCatchUp
        );
        yield return new(config.ServiceInterval, cluster.Services.CollectAsync, When(AreHeartbeatsDue));
        if (cluster.Schedulers is { } schedulers)
        {
            yield return new(
                config.SchedulerInterval,
                schedulers.CollectAsync,
                (isKnown, _) =>
                    isKnown ? schedulers.HasAnyChanged : Snapshot.Services.Services.ContainsKey(ServiceRecord.Scheduler)
            );
        }

        if (cluster.Probes is { } probes)
        {
            yield return new(config.PollInterval, probes.CollectAsync, (_, _) => true);
        }

        if (cluster.DiskIo is { } io)
        {
            yield return new(config.PollInterval, io.CollectAsync, (_, _) => true);
        }
        yield return new(StockInterval, cluster.Volumes.CollectStockAsync, When(IsStockDue));
        if (config.VolumeScanInterval > TimeSpan.Zero)
        {
            yield return new(config.VolumeScanInterval, cluster.Volumes.CollectAsync, (_, _) => IsScanDue());
        }

        yield return new(config.DiskInterval, cluster.LostUnits.CollectAsync, When(() => cluster.LostUnits.IsDue));
    }

    /// <summary>The reads of a one-off check. Those of one row run together, and need the rows before.</summary>
    public Func<CancellationToken, Task>[][] GetOneOffReads() =>
        [
            [
                cluster.Switches.CollectAsync,
                async ct =>
                {
                    await cluster.Disks.CollectAsync(ct);
                    await cluster.NormalDisks.CollectAsync(isUrgent: true, ct);
                },
                cluster.Services.CollectAsync,
            ],
            [
                ct => cluster.Schedulers?.CollectAsync(ct) ?? Task.CompletedTask,
                ct => cluster.Probes?.SweepAsync(ct) ?? Task.CompletedTask,
                cluster.Volumes.CollectStockAsync,
            ],
            [cluster.LostUnits.CollectAsync],
        ];

    private EarlyRead When(Func<bool> isDue) =>
        (hasSucceeded, early) => hasSucceeded ? !IsQuorumInDoubt && isDue() : ShouldCatchUp(hasSucceeded, early);

    /// <summary>A failed read is repeated when the quorum is back, and only once: a read that fails for another reason
    /// would fail again and load the quorum.</summary>
    private bool ShouldCatchUp(bool hasSucceeded, int earlyReads) =>
        !hasSucceeded && earlyReads == 0 && Snapshot.LinearizableReadUp is true && !IsQuorumInDoubt;

    private Task<bool> ListDisksAsync(CancellationToken ct)
    {
        (_disksListedAt, _listedDiskCounts) = (Snapshot.At, CountAbnormalDisks() ?? _listedDiskCounts);
        return cluster.Disks.CollectAsync(ct);
    }

    /// <summary>Whether the leader's counts have changed, a blobnode reports a failure, or the progress of a repair is old: units leave a disk faster
    /// than the lists change.</summary>
    private bool AreDisksDue()
    {
        var due = Snapshot.At - config.SchedulerInterval + (config.PollInterval / 2);
        var hasUnlistedFailure = Analysis
            .Health.Get(DiskHealth.Failed)
            .Any(disk => !Snapshot.Disks.ByHost[disk.Host].Any(record => record.Disk.Id == disk.Id));
        return (CountAbnormalDisks() is { } counts && counts != _listedDiskCounts)
            || (hasUnlistedFailure && Snapshot.At - _disksListedAt >= FailureRecheckInterval)
            || (
                config.SchedulerInterval > TimeSpan.Zero
                && _disksListedAt <= due
                && ProgressFacts.GetDisksInProgress(Analysis).MaxBy(disk => disk.ReadAt)?.ReadAt <= due
            );
    }

    /// <summary>Sums are doubles, so that absurd values cannot overflow.</summary>
    private (double, double, double, double, double)? CountAbnormalDisks()
    {
        if (Analysis.Leader?.Reading?.Blobnodes is not { } blobnodes)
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
    private bool AreHeartbeatsDue()
    {
        if (!Snapshot.Services.Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes))
        {
            return false;
        }

        var (analysis, age) = (Analysis, Snapshot.At - blobnodes.ReadAt);
        var predatesFault = analysis
            .FindHolding(ConditionKind.DisksSilent)
            .Concat(analysis.FindHolding(ConditionKind.ClientsCannotWrite))
            .Any(condition => blobnodes.ReadAt < analysis.GetBegin(condition));
        var mayHaveReturned = analysis.Hosts.Unhealthy.Any(host =>
            host is { Liveness: Liveness.Running or Liveness.Unknown, ExpiredSince: not null }
        );
        var mayHaveExpired =
            analysis.Leader?.Reading?.Blobnodes?.Idcs.Any(idc => analysis.CountOffline(idc) > idc.Expired) is true;
        return predatesFault
            || (mayHaveReturned && age >= HeartbeatRecheckInterval / 3)
            || (mayHaveExpired && age >= HeartbeatRecheckInterval);
    }

    /// <summary>Whether the volumes have just begun to matter, or none is left.</summary>
    private bool IsStockDue()
    {
        var (snapshot, figures) = (Snapshot, Snapshot.RecentFigures);
        if (!VolumeStock.Matters(snapshot) || snapshot.CodeModes.Known.IsEmpty)
        {
            return false;
        }

        return snapshot.VolumeStock is not { } stock
            || stock.IsOutdated(figures)
            || (
                (VolumeStock.IsNoneLeft(figures) || stock.Allocatable.IsEmpty)
                && snapshot.At - stock.At >= EmptyStockInterval
            );
    }

    /// <summary>While some volumes can lose at most one more unit, they are scanned six times as often.</summary>
    private bool IsScanDue() =>
        Snapshot is { VolumeScan: { } scan, At: var now }
        && scan.CountWithDataLeft(left => left <= 1) > 0
        && now - scan.At > config.VolumeScanInterval / 6;
}
