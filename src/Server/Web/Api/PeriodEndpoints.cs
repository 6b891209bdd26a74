using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Web.Api;

/// <summary>Serves the changes of a period, and the report on it.</summary>
internal sealed class PeriodEndpoints(ClusterRegistry registry, TimeProvider time)
{
    public FleetReport CreateReport(ClusterPoller? selected, TimeSpan span) =>
        FleetReport.Create(
            selected is null ? registry.Statuses : [selected.Publication.Status],
            registry.Incidents,
            registry.EventLog,
            time.GetUtcNow(),
            span
        ) with
        {
            Share = registry.Share,
        };

    public Task ServeChangesAsync(HttpContext context) => ServeAsync(context, ["cluster", "since"], (selected, span) =>
        {
            var now = time.GetUtcNow();
            var changes = registry.EventLog.ListChanges(selected?.Cluster.Name, TimeRange.Last(span, now));
            return ApiDocument.WriteAsync(
                context,
                new EventListDocument(
                    JsonText.FormatTime(now),
                    [.. changes.Select(entry => new EventDocument(entry))],
                    registry.Share
                ),
                ApiJsonContext.Default.EventListDocument
            );
        });

    public Task ServeReportAsync(HttpContext context) =>
        ServeAsync(context, ["cluster", "since", "markdown"], (selected, span) =>
            context.Request.Query.ContainsKey("markdown")
                ? new StaticResponse(
                    "text/markdown; charset=utf-8",
                    Encoding.UTF8.GetBytes(ReportText.ToMarkdown(CreateReport(selected, span), Language.English))
                )
                {
                    CacheControl = "no-store",
                }.WriteAsync(context)
                : ApiDocument.WriteAsync(context, CreateReport(selected, span), ApiJsonContext.Default.FleetReport)
        );

    private Task ServeAsync(HttpContext context, string[] parameters, Func<ClusterPoller?, TimeSpan, Task> serve)
    {
        var query = context.Request.Query;
        var (span, invalid) = (string?)query["since"] is { } text
            ? IncidentEndpoint.ParseSince(text)
            : FleetReport.DefaultSpan;
        if (
            (ApiEndpoints.FindUnknownParameter(query, parameters) ?? (span is null ? $"since={invalid}" : null)) is
            { } error
        )
        {
            return ApiDocument.WriteErrorAsync(context, StatusCodes.Status400BadRequest, error);
        }
        var name = (string?)query["cluster"];
        var selected = name is null ? null : registry.Find(name);
        return name is not null && selected is null
            ? ApiDocument.WriteErrorAsync(
                context,
                StatusCodes.Status404NotFound,
                registry.DescribeUnknown(name, $"{ApiEndpoints.Clusters} lists them all")
            )
            : serve(selected, span!.Value);
    }
}
