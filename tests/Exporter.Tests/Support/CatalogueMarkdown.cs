namespace ClustermgrExporter.Tests.Support;

/// <summary>Generates docs/metrics.md from the metric catalogue.</summary>
internal static class CatalogueMarkdown
{
    /// <summary>Notes that many families share. Each stands once above the table of those families.</summary>
    private static readonly string[] SharedNotes =
    [
        "Absent while no member answers as leader. Absent for the leader, whose value is unreliable.",
        "Absent while no member answers as leader.",
        "Absent until a leader has listed the voters. A sidecar has this series only while its own member is the leader.",
        "Absent until a leader answers that has counted the disks.",
        "Absent without a recent disk list.",
        "Absent without a recent volume scan (volume_scan_interval).",
        "Absent without a recent answer from a scheduler.",
        "Absent once the disk is repaired or dropped.",
        "Absent before the member's first answer, and when its last answer is stale.",
    ];

    /// <summary>The first family of each section, which lasts until the next one.</summary>
    private static readonly Dictionary<string, string> Sections = new(StringComparer.Ordinal)
    {
        ["clustermgr_up"] = "Members",
        ["clustermgr_raft_state"] = "Raft and peers",
        ["clustermgr_space_total_bytes"] = "Space and disks",
        ["clustermgr_volumes"] = "Volumes and chunks",
        ["clustermgr_task_switch"] = "Tasks and services",
        ["clustermgr_cluster_info"] = "Quorum and clients",
        ["clustermgr_condition"] = "Conditions and alerts",
    };

    /// <param name="exporterSeries">The metrics about the exporter itself.</param>
    public static void Write(TextWriter to, IEnumerable<Family> exporterSeries)
    {
        to.Write(
            """
            # Metrics

            ## How to read the reference

            **An unknown value is absent, never 0.** When a poll fails, `clustermgr_up` becomes 0, and the member's
            other series keep their last value. After `stale_after` failed polls in a row (default: 3), that value is
            *stale*, and the series disappears. Task switches, disks, services and schedulers are polled at their own
            intervals. Their series become stale after `stale_after` such intervals.

            **Aggregate the gauges of space, disks and volumes with `max`.** If a firewall keeps the sidecars from
            each other, two of them export these gauges, and `sum` counts the cluster twice.

            | term | meaning |
            |---|---|
            | member, peer | A clustermgr process. The leader calls the members its peers. |
            | voter, learner | A voter counts toward the quorum. A learner only copies the log. |
            | forwarded | While a member installs a raft snapshot, it passes all requests on to the leader. |
            | blobnode, shardnode | A blobnode stores data. A shardnode stores the metadata of blobs. |
            | access service | The service that clients send their writes and reads to. |
            | proxy, scheduler | A proxy allocates volumes. A scheduler runs background tasks such as repairs. |
            | IDC | A data center. |
            | volume, unit | A volume holds blobs. It consists of data units and parity units, on different disks. |
            | chunk | The space for one unit on a disk. |
            | code mode | The layout of a volume: EC6P6 has six data units and six parity units. |
            | normal disk | A disk that clustermgr lists as in service. |
            | failed disk | A disk that its blobnode or clustermgr reports as broken. |
            | expired, dropped | An expired disk sends no heartbeat. A dropped disk was emptied on purpose. |
            | task switch | A setting in clustermgr that turns one background task on or off. |
            | condition | One symptom that the exporter looks for. An incident groups conditions by cause. |

            The last column often begins with the source of the value: a path of CubeFS's API, or a field of `/stat`.
            Fields are spelled as in CubeFS's master branch; up to v3.5.3, `raft_state` is `raftState`, for example.
            The exporter reads the whole `/disk/list` every five minutes. A free chunk is *usable* if its disk is
            neither read-only nor being dropped. If clustermgr overcommits its disks (`oversold_free_chunk_cnt`), the
            overcommitted chunks are usable too.

            The exporter writes integers exactly, but Prometheus rounds those above 2^53. Timestamps are Unix seconds.
            `/metrics` answers in the Prometheus text format 0.0.4 or in OpenMetrics 1.0.0, depending on the `Accept`
            header. A series whose name ends in `_info` is a gauge that always has the value 1.
            A series that describes a fault is absent while there is none.

            Each faulty disk adds up to ten samples to a [cluster's usual count](limits.md#capacities). In
            `sample_limit`, allow 10,000 per cluster, the most that it can have.
            A cluster without shardnodes has no series with `node_type="shardnode"`.

            ## Of each cluster

            """
        );
        var title = "";
        foreach (
            var section in Catalogue.Families.GroupBy(family => title = Sections.GetValueOrDefault(family.Name, title))
        )
        {
            WriteSection(to, $"### {section.Key}", section);
        }
        var ofRuntime = exporterSeries.ToLookup(family => family.Name.Split('_')[0] is "process" or "dotnet");
        WriteSection(to, "## Of the exporter", ofRuntime[false]);
        var names = string.Join(", ", ofRuntime[true].Select(family => $"`{family.Name}`"));
        to.Write($"\nThe process has the usual series: {names}.\n");
    }

    private static void WriteSection(TextWriter to, string heading, IEnumerable<Family> families)
    {
        to.Write($"\n{heading}\n");
        var tables = families.GroupBy(family => Array.Find(SharedNotes, family.Notes.Contains));
        foreach (var table in tables.OrderBy(table => table.Key is not null))
        {
            if (table.Key is { } note)
            {
                to.Write($"\nThe following series are {char.ToLowerInvariant(note[0])}{MarkCode(note[1..])}\n");
            }
            WriteTable(to, table, table.Key);
        }
    }

    private static void WriteTable(TextWriter to, IEnumerable<Family> families, string? sharedNote)
    {
        to.Write("\n| series | type | labels | meaning | source and notes |\n|---|---|---|---|---|\n");
        foreach (var family in families)
        {
            var notes = string.Join(' ', family.Notes.Split(sharedNote, StringSplitOptions.TrimEntries)).Trim();
            to.Write(
                $"| {family.Name} | {family.TypeName} | {string.Join(", ", family.Labels)} | "
                    + $"{Cell(family.Help)} | {MarkCode(Cell(notes))} |\n"
            );
        }
    }

    /// <summary>Puts paths, flags and names with an underscore into backticks.</summary>
    private static string MarkCode(string text) =>
        Regex.Replace(text, @"(?<=^|[ (])(/|--|[\w.]*(_|\[\]))[\w./?=\[\]-]*\w", "`$0`");

    /// <summary>Escapes "|", which would end the Markdown table cell.</summary>
    private static string Cell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);
}
