using Clustermgr.Analysis;
using ClustermgrExporter.Metrics.Families;

namespace ClustermgrExporter.Metrics.Exposition;

/// <summary>The metric families of a cluster, in output order. The exporter's own families are in Telemetry.</summary>
internal static class Catalogue
{
    /// <summary>The worst case, in which each list of faulty disks and hosts is full. docs/metrics.md states it.
    /// </summary>
    public const int MaxSamplesPerCluster = 10_000;

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> Cluster =
    [
        .. MemberFamilies.All,
        .. RaftFamilies.All,
        .. PeerFamilies.All,
        .. SpaceFamilies.All,
        .. DiskFamilies.All,
        .. VolumeFamilies.All,
        .. VolumeScanFamilies.All,
        .. TaskFamilies.All,
        .. SchedulerFamilies.All,
        .. ServiceFamilies.All,
        .. QuorumFamilies.All,
        .. CanaryFamilies.All,
        .. AccessFamilies.All,
        .. ConditionFamilies.All,
        .. PageFamilies.All,
    ];

    public static IEnumerable<Family> Families =>
        Cluster.Select(entry => entry.Family).Append(PageFamilies.Tickets.Family);
}
