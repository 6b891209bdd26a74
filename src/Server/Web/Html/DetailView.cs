namespace ClustermgrExporter.Web.Html;

internal static class DetailView
{
    public static Message Title(ClusterPage page) => PageMessages.TabTitle(page.VerdictMessage, page.Snapshot.Cluster);

    /// <param name="incidents">The cluster's recorded incidents, newest first.</param>
    /// <param name="alone">True if this is the only cluster, which hides the link to the cluster list.</param>
    /// <param name="host">The blobnode whose disks are listed; "" to list no disks.</param>
    public static Markup Render(
        ClusterPage page,
        ClusterHistory history,
        ImmutableArray<IncidentRecord> incidents,
        bool alone,
        PlotRange range,
        string host = ""
    )
    {
        var analysis = page.Analysis;
        var name = analysis.Snapshot.Cluster;
        var last = incidents.FirstOrDefault(incident =>
            incident.Impact <= Impact.ClientsSoon && analysis.Snapshot.WallClockAt - incident.End < TimeSpan.FromDays(1)
        );
        return Markup.From(
            $"""
            <div class="detail" data-key="{name}" data-verdict="{GetVerdict(page)}">
            {(alone ? null : Markup.From($"""<p class="up"><a href="./">{PageMessages.AllClusters}</a></p>"""))}
            <h1 tabindex="-1">{name}</h1>{ListRow.RenderLabels(analysis.Snapshot)}
            {Tools}
            {RenderAge(analysis.Snapshot)}
            {IncidentView.Render(page, last)}
            {ClientBars.Render(history.Incidents.Save())}
            {KeyFigures.Render(analysis, history.Samples())}
            {Sections(analysis, history, incidents, range, host)}
            </div>
            """
        );
    }

    /// <summary>Buttons that are shown only when JavaScript is enabled.</summary>
    private static readonly Markup Tools = Markup.From(
        $"""<p class="tools hint"><button type="button" class="ticket-text">{PageMessages.CopyAsText}</button></p>"""
    );

    /// <summary>Renders the time of the data for browsers without JavaScript. Otherwise the header shows it.</summary>
    public static Markup RenderAge(ClusterSnapshot snapshot) =>
        Markup.From($"""<p class="quiet plain">{PageMessages.AsOf(TimeText.At(snapshot.WallClockAt))}</p>""");

    /// <summary>Returns a value that status.js compares to announce status changes; "" before the first poll.</summary>
    private static string GetVerdict(ClusterPage page) =>
        page.Snapshot.PolledOnce ? $"{VerdictText.GetLevel(page)} {page.Pages} {page.Alerts.Length - page.Pages}" : "";

    private static Markup Sections(
        ClusterAnalysis analysis,
        ClusterHistory history,
        ImmutableArray<IncidentRecord> incidents,
        PlotRange range,
        string host
    )
    {
        var now = analysis.Snapshot.WallClockAt;
        var samples = range.Filter(history.Samples(), now).Add(Sample.FromAnalysis(analysis) with { At = now });
        var members = Table.Render(PageMessages.MembersCaption, MemberReports.Members(analysis));
        var peers = Table.Render(PageMessages.PeersCaption, MemberReports.Peers(analysis));
        return Markup.From(
            $"""
            <div class="sections" data-key="sections">
            {Column("wide", Section(PageMessages.Members, members))}
            {Column(
                "major",
                Section(
                    PageMessages.Disks,
                    DiskTables.ByIdc(analysis),
                    DiskTables.Health(analysis.Storage),
                    DiskTables.Progress(analysis),
                    DiskTables.NotNormal(analysis.Snapshot)
                ),
                Section(PageMessages.TaskSwitches, TaskTables.Switches(analysis.Snapshot)),
                Section(PageMessages.PastIncidents, PastIncidents.RenderList(incidents)),
                Section(PageMessages.Events, Timeline.Render(history.Events(), history.Began)),
                Section(PageMessages.Hosts, HostTable.Render(analysis.Storage, host))
            )}
            {Column(
                "minor",
                range.Choice(analysis.Snapshot.Cluster),
                Section(PageMessages.Space, SpacePlots.Gauges(analysis), SpacePlots.Render(samples)),
                Section(Message.Verbatim("Raft"), RaftPlots.Render(samples)),
                Section(
                    PageMessages.ServicesAndVolumes,
                    TaskTables.Services(analysis.Services),
                    TaskTables.Volumes(analysis.Raft.Leader?.Reading?.Volumes),
                    VolumeScanTable.Render(analysis.Snapshot)
                )
            )}
            {(analysis.Raft.Peers.IsEmpty ? null : Column("wide peers", Section(PageMessages.RaftPeers, peers)))}
            </div>
            """
        );
    }

    private static Markup Column(string size, params Markup[] sections) =>
        Markup.From($"""<div class="{size}" data-key="{size}">{sections}</div>""");

    private static Markup Section(Message title, params Markup?[] content)
    {
        var id = string.Join(
            '-',
            $"{title}".ToLowerInvariant().Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
        );
        return Markup.From(
            $"""

            <section class="panel" aria-labelledby="{id}" data-key="{id}"><h2 id="{id}">{title}</h2>
            {content}</section>
            """
        );
    }
}
