using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Reports;

/// <summary>Puts a report into words, for Markdown and for the status page.</summary>
internal static class ReportText
{
    /// <summary>The table of incidents.</summary>
    public static readonly ImmutableArray<(Message Title, Func<IncidentRecord, Message> Cell)> Columns =
    [
        (UiMessages.TimeInUtc, incident => Message.Verbatim(Format(incident.Begin))),
        (UiMessages.Cause, IncidentMarkdown.DescribeCause),
        (UiMessages.Duration, IncidentMarkdown.DescribeDuration),
        (UiMessages.WorstImpact, DescribeImpact),
    ];

    private const int MaxIncidents = 20,
        MaxGaps = 5;

    public static Message GetTitle(FleetReport report) =>
        UiMessages.ReportTitle(Format(report.Period.From), Format(report.Period.To));

    /// <summary>Several clusters begin with one line for each.</summary>
    public static IEnumerable<ReportSection> ListSections(FleetReport report) =>
        report
            .Clusters.SelectMany<ClusterReport, ReportSection>(cluster =>
                [
                    new(2, Message.Verbatim(cluster.Cluster), []),
                    new(3, UiMessages.ReportNow, ListCurrent(cluster)),
                    new(3, UiMessages.ReportPeriod, ListPeriod(cluster.Period)),
                    new(3, UiMessages.IncidentsOfPeriod, ListTotals(cluster.Period))
                    {
                        Incidents = [.. cluster.Period.Incidents.Take(MaxIncidents)],
                    },
                    new(3, UiMessages.ReportChanges, ChangeLines.List(cluster, report.Period)),
                    new(3, UiMessages.ReportCapacity, ListCapacity(cluster.Capacity)),
                ]
            )
            .Prepend(
                new(
                    1,
                    GetTitle(report),
                    report.Share is { } share ? [UiMessages.OnlyThisShard(share.Shard, share.Count)] : []
                )
                {
                    Summarized = report.Clusters.Count > 1 ? report.Clusters : [],
                }
            );

    public static string ToMarkdown(FleetReport report, Language language)
    {
        var text = new StringBuilder();
        foreach (var section in ListSections(report))
        {
            text.Append(text.Length > 0 ? "\n" : "")
                .Append('#', section.Level)
                .Append(' ')
                .Append(Escape(section.Heading))
                .Append('\n');
            if (!section.Incidents.IsEmpty)
            {
                text.Append('\n');
                AddRow(Columns.Select(column => Escape(column.Title)));
                AddRow(Columns.Select(_ => "---"));
            }
            foreach (var incident in section.Incidents)
            {
                AddRow(Columns.Select(column => Escape(column.Cell(incident))));
            }
            var lines = section.Lines.Concat(section.Summarized.Select(cluster => Summarize(cluster, cluster.Cluster)));
            foreach (var (index, line) in lines.Index())
            {
                text.Append(index == 0 ? "\n- " : "- ").Append(Escape(line)).Append('\n');
            }
        }
        return text.ToString();

        string Escape(Message message) => IncidentMarkdown.Escape(language.Format(message));
        void AddRow(IEnumerable<string> cells) => text.Append("| ").AppendJoin(" | ", cells).Append(" |\n");
    }

    /// <param name="name">The cluster's name, or a link with it.</param>
    public static Message Summarize(ClusterReport cluster, object name)
    {
        var counts = Messages.List(
            HtmlText.Counted(cluster.Period.Causes.Sum(cause => cause.Incidents), "incident"),
            HtmlText.Counted(cluster.Period.FailedDisks.Sum(host => host.Disks.Count), "failed disk")
        );
        return UiMessages.ReportLine(
            name,
            cluster.Words,
            cluster.Period.Partial ? UiMessages.InThePartSeen(counts) : counts,
            cluster.Capacity.SummarizeForecast()
        );
    }

    private static IEnumerable<Message> ListCurrent(ClusterReport cluster) =>
        [
            UiMessages.Named(UiMessages.State, cluster.Words),
            .. ListAlerts(UiMessages.OpenPages, cluster.Now.Pages, cluster.Now.Pending?.Where(alert => alert.Page)),
            .. ListAlerts(
                UiMessages.OpenTickets,
                cluster.Now.Tickets,
                cluster.Now.Pending?.Where(alert => !alert.Page)
            ),
            .. List(UiMessages.TasksOff, cluster.Now.TasksOff?.Chunk(20), tasks =>
                Message.Verbatim(string.Join(", ", tasks))
            ),
            .. List(UiMessages.RepairsAndDrops, cluster.Now.UnderWay, disk =>
                UiMessages.DiskUnderWay(
                    UiMessages.DiskAt(disk.Id, disk.Host, disk.Path),
                    Message.ForState(disk.State),
                    disk.Done ?? (object)"?",
                    disk.Total ?? (object)"?",
                    disk.Words
                )
            ),
            .. List(UiMessages.DisksToPull, cluster.Now.MayBePulled, disk =>
                UiMessages.DiskAt(disk.Id, disk.Host, disk.Path)
            ),
            .. (cluster.Now.Undecided ?? [])
                .Chunk(20)
                .Select(ids => UiMessages.Named(UiMessages.UndecidedDisks, Message.Verbatim(string.Join(", ", ids)))),
        ];

