using Clustermgr.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Web.Api;

internal sealed class IncidentEndpoint(ClusterRegistry registry, TimeProvider time)
{
    public static Parsed<TimeSpan?> ParseSince(string text) =>
        DurationText.ParseUnbounded(text) is { } since
            ? since
            : new Invalid($"{Quoted.From(text)} is not a duration; write one such as 7d or 12h");

    public Task ServeAsync(HttpContext context)
    {
        var query = context.Request.Query;
        var (cluster, id) = ((string?)query["cluster"], (string?)query["id"]);
        var (since, invalid) = ParseSince((string?)query["since"] ?? "30d");
        var unknown = ApiEndpoints.FindUnknownParameter(query, "cluster", "since", "id");
        if (unknown is not null || since is null)
        {
            return ApiDocument.WriteErrorAsync(context, StatusCodes.Status400BadRequest, unknown ?? $"since={invalid}");
        }
        var all = registry.Incidents.List(cluster);
        var found = id is null ? [.. all] : IncidentId.Find(all, id);
        var missing =
            id is not null && found.Count > 1
                ? $"{found.Count} incidents begin with {Quoted.From(id)}; give more digits: "
                    + string.Join(", ", found.Take(5).Select(incident => incident.Id))
            : found.Count > 0 ? null
            : id is not null
                ? $"there is no incident {Quoted.From(id)}; it is older than 30 days, or was lost in a restart"
            : cluster is not null && registry.Find(cluster) is null
                ? registry.DescribeUnknown(cluster, $"{ApiEndpoints.Clusters} lists them all")
            : null;
        var period = TimeRange.Last(since.Value, time.GetUtcNow());
        var recent = found.Where(incident => incident.Overlaps(period));
        return missing is not null
            ? ApiDocument.WriteErrorAsync(context, StatusCodes.Status404NotFound, missing)
            : ApiDocument.WriteAsync(
                context,
                new IncidentList(
                    [.. registry.Incidents.AddTimelines(recent).Select(incident => incident.WithoutWords())],
                    registry.Share
                ),
                HistoryJson.Default.IncidentList
            );
    }
}
