namespace Clustermgr.Sources.Disks;

/// <summary>The number of disks in each IDC, by the last complete list of one state.</summary>
public sealed record ListedCounts(DateTimeOffset ReadAt, ImmutableDictionary<string, int> ByIdc);
