using Clustermgr.Sources.Disks;

namespace Clustermgr.Sources.Volumes;

/// <param name="Missing">The number of unwritable units, which is the negated health_score.</param>
public readonly record struct VolumeRow(ulong Id, int CodeMode, int Missing)
{
    /// <summary>1 idle, 2 active, 3 locked, 4 unlocking.</summary>
    public int Status { get; init; }

    /// <summary>Size, Free and Used are in bytes.</summary>
    public long Size { get; init; }

    public long Free { get; init; }

    public long Used { get; init; }

    /// <summary>The locations of the volume's units; empty if they were not requested and the score is 0.</summary>
    public ImmutableArray<VolumeUnit> Units { get; init; } = [];

    /// <summary>Derived from the health score by default. The collector overrides it after evaluating the
    /// units.</summary>
    public VolumeDamage Damage { get; init; } = new(CodeMode, Missing, Missing, Missing);

    /// <summary>Takes each unit's host from the list of disks. After a blobnode has moved, its units keep the old
    /// address until the member restarts.</summary>
    public VolumeRow Locate(HostChunks? disks) =>
        this with
        {
            Units = ImmutableArray.CreateRange(Units, unit =>
                unit with
                {
                    Host = disks?.FindHost(unit.DiskId) ?? unit.Host,
                }
            ),
        };
}
