using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Api;
using ClustermgrExporter.Web.Html;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Web;

/// <summary>Serves the status page at /. The page is complete without JavaScript; status.js only refreshes
/// it.</summary>
/// <param name="peers">The status pages of exporters that poll other clusters.</param>
internal sealed class StatusEndpoint(
    ClusterRegistry registry,
    string telemetryPath,
    ImmutableArray<Uri> peers,
    ExporterMetrics exporter,
    PeriodEndpoints periods
)
{
    /// <summary>One page is rendered at a time, so that readers of a large fleet leave the CPU to polls and
    /// scrapes.</summary>
    private readonly TaskFactory _renderer = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);

    public async Task ServeAsync(HttpContext context)
    {
        // A reader may give up while the request waits for its turn.
        var page = await _renderer.StartNew(
            () => context.RequestAborted.IsCancellationRequested ? null : CreatePage(context).Render(context),
            CancellationToken.None
        );
        await (page?.WriteAsync(context) ?? Task.CompletedTask);
    }

    private HtmlLayout CreatePage(HttpContext context)
    {
        var clusters = registry.Clusters.ToImmutableArray();
        var requested = context.Request.Query["cluster"].ToString();
        var selected =
            requested.Length > 0 ? registry.Find(requested)
            : clusters.Length == 1 ? clusters[0]
            : null;
        return (string?)context.Request.Query["incident"] is { } id ? CreateIncidentPage(id)
            : context.Request.Query.ContainsKey("alerts") ? CreateAlertsPage(registry.Statuses)
            : context.Request.Query.ContainsKey("report") && (requested.Length == 0 || selected is not null)
                ? CreateReportPage(selected, context.Request.Query["report"].ToString())
            : selected is not null ? Detail(selected, clusters.Length == 1, context.Request.Query)
            : requested.Length > 0 ? CreateUnknownPage(clusters, requested)
            : List(registry.Statuses, ListQuery.Parse(context.Request.Query));
    }

    private HtmlLayout List(ImmutableArray<ClusterStatus> clusters, ListQuery query) =>
        new(telemetryPath)
        {
            Title = ListView.Title(clusters),
            Level = clusters.IsEmpty ? StatusLevel.Unknown : clusters.Min(VerdictText.GetLevel),
            Links = LinkList.Render(registry.Links, peers, null),
            Main = Markup.Join([Notices(), ListView.Render(clusters, query), Alerts()]),
            Refresh = new(clusters.Max(status => (DateTimeOffset?)status.Snapshot.WallClockAt), registry.Interval),
        };

    private HtmlLayout Detail(ClusterPoller poller, bool alone, IQueryCollection query)
    {
        var range = PlotRange.Parse(query["range"].ToString());
        var status = poller.Publication.Status;
        var details = DetailView.Render(
            status,
            poller.Publication.History,
            [.. registry.Incidents.List(poller.Cluster.Name)],
            alone,
            range,
            query["find"].ToString()
        );
        return new(telemetryPath)
        {
            Title = DetailView.Title(status),
            Level = VerdictText.GetLevel(status),
            Links = LinkList.Render(registry.Links, peers, poller.Cluster.Name),
            Cluster = poller.Cluster.Name,
            Main = Markup.Join([Notices(), details, Alerts()]),
            Refresh = new(status.Snapshot.WallClockAt, poller.Interval),
        };
    }

    private HtmlLayout CreateAlertsPage(ImmutableArray<ClusterStatus> clusters) =>
        new(telemetryPath)
        {
            Title = UiMessages.Alerts,
            Level = clusters.IsEmpty ? StatusLevel.Unknown : clusters.Min(VerdictText.GetLevel),
            Links = LinkList.Render(registry.Links, peers, null),
            Main = Markup.Join([
                Notices(),
                new AllAlertsTemplate
                {
                    Clusters =
                    [
                        .. clusters
                            .Where(cluster => !cluster.Alerts.IsEmpty)
                            .OrderByDescending(cluster => cluster.Urgency),
                    ],
                    OfExporter = exporter.Telemetry.Alerting.Current?.Alerts.RemoveAll(alert =>
                        registry.Find(alert.Labels.GetValueOrDefault("cluster", "")) is not null
                    )
                        ?? [],
                },
                Alerts(),
            ]),
            Refresh = new(clusters.Max(status => (DateTimeOffset?)status.Snapshot.WallClockAt), registry.Interval),
        };

    /// <param name="period">The length of the period; empty for the default.</param>
    private HtmlLayout CreateReportPage(ClusterPoller? selected, string period)
    {
        var span = period.Length == 0 ? FleetReport.DefaultSpan : DurationText.ParseUnbounded(period);
        return new(telemetryPath)
        {
            Title = UiMessages.Report,
            Refresh = new(null, TimeSpan.FromMinutes(1)),
            Links = LinkList.Render(registry.Links, peers, selected?.Cluster.Name),
            Cluster = selected?.Cluster.Name,
            Main = span is null
                ? RenderError(UiMessages.Report, UiMessages.InvalidPeriod(Quoted.From(period)))
                : new ReportTemplate
                {
                    Report = periods.CreateReport(selected, span.Value),
                    Cluster = selected?.Cluster.Name,
                    Period = period,
                },
            Status = span is null ? StatusCodes.Status400BadRequest : StatusCodes.Status200OK,
        };
    }

    private static Markup RenderError(Message title, Message text) =>
        Markup.Join([Tag.Create("h1", [("tabindex", "-1")], title), Tag.Plain("p", text)]);

    private HtmlLayout CreateIncidentPage(string id)
    {
        var incident = IncidentId.Find(registry.Incidents.List(), id) is [_] found
            ? registry.Incidents.AddTimelines(found).Single()
            : null;
        return new(telemetryPath)
        {
            Title = incident?.Headline ?? UiMessages.NoSuchIncident,
            Links = LinkList.Render(registry.Links, peers, incident?.Cluster),
            Cluster = incident?.Cluster,
            Main = incident is null
                ? RenderError(UiMessages.NoSuchIncident, UiMessages.WhyNoIncident)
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
            registry.Partition.IsPartitioned ? Notice(UiMessages.ExporterPartitioned, "notice page") : null,
            exporter.Telemetry.Config.LastReloadSuccessful ? null : Notice(UiMessages.ReloadFailed),
            alerting.Failure is { Length: > 0 } failure ? Notice(UiMessages.CannotEvaluate(failure)) : null,
            .. alerting.ClockWarnings.Select(clock => Tag.Paragraph("notice", $"{clock.Key}: {clock.Value}.")),
            alerting.Current is { SkippedRules: > 0 and var skipped }
                ? Notice(UiMessages.RulesSkipped(HtmlText.Counted(skipped, "rule")))
                : null,
        ]);

        static Markup Notice(Message text, string style = "notice") => Tag.Paragraph(style, text);
    }

    /// <summary>Renders whether this exporter currently sends alerts; null if alerting is not configured.</summary>
    private Markup? Alerts()
    {
        if (exporter.Telemetry.Alerting.Current is not { Sends: { } sends } view)
        {
            return null;
        }
        var role = sends ? UiMessages.SendsAlerts : UiMessages.SendsNoAlerts;
        return Tag.Paragraph(
            "alerting",
            role,
            " ",
            UiMessages.OwnEvaluation(view.Firing, view.Alerts.Length - view.Firing),
            " (",
            Tag.Link("api/v1/alerts", "JSON"),
            ")."
        );
    }

    private HtmlLayout CreateUnknownPage(ImmutableArray<ClusterPoller> clusters, string requested)
    {
        var nearest = WordSuggestion.Find(requested, clusters.Select(poller => poller.Cluster.Name));

        return new(telemetryPath)
        {
            Title = UiMessages.NoSuchCluster,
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
            Tag.Link($"{peer.AbsoluteUri}?cluster={Uri.EscapeDataString(requested)}", peer.Authority)
        );
        return Tag.Plain("p", UiMessages.PolledElsewhere(Markup.Join(links, ", ")));
    }
}
