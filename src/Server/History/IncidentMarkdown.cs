using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;

namespace ClustermgrExporter.History;

internal static partial class IncidentMarkdown
{
    /// <summary>The precision of an incident's end time: the 10 s evaluation interval plus a margin.</summary>
    private static readonly TimeSpan Resolution = TimeSpan.FromSeconds(15);

    public static string Format(IncidentRecord incident)
    {
        string[] lines =
        [
            $"# {Escape($"{incident.Cluster}: {incident.Title}")}",
            "",
            $"| Incident | {incident.Id} |",
            "|---|---|",
            .. ListFacts(incident).Select(fact => $"| {fact.Name} | {Escape(fact.Value)} |"),
            "",
            "| Time (UTC) | Event |",
            "|---|---|",
            .. ListTimeline(incident).Select(entry => $"| {FormatTime(entry.At)} | {Escape(entry.Text)} |"),
            .. incident.Omitted > 0 ? (string[])["", $"Entries omitted from the middle: {incident.Omitted}."] : [],
        ];
        return $"{string.Join('\n', lines)}\n";
    }

    public static (string Name, string Value)[] ListFacts(IncidentRecord incident)
    {
        var subjects = incident.Subjects.IsEmpty ? "" : $" ({string.Join(", ", incident.Subjects)})";
        return
        [
            ("Cause", $"{incident.Cause}{subjects}"),
            ("Worst impact", DescribeImpact(incident.Impact)),
            ("Start", $"{FormatTime(incident.Begin)}{(IsBeginUnknown(incident) ? " or earlier" : "")}"),
            (
                "End",
                incident.Ongoing
                    ? $"still open; last seen {FormatTime(incident.End)}"
                    : $"{FormatTime(incident.End)}{(IsEndUnknown(incident) ? " or later" : "")}"
            ),
            ("Duration", DescribeDuration(incident)),
            ("Client writes failed", Describe(incident.WriteFailures)),
            ("Client reads failed", Describe(incident.ReadFailures)),
            (
                "Failed requests",
                incident.FailedRequests is var (writes, reads)
                    ? $"{Pluralizer.Count(writes, "write")} and {Pluralizer.Count(reads, "read")}, "
                        + "counted by running access services"
                    : "not measured"
            ),
            (
                "Alerts",
                incident.Alerts.IsEmpty ? "none" : string.Join(", ", incident.Alerts.Select(alert => alert.Name))
            ),
        ];
    }

    public static IEnumerable<TimelineEntry> ListTimeline(IncidentRecord incident) =>
        ListEntries(incident).OrderBy(entry => entry.At);

    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    /// <summary>Formats the duration, with a trailing "+" if the incident may be longer than observed.</summary>
    public static string DescribeDuration(IncidentRecord incident) =>
        DurationText.FormatRough(incident.End - incident.Begin)
        + (incident.Ongoing || IsBeginUnknown(incident) || IsEndUnknown(incident) ? "+" : "");

    public static string DescribeImpact(Impact impact) =>
        impact switch
        {
            Impact.DataAtRisk => "data at risk",
            Impact.AllClients => "all clients",
            Impact.SomeClients => "some clients",
            Impact.ClientsSoon => "clients at risk",
            Impact.LessRedundancy => "degraded",
            _ => "none",
        };

    private static bool IsBeginUnknown(IncidentRecord incident) =>
        incident.Unobserved.Any(gap => gap.From < incident.Begin);

    private static bool IsEndUnknown(IncidentRecord incident) =>
        incident.Unobserved.Any(gap => gap.To >= incident.End && gap.From - incident.End < Resolution);

    private static string Describe(ImmutableArray<TimeRange> failures) =>
        failures.IsEmpty
            ? "not observed"
            : string.Join(
                "; ",
                failures.Select(range =>
                    $"{FormatTime(range.From)} to {FormatTime(range.To)} "
                    + $"({DurationText.FormatRough(range.To - range.From)}"
                    + (range.Estimated ? ", estimated)" : ")")
                )
            );

    private static IEnumerable<TimelineEntry> ListEntries(IncidentRecord incident) =>
        [
            .. incident.Events,
            .. incident.Alerts.Select(alert => new TimelineEntry(alert.At, $"Alert {alert.Name} fired")),
            .. incident.WriteFailures.SelectMany(range => ListEnds(range, "writes")),
            .. incident.ReadFailures.SelectMany(range => ListEnds(range, "reads")),
            .. incident.Unobserved.Select(gap => new TimelineEntry(
                gap.From,
                gap.To == gap.From
                    ? "Unknown from here on: the cluster left the configuration"
                    : $"Unknown until {FormatTime(gap.To)}: the exporter was stopped or frozen, or its clock jumped"
            )),
            .. incident.Ongoing || IsEndUnknown(incident)
                ? []
                : (TimelineEntry[])[new(incident.End, "End of this incident")],
        ];

    private static TimelineEntry[] ListEnds(TimeRange range, string requests)
    {
        var what = range.Estimated ? $"{requests} (estimated)" : requests;
        return [new(range.From, $"Start of failing client {what}"), new(range.To, $"Last failing client {what}")];
    }

    /// <summary>Escapes Markdown syntax, because names and error messages from a cluster are untrusted.</summary>
    public static string Escape(string text) => Syntax().Replace(Printable.From(text), @"\$0");

    [GeneratedRegex(@"[\\|<>\[\]*`&~]|^[#+-]|(?<![\p{L}\d])_|_(?![\p{L}\d])")]
    private static partial Regex Syntax();
}
