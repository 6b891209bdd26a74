namespace ClustermgrSimulator.Storage;

internal enum VolumeStatus
{
    Idle = 1,
    Active = 2,
    Lock = 3,
    Unlocking = 4,
}

/// <summary>Whether a second code mode, for large blobs, is enabled.</summary>
public enum LargeMode
{
    Off,
    On,

    /// <summary>The code mode is enabled, but none of its volumes can be allocated.</summary>
    Empty,
}

/// <summary>One volume, with the disk that holds each of its units.</summary>
internal sealed record Volume(uint Id, VolumeStatus Status, long Used, Disk[] Units)
{
    public const long Size = 16L << 30;

    public required int CodeMode { get; init; }

    public VolumeStatus Status { get; set; } = Status;

    /// <summary>How many of the first units are being compacted. They stay readable.</summary>
    public int CompactedUnits { get; set; }

    /// <param name="expired">Whether the member considers a disk's heartbeat expired.</param>
    public bool IsAllocatable(Func<Disk, bool> expired) =>
        Status == VolumeStatus.Idle && GetHealthScore(expired) >= 0 && Used < Size;

    /// <summary>Whether a client write reaches enough units: its put quorum, or all but exactly one whole
    /// IDC.</summary>
    /// <param name="putQuorum">Null for the default, which spares one unit.</param>
    public bool IsWritable(int? putQuorum)
    {
        var lost = Units.Where(disk => !disk.IsLive).ToList();
        return lost.Count <= (Units.Length - putQuorum ?? 1)
            || lost.SequenceEqual(Units.Where(disk => disk.Host.Idc == lost[0].Host.Idc));
    }

    /// <summary>Whether a blob can be read. A small blob fills only some data units, and needs that many live units
    /// among those and the parity units.</summary>
    /// <param name="size">The blob's size in bytes. Each data unit holds at least 2 KiB.</param>
    public bool CanRead(int size)
    {
        const int MinUnitSize = 2048;
        var filled = Math.Min(Units.Length / 2, (size + MinUnitSize - 1) / MinUnitSize);
        return Units.Where((disk, index) => (index < filled || index >= Units.Length / 2) && disk.IsLive).Count()
            >= filled;
    }

    /// <summary>Returns clustermgr's health_score: the negated number of units that cannot be written.</summary>
    public int GetHealthScore(Func<Disk, bool> expired) =>
        -CompactedUnits
        - Units
            .Skip(CompactedUnits)
            .Count(disk => disk.Status != SimulatedDiskStatus.Normal || disk.Readonly || expired(disk));
}

/// <summary>A prepared job. It finishes onto its target, even if that disk has been marked broken meanwhile.</summary>
internal sealed record UnitMove(Volume Volume, Disk From, Disk To)
{
    public bool CanFinish => Volume.Units.Contains(From) && !Volume.Units.Contains(To) && To.Host.SilentSince is null;

    public void Finish() => Volume.Units[Array.IndexOf(Volume.Units, From)] = To;
}

/// <summary>The volumes of a cluster, spread over its IDCs and hosts.</summary>
internal sealed class VolumeSet
{
    /// <summary>The code mode EC15P12, for blobs above <see cref="MaxSmallBlob"/>. For simplicity, its simulated
    /// volumes have as many units as the others.</summary>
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
        // Order the disks so that neighbors are in different IDCs and, within an IDC, on different hosts.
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

    /// <summary>Whether proxies hold on to their active volumes, so that a disk drop cannot move them.</summary>
    public bool AreHeld { get; set; }

