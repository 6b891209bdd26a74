using Clustermgr.Sources;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Web.Html;

internal static class VolumeScanTable
{
    public static Markup? Render(ClusterSnapshot snapshot)
    {
        if (snapshot.VolumeScan is not { Volumes: > 0 } scan)
        {
            return null;
        }
        var at = TimeText.Ago(snapshot.ToWallClock(scan.At));
        var all = HtmlText.Counted(scan.Volumes, "volume");
        if (scan.Degraded == 0)
        {
            return HtmlText.Note(UiMessages.VolumesWhole(all, at), "scan");
        }
        var worst = string.Join(", ", scan.Worst.Take(5).Select(volume => volume.Id));
        return Table.WithNote(
            "scan",
            Table.Render(UiMessages.ScanCaption, DiskReports.Volumes(scan)),
            UiMessages.VolumesDegraded(HtmlText.Count(scan.Degraded), all, at, worst)
        );
    }
}
