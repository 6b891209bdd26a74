using ClustermgrExporter.Configuration;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace ClustermgrExporter.Web;

/// <summary>A route that matches only its own spelling. ASP.NET Core ignores case and a trailing slash, which would
/// break the relative links in the pages.</summary>
/// <param name="isPrefix">Whether the route also matches everything below the path.</param>
internal sealed class ExactRoute(string path, bool isPrefix = false) : IRouteConstraint
{
    private const string Rest = "rest";

    /// <param name="name">Becomes the pattern's text, which prometheus-net uses as the label.</param>
    public IEndpointConventionBuilder Map(IEndpointRouteBuilder routes, string name, RequestDelegate handler) =>
        routes.Map(
            RoutePatternFactory.Pattern(
                name,
                null,
                new RouteValueDictionary { [nameof(ExactRoute)] = this },
                RoutePatternFactory.Parse(isPrefix ? $"{path}{{**{Rest}}}" : path).PathSegments
            ),
            context => ServeAsync(context, handler)
        );

    public bool Match(
        HttpContext? httpContext,
        IRouter? route,
        string routeKey,
        RouteValueDictionary values,
        RouteDirection routeDirection
    ) =>
        path == WebPaths.Status
        || httpContext?.Request.Path.Value?.EndsWith(GetOwnPath(values), StringComparison.Ordinal) is true;

    private string GetOwnPath(RouteValueDictionary values) => path + values.GetValueOrDefault(Rest);

    /// <summary>Moves the prefix of a route group from the path to its base, where handlers expect it.</summary>
    private Task ServeAsync(HttpContext context, RequestDelegate handler)
    {
        var request = context.Request;
        var (requested, own) = (request.Path.Value!, GetOwnPath(request.RouteValues));
        if (own == WebPaths.Status && !requested.EndsWith('/'))
        {
            context.Response.Redirect($"{request.PathBase}{request.Path}/{request.QueryString}");
            return Task.CompletedTask;
        }
        request.PathBase += new PathString(requested[..^own.Length]);
        request.Path = new(own);
        return handler(context);
    }
}
