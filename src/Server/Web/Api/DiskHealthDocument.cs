using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web.Api;

internal sealed record DiskHealthDocument(
    string Id,
    string Health,
    double? LatencySeconds,
    double? PeerLatencySeconds,
    long? BadShards,
    uint[]? DamagedVolumes = null
)
{
    /// <returns>The health of each disk; null until the disks have been listed and measured.</returns>
    public static IEnumerable<DiskHealthDocument>? List(DiskAnalysis analysis) =>
        analysis.Snapshot is { HostChunks: { } chunks, DiskIo.BeganAt: not null }
            ? from host in chunks.Hosts.Values
            from disk in host.Listed
            let measured = analysis.Health.Measure(host.Host, disk)
            orderby disk.Id
            select new DiskHealthDocument(
                JsonText.FormatId(disk.Id),
                LabelNames.ToLabel(measured.Health),
                measured.LatencySeconds,
                measured.PeerLatencySeconds,
                measured.BadShards,
                measured.DamagedVolumes?.Order().ToArray() ?? []
            )
            : null;
}
