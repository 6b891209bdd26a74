using Clustermgr.Sources;
using Clustermgr.Sources.Volumes;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

internal sealed class VolumeScanDocument(ClusterSnapshot snapshot, VolumeScan scan)
{
    public string At => JsonText.FormatTime(snapshot.ToWallClock(scan.At));
    public double Seconds => Math.Round((scan.At - scan.BeganAt).TotalSeconds, 3);
    public int Pages => scan.Batches;
    public long Bytes => scan.Bytes;
    public long Volumes => scan.Volumes;
    public long Degraded => scan.Degraded;
    public long NothingLeft => scan.CountWithDataLeft(left => left <= 0);
    public long OneLeft => scan.CountWithDataLeft(left => left == 1);

    public long Unknown => scan.Unknown;

    public IEnumerable<VolumeCountDocument> Counts =>
        from count in scan.OrderedCounts
        let damage = count.Key
        select new VolumeCountDocument(
            damage.ModeName,
            damage.Missing,
            count.Value,
            damage.DataLeft,
            damage.WritesLeft
        );

    /// <summary>The volumes that are closest to data loss, at most 20.</summary>
    public IEnumerable<WorstVolumeDocument> Worst => scan.Worst.Select(WorstVolumeDocument.Create);
}
