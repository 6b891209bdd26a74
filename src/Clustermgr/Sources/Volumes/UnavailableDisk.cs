namespace Clustermgr.Sources.Volumes;

/// <param name="Volumes">The volumes whose unit on the disk is lost; empty if all are.</param>
/// <param name="OneOf">Set if the disk is only suspected: that many disks of its host have failed. A volume then loses
/// at most that many units there.</param>
public sealed record UnavailableDisk(
    string Idc,
    ImmutableHashSet<uint> Volumes,
    (string Host, int Count)? OneOf = null
);
