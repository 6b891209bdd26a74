using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Analysis.Volumes;

/// <summary>The fourth stage of the analysis: what the state of the disks means for the volumes.</summary>
public sealed class VolumeAnalysis(DiskAnalysis storage)
{
    public DiskAnalysis Storage { get; } = storage;

    public VolumeRisk Risk { get; } = VolumeRisk.Find(storage);

    public ClusterSnapshot Snapshot => Storage.Snapshot;

    public Message? RiskText => Risk.Describe(Snapshot.Disks.Disks.Any(disk => disk.State == DiskState.Repairing));

    /// <summary>Counts the units that a volume lacks, from the disk states. clustermgr's health score only adds units
    /// on unidentified disks, because it is unreliable: it counts read-only disks, assumes that all disks are live
    /// after a restart, and is not updated when more than 2,000 disks expire at once. It also counts units that are
    /// being compacted, which are whole. So it adds nothing if the blobnodes confirm every other disk.</summary>
    /// <param name="isRemoved">Selects the units of a simulated removal; null for the present state.</param>
    public VolumeDamage Evaluate(VolumeRow volume, Func<VolumeUnit, bool>? isRemoved = null, bool trustsScore = true)
    {
        // A read-only disk, also one that is being dropped, gets no new units. Clients still write to those that it
        // has.
        var (lostFrom, unwritableFrom) = isRemoved is null
            ? (UnitState.Lost, UnitState.ReadOnly)
            : (UnitState.Doubtful, UnitState.Doubtful);
        var (lost, unwritable, explained) = (default(UnitSet), default(UnitSet), 0);
        var suspected = ImmutableArray<string>.Empty;
        var isConfirmed = Storage.DiskMap.IsCertain && !volume.Units.IsEmpty;
        foreach (var (position, unit) in volume.Units.Index())
        {
            var state = Storage.DiskMap.GetState(unit.DiskId, unit.Host);
            explained += state == UnitState.Writable ? 0 : 1;
            isConfirmed &= state != UnitState.Writable || Storage.DiskMap.IsLoaded(unit.DiskId);
            state = isRemoved?.Invoke(unit) is true ? UnitState.Lost : state;
            var isLost = state >= lostFrom || Storage.DiskMap.IsLost(unit.DiskId, volume.Id);
            if (isLost && state < lostFrom && Storage.DiskMap.Unavailable[unit.DiskId].OneOf is { } suspects)
            {
                suspected = suspected.Add(suspects.Host);
                isLost = suspected.Count(host => host == suspects.Host) <= suspects.Count;
                state = isLost ? UnitState.Lost : state;
            }
            lost = isLost ? lost.Add(position) : lost;
            unwritable = state >= unwritableFrom ? unwritable.Add(position) : unwritable;
        }

        return VolumeDamage.Create(
            Snapshot.CodeModes,
            volume.CodeMode,
            lost,
            unwritable,
            trustsScore && !isConfirmed ? Math.Max(0, volume.Missing - explained) : 0
        );
    }
}
