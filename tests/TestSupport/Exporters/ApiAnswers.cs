using ClustermgrExporter.Web.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ClustermgrExporter.Tests.Support;

/// <summary>The responses of the API at one point in time.</summary>
/// <param name="Bodies">The response bodies by API path, including the optional reports.</param>
internal sealed record ApiAnswers(ClusterStatus Page, ImmutableDictionary<string, string> Bodies)
{
    private const string Cluster = ApiEndpoints.Clusters + "/{name}";

    /// <param name="registry">A registry with a single cluster, named "prod".</param>
    public static ApiAnswers Take(ClusterRegistry registry)
    {
        registry.Evaluate();
        var page = registry.Statuses.Single();
        var api = new ApiEndpoints(
            registry,
            "/metrics",
            new() { Current = new(false, page.Snapshot.WallClockAt, page.Alerts) }
        );
        return new(
            page,
            ImmutableDictionary<string, string>
                .Empty.Add(ApiEndpoints.Alerts, GetBody(api.AlertsAsync))
                .Add(ApiEndpoints.Clusters, GetBody(api.ListAsync))
                .Add(Cluster, GetBody(api.ClusterAsync))
                .Add(ApiEndpoints.Events, GetBody(api.EventsAsync, ""))
        );
    }

    /// <param name="path">That of the alerts, or of a cluster.</param>
    public static string Ask(ClusterRegistry registry, AlertingTelemetry alerting, string path)
    {
        var api = new ApiEndpoints(registry, "/metrics", alerting);
        return GetBody(
            path == ApiEndpoints.Alerts ? api.AlertsAsync : api.ClusterAsync,
            new Uri(new("http://exporter"), path).Query,
            path
        );
    }

    private static string GetBody(
        RequestDelegate endpoint,
        string query = $"?{ApiEndpoints.Report}",
        string path = $"{ApiEndpoints.Clusters}/prod"
    )
    {
        using var body = new MemoryStream();
        var context = new DefaultHttpContext { Request = { QueryString = new(query) }, Response = { Body = body } };
        context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget = path;
        endpoint(context).GetAwaiter().GetResult();
        return Encoding.UTF8.GetString(body.ToArray());
    }
}
