namespace Clustermgr.Sources.Volumes;

/// <param name="Volumes">The volumes whose unit on the disk is lost; empty if all are.</param>
public sealed record UnavailableDisk(string Idc, ImmutableHashSet<uint> Volumes);
