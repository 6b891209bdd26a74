using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Sources.Disks;

/// <summary>The distribution of chunk usage, from 0 to 1, over the normal disks of an IDC.</summary>
public sealed record IdcBalance(string Idc, double Smallest, double Median, double Largest);

/// <summary>Free and used chunks by host, from one listing of all normal disks.</summary>
[JsonConverter(typeof(NeverSerialized))]
public sealed record HostChunks(DateTimeOffset BeganAt, DateTimeOffset At)
    : IListScan<DiskBatch, HostChunks>,
        ISourceRecord
{
    public static readonly TimeSpan ScanInterval = TimeSpan.FromMinutes(5);

    /// <summary>Below this median of free chunks, no host counts as sparse: a tenth would be less than one
    /// chunk.</summary>
    private const int MinMedian = 10;

    /// <summary>The cached reserves for the case that no host is offline, since every poll needs them.</summary>
    private ImmutableArray<IdcReserve> _reserves;

    private Dictionary<ulong, string>? _hostsByDisk;

    public long Disks { get; init; }

    public ImmutableDictionary<string, HostSpace> Hosts { get; init; } = [];

    /// <summary>The IDC of each host that has a disk with unknown chunk counts. These hosts are excluded from all
    /// statistics.</summary>
    private ImmutableDictionary<string, string> Unknown { get; init; } = [];

    /// <summary>The IDs of disks that are read-only or being dropped.</summary>
    public ImmutableHashSet<ulong> ReadOnlyDisks { get; private init; } = [];

    public ImmutableArray<IdcBalance> Balances { get; private init; } = [];

    public bool IsWithinLimits => Hosts.Count <= Thresholds.MaxHosts;

    /// <summary>The median number of free chunks per writable host; null if there is no such host.</summary>
    public long? Median { get; private init; }

    /// <summary>The hosts whose share of free chunks is below a tenth of the median share, fewest chunks
    /// first.</summary>
    public ImmutableArray<HostSpace> Sparse { get; private init; } = [];

    /// <summary>Returns the disks that are read-only, but not being dropped, by id.</summary>
    public IEnumerable<(HostSpace Host, DiskChunks Disk)> FindReadOnly(DiskRecords abnormal)
    {
        var ids = ReadOnlyDisks.Except(abnormal.All.Select(record => record.Disk.Id));
        return from host in ids.IsEmpty ? [] : Hosts.Values
            from disk in host.Listed
            where ids.Contains(disk.Id)
            orderby disk.Id
            select (host, disk);
    }

    public HostChunks Add(DiskBatch batch, DateTimeOffset at)
    {
        var hosts = Hosts.ToBuilder();
        foreach (var disk in batch.Disks)
        {
            var host = hosts.GetValueOrDefault(disk.Host)
                ?? new HostSpace(disk.Host, disk.Idc, 0, 0, 0) { Rack = disk.Rack };
            hosts[disk.Host] = host with
            {
                Disks = host.Disks + (disk.Readonly ? 0 : 1),
                Free = AddSaturating(host.Free, disk.UsableChunks ?? 0),
                Used = AddSaturating(host.Used, disk.UsedChunks ?? 0),
                Listed = host.Listed.Add(
                    new(disk.Id, disk.Path, disk.UsedChunks ?? 0, disk.FreeChunks ?? 0)
                    {
                        IsReadonly = disk.Readonly,
                        Usable = disk.UsableChunks ?? 0,
                        Size = disk.Size ?? 0,
                        CreatedAt = disk.CreatedAt,
                    }
                ),
            };
        }
        var unknown = batch.Disks.Where(disk => disk.UsedChunks is null || disk.FreeChunks is null);
        return this with
        {
            At = at,
            Disks = Disks + batch.Disks.Length,
            Hosts = hosts.ToImmutable(),
            ReadOnlyDisks = ReadOnlyDisks.Union(batch.Disks.Where(disk => disk.Readonly).Select(disk => disk.Id)),
            Unknown = Unknown.SetItems(unknown.Select(disk => KeyValuePair.Create(disk.Host, disk.Idc))),
        };
    }

    public HostChunks Complete(DateTimeOffset at)
    {
        var whole = Summarize(at);
        whole._reserves = [.. whole.FindReserves([])];
        return whole;
    }

    /// <summary>Applies the lists of abnormal disks, which are read more often than this one. A disk that is being
    /// dropped takes no new chunks, and any other has left.</summary>
    public HostChunks Without(DiskRecords abnormal)
    {
        var hosts = Hosts;
        foreach (var (disk, state, _) in abnormal.All)
        {
            if (
                hosts.GetValueOrDefault(disk.Host) is not { } host
                || host.Listed.FirstOrDefault(known => known.Id == disk.Id) is not { Path: not null } listed
                || (state == DiskState.Dropping && listed.IsReadonly)
            )
            {
                continue;
            }
            hosts = hosts.SetItem(
                disk.Host,
                host with
                {
                    Disks = host.Disks - (listed.IsReadonly ? 0 : 1),
                    Free = host.Free - listed.Usable,
                    Used = host.Used - (state == DiskState.Dropping ? 0 : listed.Used),
                    Listed =
                        state == DiskState.Dropping
                            ? host.Listed.Replace(listed, listed with { IsReadonly = true, Usable = 0 })
                            : host.Listed.Remove(listed),
                }
            );
        }
        if (hosts == Hosts)
        {
            return this;
        }
        return new HostChunks(BeganAt, At)
        {
            Disks = Disks,
            Hosts = hosts.RemoveRange(hosts.Values.Where(host => host.Listed.IsEmpty).Select(host => host.Host)),
            Unknown = Unknown,
            ReadOnlyDisks = ReadOnlyDisks.Union(
                abnormal.All.Where(disk => disk.IsDropping).Select(disk => disk.Disk.Id)
            ),
        }.Complete(At);
    }

    private HostChunks Summarize(DateTimeOffset at)
    {
        var known = Hosts.RemoveRange(Unknown.Keys);
        var writable = known.Values.Where(host => host.Disks > 0).ToList();
        if (writable.Count == 0)
        {
            return this with { At = at, Hosts = known };
        }
        var free = writable.Select(host => host.Free).Order().ToList();
        var median = free[(free.Count - 1) / 2];
        var minShare =
            writable.Select(host => host.FreeShare).Order().ElementAt((free.Count - 1) / 2)
            * Thresholds.SparseHostShare;
        return this with
        {
            At = at,
            Hosts = known,
            Median = median,
            Balances =
            [
                .. known
                    .Values.SelectMany(host => host.Listed, (host, disk) => (host.Idc, Share: disk.UsedShare))
                    .Where(disk => disk.Share is not null)
                    .GroupBy(disk => disk.Idc, disk => disk.Share!.Value)
                    .OrderBy(idc => idc.Key, StringComparer.Ordinal)
                    .Select(GetBalance),
            ],
            Sparse =
            [
                .. writable
                    .Where(host => median >= MinMedian && host.FreeShare < minShare)
                    .OrderBy(host => host.Free)
                    .ThenBy(host => host.Host, StringComparer.Ordinal),
            ],
        };
    }

    /// <summary>Whether the chunk counts of all disks in an IDC are known.</summary>
    public bool Knows(string idc) => !Unknown.ContainsValue(idc);

    public bool IsEachHostKnown => Unknown.IsEmpty;

    public ImmutableArray<DiskChunks> GetDisks(string host) => Hosts.GetValueOrDefault(host)?.Listed ?? [];

    /// <summary>The URL of a normal disk's blobnode; null for any other disk.</summary>
    public string? FindHost(ulong disk) =>
        (
            _hostsByDisk ??= Hosts
                .Values.SelectMany(host => host.Listed, (host, listed) => (listed.Id, host.Host))
                .DistinctBy(listed => listed.Id)
                .ToDictionary()
        ).GetValueOrDefault(disk);

    public ulong NewestDisk =>
        Hosts.Values.SelectMany(host => host.Listed).Select(disk => disk.Id).DefaultIfEmpty().Max();

    /// <summary>Whether a newer normal disk is registered at the same host and path; null if that is unknown.</summary>
    public bool? HasReplaced(DiskReading disk) =>
        Unknown.ContainsKey(disk.Host)
            ? null
            : Hosts.GetValueOrDefault(disk.Host)?.Listed.Any(listed => listed.Path == disk.Path && listed.Id > disk.Id)
                is true;

    /// <summary>Returns the repair capacity of each IDC whose chunk counts are all known.</summary>
    /// <param name="offline">The URLs of hosts to exclude because they are not responding.</param>
    public ImmutableArray<IdcReserve> GetReserves(IReadOnlyCollection<string> offline) =>
        offline.Count == 0 && !_reserves.IsDefault ? _reserves : [.. FindReserves(offline)];

    private IEnumerable<IdcReserve> FindReserves(IReadOnlyCollection<string> offline) =>
        Hosts
            .Values.Where(host => !offline.Contains(host.Host) && Knows(host.Idc))
            .GroupBy(host => host.Idc, StringComparer.Ordinal)
            .OrderBy(idc => idc.Key, StringComparer.Ordinal)
            .Select(idc => new IdcReserve(
                idc.Key,
                idc.Count(host => host.Free > 0),
                idc.Aggregate(0L, (sum, host) => AddSaturating(sum, host.Free)),
                idc.Skip(1).Any() ? idc.Max(host => AddSaturating(host.Free, host.Used)) : null
            )
            {
                Used = idc.Aggregate(0L, (sum, host) => AddSaturating(sum, host.Used)),
            });

    /// <summary>Compares the number of listed disks with the leader's count of normal disks, which includes expired
    /// ones. A missing count of another state is treated as 0, which only makes the check stricter.</summary>
    public bool IsComplete(StatReading? leader)
    {
        double Normal(IdcReading idc) =>
            idc.Total is { } total
                ? (double)total - (idc.Broken ?? 0) - (idc.Repairing ?? 0) - (idc.Repaired ?? 0) - (idc.Dropped ?? 0)
                : 0;
        var normal = leader?.Blobnodes?.Idcs.Sum(Normal) ?? 0;
        return Disks >= normal * IListScan<DiskBatch, HostChunks>.MinShareOfTotal;
    }

    private static IdcBalance GetBalance(IGrouping<string, double> idc)
    {
        var shares = idc.Order().ToList();
        return new(idc.Key, shares[0], shares[(shares.Count - 1) / 2], shares[^1]);
    }

    private static long AddSaturating(long sum, long more) => more > long.MaxValue - sum ? long.MaxValue : sum + more;

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) =>
        // Allow for the duration of the next scan, assuming that it takes as long as the last one.
        snapshot.HostChunks
            is { } chunks
        && snapshot.IsStale(chunks.At, ScanInterval + (chunks.At - chunks.BeganAt))
            ? snapshot with
            {
                HostChunks = null,
            }
            : snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) => snapshot;
}
