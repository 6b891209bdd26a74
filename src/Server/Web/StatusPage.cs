namespace ClustermgrExporter.Web;

/// <summary>Serves the status page at /. The page is complete without JavaScript; status.js only refreshes
/// it.</summary>
/// <param name="peers">The status pages of exporters that poll other clusters.</param>
internal sealed class StatusPage(
    ClusterRegistry registry,
    string telemetryPath,
    ImmutableArray<Uri> peers,
    ExporterMetrics exporter
)
{
    public Task ServeAsync(HttpContext context)
    {
        var clusters = registry.Clusters.ToImmutableArray();
        var requested = context.Request.Query["cluster"].ToString();
        var selected =
            requested.Length > 0 ? registry.Find(requested)
            : clusters.Length == 1 ? clusters[0]
            : null;
        var page =
            (string?)context.Request.Query["incident"] is { } id ? CreateIncidentPage(id)
            : selected is not null ? Detail(selected, clusters.Length == 1, context.Request.Query)
            : requested.Length > 0 ? CreateUnknownPage(clusters, requested)
            : List(registry.Pages, ListQuery.Parse(context.Request.Query));
        return page.WriteAsync(context);
    }

    private HtmlPage List(ImmutableArray<ClusterPage> clusters, ListQuery query) =>
        new(telemetryPath)
        {
            Title = ListView.Title(clusters),
            Level = clusters.IsEmpty ? StatusLevel.Unknown : clusters.Min(VerdictText.GetLevel),
            Links = LinkList.Render(registry.Links, peers, null),
            Main = Markup.From($"{Notices()}{ListView.Render(clusters, query)}{Alerts()}"),
            Refresh = new(clusters.Max(page => (DateTimeOffset?)page.Snapshot.WallClockAt), registry.Interval),
        };

    private HtmlPage Detail(ClusterPoller poller, bool alone, IQueryCollection query)
    {
        var range = PlotRange.Parse(query["range"].ToString());
        var page = poller.Publication.Page;
        var details = DetailView.Render(
            page,
            poller.Publication.History,
            [.. registry.Incidents.List(poller.Cluster.Name)],
            alone,
            range,
            query["host"].ToString()
        );
        return new(telemetryPath)
        {
            Title = DetailView.Title(page),
            Level = VerdictText.GetLevel(page),
            Links = LinkList.Render(registry.Links, peers, poller.Cluster.Name),
            Main = Markup.From($"{Notices()}{details}{Alerts()}"),
            Refresh = new(page.Snapshot.WallClockAt, poller.Interval),
        };
    }

    private HtmlPage CreateIncidentPage(string id)
    {
        var incident = IncidentId.Find(registry.Incidents.List(), id);
        return new(telemetryPath)
        {
            Title = incident?.Headline ?? PageMessages.NoSuchIncident,
            Links = LinkList.Render(registry.Links, peers, incident?.Cluster),
            Main = incident is null
                ? Markup.From($"""<h1 tabindex="-1">{PageMessages.NoSuchIncident}</h1>""")
                : new PostMortemTemplate { Incident = incident },
            Status = incident is null ? StatusCodes.Status404NotFound : StatusCodes.Status200OK,
            Refresh = new(null, registry.Interval),
        };
    }

    /// <summary>Renders warnings about the exporter itself, such as a failed reload or rule evaluation.</summary>
    private Markup Notices()
    {
        var alerting = exporter.Telemetry.Alerting;
        return Markup.Join([
            registry.IsPartitioned ? Notice(PageMessages.ExporterPartitioned, "notice page") : null,
            exporter.Telemetry.Config.LastReloadSuccessful ? null : Notice(PageMessages.ReloadFailed),
            alerting.Failure is { Length: > 0 } failure ? Notice(PageMessages.CannotEvaluate(failure)) : null,
            .. alerting.ClockWarnings.Select(clock =>
                Markup.From($"""<p class="notice">{clock.Key}: {clock.Value}.</p>""")
            ),
            alerting.Current is { SkippedRules: > 0 and var skipped }
                ? Notice(PageMessages.RulesSkipped(HtmlText.Counted(skipped, "rule")))
                : null,
        ]);

        static Markup Notice(Message text, string style = "notice") =>
            Markup.From($"<p class=\"{style}\">{text}</p>\n");
    }

    /// <summary>Renders whether this exporter currently sends alerts; null if alerting is not configured.</summary>
    private Markup? Alerts()
    {
        if (exporter.Telemetry.Alerting.Current is not { Sends: { } sends } view)
        {
            return null;
        }
        var role = sends ? PageMessages.SendsAlerts : PageMessages.SendsNoAlerts;
        return Markup.From(
            $"""

            <p class="alerting">{role} {PageMessages.OwnEvaluation(view.Firing, view.Alerts.Length - view.Firing)}
            (<a href="api/v1/alerts">JSON</a>).</p>
            """
        );
    }

    private HtmlPage CreateUnknownPage(ImmutableArray<ClusterPoller> clusters, string requested)
    {
        var nearest = WordSuggestion.Find(requested, clusters.Select(poller => poller.Cluster.Name));

        return new(telemetryPath)
        {
            Title = PageMessages.NoSuchCluster,
            Links = LinkList.Render(registry.Links, peers, null),
            Main = new UnknownClusterTemplate
            {
                Name = requested,
                Nearest = nearest,
                Elsewhere = peers.IsEmpty ? null : Elsewhere(requested),
            },
            Status = StatusCodes.Status404NotFound,
            Refresh = new(null, registry.Interval),
        };
    }

    private Markup Elsewhere(string requested)
    {
        var links = peers.Select(peer =>
            Markup.From(
                $"""<a href="{peer.AbsoluteUri}?cluster={Uri.EscapeDataString(requested)}">{peer.Authority}</a>"""
            )
        );
        return Markup.From($"""<p>{PageMessages.PolledElsewhere(Markup.Join(links, ", "))}</p>""");
    }
}
