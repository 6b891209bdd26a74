using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

/// <summary>The measured health of all disks of a cluster, from the counters of their blobnodes.</summary>
public sealed class DiskHealths
{
    private const int MinPeers = 4;

    /// <summary>If more than this share of all disks is slow, on more than two hosts, the cause may be high load or
    /// another type of device.</summary>
    private const double MaxSlowShare = 0.2;

    private readonly ClusterSnapshot _snapshot;
    private readonly ImmutableArray<HeldBackDisks> _heldBack;
    private readonly Lazy<Dictionary<int, IoWindow>> _medians;

    internal DiskHealths(ClusterSnapshot snapshot)
    {
        _snapshot = snapshot;
        _medians = new(FindMedians);
        var reported =
            from host in snapshot.Hosts.Suspects
            from disk in host.Probes.FailedDisks
            where !snapshot.Disks.HasLeftService(disk.Id)
            select new UnhealthyDisk(
                new(disk.Id, host.Url, disk.Path, host.Idc, "", disk.IsReadonly),
                DiskHealth.Failed
            );
        _heldBack =
        [
            .. from held in snapshot.DiskIo.HeldBack.Values
            let left = held.Without(snapshot.Disks)
            where left.Count > 0 && IsInService(held.Host)
            orderby held.Host
            select left,
        ];
        var failing = _heldBack.SelectMany(
            held => held.Identified,
            (_, disk) => new UnhealthyDisk(disk, DiskHealth.Failed)
        );
        var untested =
            from disk in snapshot.DiskIo.Untested
            where !snapshot.Disks.HasLeftService(disk.Id) && IsInService(disk.Host)
            select new UnhealthyDisk(disk, DiskHealth.Failed) { IsUntested = true };
        var measured = Judge(areManySlow: false);
        var slow = measured.FindAll(disk => disk.Health == DiskHealth.Slow);
        AreManySlow = slow.DistinctBy(disk => disk.Disk.Host).Count() > 2 && slow.Count > MaxSlowShare * CountActive();
        Unhealthy =
        [
            .. reported
                .Concat(failing)
                .Concat(measured.Where(disk => disk.Health < DiskHealth.Corrupt))
                .Concat(untested)
                .Concat(AreManySlow ? Judge(areManySlow: true) : measured)
                .DistinctBy(disk => disk.Disk.Id)
                .OrderBy(disk => (disk.Health, disk.Disk.Id)),
        ];
    }

    /// <summary>The unhealthy disks that clustermgr still lists as normal, worst first.</summary>
    public ImmutableArray<UnhealthyDisk> Unhealthy { get; }

    /// <summary>Whether so many disks are slower than their peers that no single one is to blame.</summary>
    public bool AreManySlow { get; }

    /// <summary>The hosts that hold back failing disks, without the exporter knowing which.</summary>
    public IEnumerable<HeldBackDisks> Unidentified => _heldBack.Where(held => !held.AreIdentified);

    /// <summary>Whether no disk is hung yet, but one has completed no operation in several samples.</summary>
    public bool IsHangPending => !Get(DiskHealth.Hung).Any() && FindMeasured(DiskHealthRules.IsStalled).Any();

    /// <summary>Whether a disk has made no progress between two samples, and is not yet known to be hung.</summary>
    public bool MayHangSoon =>
        FindMeasured(io => !DiskHealthRules.IsHung(io) && io.Stalls.Any(stall => stall.Samples > 1)).Any();

    /// <summary>Whether a disk may have been hung since before the exporter started.</summary>
    public bool MayHaveMissedHang =>
        _snapshot.Hosts.All.IsEmpty
        || _snapshot.Hosts.All.Any(host => host.IsBlobnode && !_snapshot.DiskIo.ByHost.ContainsKey(host.Url))
        || FindMeasured(IsStoredHang).Any()
        || FindMeasured(io => !DiskHealthRules.IsHung(io) && io.Stalls.Any(stall => stall.Since == io.FirstReadAt))
            .Any();

    /// <summary>A hang that an earlier process saved may be over. It counts once this process has measured it again, or
    /// has failed to.</summary>
    private bool IsStoredHang(DiskIo io) =>
        io.ReadAt < _snapshot.BeganAt && io.ReadFailure is null && DiskHealthRules.IsHung(io);

    /// <summary>A comparison with another size, or among many slow disks, proves little. It counts only for a disk that
    /// is slow by any standard.</summary>
    private List<UnhealthyDisk> Judge(bool areManySlow) =>
        [
            .. from entry in FindMeasured(DiskHealthRules.MayBeUnhealthy)
            where !IsStoredHang(entry.Io)
            let isComparable = !areManySlow && _medians.Value.ContainsKey(GetSizeClass(entry.Disk))
            let peers = isComparable || DiskHealthRules.IsVerySlow(entry.Io) ? FindPeers(entry.Disk) : null
            let health = DiskHealthRules.Decide(entry.Io, peers, _snapshot.DiskIo.IsFinal)
            where health < DiskHealth.Ok
            let disk = new DiskReading(entry.Disk.Id, entry.Host.Host, entry.Disk.Path, entry.Host.Idc, "", false)
            select new UnhealthyDisk(disk with { Readonly = entry.Disk.IsReadonly }, health),
        ];

    private Dictionary<int, IoWindow> FindMedians() =>
        FindMeasured(io => io.Last is not null)
            .GroupBy(entry => GetSizeClass(entry.Disk), entry => entry.Io.Last!.Value)
            .Where(peers => peers.Count() >= MinPeers)
            .ToDictionary(
                peers => peers.Key,
                peers => new IoWindow(
                    GetMedian(peers.Select(window => window.Milliseconds)),
                    GetMedian(peers.Select(window => window.PerSecond))
                )
            );

