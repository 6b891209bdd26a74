namespace ClustermgrExporter.Web.Html;

internal static class VolumeScanTable
{
    /// <summary>Null if there was no scan, or no volume.</summary>
    public static Markup? Render(ClusterSnapshot snapshot)
    {
        if (snapshot.VolumeScan is not { Volumes: > 0 } scan)
        {
            return null;
        }
        var at = TimeText.Ago(snapshot.ToWallClock(scan.At));
        if (scan.Degraded == 0)
        {
            return Markup.From(
                $"""
                <p class="none" data-key="scan">All {HtmlText.Count(
                    scan.Volumes,
                    "volume"
                )} were whole when last scanned, {at}.</p>
                """
            );
        }
        var worst = string.Join(", ", scan.Worst.Take(5).Select(volume => volume.Id));
        return Markup.From(
            $"""
            <div data-key="scan">{Table.Render(
                Message.Verbatim("How many more units each volume can lose"),
                DiskReports.Volumes(scan)
            )}<p class="none">{HtmlText.Count(scan.Degraded)} of {HtmlText.Count(
                scan.Volumes,
                "volume"
            )} lack units, scanned {at}. Worst first: volumes {worst}.</p></div>
            """
        );
    }
}
