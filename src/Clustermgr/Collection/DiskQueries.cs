using Clustermgr.Analysis.Disks;
using Clustermgr.Client;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Collection;

/// <summary>Reads disks on behalf of a command. The results do not enter the snapshot.</summary>
public sealed class DiskQueries(ClusterCollector cluster)
{
    /// <summary>Lists shardnode disks in all states but dropped. Returns null if a list is incomplete.</summary>
    public async Task<ImmutableArray<ListedDisk>?> ListOfShardnodesAsync(CancellationToken ct)
    {
        var disks = new List<ListedDisk>();
        var round = CreateRound();
        foreach (var kind in (DiskState[])[DiskState.Normal, DiskState.Broken, DiskState.Repairing, DiskState.Repaired])
        {
            var (_, list) = await DiskListReader.ReadAsync(kind, round, (client, from) =>
                client.ListShardnodeDisksAsync(kind, from, ct)
            );
            if (list is not { Truncated: false })
            {
                return null;
            }

            disks.AddRange(list.Rows.Select(disk => new ListedDisk(disk, kind, IsExpired: false)));
        }
        return [.. disks];
    }

    /// <summary>Lists a blobnode's normal, read-only and dropping disks. Returns null if a request fails.</summary>
    public async Task<ImmutableArray<ListedDisk>?> ListInUseAsync(string host, CancellationToken ct)
    {
        var round = CreateRound();
        var dropping = await round.AskAsync(client => client.ListDisksAsync(DiskState.Dropping, 0, ct));
        var normal = await round.AskAsync(client => client.ListNormalDisksAsync(host, ct));
        if (dropping?.Value is not { } dropped || normal?.Value is not { } all)
        {
            return null;
        }
        return
        [
            .. all.Disks.Select(disk => new ListedDisk(
                disk,
                dropped.Disks.Any(droppingDisk => droppingDisk.Id == disk.Id) ? DiskState.Dropping
                    : disk.Readonly ? DiskState.Readonly
                    : DiskState.Normal,
                IsExpired: false
            )),
        ];
    }

    /// <summary>Counts the volume units on a disk. Returns null if the request fails.</summary>
    public async Task<int?> CountUnitsAsync(ulong disk, CancellationToken ct) =>
        (await CreateRound().AskAsync(client => client.ListUnitsAsync(disk, ct)))?.Value?.Units.Length;

    private ReadRound CreateRound() => new(cluster, Endpoint.Disks);
}
