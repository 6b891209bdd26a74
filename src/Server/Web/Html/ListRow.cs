using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

/// <summary>One cluster's row in the list: its cells, how they sort, and the text that the search finds.</summary>
internal static class ListRow
{
    private const int MaxIncidents = 3;

    public static readonly ListColumn Verdict = new(
        "verdict",
        ReportColumn.From(UiMessages.WhatIsWrong),
        Descending: true,
        status => SortValue.From(status.Urgency)
    );

    public static readonly ImmutableArray<ListColumn> Columns =
    [
        new("cluster", ReportColumn.From(UiMessages.Cluster), false, status => SortValue.From(status.Snapshot.Cluster)),
        Verdict,
        new("writes", ReportColumn.From(UiMessages.ClientsCanWrite), Descending: true, status =>
            SortValue.From((int?)status.Analysis.Clients.ForViews.Writes?.Answer)
        ),
        new("leader", ReportColumn.From(UiMessages.Leader), false, status =>
            SortValue.From(GetLeaderName(status.Analysis.Raft.DescribeLeader()))
        ),
        new("members", ReportColumn.From(UiMessages.MembersUp, isNumeric: true), Descending: false, status =>
        {
            var (up, members) = status.Analysis.Raft.CountMembers();
            return SortValue.From((double)up / members);
        }),
        new("margin", ReportColumn.From(UiMessages.FaultTolerance, isNumeric: true), false, status =>
            SortValue.From(status.Analysis.Raft.QuorumMargin)
        ),
        new("broken", ReportColumn.From(UiMessages.BrokenDisks, isNumeric: true), Descending: true, status =>
            SortValue.From(DiskFacts.CountOutOfService(status.Analysis.Storage))
        ),
        new("space", ReportColumn.From(UiMessages.WritableSpace), Descending: false, status =>
            SortValue.From(DiskFacts.GetWritableShare(status.Analysis.Storage))
        ),
    ];

    private static readonly ImmutableArray<ReportColumn> TableColumns = [.. Columns.Select(column => column.Column)];

    /// <summary>Returns the searchable text that the cluster's row displays.</summary>
    public static IEnumerable<string> GetVisibleText(ClusterStatus status) =>
        [
            status.Snapshot.Cluster,
            .. GetLabels(status.Snapshot),
            status.VerdictText,
            Language.Chinese.Format(status.Incidents is [var worst, ..] ? worst.Headline : status.VerdictMessage),
            GetLeaderName(status.Analysis.Raft.DescribeLeader()) ?? "",
            .. GetOtherIncidents(status)
                .SelectMany(incident => (string[])[incident.Title, Language.Chinese.Format(incident.Headline)]),
        ];

    /// <summary>Returns the searchable text that the cluster's row does not display: its members and alerts.</summary>
    public static IEnumerable<string> GetHiddenText(ClusterStatus status) =>
        status
            .Snapshot.Members.Select(member => member.Name)
            .Concat(Texts(status.Alerts))
            .Append(Language.Chinese.Format(ListView.Describe(VerdictText.GetLevel(status))))
            .Except(GetVisibleText(status));

    public static Markup Render(ClusterStatus status, ImmutableArray<string> words) =>
        Table.Cells(TableColumns, Cells(status, words));

    private static Markup?[] Cells(ClusterStatus status, ImmutableArray<string> words)
    {
        var analysis = status.Analysis;
        var name = status.Snapshot.Cluster;
        var (up, members) = analysis.Raft.CountMembers();

        return
        [
            Markup.Join([Tag.Link($"?cluster={Uri.EscapeDataString(name)}", name), RenderLabels(status.Snapshot)]),
            new ListStatusTemplate
            {
                Status = status,
                Others = GetOtherIncidents(status),
                Match = DescribeMatch(status, words),
            },
            HtmlText.Highlight(
                analysis.Clients.ForViews.Writes?.Obstacle is not null,
                HtmlText.OrUnknown(analysis.Clients.ForViews.Writes?.Word)
            ),
            Leader(analysis.Raft.DescribeLeader()),
            HtmlText.Highlight(up < members, UiMessages.PartOf(up, members)),
            HtmlText.OrUnknown(analysis.Raft.QuorumMargin, margin =>
                HtmlText.Highlight(
                    SummaryTiles.IsMarginLow(margin, members),
                    margin < 0 ? UiMessages.QuorumIsLost : HtmlText.Count((int?)margin)
                )
            ),
            HtmlText.OrUnknown(DiskFacts.CountOutOfService(analysis.Storage), disks =>
                HtmlText.Highlight(disks > 0, HtmlText.Count((long?)disks))
            ),
            Space(DiskFacts.GetWritableShare(analysis.Storage)),
        ];
    }

    public static Markup? RenderLabels(ClusterSnapshot snapshot) =>
        !GetLabels(snapshot).Any()
            ? null
            : Markup.Join([" ", Tag.Create("small", [("class", "labels")], string.Join(", ", GetLabels(snapshot)))]);

    private static IEnumerable<string> GetLabels(ClusterSnapshot snapshot) =>
        snapshot.Settings.Labels.Remove("simulated").Select(label => $"{label.Key}: {label.Value}");

    /// <summary>Shows which hidden text matched, for search terms that are not visible in the row.</summary>
    private static Message DescribeMatch(ClusterStatus status, ImmutableArray<string> words)
    {
        var seen = string.Join('\n', GetVisibleText(status)).ToLowerInvariant();
        var unseen = words.Where(word => !seen.Contains(word, StringComparison.Ordinal)).ToList();
        var matches = GetHiddenText(status).Where(line => unseen.Exists(line.ToLowerInvariant().Contains)).ToList();
        return matches.Count == 0 ? Message.Verbatim("") : UiMessages.Matches(string.Join(", ", matches));
    }

    /// <summary>Returns the incidents after the first, which the row already shows as its status.</summary>
    private static ImmutableArray<Incident> GetOtherIncidents(ClusterStatus status) =>
        [.. status.Incidents.Skip(1).Take(MaxIncidents)];

    private static IEnumerable<string> Texts(IEnumerable<Alert> alerts) =>
        alerts
            .SelectMany(alert =>
                (string[])
                    [
                        alert.Name,
                        alert.Subject,
                        alert.SeverityLabel,
                        Language.Chinese.Format(AlertItems.GetSeverity(alert)),
                    ]
            )
            .Distinct();

    private static string? GetLeaderName(LeaderFacts? leader) =>
        leader is null ? null : leader.Member ?? $"node {leader.NodeId}";

    private static Markup Leader(LeaderFacts? leader)
    {
        if (GetLeaderName(leader) is not { } name)
        {
            return HtmlText.Highlight(UiMessages.NoneKnown);
        }
        return leader!.Answers == false
            ? HtmlText.Highlight(UiMessages.DoesNotAnswer(HtmlText.Address(name)))
            : HtmlText.Address(name);
    }

    private static Markup? Space(double? share) =>
        share is { } writable
            ? Tag.Span(
                "share",
                Bar.Render("bar", (writable, "data")),
                " ",
                Tag.Span("num", HtmlText.Percent(writable, 1))
            )
            : null;
}
