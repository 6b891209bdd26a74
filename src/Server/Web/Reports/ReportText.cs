using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Reports;

/// <summary>Puts a report into words, for Markdown and for the status page.</summary>
internal static class ReportText
{
    private const int MaxChanges = 40,
        MaxGaps = 5;

    public static Message GetTitle(FleetReport report) =>
        UiMessages.ReportTitle(Format(report.Period.From), Format(report.Period.To));

    /// <summary>Each heading with its level and its lines. Several clusters begin with one line for each.</summary>
    public static IEnumerable<(int Level, Message Heading, IEnumerable<Message> Lines)> ListSections(
        FleetReport report
    ) =>
        report
            .Clusters.SelectMany<ClusterReport, (int, Message, IEnumerable<Message>)>(cluster =>
                [
                    (2, Message.Verbatim(cluster.Cluster), []),
                    (3, UiMessages.ReportNow, ListCurrent(cluster)),
                    (3, UiMessages.ReportPeriod, ListPeriod(cluster.Period)),
                    (3, UiMessages.ReportChanges, ListChanges(cluster.Period)),
                    (3, UiMessages.ReportCapacity, ListCapacity(cluster.Capacity)),
                ]
            )
            .Prepend((1, GetTitle(report), ListOverview(report)));

    public static string ToMarkdown(FleetReport report, Language language)
    {
        var text = new StringBuilder();
        foreach (var (level, heading, lines) in ListSections(report))
        {
            text.Append(text.Length > 0 ? "\n" : "")
                .Append('#', level)
                .Append(' ')
                .Append(Escape(heading))
                .Append('\n');
            foreach (var (index, line) in lines.Index())
            {
                text.Append(index == 0 ? "\n- " : "- ").Append(Escape(line)).Append('\n');
            }
        }
        return text.ToString();

        string Escape(Message message) => IncidentMarkdown.Escape(language.Format(message));
    }

    private static IEnumerable<Message> ListOverview(FleetReport report) =>
        [
            .. report.Share is { } share ? [UiMessages.OnlyThisShard(share.Shard, share.Count)] : (Message[])[],
            .. report.Clusters.Count > 1 ? report.Clusters.Select(Summarize) : [],
        ];

    private static Message Summarize(ClusterReport cluster)
    {
        var incidents = HtmlText.Counted(cluster.Period.Causes.Sum(cause => cause.Incidents), "incident");
        return UiMessages.ReportLine(
            cluster.Cluster,
            cluster.Words,
            cluster.Period.Partial ? UiMessages.InThePartSeen(incidents) : incidents
        );
    }

    private static IEnumerable<Message> ListCurrent(ClusterReport cluster) =>
        [
            UiMessages.Named(UiMessages.State, cluster.Words),
            .. List(UiMessages.OpenPages, cluster.Now.Pages, Describe),
            .. List(UiMessages.OpenTickets, cluster.Now.Tickets, Describe),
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

    private static Message Describe(OpenAlert alert) =>
        UiMessages.Named(Message.Verbatim(alert.Name), Message.ForAlert(alert.Name, alert.Sentence, alert.Subject));

    private static IEnumerable<Message> ListPeriod(PeriodReport period) =>
        [
            .. period.UnseenByKind.Select(Describe).DefaultIfEmpty(UiMessages.SeenWhole),
            .. period.MayLackIncidents || period.MayLackChanges ? (Message[])[UiMessages.SomeWereDeleted] : [],
            .. List(UiMessages.IncidentsOfPeriod, period.Causes, Describe, period.Partial),
            .. List(
                UiMessages.FailedDisksOfPeriod,
                period.FailedDisks,
                host => UiMessages.DisksOfHost(host.Disks.Count, host.Host, string.Join(", ", host.Disks)),
                period.Partial
            ),
        ];

    private static Message Describe(IGrouping<GapKind, TimeRange> gaps)
    {
        var time = DurationText.FormatRough(TimeSpan.FromTicks(gaps.Sum(gap => (gap.To - gap.From).Ticks)));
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

    private static Message Describe(CauseReport cause) =>
        UiMessages.IncidentsOfCause(
            cause.Incidents,
            cause.Worst.Headline,
            (cause.MeasuredMinutes, cause.EstimatedMinutes) switch
            {
                (0, 0) => UiMessages.NoFailureSeen,
                (var measured, 0) => UiMessages.ClientsFailedFor(measured),
                (0, var estimated) => UiMessages.ClientsFailedAbout(estimated),
                var (measured, estimated) => Messages.List(
                    UiMessages.ClientsFailedFor(measured),
                    UiMessages.AndEstimated(estimated)
                ),
            }
        );

    private static IEnumerable<Message> ListChanges(PeriodReport period) =>
        period.Events.Count == 0
            ? [UiMessages.NoneSeen]
            :
            [
                .. period
                    .Events.Take(MaxChanges)
                    .Select(entry => UiMessages.Followed(Format(entry.At), entry.Change.Words)),
                .. period.Events.Count > MaxChanges
                    ? (Message[])[UiMessages.MoreChanges(period.Events.Count - MaxChanges)]
                    : [],
            ];

    private static IEnumerable<Message> ListCapacity(CapacityReport space) =>
        [
            space is { UsedBytes: { } used, TotalBytes: { } total, WritableBytes: { } writable }
                ? UiMessages.SpaceInUse(
                    ByteSizeText.Format(used),
                    ByteSizeText.Format(total),
                    ByteSizeText.Format(writable)
                )
                : UiMessages.Named(UiMessages.Space, UiMessages.NotKnown),
            space is { GrowthBytesPerDay: { } growth, FullOn: { } full, DaysUntilFull: { } days }
                ? UiMessages.Forecast(
                    ByteSizeText.Format(growth),
                    space.ForecastBy == "hour" ? UiMessages.ByLastHour : UiMessages.ByBusiestDay,
                    days,
                    Format(full)[..10]
                )
                : UiMessages.NoForecast,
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
