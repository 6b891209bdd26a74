namespace Clustermgr.Sources.Disks;

/// <summary>The normal disks of one blobnode.</summary>
/// <param name="Host">Its URL.</param>
/// <param name="Disks">Those that accept writes.</param>
/// <param name="Free">Free chunks on disks that accept writes; those of the others cannot be used.</param>
/// <param name="Used">Used chunks on all.</param>
public sealed record HostSpace(string Host, string Idc, int Disks, long Free, long Used)
{
    public ImmutableArray<DiskChunks> Listed { get; init; } = [];

    public string Rack { get; init; } = "";
}

/// <summary>A normal disk, and its chunks.</summary>
public readonly record struct DiskChunks(ulong Id, string Path, long Used, long Free)
{
    public bool IsReadonly { get; init; }

    /// <summary>In bytes; 0 if it is unknown.</summary>
    public long Size { get; init; }

    /// <summary>From 0 to 1, in thousandths; null without chunks.</summary>
    public double? UsedShare => Used + (double)Free is > 0 and var all ? Math.Round(1000.0 * Used / all) / 1000 : null;
}

/// <summary>Where a repair can put units: a unit must stay in its IDC.</summary>
/// <param name="Usable">Free chunks on writable disks of hosts that are live.</param>
/// <param name="Hosts">Number of live hosts with a free chunk on a writable disk.</param>
/// <param name="LargestHost">Used and usable chunks of the host that has the most: if it failed, the others would need
/// as many as are usable in all. Null in an IDC of one host.</param>
public sealed record IdcReserve(string Idc, int Hosts, long Usable, long? LargestHost)
{
    /// <summary>Used chunks on the normal disks of hosts that are live.</summary>
    public long Used { get; init; }
}

/// <summary>Shares of used chunks, from 0 to 1, over the normal disks of an IDC.</summary>
public sealed record IdcBalance(string Idc, double Smallest, double Median, double Largest);

/// <summary>Free and used chunks by host, from one listing of all normal disks.</summary>
/// <param name="BeganAt">When the first batch was requested.</param>
/// <param name="At">When the last batch arrived.</param>
public sealed record HostChunks(DateTimeOffset BeganAt, DateTimeOffset At) : IListScan<DiskBatch, HostChunks>
{
    /// <summary>Time from one listing to the next.</summary>
    public static readonly TimeSpan ScanInterval = TimeSpan.FromMinutes(5);

    /// <summary>With a smaller median, a tenth of it would be less than one chunk.</summary>
    private const int MinMedian = 10;

    /// <summary>While no host is silent: every answer of a member asks for them.</summary>
    private ImmutableArray<IdcReserve> _reserves;

    /// <summary>Number of disks listed.</summary>
    public long Disks { get; init; }

    /// <summary>Hosts by URL.</summary>
    public ImmutableDictionary<string, HostSpace> Hosts { get; init; } =
        ImmutableDictionary.Create<string, HostSpace>(StringComparer.Ordinal);

    /// <summary>Hosts of which a disk does not tell its chunks, with their IDCs; they are in no other figure.</summary>
    private ImmutableDictionary<string, string> Unknown { get; init; } =
        ImmutableDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Ids of the disks that are read-only or being dropped.</summary>
    public ImmutableHashSet<ulong> ReadOnlyDisks { get; private init; } = [];

    /// <summary>By IDC.</summary>
    public ImmutableArray<IdcBalance> Balances { get; private init; } = [];

    public bool IsWithinLimits => Hosts.Count <= Thresholds.MaxHosts;

    /// <summary>Median of free chunks per host; null without hosts.</summary>
    public long? Median { get; private init; }

    /// <summary>Hosts with less than a tenth of the median, the fullest first.</summary>
    public ImmutableArray<HostSpace> Sparse { get; private init; } = [];

    public HostChunks Add(DiskBatch batch, DateTimeOffset at)
    {
        var hosts = Hosts.ToBuilder();
        foreach (var disk in batch.Disks)
        {
            var host =
                hosts.GetValueOrDefault(disk.Host) ?? new HostSpace(disk.Host, disk.Idc, 0, 0, 0) { Rack = disk.Rack };
            hosts[disk.Host] = host with
            {
                Disks = host.Disks + (disk.Readonly ? 0 : 1),
                Free = AddSaturating(host.Free, disk.UsableChunks ?? 0),
                Used = AddSaturating(host.Used, disk.UsedChunks ?? 0),
                Listed = host.Listed.Add(
                    new(disk.Id, disk.Path, disk.UsedChunks ?? 0, disk.FreeChunks ?? 0)
                    {
                        IsReadonly = disk.Readonly,
                        Size = disk.Size ?? 0,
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
                    .GroupBy(disk => disk.Idc, disk => disk.Share!.Value, StringComparer.Ordinal)
                    .OrderBy(idc => idc.Key, StringComparer.Ordinal)
                    .Select(GetBalance),
            ],
            Sparse =
            [
                .. writable
                    .Where(host => median >= MinMedian && host.Free < median * Thresholds.SparseHostShare)
                    .OrderBy(host => host.Free)
                    .ThenBy(host => host.Host, StringComparer.Ordinal),
            ],
        };
    }

    /// <summary>Whether every disk of an IDC tells its chunks.</summary>
    public bool Knows(string idc) => !Unknown.ContainsValue(idc);

    public bool IsEachHostKnown => Unknown.IsEmpty;

    public ImmutableArray<DiskChunks> GetDisks(string host) => Hosts.GetValueOrDefault(host)?.Listed ?? [];

    /// <summary>The newest one; 0 without any.</summary>
    public ulong NewestDisk =>
        Hosts.Values.SelectMany(host => host.Listed).Select(disk => disk.Id).DefaultIfEmpty().Max();

    /// <summary>Whether a normal disk that was registered later is at the place of this one; null if that is not
    /// known.</summary>
    public bool? HasReplaced(DiskReading disk) =>
        Unknown.ContainsKey(disk.Host)
            ? null
            : Hosts.GetValueOrDefault(disk.Host)?.Listed.Any(one => one.Path == disk.Path && one.Id > disk.Id) is true;

    /// <summary>By IDC, without those of which not all is known.</summary>
    /// <param name="offline">URLs of the hosts that are silent.</param>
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

    /// <summary>Normal disks are those in no other state, whether or not they send heartbeats. An unknown count of
    /// another state counts as 0: the listing must then have all the more disks.</summary>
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

    /// <summary>Adds with saturation, so that absurd values cannot overflow.</summary>
    private static long AddSaturating(long sum, long more) => more > long.MaxValue - sum ? long.MaxValue : sum + more;
}