    /// <summary>Leaves out the untested disks, which have a ticket instead of a page.</summary>
    public IEnumerable<DiskReading> Get(DiskHealth health) =>
        Unhealthy.Where(disk => disk.Health == health && !disk.IsUntested).Select(disk => disk.Disk);

    /// <summary>Whether the disk is, or may be, a failing one that its blobnode does not mark as broken yet.</summary>
    public bool MayBeHeldBack(ulong disk) => _heldBack.Any(held => held.Candidates.Any(other => other.Id == disk));

    public DiskDamage? GetDamage(DiskReading disk) => _snapshot.DiskIo.Find(disk.Host, disk.Id)?.Damage;

    /// <summary>Says since when and why a disk is unmeasured; null while its counters can be read.</summary>
    public Message? DescribeGap(DiskReading disk) =>
        _snapshot.DiskIo.Find(disk.Host, disk.Id) is { ReadFailure: { } failure, ReadAt: var at }
            ? Messages.UnmeasuredSince(
                disk.Id,
                _snapshot.ToWallClock(at).ToString("MM-dd HH:mm", CultureInfo.InvariantCulture),
                failure
            )
            : null;

    public DiskMeasurement Measure(DiskReading disk) =>
        Measure(disk.Host, new(disk.Id, disk.Path, 0, 0) { Size = disk.Size ?? 0 });

    /// <summary>The health of a disk that clustermgr lists as normal.</summary>
    public DiskMeasurement Measure(string host, DiskChunks disk)
    {
        var io = _snapshot.DiskIo.Find(host, disk.Id);
        var health = _snapshot.Disks.HasLeftService(disk.Id)
            ? DiskHealth.Failed
            : Unhealthy.FirstOrDefault(other => other.Disk.Id == disk.Id)?.Health
                ?? (MayBeHeldBack(disk.Id) ? DiskHealth.Unmeasured : DiskHealthRules.Decide(io, null));
        var last = health is DiskHealth.Failed or DiskHealth.Hung || io?.ReadFailure is not null ? null : io?.Last;
        var peers = last is null ? null : FindPeers(disk);
        return new(
            health,
            last?.Milliseconds / 1000,
            peers?.Milliseconds / 1000,
            io is null ? null : io.Damage?.BadShards ?? 0
        )
        {
            DamagedVolumes = io?.Damage?.Volumes,
        };
    }

    /// <summary>Counts the disks in service that have this health. Null until the disk list has been read.</summary>
    public long? Count(DiskHealth health)
    {
        if (_snapshot.HostChunks is not { } chunks)
        {
            return null;
        }

        return health switch
        {
            DiskHealth.Ok => CountActive(),
            DiskHealth.Unmeasured => chunks.Hosts.Values.Sum(host => CountInService(host.Host))
                - CountActive()
                - Unhealthy.Length,
            _ => Get(health).Count(),
        };
    }

    /// <summary>Whether these are all active disks of one host, and more than one. If so, the host is at
    /// fault.</summary>
    public bool AreWholeHost(IGrouping<string, DiskReading> disks) =>
        disks.Count() > 1
        && !FindMeasured(io => io.Last is not null || DiskHealthRules.IsHung(io))
            .Any(entry => entry.Host.Host == disks.Key && !disks.Any(disk => disk.Id == entry.Disk.Id));

    /// <summary>Groups disks by size in steps of 1.5x, which usually separates SSDs from hard disks.</summary>
    private static int GetSizeClass(DiskChunks disk) => (int)Math.Round(Math.Log(1.0 + disk.Size, 1.5));

    private static double GetMedian(IEnumerable<double> values) => values.Order().ElementAt((values.Count() - 1) / 2);

    /// <summary>A disk without peers of its size is compared with the slowest size that has them.</summary>
    private IoWindow? FindPeers(DiskChunks disk) =>
        _medians.Value.TryGetValue(GetSizeClass(disk), out var peers)
            ? peers
            : _medians.Value.Values.Cast<IoWindow?>().MaxBy(others => others!.Value.Milliseconds);

    private int CountActive() =>
        FindMeasured(io => io.Last is not null && !MayBeHeldBack(io.Id))
            .Count(entry => Unhealthy.IsDefault || !Unhealthy.Any(disk => disk.Disk.Id == entry.Disk.Id));

    /// <summary>False once a blobnode has no normal disk left, as after its removal.</summary>
    private bool IsInService(string host) => _snapshot.LastHostChunks?.GetDisks(host).IsEmpty is not true;

    private int CountInService(string host) =>
        _snapshot.HostChunks!.GetDisks(host).Count(disk => !_snapshot.Disks.HasLeftService(disk.Id));

    /// <summary>Skips disks that have left service: a blobnode keeps exporting the metrics of a repaired disk,
    /// including its hung operation.</summary>
    private IEnumerable<(HostSpace Host, DiskChunks Disk, DiskIo Io)> FindMeasured(Func<DiskIo, bool> isWanted)
    {
        foreach (var (url, disks) in _snapshot.DiskIo.ByHost)
        {
            foreach (var io in disks)
            {
                if (
                    isWanted(io)
                    && _snapshot.LastHostChunks?.Hosts.GetValueOrDefault(url) is { } host
                    && host.Listed.FirstOrDefault(disk => disk.Id == io.Id) is { Path: not null } disk
                    && !_snapshot.Disks.HasLeftService(io.Id)
                )
                {
                    yield return (host, disk, io);
                }
            }
        }
    }
}
