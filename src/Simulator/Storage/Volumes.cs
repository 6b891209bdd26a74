namespace ClustermgrSimulator.Storage;

/// <summary>status of a volume.</summary>
internal enum VolumeStatus
{
    Idle = 1,
    Active = 2,
    Lock = 3,
    Unlocking = 4,
}

/// <summary>Whether a second code mode is enabled, for large blobs.</summary>
public enum LargeMode
{
    Off,
    On,

    /// <summary>The proxies get no volume of it.</summary>
    Empty,
}

/// <summary>One volume and the disks that its units lie on.</summary>
internal sealed record Volume(uint Id, VolumeStatus Status, long Used, Disk[] Units)
{
    public const long Size = 16L << 30;

    /// <summary>The number of its code mode.</summary>
    public required int CodeMode { get; init; }

    public VolumeStatus Status { get; set; } = Status;

    /// <param name="expired">Whether a member takes a disk for silent.</param>
    public bool IsAllocatable(Func<Disk, bool> expired) =>
        Status == VolumeStatus.Idle && GetHealthScore(expired) >= 0 && Used < Size;

    /// <summary>Whether a client's write reaches enough units: all but one, or all but those of one IDC.</summary>
    public bool IsWritable
    {
        get
        {
            var lost = Units.Where(disk => !disk.IsLive).ToList();
            return lost.Count <= 1 || lost.SequenceEqual(Units.Where(disk => disk.Host.Idc == lost[0].Host.Idc));
        }
    }

    /// <summary>Whether a blob can be read: its empty data units count as read, and of the others as many must answer
    /// as are missing.</summary>
    /// <param name="size">In bytes; each unit takes 2 KiB at least.</param>
    public bool CanRead(int size)
    {
        const int MinUnitSize = 2048;
        var filled = Math.Min(Units.Length / 2, (size + MinUnitSize - 1) / MinUnitSize);
        return Units.Where((disk, index) => (index < filled || index >= Units.Length / 2) && disk.IsLive).Count()
            >= filled;
    }

    /// <summary>−(units that cannot be written).</summary>
    public int GetHealthScore(Func<Disk, bool> expired) =>
        -Units.Count(disk => disk.Status != SimulatedDiskStatus.Normal || disk.Readonly || expired(disk));
}

/// <summary>The volumes of a cluster, spread over its IDCs and hosts.</summary>
internal sealed class VolumeSet
{
    /// <summary>EC15P12, for blobs above <see cref="MaxSmallBlob"/>, if it is enabled. Its volumes have as few units as
    /// the others.</summary>
    public const int LargeCodeMode = 1;

    private const int LargeVolumes = 5;

    public const int MaxSmallBlob = 128 << 10;

    private readonly SimulatorOptions _options;

    public VolumeSet(SimulatorOptions options, DiskInventory inventory, RandomSource random)
    {
        _options = options;
        if (inventory.Disks.Count == 0)
        {
            return;
        }
        // Disks next to each other are in different IDCs, and then on different hosts.
        var order = inventory
            .Disks.GroupBy(disk => disk.Host)
            .SelectMany(host => host.Select((disk, index) => (Disk: disk, Index: index)))
            .GroupBy(entry => entry.Disk.Host.Idc)
            .SelectMany(idc => idc.OrderBy(entry => entry.Index).Select((entry, place) => (entry.Disk, Place: place)))
            .OrderBy(entry => entry.Place)
            .Select(entry => entry.Disk)
            .ToList();
        for (uint i = 1; i <= options.Volumes; i++)
        {
            var status = random.NextDouble() < 0.3 ? VolumeStatus.Idle : VolumeStatus.Active;
            var first = random.NextInt(order.Count);
            var units = Enumerable.Range(0, Units).Select(u => order[(first + u) % order.Count]);
            All.Add(
                new Volume(i, status, (long)(Volume.Size * random.NextDouble() * 0.9), [.. units])
                {
                    CodeMode = options.CodeMode,
                }
            );
        }
        AllocatableAsKnown = All.Count(volume => volume.IsAllocatable(_ => false));
    }

    public List<Volume> All { get; } = [];

    private int Units => 2 * _options.DataUnits;

    /// <summary>Whether proxies keep their active volumes: a drop cannot lock those.</summary>
    public bool AreHeld { get; set; }

