namespace Clustermgr.Sources.Volumes;

public readonly record struct UnitId(uint Volume, byte Position);
