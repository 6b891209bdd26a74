using Clustermgr.Analysis.Disks;
using Clustermgr.Configuration;

namespace Clustermgr.Admin;

/// <summary>Facts about a cluster that a running exporter has and a one-off check cannot obtain.</summary>
/// <param name="OfflineFor">The minimum time since each service instance's heartbeat expired, by URL.</param>
public sealed record ExporterKnowledge(
    ImmutableArray<MemberConfig> Members,
    IReadOnlyDictionary<string, TimeSpan> OfflineFor
)
{
    /// <summary>The disk measurements by disk ID; null if the exporter does not measure disks.</summary>
    public IReadOnlyDictionary<string, DiskMeasurement>? Disks { get; init; }

    /// <summary>The numbers of expired blobnode disks. Unlike /stat, they leave out hosts that are back.</summary>
    public ImmutableDictionary<(string Type, string Idc), long> ExpiredDisks { get; init; } = [];
}
