using Clustermgr.Analysis.Disks;
using Clustermgr.Client;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Collection;

public sealed class NormalDiskCollector(ClusterCollector cluster)
{
    private const int MaxDiskFailures = 3;

    /// <summary>Lists all normal disks into the snapshot. Returns false if the scan was aborted.</summary>
    /// <param name="isUrgent">True to read without pauses, and to abort at the first failure.</param>
    public async Task<bool> CollectAsync(bool isUrgent, CancellationToken ct)
    {
        var (share, failures) = isUrgent ? (ScanShare.Urgent, 1) : (ScanShare.Background, MaxDiskFailures);
        if (await CreateHostScanner(share, failures).ScanAsync(null, ct) is not { } hosts)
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
        var hosts = await CreateHostScanner(share, MaxDiskFailures)
            .ScanAsync(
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

    private ListScanner<DiskBatch, HostChunks> CreateHostScanner(double share, int maxFailures) =>
        new(ListWritableDisksAsync, at => new HostChunks(at, at), cluster.State, cluster.Clock, share)
        {
            MaxFailures = maxFailures,
        };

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
        var dropping = cluster
            .State.Snapshot.Disks.All.Where(disk => disk.IsDropping)
            .Select(disk => disk.Disk.Id)
            .ToHashSet();
        var disks = batch.Disks.Select(disk => dropping.Contains(disk.Id) ? disk with { Readonly = true } : disk);
        return answer with { Value = batch with { Disks = [.. disks] } };
    }
}
