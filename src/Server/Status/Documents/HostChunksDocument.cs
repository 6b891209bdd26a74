using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>Free chunks by host, from the last listing of the disks in normal state.</summary>
internal sealed class HostChunksDocument(ClusterSnapshot snapshot, HostChunks chunks, long median)
{
    public string At => JsonText.FormatTime(snapshot.ToWallClock(chunks.At));

    public int Hosts => chunks.Hosts.Values.Count(host => host.Disks > 0);

    public long MedianFree => median;

    /// <summary>The number of hosts with less than a tenth of the median number of free chunks.</summary>
    public int Sparse => chunks.Sparse.Length;

    /// <summary>The hosts counted in <see cref="Sparse"/>, fewest free chunks first, at most 64.</summary>
    public IEnumerable<HostSpaceDocument> Fullest =>
        chunks
            .Sparse.Take(Thresholds.MaxSparseHosts)
            .Select(host => new HostSpaceDocument(host.Host, host.Idc, host.Disks, host.Free));
}
