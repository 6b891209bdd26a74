namespace ClustermgrExporter.Tests.Support;

/// <summary>Limits the golden outputs of status, the page and the replays to a fixed list of switches, so that a new
/// task key does not change them.</summary>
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

    public static StatusReport Limit(StatusReport report) =>
        report with
        {
            Status = report.Status with { Analysis = Limit(report.Analysis) },
        };

    /// <summary>The limit lasts until the next poll.</summary>
    public static void Limit(ClusterPublication publication) =>
        publication.Publish(publication.Analysis, Limit(publication.Analysis));

    /// <summary>Removes the lines that name another key.</summary>
    public static string Limit(string text) =>
        TaskSwitches
            .Keys.Except(Keys)
            .Aggregate(text, (rest, key) => Regex.Replace(rest, $@"(?m)^.*\b{key}\b.*\n", ""));

    private static ClusterAnalysis Limit(ClusterAnalysis analysis)
    {
        var switches = analysis.Snapshot.Switches.RemoveAll(entry => !Keys.Contains(entry.Key));
        return new(analysis.Snapshot with { Switches = switches }, analysis.Memory);
    }
}
