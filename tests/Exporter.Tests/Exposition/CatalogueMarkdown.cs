namespace ClustermgrExporter.Tests.Exposition;

/// <summary>Generates docs/metrics.md from the metric catalogue.</summary>
internal static class CatalogueMarkdown
{
    /// <param name="exporterSeries">The metrics about the exporter itself.</param>
    public static void Write(TextWriter to, IEnumerable<Family> exporterSeries)
    {
        to.Write(
            """
            # Metrics

            This lists every series of `/metrics`. A test generates it from the exporter's source.

            **An unknown value is absent, never 0.** When a poll fails, `clustermgr_up` becomes 0, and the member's
            other series keep their last value. After `stale_after` failed polls in a row (default: 3), that value is
            *stale*, and the series disappears. Switches, disks, services and schedulers have their own poll intervals,
            and become stale after the same number of those intervals.

            | term | meaning |
            |---|---|
            | member, peer | A clustermgr process. The leader calls the members its peers. |
            | voter, learner | A member that counts for the quorum, and one that only copies the log. |
            | forwarded | While a member installs a raft snapshot, it passes all requests on to the leader. |
            | blobnode, shardnode | A server that stores data, and one that stores the metadata of blobs. |
            | access service | The service that clients send their writes and reads to. |
            | proxy, scheduler | The services that allocate volumes, and that run background tasks such as repairs. |
            | IDC | A data center. |
            | volume, unit | A volume holds blobs. It consists of data units and parity units, on different disks. |
            | chunk | The space for one unit on a disk. |
            | code mode | The layout of a volume: EC6P6 has six data units and six parity units. |
            | normal, failed | A normal disk is in service. A failed disk was reported as broken. |
            | expired, dropped | An expired disk sends no heartbeat. A dropped disk was emptied on purpose. |
            | task switch | A setting in clustermgr that turns one background task on or off. |
            | canary | The exporter's optional test, which writes and reads a small blob. |
            | condition | One symptom that the exporter looks for. An incident joins the conditions of one cause. |

            The last column often begins with the source of the value: a path of CubeFS's API, or a field of `/stat`.
            Fields are spelled as in CubeFS's master branch; up to v3.5.3, `raft_state` is `raftState`, for example.
            The exporter reads the whole `/disk/list` every five minutes. A free chunk is *usable* if its disk is
            neither read-only nor being dropped. If clustermgr overcommits its disks (`oversold_free_chunk_cnt`), the
            overcommitted chunks are usable too.

            The exporter writes integers exactly, but Prometheus rounds those above 2^53. Timestamps are Unix seconds.
            `/metrics` answers in the Prometheus text format 0.0.4 or in OpenMetrics 1.0.0, depending on the `Accept`
            header. A series whose name ends in `_info` is a gauge that always has the value 1.

            A healthy cluster has about 400 samples. Each faulty disk adds up to ten, and the lists of disks and hosts are
            limited, so a cluster stays below 10,000. Give a `sample_limit` that many for each cluster.

            """
        );
        Section(to, "Of each cluster", Catalogue.Families);
        Section(to, "Of the exporter", exporterSeries);
    }

    private static void Section(TextWriter to, string title, IEnumerable<Family> families)
    {
        to.Write($"\n## {title}\n\n| series | type | labels | meaning | source and notes |\n|---|---|---|---|---|\n");
        foreach (var family in families)
        {
            var unit = family.Unit == "" ? "" : $", {family.Unit}";
            to.Write(
                $"| {family.Name} | {family.TypeName}{unit} | {string.Join(", ", family.Labels)} | "
                    + $"{Cell(family.Help)} | {MarkCode(Cell(family.Notes))} |\n"
            );
        }
    }

    /// <summary>Puts paths, flags and names with an underscore into backticks.</summary>
    private static string MarkCode(string text) =>
        Regex.Replace(text, @"(?<=^|[ (])(/|--|[\w.]*(_|\[\]))[\w./?=\[\]-]*\w", "`$0`");

    /// <summary>Escapes "|", which would end the Markdown table cell.</summary>
    private static string Cell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);
}
