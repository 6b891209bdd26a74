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

            Generated from the catalogues in `src/Server/Exposition` and `src/Server/Telemetry`; a test keeps it true.

            An unknown value is absent, never 0. A value becomes stale, and then absent, after `stale_after` failed
            polls in a row (default: 3); until then the last answer stays, with `clustermgr_up` 0. Switches, disks and
            services have intervals of their own, and are stale after as many of those.

            The last column names the fields in clustermgr's answers, as master spells them; releases up to v3.5.3
            write some in camelCase (`raftState` for `raft_state`). `leader_host` has no series:
            `clustermgr_raft_leader_node_id` has the same information.

            Integers are written exactly; Prometheus stores 64-bit floats, and rounds integers above 2^53. Timestamps
            are Unix seconds with milliseconds.

            `/metrics` answers in the Prometheus text format 0.0.4 or in OpenMetrics 1.0.0, depending on the `Accept`
            header. The samples are the same in both. The text format has no type info: there, an info is a gauge.

            """
        );
        Section(to, "Of each cluster", Catalogue.Families);
        Section(to, "Of the exporter", exporterSeries);
    }

    private static void Section(TextWriter to, string title, IEnumerable<Family> families)
    {
        to.Write($"\n## {title}\n\n| series | type | labels | meaning | source, absence |\n|---|---|---|---|---|\n");
        foreach (var family in families)
        {
            var unit = family.Unit == "" ? "" : $", {family.Unit}";
            to.Write(
                $"| {family.Name} | {family.TypeName}{unit} | {string.Join(", ", family.Labels)} | "
                    + $"{Cell(family.Help)} | {Cell(family.Notes)} |\n"
            );
        }
    }

    /// <summary>Escapes "|", which would end the Markdown table cell.</summary>
    private static string Cell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);
}
