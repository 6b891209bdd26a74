namespace ClustermgrExporter.Web.Html;

internal readonly record struct SortValue(double Number, string Text)
{
    public static SortValue? From(double? number) => number is { } known ? new(known, "") : null;

    public static SortValue? From(string? text) => text is null ? null : new(0, text.ToLowerInvariant());
}

/// <param name="Key">The column's name in the ?sort= parameter.</param>
/// <param name="Descending">The default direction, which puts the most relevant rows first.</param>
/// <param name="GetValue">Returns a cluster's sort key, or null if the value is unknown.</param>
internal sealed record ListColumn(
    string Key,
    ReportColumn Column,
    bool Descending,
    Func<ClusterPage, SortValue?> GetValue
);

internal static class ListRow
{
    private const int MaxIncidents = 3;

    public static readonly ListColumn Verdict = new(
        "verdict",
        ReportColumn.From(PageMessages.WhatIsWrong),
        Descending: true,
        page => SortValue.From(page.Urgency)
    );

    public static readonly ImmutableArray<ListColumn> Columns =
    [
        new("cluster", ReportColumn.From(PageMessages.Cluster), false, page => SortValue.From(page.Snapshot.Cluster)),
        Verdict,
        new(
            "writes",
            ReportColumn.From(PageMessages.ClientsCanWrite),
            Descending: true,
            page => SortValue.From((int?)page.Analysis.Clients.Writes?.Answer)
        ),
        new(
            "leader",
            ReportColumn.From(PageMessages.Leader),
            false,
            page => SortValue.From(GetLeaderName(page.Analysis.Raft.DescribeLeader()))
        ),
        new(
            "members",
            ReportColumn.From(PageMessages.MembersUp, isNumeric: true),
            Descending: false,
            page =>
            {
                var (up, members) = page.Analysis.Raft.CountMembers();
                return SortValue.From((double)up / members);
            }
        ),
        new(
            "margin",
            ReportColumn.From(PageMessages.FaultTolerance, isNumeric: true),
            false,
            page => SortValue.From(page.Analysis.Raft.QuorumMargin)
        ),
        new(
            "broken",
            ReportColumn.From(PageMessages.BrokenDisks, isNumeric: true),
            Descending: true,
            page => SortValue.From(DiskFacts.CountOutOfService(page.Analysis.Storage))
        ),
        new(
            "space",
            ReportColumn.From(PageMessages.WritableSpace),
            Descending: false,
            page => SortValue.From(WritableShare(page.Analysis))
        ),
    ];

    private static readonly ImmutableArray<ReportColumn> TableColumns = [.. Columns.Select(column => column.Column)];

    /// <summary>Returns the searchable text that the cluster's row displays.</summary>
    public static IEnumerable<string> GetVisibleText(ClusterPage page) =>
        [
            page.Snapshot.Cluster,
            .. GetLabels(page.Snapshot),
            page.VerdictText,
            GetLeaderName(page.Analysis.Raft.DescribeLeader()) ?? "",
            .. GetOtherIncidents(page).Select(incident => incident.Title),
        ];

    /// <summary>Returns the searchable text that the cluster's row does not display: its members and alerts.</summary>
    public static IEnumerable<string> GetHiddenText(ClusterPage page) =>
        page.Snapshot.Members.Select(member => member.Name).Concat(Texts(page.Alerts)).Except(GetVisibleText(page));

    public static Markup Render(ClusterPage page, ImmutableArray<string> words) =>
        Table.Cells(TableColumns, Cells(page, words));

    private static Markup?[] Cells(ClusterPage page, ImmutableArray<string> words)
    {
        var analysis = page.Analysis;
        var name = page.Snapshot.Cluster;
        var (up, members) = analysis.Raft.CountMembers();

        return
        [
            Markup.From($"""<a href="?cluster={Uri.EscapeDataString(name)}">{name}</a>{RenderLabels(page.Snapshot)}"""),
            new ListStatusTemplate
            {
                Status = page,
                Others = GetOtherIncidents(page),
                Match = DescribeMatch(page, words),
            },
            HtmlText.Highlight(
                analysis.Clients.Writes?.Obstacle is not null,
                HtmlText.OrUnknown(analysis.Clients.Writes?.Word)
            ),
            Leader(analysis.Raft.DescribeLeader()),
            HtmlText.Highlight(up < members, Markup.FromText(PageMessages.PartOf(up, members))),
            HtmlText.OrUnknown(
                analysis.Raft.QuorumMargin,
                margin =>
                    HtmlText.Highlight(
                        KeyFigures.IsMarginLow(margin, members),
                        margin < 0 ? Markup.FromText(PageMessages.QuorumIsLost) : HtmlText.Count((int?)margin)
                    )
            ),
            HtmlText.OrUnknown(
                DiskFacts.CountOutOfService(analysis.Storage),
                disks => HtmlText.Highlight(disks > 0, HtmlText.Count((long?)disks))
            ),
            Space(WritableShare(analysis)),
        ];
    }

    public static Markup? RenderLabels(ClusterSnapshot snapshot) =>
        !GetLabels(snapshot).Any()
            ? null
            : Markup.From($""" <small class="labels">{string.Join(", ", GetLabels(snapshot))}</small>""");

    private static IEnumerable<string> GetLabels(ClusterSnapshot snapshot) =>
        snapshot.Settings.Labels.Remove("simulated").Select(label => $"{label.Key}: {label.Value}");

    /// <summary>Shows which hidden text matched, for search terms that are not visible in the row.</summary>
    private static Message DescribeMatch(ClusterPage page, ImmutableArray<string> words)
    {
        var seen = string.Join('\n', GetVisibleText(page)).ToLowerInvariant();
        var unseen = words.Where(word => !seen.Contains(word, StringComparison.Ordinal)).ToList();
        var matches = GetHiddenText(page).Where(line => unseen.Exists(line.ToLowerInvariant().Contains)).ToList();
        return matches.Count == 0 ? Message.Verbatim("") : PageMessages.Matches(string.Join(", ", matches));
    }

    /// <summary>Returns the incidents after the first, which the row already shows as its status.</summary>
    private static ImmutableArray<Incident> GetOtherIncidents(ClusterPage page) =>
        [.. page.Incidents.Skip(1).Take(MaxIncidents)];

    private static IEnumerable<string> Texts(IEnumerable<Alert> alerts) =>
        alerts.SelectMany(alert => (string[])[alert.Name, alert.Subject]).Distinct();

    private static double? WritableShare(ClusterAnalysis analysis) =>
        DiskFacts.GetCapacity(analysis.Storage) is { } capacity and > 0
        && analysis.Raft.Leader?.Reading?.Blobnodes?.Writable is { } writable
            ? (double)writable / capacity
            : null;

    private static string? GetLeaderName(LeaderFacts? leader) =>
        leader is null ? null : leader.Member ?? $"node {leader.NodeId}";

    private static Markup Leader(LeaderFacts? leader)
    {
        if (GetLeaderName(leader) is not { } name)
        {
            return HtmlText.Highlight(PageMessages.NoneKnown);
        }
        return leader!.Answers == false
            ? HtmlText.Highlight(PageMessages.DoesNotAnswer(HtmlText.Address(name)))
            : HtmlText.Address(name);
    }

    private static Markup? Space(double? share) =>
        share is { } writable
            ? Markup.From(
                $"""
                <span class="share">
                {Bar.Render("bar", (writable, "data"))}
                <span class="num">{HtmlText.Percent(writable, 1)}</span>
                </span>
                """
            )
            : null;
}
