using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>Puts a recorded incident into words: its facts and its timeline.</summary>
internal static partial class IncidentMarkdown
{
    /// <summary>The precision of an incident's end time: the 10 s evaluation interval plus a margin.</summary>
    private static readonly TimeSpan Resolution = TimeSpan.FromSeconds(15);

    public static string Format(IncidentRecord incident) => Format(incident, Language.English);

    public static string Format(IncidentRecord incident, Language language)
    {
        string[] lines =
        [
            $"# {Escape(incident.Cluster)}: {Say(incident.Headline)}",
            "",
            $"| {Say(UiMessages.IncidentName)} | {incident.Id} |",
            "|---|---|",
            .. ListFacts(incident).Select(fact => $"| {Say(fact.Name)} | {Say(fact.Value)} |"),
            "",
            $"| {Say(UiMessages.TimeInUtc)} | {Say(UiMessages.Event)} |",
            "|---|---|",
            .. ListTimeline(incident)
                .Select(entry => $"| {FormatTime(entry.At)} | {Say(entry.Words ?? Message.Verbatim(entry.Text))} |"),
            .. incident.Omitted > 0 ? (string[])["", Say(UiMessages.EventsOmitted(incident.Omitted))] : [],
        ];
        return $"{string.Join('\n', lines)}\n";

        string Say(Message message) => Escape(language.Format(message));
    }

    public static (Message Name, Message Value)[] ListFacts(IncidentRecord incident)
    {
        var (begin, end) = (FormatTime(incident.Begin), FormatTime(incident.End));
        return
        [
            (UiMessages.Cause, DescribeCause(incident)),
            (UiMessages.WorstImpact, DescribeImpact(incident.Impact)),
            (UiMessages.Start, IsBeginUnknown(incident) ? UiMessages.OrEarlier(begin) : Message.Verbatim(begin)),
            (
                UiMessages.End,
                incident.Ongoing ? UiMessages.StillOpen(end)
                : IsEndUnknown(incident) ? UiMessages.OrLater(end)
                : Message.Verbatim(end)
            ),
            (UiMessages.Duration, DescribeDuration(incident)),
            (UiMessages.ClientWritesFailed, Describe(incident.WriteFailures)),
            (UiMessages.ClientReadsFailed, Describe(incident.ReadFailures)),
            (
                UiMessages.FailedRequests,
                incident.FailedRequests is var (writes, reads)
                    ? UiMessages.CountedFailures(Count(writes, "write"), Count(reads, "read"))
                    : UiMessages.FailuresUnmeasured
            ),
            (
                UiMessages.Alerts,
                incident.Alerts.IsEmpty
                    ? UiMessages.NoneAtAll
                    : Message.Verbatim(string.Join(", ", incident.Alerts.Select(alert => alert.Name)))
            ),
        ];

        static Message Count(long number, string noun) =>
            Message.ForCount(number, noun, Pluralizer.Count(number, noun));
    }

    public static Message DescribeCause(IncidentRecord incident)
    {
        var fault = incident.FaultWords ?? Message.Verbatim(incident.GetFault());
        return incident.Subjects.Length < 2
            ? fault
            : UiMessages.WithSubjects(fault, incident.ListSubjects(int.MaxValue));
    }

    public static IEnumerable<TimelineEntry> ListTimeline(IncidentRecord incident) =>
        ListEntries(incident).OrderBy(entry => entry.At);

    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    /// <summary>Formats the duration, with a trailing "+" if the incident may be longer than observed.</summary>
    public static Message DescribeDuration(IncidentRecord incident) =>
        Message.ForDuration(
            DurationText.FormatRough(incident.End - incident.Begin)
                + (incident.Ongoing || IsBeginUnknown(incident) || IsEndUnknown(incident) ? "+" : "")
        );

    public static Message DescribeImpact(Impact impact) =>
        Message.ForState(
            impact switch
            {
                Impact.DataAtRisk => "data at risk",
                Impact.AllClients => "all clients",
                Impact.SomeClients => "some clients",
                Impact.ClientsSoon => "clients at risk",
                Impact.LessRedundancy => "degraded",
                _ => "none",
            }
        );

    private static bool IsBeginUnknown(IncidentRecord incident) =>
        incident.Unobserved.Any(gap => gap.From < incident.Begin);

    private static bool IsEndUnknown(IncidentRecord incident) =>
        incident.Unobserved.Any(gap => gap.To >= incident.End && gap.From - incident.End < Resolution);

    private static Message Describe(ImmutableArray<TimeRange> failures) =>
        failures
            .Select(range =>
                UiMessages.FromTo(
                    FormatTime(range.From),
                    FormatTime(range.To),
                    DurationText.Describe(range.To - range.From),
                    range.Estimated ? UiMessages.IsEstimated : Message.Verbatim("")
                )
            )
            .DefaultIfEmpty(UiMessages.NotObserved)
            .Aggregate(UiMessages.Clauses);

    private static IEnumerable<TimelineEntry> ListEntries(IncidentRecord incident) =>
        [
            .. incident.Events,
            .. incident.Alerts.Select(alert => TimelineEntry.From(alert.At, UiMessages.AlertFired(alert.Name))),
            .. incident.WriteFailures.SelectMany(range => ListEnds(range, UiMessages.OfClientWrites)),
            .. incident.ReadFailures.SelectMany(range => ListEnds(range, UiMessages.OfClientReads)),
            .. incident.Unobserved.Select(gap =>
                TimelineEntry.From(
                    gap.From,
                    gap.To == gap.From ? UiMessages.ClusterLeft : UiMessages.UnknownUntil(FormatTime(gap.To))
                )
            ),
            .. incident.Ongoing || IsEndUnknown(incident)
                ? []
                : (TimelineEntry[])[TimelineEntry.From(incident.End, UiMessages.EndOfIncident)],
        ];

    private static TimelineEntry[] ListEnds(TimeRange range, Message requests)
    {
        var what = range.Estimated ? UiMessages.Estimated(requests) : requests;
        return
        [
            TimelineEntry.From(range.From, UiMessages.FailuresBegin(what)),
            TimelineEntry.From(range.To, UiMessages.FailuresEnd(what)),
        ];
    }

    /// <summary>Escapes Markdown syntax, because names and error messages from a cluster are untrusted.</summary>
    public static string Escape(string text) => Syntax().Replace(Printable.From(text), @"\$0");

    [GeneratedRegex(@"[\\|<>\[\]*`&~]|[#+-](?<=^.)|_(?:(?<![\p{L}\d]_)|(?![\p{L}\d]))")]
    private static partial Regex Syntax();
}