    /// <summary>Creates a volume, as the leader does when none is left to allocate. Each IDC gets the same number of
    /// units; with host_aware, each on a different host. Returns false if the units cannot be placed.</summary>
    /// <param name="expired">Whether the leader considers a disk's heartbeat expired.</param>
    public bool TryCreate(DiskInventory inventory, Func<Disk, bool> expired)
    {
        var idcs = inventory.Blobnodes.Select(host => host.Idc).Distinct().ToList();
        var places = inventory
            .Disks.Where(disk =>
                disk is { Status: SimulatedDiskStatus.Normal, Readonly: false, FreeChunks: > 0, Host.SilentSince: null }
                && !expired(disk)
            )
            .OrderByDescending(disk => disk.FreeChunks)
            .GroupBy(disk => disk.Host.Idc)
            .Select(idc =>
                (inventory.IsHostAware ? idc.DistinctBy(disk => disk.Host) : idc).Take(Units / idcs.Count).ToList()
            )
            .ToList();
        // A hung disk blocks the creation of volumes.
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
        // Alternate the units between IDCs, as in the initial volumes.
        var units = Enumerable.Range(0, Units).Select(unit => places[unit % idcs.Count][unit / idcs.Count]);
        All.Add(
            new Volume(All.Max(volume => volume.Id) + 1, VolumeStatus.Idle, 0, [.. units])
            {
                CodeMode = _options.CodeMode,
            }
        );
        return true;
    }

    /// <summary>The cached count of allocatable volumes. clustermgr lowers it only on an allocation, so it can be too
    /// high.</summary>
    public int AllocatableAsKnown { get; }

    /// <summary>Makes the volumes for large blobs idle (On) or locked (Empty), or removes them (Off).</summary>
    public void SetLargeMode(LargeMode mode)
    {
        if (mode == LargeMode.Off)
        {
            All.RemoveAll(volume => volume.CodeMode == LargeCodeMode);
        }
        else if (!All.Exists(volume => volume.CodeMode == LargeCodeMode))
        {
            foreach (var model in All.Take(LargeVolumes).ToList())
            {
                var id = All.Max(volume => volume.Id) + 1;
                All.Add(new Volume(id, VolumeStatus.Idle, 1, [.. model.Units]) { CodeMode = LargeCodeMode });
            }
        }
        foreach (var volume in All.Where(volume => volume.CodeMode == LargeCodeMode))
        {
            volume.Status = mode == LargeMode.On ? VolumeStatus.Idle : VolumeStatus.Lock;
        }
    }

    public IEnumerable<Volume> GetVolumesOn(Disk disk) => All.Where(volume => volume.Units.Contains(disk));

    /// <summary>Chooses a unit of a disk, and its target: a writable disk in the same IDC that the volume does not use
    /// yet (with host_aware, on an unused host). Returns null if no unit can be moved.</summary>
    public UnitMove? PrepareMove(Disk from, DiskInventory inventory) =>
        GetVolumesOn(from)
            .TakeWhile(volume => !IsHeld(volume, from))
            .Select(volume => FindTarget(volume, from, inventory) is { } to ? new UnitMove(volume, from, to) : null)
            .FirstOrDefault(move => move is not null);

    /// <summary>A drop has one job at a time, so it waits for a held volume even if the others are idle.</summary>
    public bool IsHeld(Volume volume, Disk from) => AreHeld && from.Dropping && volume.Status == VolumeStatus.Active;

    /// <summary>Moves units off the disk until it is empty or no target disk is left.</summary>
    public void MoveAll(Disk from, DiskInventory inventory)
    {
        while (PrepareMove(from, inventory) is { } move)
        {
            move.Finish();
        }
    }

    private static Disk? FindTarget(Volume volume, Disk from, DiskInventory inventory) =>
        inventory
            .Disks.Where(disk =>
                disk is { Status: SimulatedDiskStatus.Normal, Readonly: false, FreeChunks: > 0, Host.SilentSince: null }
                && disk.Host.Idc == from.Host.Idc
                && !volume.Units.Contains(disk)
                && !(inventory.IsHostAware && volume.Units.Any(unit => unit.Host == disk.Host))
            )
            .MinBy(disk => disk.Used);

    public int Count(VolumeStatus status) => All.Count(v => v.Status == status);
}
