using ClustermgrExporter.Formatting;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Web;

internal static class Assets
{
    /// <summary>The URL paths of the resources that are served unmodified.</summary>
    public static readonly ImmutableArray<string> Paths =
    [
        .. typeof(Assets)
            .Assembly.GetManifestResourceNames()
            .Where(resource => resource.StartsWith("assets/", StringComparison.Ordinal))
            .Select(resource => $"/{resource}"),
        ApiEndpoints.OpenApi,
    ];

    public static Task ServeAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!;
        var resource = path == ApiEndpoints.OpenApi ? "openapi.yaml" : path[1..];
        var type = Path.GetExtension(resource) switch
        {
            ".js" => "text/javascript; charset=utf-8",
            ".css" => "text/css; charset=utf-8",
            ".svg" => "image/svg+xml",
            _ => "application/yaml; charset=utf-8",
        };
        return new StaticResponse(type, Encoding.UTF8.GetBytes(EmbeddedFile.Read(resource))).WriteAsync(context);
    }
}
