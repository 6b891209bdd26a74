namespace Clustermgr.Sources.Disks;

/// <summary>Scans the normal disks of a cluster, batch by batch.</summary>
public sealed class NormalDiskCollector(ClusterCollector cluster)
{
    private const int MaxRemovedHosts = 1000;

    /// <summary>Failures after which the list is given up.</summary>
    private const int MaxDiskFailures = 3;

    /// <summary>Lists all normal disks.</summary>
    /// <param name="isUrgent">True to read without pauses, and to give up at the first failure.</param>
    /// <returns>False when the list did not end.</returns>
    public async Task<bool> CollectAsync(bool isUrgent, CancellationToken ct)
    {
        var (share, failures) = isUrgent ? (1, 1) : (ScanShare.Gentle, MaxDiskFailures);
        if (await CreateHostScanner(share, failures).ScanAsync(null, ct) is not { } hosts)
        {
            return false;
        }
        cluster.State.Apply(before => before.Apply(hosts));
        return true;
    }

    /// <summary>Reads the disks that are not normal, and then all others.</summary>
    /// <param name="onProgress">Called with the number of disks so far.</param>
    /// <returns>Null when the list did not end.</returns>
    public async Task<DiskInventory?> ListDisksAsync(Action<int> onProgress, CancellationToken ct)
    {
        await cluster.Services.CollectAsync(ct);
        var isComplete = await cluster.Disks.CollectAsync(ct) && !cluster.State.Snapshot.Disks.Truncated;
        var disks = new List<DiskReading>();
        var hosts = await CreateHostScanner(ScanShare.Patient, MaxDiskFailures)
            .ScanAsync(
                (batch, _) =>
                {
                    disks.AddRange(batch.Disks);
                    onProgress(disks.Count);
                },
                ct
            );
        return hosts is null
            ? null
            : DiskInventory.Create(cluster.State.Snapshot, disks, hosts) with
            {
                IsComplete = isComplete,
            };
    }

    /// <summary>Returns the ids of the normal disks of blobnodes that accept no writes, without the disks of hosts that
    /// cannot be read.</summary>
    /// <param name="hosts">URLs, or host:port.</param>
    public async Task<IReadOnlyList<ulong>> ListReadonlyDisksAsync(IEnumerable<string> hosts, CancellationToken ct)
    {
        var round = new ReadRound();
        var found = new List<ulong>();
        foreach (var host in hosts.Take(MaxRemovedHosts))
        {
            var url = host.Contains("://", StringComparison.Ordinal) ? host.TrimEnd('/') : $"http://{host}";
            var listed = await cluster.AskAsync(Endpoint.Disks, round, client => client.ListNormalDisksAsync(url, ct));
            found.AddRange(listed?.Value?.Disks.Where(disk => disk.Readonly).Select(disk => disk.Id) ?? []);
        }
        return found;
    }

    private ListScanner<DiskBatch, HostChunks> CreateHostScanner(double share, int maxFailures) =>
        new(ListWritableDisksAsync, at => new HostChunks(at, at), cluster.State, cluster.Clock, share)
        {
            MaxFailures = maxFailures,
        };

    /// <summary>Lists normal disks, with disks that are being dropped marked read-only: the list does not show it, and
    /// they accept no writes either. Nothing is read before the dropping disks are known.</summary>
    private async Task<Answer<DiskBatch>> ListWritableDisksAsync(int member, ulong marker, CancellationToken ct)
    {
        if (!cluster.State.Snapshot.Disks.Has(DiskState.Dropping))
        {
            return default;
        }
        var answer = await cluster.AskAsync<DiskBatch>(
            member,
            Endpoint.Disks,
            client => client.ListNormalDisksAsync(marker, ct),
            null
        );
        var dropping = cluster
            .State.Snapshot.Disks.Disks.Where(disk => disk.IsDropping)
            .Select(disk => disk.Disk.Id)
            .ToHashSet();
        return answer.Value is not { } batch
            ? answer
            : answer with
            {
                Value = batch with
                {
                    Disks =
                    [
                        .. batch.Disks.Select(disk =>
                            dropping.Contains(disk.Id) ? disk with { Readonly = true } : disk
                        ),
                    ],
                },
            };
    }
}