    private static IEnumerable<Message> ListAlerts(
        Message label,
        IEnumerable<OpenAlert>? open,
        IEnumerable<PendingAlert>? pending
    )
    {
        var texts = open
            ?.Select(alert => Describe(alert.Name, alert.Sentence, alert.Subject))
            .Concat(
                pending!.Select(alert => UiMessages.IsPending(Describe(alert.Name, alert.Sentence, alert.Subject)))
            );
        return List(label, texts, text => text);

        static Message Describe(string name, string sentence, string subject) =>
            UiMessages.Named(Message.Verbatim(name), Message.ForAlert(name, sentence, subject));
    }

    private static IEnumerable<Message> ListPeriod(PeriodReport period) =>
        [
            .. period.UnseenByKind.Select(Describe).DefaultIfEmpty(UiMessages.SeenWhole),
            .. period.MayLackIncidents || period.MayLackChanges ? (Message[])[UiMessages.SomeWereDeleted] : [],
            .. List(
                UiMessages.FailedDisksOfPeriod,
                period.FailedDisks,
                host => UiMessages.DisksOfHost(host.Disks.Count, host.Host, string.Join(", ", host.Disks)),
                period.Partial
            ),
        ];

    private static Message Describe(IGrouping<GapKind, TimeRange> gaps)
    {
        var time = DurationText.Describe(TimeSpan.FromTicks(gaps.Sum(gap => (gap.To - gap.From).Ticks)));
        var longest = gaps.OrderBy(gap => gap.From - gap.To).Take(MaxGaps).OrderBy(gap => gap.From);
        var ranges =
            string.Join(", ", longest.Select(gap => $"{Format(gap.From)} – {Format(gap.To)}"))
            + (gaps.Count() > MaxGaps ? ", …" : "");
        return gaps.Key switch
        {
            GapKind.Cluster => UiMessages.NotConfiguredFor(time, ranges),
            GapKind.Members => UiMessages.MembersUnreadFor(time, ranges),
            GapKind.Disks => UiMessages.DisksUnreadFor(time, ranges),
            _ => UiMessages.NotSeen(time, ranges),
        };
    }

    private static Message DescribeImpact(IncidentRecord incident) =>
        incident.DescribeWritesFailedFor() is { } time
            ? UiMessages.ImpactOnWrites(IncidentMarkdown.DescribeImpact(incident.Impact), time)
            : IncidentMarkdown.DescribeImpact(incident.Impact);

    /// <summary>If the table is cut, each cause has its total too.</summary>
    private static IEnumerable<Message> ListTotals(PeriodReport period) =>
        period.Incidents.Count == 0
            ? [period.Partial ? UiMessages.NoneSeen : UiMessages.NoneAtAll]
            :
            [
                UiMessages.InAll(HtmlText.Counted(period.Incidents.Count, "incident"), DescribeFailures(period.Causes)),
                .. from cause in period.Incidents.Count > MaxIncidents ? period.Causes : []
                select UiMessages.IncidentsOfCause(cause.Incidents, cause.Worst.Headline, DescribeFailures([cause])),
            ];

    private static Message DescribeFailures(IReadOnlyList<CauseReport> causes) =>
        (
            Math.Round(causes.Sum(cause => cause.MeasuredMinutes), 1),
            Math.Round(causes.Sum(cause => cause.EstimatedMinutes), 1)
        ) switch
        {
            (0, 0) => UiMessages.NoFailureSeen,
            (var measured, 0) => UiMessages.ClientsFailedFor(measured),
            (0, var estimated) => UiMessages.ClientsFailedAbout(estimated),
            var (measured, estimated) => Messages.List(
                UiMessages.ClientsFailedFor(measured),
                UiMessages.AndEstimated(estimated)
            ),
        };

    private static IEnumerable<Message> ListCapacity(CapacityReport space) =>
        [
            space is { UsedBytes: { } used, TotalBytes: { } total, WritableBytes: { } writable }
                ? UiMessages.SpaceInUse(
                    ByteSizeText.Format(used),
                    ByteSizeText.Format(total),
                    ByteSizeText.Format(writable)
                )
                : UiMessages.Named(UiMessages.Space, UiMessages.NotKnown),
            space.DescribeForecast(),
            UiMessages.Named(
                UiMessages.FullestIdc,
                space.FullestIdc is { } idc
                    ? UiMessages.IdcHasFree(idc.Idc, Math.Floor(1000 * idc.FreeShare) / 10)
                    : UiMessages.NotKnown
            ),
        ];

    /// <param name="items">Null if they are not known.</param>
    private static IEnumerable<Message> List<T>(
        Message label,
        IEnumerable<T>? items,
        Func<T, Message> describe,
        bool isPartial = false
    ) =>
        (
            items?.Select(describe).DefaultIfEmpty(isPartial ? UiMessages.NoneSeen : UiMessages.NoneAtAll)
            ?? [UiMessages.NotKnown]
        ).Select(text => UiMessages.Named(label, text));

    private static string Format(DateTimeOffset time) => IncidentMarkdown.FormatTime(time);
}

internal sealed record ReportSection(int Level, Message Heading, IEnumerable<Message> Lines)
{
    /// <summary>The rows of a table before the lines.</summary>
    public ImmutableArray<IncidentRecord> Incidents { get; init; } = [];

    /// <summary>The clusters that get one line each, after the other lines.</summary>
    public IReadOnlyList<ClusterReport> Summarized { get; init; } = [];
}
