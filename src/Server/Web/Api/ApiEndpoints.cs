using Clustermgr.Client;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;
using Microsoft.AspNetCore.Http.Features;

namespace ClustermgrExporter.Web.Api;

/// <summary>The JSON API that docs/openapi.yaml describes.</summary>
internal sealed class ApiEndpoints(ClusterRegistry registry, string telemetryPath, AlertingTelemetry alerting)
{
    private const string Version = WebPaths.Api + "v1/";

    public const string Clusters = Version + "clusters",
        Events = Version + "events",
        Incidents = Version + "incidents",
        Changes = Version + "changes",
        PeriodReport = Version + "report",
        Alerts = Version + "alerts",
        OpenApi = Version + "openapi.yaml";

    /// <summary>The query parameter that adds the report of the <c>status</c> command to a cluster response.</summary>
    public const string Report = "report";

    /// <summary>The query parameter that adds the health of every disk to the response for one cluster.</summary>
    public const string Disks = "disks";

    private const string Runbooks = "runbooks#";
    private const int MaxEvents = 1000;

    public Task AlertsAsync(HttpContext context) =>
        ApiDocument.WriteAsync(context, ListAlerts(alerting.Current), ApiJsonContext.Default.AlertListDocument);

    public static Task UnknownAsync(HttpContext context) =>
        ApiDocument.WriteErrorAsync(
            context,
            StatusCodes.Status404NotFound,
            $"no such path; there are {Clusters}, {Clusters}/NAME, {Events}, {Incidents}, {Alerts}, "
                + $"{Changes}, {PeriodReport}, {ExporterDocument.Path} and {OpenApi}"
        );

    public Task ListAsync(HttpContext context)
    {
        var pages = registry.Statuses;
        return ApiDocument.WriteAsync(
            context,
            new ClusterListDocument(
                FormatNewestTime(pages),
                BuildVersion.Current.Version,
                telemetryPath,
                registry.Interval.TotalSeconds,
                [.. pages.Select(status => new ClusterListEntry(status, Runbooks))],
                context.Request.Query.ContainsKey(Report) ? CreateReports(pages) : null
            ),
            ApiJsonContext.Default.ClusterListDocument
        );
    }

    public Task ClusterAsync(HttpContext context)
    {
        var name = GetName(context);
        if (registry.Find(name) is not { } poller)
        {
            return UnknownAsync(context, name);
        }
        var status = poller.Publication.Status;
        return ApiDocument.WriteAsync(
            context,
            new ClusterResponseDocument(
                JsonText.FormatTime(status.Snapshot.WallClockAt),
                poller.Interval.TotalSeconds,
                new ClusterWithHistory(status, poller.Publication.History, Runbooks),
                context.Request.Query.ContainsKey(Report) ? CreateReport(status, ListAlerts(alerting.Current)) : null,
                context.Request.Query.ContainsKey(Disks) ? DiskHealthDocument.List(status.Analysis.Storage) : null
            ),
            ApiJsonContext.Default.ClusterResponseDocument
        );
    }

    private IEnumerable<ClusterReportDocument> CreateReports(IEnumerable<ClusterStatus> pages)
    {
        var alerts = ListAlerts(alerting.Current);
        return pages.Select(status => new ClusterReportDocument(
            new(status, history: null, Runbooks),
            CreateReport(status, alerts)
        ));
    }

    public static AlertListDocument ListAlerts(AlertingView? view) =>
        view is null
            ? new(null, null, [])
            : new(JsonText.FormatTime(view.At), view.Sends, [.. view.Alerts.Select(AlertDocument.Create)]);

    private static ReportDocument CreateReport(ClusterStatus status, AlertListDocument alerts)
    {
        var verdict = status.Verdict;
        return StatusDocument.Create(
            status,
            new(verdict.Text, StatusDocument.GetStyle(verdict.Kind, status.Counts.Pages > 0)),
            alerts,
            [],
            null,
            showsSince: true
        );
    }

    public Task EventsAsync(HttpContext context)
    {
        var query = context.Request.Query;
        var (afterText, limitText) = ((string?)query["after"] ?? "0", (string?)query["limit"] ?? "100");
        var error = FindUnknownParameter(query, "cluster", "after", "limit");
        if (!ulong.TryParse(afterText, NumberStyles.None, CultureInfo.InvariantCulture, out var after))
        {
            error ??= $"after={Quoted.From(afterText)} is not an event ID; use an ID from a response, or after=0";
        }
        var isNumber = int.TryParse(limitText, NumberStyles.None, CultureInfo.InvariantCulture, out var limit);
        if (!isNumber || limit is < 1 or > MaxEvents)
        {
            error ??= $"limit={Quoted.From(limitText)} is not a number from 1 to {MaxEvents}";
        }
        if (query["cluster"].Count > 1)
        {
            error ??= "cluster is given more than once; leave it out for all clusters";
        }
        if (error is not null)
        {
            return ApiDocument.WriteErrorAsync(context, StatusCodes.Status400BadRequest, error);
        }
        var name = (string?)query["cluster"];
        var selected = name is null ? null : registry.Find(name);
        if (name is not null && selected is null)
        {
            return UnknownAsync(context, name);
        }
        return ApiDocument.WriteAsync(
            context,
            new EventListDocument(
                FormatNewestTime(registry.Statuses),
                [.. registry.Events(selected, after, limit).Select(entry => new EventDocument(entry))],
                registry.Share
            ),
            ApiJsonContext.Default.EventListDocument
        );
    }

    /// <summary>Returns an error for an unknown parameter, or null. Ignoring a typo would return misleading
    /// results.</summary>
    public static string? FindUnknownParameter(IQueryCollection query, params string[] known) =>
        query.Keys.FirstOrDefault(key => !known.Contains(key, StringComparer.OrdinalIgnoreCase)) is { } key
            ? $"no parameter is called {Quoted.From(key)}{WordSuggestion.Hint(key, known)}"
            : null;

    private static string? FormatNewestTime(ImmutableArray<ClusterStatus> pages) =>
        JsonText.FormatTime(pages.Max(status => (DateTimeOffset?)status.Snapshot.WallClockAt));

    private Task UnknownAsync(HttpContext context, string name) =>
        ApiDocument.WriteErrorAsync(
            context,
            StatusCodes.Status404NotFound,
            registry.DescribeUnknown(name, $"{Clusters} lists them all")
        );

    /// <summary>Reads the cluster name from the raw URL, because a decoded slash would look like a path
    /// separator.</summary>
    private static string GetName(HttpContext context)
    {
        var raw = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        return Uri.UnescapeDataString(raw.Split($"{Clusters}/", 2)[^1].Split('?')[0]);
    }
}
