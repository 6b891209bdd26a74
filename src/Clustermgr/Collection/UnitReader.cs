using Clustermgr.Client;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Collection;

/// <summary>Reads the unit lists of selected disks, and selected volumes, one request at a time. It makes no
/// pauses: somebody waits for the result, and the cost does not depend on the number of volumes.</summary>
public sealed class UnitReader(ClusterCollector cluster)
{
    /// <summary>The cached unit lists, by disk ID. Remove an entry to have it read again.</summary>
    public Dictionary<ulong, ImmutableArray<UnitId>> Lists { get; } = [];

    /// <summary>Reads the unit lists that are not cached yet. Returns false if any list is still missing.</summary>
    public async Task<bool> ReadListsAsync(IReadOnlyCollection<ulong> disks, CancellationToken ct)
    {
        var round = new ReadRound(cluster, Endpoint.Disks);
        foreach (var disk in disks.Where(disk => !Lists.ContainsKey(disk)))
        {
            var answer = await round.AskAsync(client => client.ListUnitsAsync(disk, ct));
            if (answer is not { Outcome: Outcome.Ok or Outcome.HttpError } read)
            {
                return false; // requests for the other disks would fail too
            }
            if (read.Value is { } list)
            {
                Lists[disk] = list.Units;
            }
        }
        return disks.All(Lists.ContainsKey);
    }

    /// <summary>Reads volumes in the given order; volumes with nearby IDs share a request.</summary>
    /// <param name="maxGap">The largest step from one ID to the next within a request.</param>
    /// <returns>False if a request failed.</returns>
    public async Task<bool> ReadVolumesAsync(
        IReadOnlyCollection<uint> ids,
        int maxGap,
        int maxRequests,
        Action<VolumeBatch> onBatch,
        CancellationToken ct
    )
    {
        var round = new ReadRound(cluster, Endpoint.Volumes);
        var left = new SortedSet<ulong>(ids.Select(id => (ulong)id));
        foreach (ulong first in ids.Where(id => left.Contains(id)).Take(maxRequests))
        {
            var last = left.GetViewBetween(first, first + ClustermgrClient.BatchSize - 1)
                .Aggregate((end, id) => id - end <= (ulong)maxGap ? id : end);
            var answer = await round.AskAsync(client =>
                client.ListVolumesAsync(Math.Max(first, 1) - 1, units: true, ct, (int)(last - first + 1))
            );
            if (answer is not { Value: { } batch })
            {
                return false;
            }
            var wanted = batch.Volumes.Where(volume => left.Remove(volume.Id));
            var disks = cluster.State.Snapshot.LastHostChunks;
            onBatch(batch with { Volumes = [.. wanted.Select(volume => volume.Locate(disks))] });
        }
        return true;
    }
}
