using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Collection;

/// <summary>Lists the disks that clustermgr has as normal, with their chunks.</summary>
public sealed class NormalDiskCollector(ClusterCollector cluster)
{
    private const int MaxDiskFailures = 3;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(20);

    private (DateTimeOffset At, int Blobnodes) _lastScan;
    private (double Total, double Readonly)? _statisticsAtScan;

    /// <summary>Whether the last list came from a member that has just restarted. Until a disk's first heartbeat, a
    /// member lists the chunk counts of its database, which can be as old as the disk.</summary>
    private bool _wasTooEarly;

    /// <summary>Whether to list the disks again before the interval is over. A new address may be that of a blobnode
    /// that has moved. The list must also stay as new as the statistics, because disks are counted from it.</summary>
    public bool IsDue =>
        cluster.Clock.Now - _lastScan.At >= RetryInterval
        && (
            _wasTooEarly || HaveStatisticsChanged || (_lastScan.Blobnodes > 0 && CountBlobnodes() > _lastScan.Blobnodes)
        );

    private bool HaveStatisticsChanged =>
        _statisticsAtScan is { } before && SumStatistics() is { } now && now != before;

    /// <summary>Lists all normal disks into the snapshot. Returns false if the scan was aborted.</summary>
    /// <param name="isUrgent">True to read without pauses, and to abort at the first failure.</param>
    public async Task<bool> CollectAsync(bool isUrgent, CancellationToken ct)
    {
        var (share, failures) = isUrgent ? (ScanShare.Urgent, 1) : (ScanShare.Background, MaxDiskFailures);
        var blobnodes = CountBlobnodes();
        _statisticsAtScan = SumStatistics();
        var hosts = await ScanAsync(share, failures, null, ct);
        _lastScan = (cluster.Clock.Now, blobnodes > 0 ? blobnodes : hosts?.Hosts.Count ?? 0);
        if (hosts is null)
        {
            return false;
        }
        cluster.State.Apply(before => before.Apply(hosts));
        return true;
    }

    /// <summary>Lists the disks in all states. Returns null if the scan was aborted.</summary>
    public async Task<DiskInventory?> ListDisksAsync(double share, Action<int> onProgress, CancellationToken ct)
    {
        await cluster.Services.CollectAsync(ct);
        var isComplete =
            await cluster.Disks.CollectAsync(ct) && DiskStates.Listed.All(cluster.State.Snapshot.Disks.IsWhole);
        var disks = new List<DiskReading>();
        var hosts = await ScanAsync(
            share,
            MaxDiskFailures,
            (batch, _) =>
            {
                disks.AddRange(batch.Disks);
                onProgress(disks.Count);
            },
            ct
        );
        if (hosts is null)
        {
            return null;
        }
        cluster.State.Apply(before => before.Apply(hosts));
        return DiskInventory.Create(cluster.State.Analysis.Storage, disks, hosts) with { IsComplete = isComplete };
    }

    /// <summary>Reads a batch of normal disks, and marks dropping disks as read-only: they accept no writes, but the
    /// list does not show that. Fails until the dropping disks are known.</summary>
    private async Task<Answer<DiskBatch>> ListWritableDisksAsync(int member, ulong marker, CancellationToken ct)
    {
        if (!cluster.State.Snapshot.Disks.Has(DiskState.Dropping))
        {
            return default;
        }
        var answer = await cluster.AskAsync(member, Endpoint.Disks, client => client.ListNormalDisksAsync(marker, ct));
        if (answer.Value is not { } batch)
        {
            return answer;
        }

        _wasTooEarly = answer.At - cluster.State.Snapshot.Members[member].RefusedAt < MemberAnalysis.HeartbeatsWithin;
        if (_wasTooEarly)
        {
            return default;
        }
        var dropping = cluster
            .State.Snapshot.Disks.All.Where(disk => disk.IsDropping)
            .Select(disk => disk.Disk.Id)
            .ToHashSet();
        var disks = batch.Disks.Select(disk => dropping.Contains(disk.Id) ? disk with { Readonly = true } : disk);
        return answer with { Value = batch with { Disks = [.. disks] } };
    }

    /// <summary>Null if the scan was aborted. A restart that was not seen shows in a list without any chunk.</summary>
    private async Task<HostChunks?> ScanAsync(
        double share,
        int maxFailures,
        Action<DiskBatch, HostChunks>? onBatch,
        CancellationToken ct
    )
    {
        var hosts = await new ListScanner<DiskBatch, HostChunks>(
            ListWritableDisksAsync,
            at => new(at, at),
            cluster.State,
            cluster.Clock,
            share
        )
        {
            MaxFailures = maxFailures,
        }.ScanAsync(onBatch, ct);
        _wasTooEarly |=
            hosts is { Hosts.IsEmpty: false }
            && hosts.Hosts.Values.All(host => host.Used == 0)
            && cluster.State.Snapshot.RecentStatistics?.Volumes?.Total > 0;
        return _wasTooEarly ? null : hosts;
    }

    private int CountBlobnodes() => cluster.State.Snapshot.Hosts.All.Count(host => host.IsBlobnode);

    private (double Total, double Readonly)? SumStatistics() =>
        cluster.State.Snapshot.LastStatistics?.Blobnodes?.Idcs is { } idcs
            ? (idcs.Sum(idc => (double)(idc.Total ?? 0)), idcs.Sum(idc => (double)(idc.Readonly ?? 0)))
            : null;
}
