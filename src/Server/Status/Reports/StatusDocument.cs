using Clustermgr.Analysis;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Reports;

/// <summary>Builds the report of the <c>status</c> command for one cluster: verdict, alerts, summary and
/// details.</summary>
internal static class StatusDocument
{
    /// <summary>The name of the summary table. The tables before it describe problems.</summary>
    public const string Essentials = "essentials";

    public const string Note = "note";

    private const string NoHeading = "";

    /// <param name="alerts">The alerts of a running exporter; null if they are not available.</param>
    /// <param name="impact">The effect of a simulated removal of disks or hosts; null without a simulation.</param>
    /// <param name="showsSince">Whether the start times of the alerts are known and should be shown.</param>
    public static ReportDocument Create(
        ClusterStatus status,
        ReportCell verdict,
        AlertListDocument? alerts,
        ImmutableArray<string> notes,
        RemovalImpact? impact,
        bool showsSince
    )
    {
        var analysis = status.Analysis;
        var snapshot = analysis.Snapshot;
        var leader = analysis.Storage.LeaderStat;
        // List each alert once: firing alerts with their text, and pending alerts with the time until they fire.
        // Distant tickets are left to the findings, which fold them into one line.
        var isCalm = status.Incidents.IsEmpty && status.Alerts.All(alert => alert.IsLongPending(snapshot.WallClockAt));
        var relevant = TaskSwitches.GetRelevant(snapshot).Select(entry => entry.Key).ToList();
        var distant = status.GetDistantTickets();
        var grid = (alerts?.Of(snapshot.Cluster) ?? [])
            .Where(listed => !distant.Any(listed.Is))
            .Where(listed => listed.FiresAt is not null || !status.Alerts.Any(listed.Is))
            .ToList();
        return new ReportDocument(
            snapshot.Cluster,
            snapshot.WallClockAt,
            verdict,
            [
                Now(analysis, impact),
                Findings(status, alert => !grid.Exists(listed => listed.Is(alert)), showsSince),
                AlertGrid.Create(grid, alerts?.At),
                StorageGrids.CreateImpactGrid(impact),
                StorageGrids.Worst(impact),
                new ReportTable(
                    Essentials,
                    ReportTable.CreateColumns(NoHeading, NoHeading),
                    [.. SummaryRows.List(analysis, notes, status.SpaceLasts).Select(Fact)]
                ),
                MemberReports.Members(analysis).ForTerminal(),
                MemberReports.Peers(analysis).MarkDetails(_ => isCalm && analysis.Raft.Peers.All(peer => peer.IsVoter)),
                .. StorageGrids.Disks(analysis.Storage),
                DiskReports.Unhealthy(analysis.Storage),
                DiskReports.Progress(analysis).ForTerminal(),
                DiskReports.NotNormal(snapshot).ForTerminal(),
                DiskReports.ReadOnly(snapshot),
                StorageGrids.Space(leader),
                StorageGrids.Volumes(leader).MarkDetails(_ => isCalm),
                DiskReports.Volumes(snapshot.VolumeScan),
                // Omit all rows if no switch could be read. The summary already reports that.
                TaskReports
                    .Switches(
                        snapshot,
                        snapshot.Switches.Any(entry => entry.Reading is not null)
                            ? TaskSwitches.GetPresent(snapshot)
                            : []
                    )
                    .ForTerminal()
                    .MarkDetails(row =>
                        row.Class == "usual"
                            ? isCalm
                            : row.Key != TaskSwitches.Misspelled && !relevant.Contains(row.Key)
                    ),
                TaskReports.Services(analysis.Services),
            ]
        );
    }

    public static TextStyle GetStyle(VerdictKind verdict, bool isPaging) =>
        verdict switch
        {
            VerdictKind.Healthy => TextStyle.Healthy,
            VerdictKind.Findings when !isPaging => TextStyle.Ticket,
            _ => TextStyle.Page,
        };

    // There may be several notes, so a note's row is keyed by its text instead of its label.
    private static ReportRow Fact((string Word, string Text) fact) =>
        new(fact.Word == Note ? fact.Text : fact.Word, [fact.Word, fact.Text]);

    private static ReportTable Now(ClusterAnalysis analysis, RemovalImpact? impact)
    {
        List<(string Word, string Text)> rows = impact is null ? [] : [("without it", impact.Describe())];
        foreach (var (i, incident) in analysis.Incidents.Index())
        {
            if (i > 0 || impact is not null)
            {
                rows.Add((i == 0 ? "now" : "also", $"{incident.Title}."));
            }
            if (incident.Risk is not null && rows.TrueForAll(row => row.Word != "risk"))
            {
                rows.Add(("risk", $"{incident.Risk}"));
            }
            foreach (var (index, step) in incident.Instructions.Index())
            {
                rows.Add((index == 0 ? "do now" : "then", step.ToString()));
                if (CommandText.GetCommand(step, analysis.Snapshot) is { Length: > 0 } command)
                {
                    rows.Add(("", command));
                }
            }
            if (i == 0 && incident.Never is not null)
            {
                rows.Add(("do not", $"{incident.Never}"));
            }
            if (i == 0 && incident.FixedWhen is not null)
            {
                rows.Add(("fixed when", $"{incident.FixedWhen}."));
            }
        }
        return new(
            "now",
            ReportTable.CreateColumns(NoHeading, NoHeading),
            [.. rows.Select(row => new ReportRow($"{row.Word} {row.Text}", [row.Word, row.Text]))]
        );
    }

    private static ReportTable Findings(ClusterStatus status, Func<Alert, bool> isShown, bool showsSince)
    {
        ImmutableArray<Alert> distant = status.GetDistantTickets().Where(isShown).ToList() is { Count: > 1 } tickets
            ? [.. tickets]
            : [];
        var rows = status
            .Alerts.Where(isShown)
            .Except(distant)
            .SelectMany(alert => ListRows(alert, status, showsSince));
        return new(
            "findings",
            ReportTable.CreateColumns(NoHeading, NoHeading, NoHeading),
            distant.IsEmpty
                ? [.. rows]
                :
                [
                    .. rows,
                    new("distant", ["pending", "", $"{status.DescribeDistant(distant)}"]),
                    .. distant
                        .SelectMany(alert => ListRows(alert, status, showsSince))
                        .Select(row => row with { IsDetail = true }),
                ]
        )
        {
            ShowsRemovedRows = true,
        };
    }

    private static IEnumerable<ReportRow> ListRows(Alert alert, ClusterStatus status, bool showsSince)
    {
        var detail = status.GetDetail(alert);
        var key = $"{alert.Name} {alert.Severity} {alert.Key}";
        yield return new(
            key,
            [
                alert switch
                {
                    { FiresAt: not null } => "pending",
                    // One poll cannot show whether the fault has lasted for its delay.
                    { Severity: Severity.Page } when status.Evaluated!.IsOneOffCheck => new ReportCell(
                        "may page",
                        TextStyle.Page
                    ),
                    { Severity: Severity.Page } => new ReportCell("PAGE", TextStyle.Page),
                    _ => new ReportCell("ticket", TextStyle.Ticket),
                },
                alert.Name,
                alert.Since is not null && showsSince
                    ? new ReportCell($"{detail} Since ") { Time = alert.Since }
                    : detail,
            ]
        );
        if (CommandText.HasOwnFix(alert, status))
        {
            yield return new($"{key} next", ["", "", CommandText.GetNextStep(alert, status.Snapshot)]);
        }
    }
}
