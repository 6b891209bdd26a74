namespace ClustermgrExporter.Tests.Support;

/// <summary>Limits the golden outputs of status and of the page to a fixed list of switches, so that a new task key
/// does not change them.</summary>
internal static class GoldenSwitches
{
    private static readonly string[] Keys =
    [
        "disk_repair",
        "balance",
        "disk_drop",
        "blob_delete",
        "shard_repair",
        "volume_inspect",
        "data_inspect",
        "shard_disk_repair",
        "shard_node_blob_delete",
        "shard_node_slice_repair",
        "vol_inspect",
    ];

    public static StatusReport Limit(StatusReport report)
    {
        var snapshot = report.Analysis.Snapshot;
        snapshot = snapshot with { Switches = snapshot.Switches.RemoveAll(entry => !Keys.Contains(entry.Key)) };
        return report with { Status = report.Status with { Analysis = new(snapshot, report.Analysis.Memory) } };
    }

    public static string LimitHtml(string page) =>
        TaskSwitches
            .Keys.Except(Keys)
            .Aggregate(page, (html, key) => Regex.Replace(html, $"<tr[^>]* data-key=\"{key}\">.*?</tr>", ""));
}