    /// <summary>Creates a volume, as the leader does when proxies ask for one and none is left: each IDC takes as many
    /// units, with host_aware each on another host.</summary>
    /// <param name="expired">Whether the leader takes a disk for silent.</param>
    /// <returns>False if an IDC has no place.</returns>
    public bool TryCreate(DiskInventory inventory, Func<Disk, bool> expired)
    {
        var idcs = inventory.Blobnodes.Select(host => host.Idc).Distinct().ToList();
        var places = inventory
            .Disks.Where(disk =>
                disk is { Status: SimulatedDiskStatus.Normal, Readonly: false, FreeChunks: > 0 } && !expired(disk)
            )
            .OrderByDescending(disk => disk.FreeChunks)
            .GroupBy(disk => disk.Host.Idc)
            .Select(idc =>
                (inventory.IsHostAware ? idc.DistinctBy(disk => disk.Host) : idc).Take(Units / idcs.Count).ToList()
            )
            .ToList();
        // Creating a volume waits for a hung disk.
        var isWaiting = inventory.Disks.Exists(disk =>
            disk is { Status: SimulatedDiskStatus.Normal, Device.Fault: DiskFault.Hung }
        );
        if (
            isWaiting
            || All.Count == 0
            || places.Count < idcs.Count
            || places.Exists(idc => idc.Count < Units / idcs.Count)
        )
        {
            return false;
        }
        // Neighbours are in different IDCs, like those of the first volumes.
        var units = Enumerable.Range(0, Units).Select(unit => places[unit % idcs.Count][unit / idcs.Count]);
        All.Add(
            new Volume(All.Max(volume => volume.Id) + 1, VolumeStatus.Idle, 0, [.. units])
            {
                CodeMode = _options.CodeMode,
            }
        );
        return true;
    }

    /// <summary>Goes stale high: it falls only when an allocation is tried.</summary>
    public int AllocatableAsKnown { get; }

    /// <summary>Lets volumes for large blobs be idle, or locked, or lets there be none.</summary>
    public void SetLargeMode(LargeMode mode)
    {
        var first = All.Count > 0 && mode != LargeMode.Off ? All.Max(volume => volume.Id) + 1 : 0;
        if (mode == LargeMode.Off)
        {
            All.RemoveAll(volume => volume.CodeMode == LargeCodeMode);
        }
        else if (!All.Exists(volume => volume.CodeMode == LargeCodeMode))
        {
            All.AddRange([
                .. All.Take(LargeVolumes)
                    .Select(
                        (volume, index) =>
                            new Volume(first + (uint)index, VolumeStatus.Idle, 1, [.. volume.Units])
                            {
                                CodeMode = LargeCodeMode,
                            }
                    ),
            ]);
        }
        foreach (var volume in All.Where(volume => volume.CodeMode == LargeCodeMode))
        {
            volume.Status = mode == LargeMode.On ? VolumeStatus.Idle : VolumeStatus.Lock;
        }
    }

    /// <summary>Uses up the space of every volume.</summary>
    public void Fill()
    {
        for (var i = 0; i < All.Count; i++)
        {
            All[i] = All[i] with { Used = Volume.Size };
        }
    }

    public IEnumerable<Volume> GetVolumesOn(Disk disk) => All.Where(volume => volume.Units.Contains(disk));

    /// <summary>Moves one unit from a disk to a writable one of the same IDC that its volume does not use yet; with
    /// host_aware, on a host that it does not use.</summary>
    /// <returns>False if no unit fits anywhere.</returns>
    public bool MoveOne(Disk from, DiskInventory inventory)
    {
        var volumes = GetVolumesOn(from).ToList();
        foreach (var volume in volumes.Where(one => !(AreHeld && from.Dropping && one.Status == VolumeStatus.Active)))
        {
            if (FindTarget(volume, from, inventory) is { } to)
            {
                volume.Units[Array.IndexOf(volume.Units, from)] = to;
                return true;
            }
        }
        return volumes.Count == 0;
    }

    /// <summary>Moves all units that find a place.</summary>
    public void MoveAll(Disk from, DiskInventory inventory)
    {
        while (GetVolumesOn(from).Any() && MoveOne(from, inventory)) { }
    }

    /// <summary>Moves a unit to a disk, from another of the same IDC.</summary>
    public void PlaceUnit(Disk to)
    {
        var volume = All.First(one => !one.Units.Contains(to));
        volume.Units[Array.FindIndex(volume.Units, unit => unit.Host.Idc == to.Host.Idc)] = to;
    }

    private static Disk? FindTarget(Volume volume, Disk from, DiskInventory inventory) =>
        inventory
            .Disks.Where(disk =>
                disk is { Status: SimulatedDiskStatus.Normal, Readonly: false, FreeChunks: > 0, Host.SilentSince: null }
                && disk.Host.Idc == from.Host.Idc
                && !volume.Units.Contains(disk)
                && !(inventory.IsHostAware && volume.Units.Any(unit => unit.Host == disk.Host))
            )
            .OrderBy(disk => disk.Used)
            .FirstOrDefault();

    public int Count(VolumeStatus status) => All.Count(v => v.Status == status);
}
