using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Web;

/// <summary>Raises a test page. That wakes somebody, so it needs the same permission as a reload: either
/// --web.enable-lifecycle, or write access to the storage directory, which the caller proves with a file.</summary>
internal sealed class TestPageEndpoint(ServerOptions options, ClusterRegistry registry)
{
    /// <summary>The empty file that the caller creates under --storage.path for the time of its request.</summary>
    public static string GetProofFile(string storagePath, Guid id) => Path.Combine(storagePath, $"test-page-{id:N}");

    /// <summary>Only a part of the id, because anybody can read the subject.</summary>
    public static string GetSubject(Guid id) => $"{id:N}"[..8];

    public Task ServeAsync(HttpContext context)
    {
        // Only PUT, because a form on another web site can make a browser send POST.
        if (!HttpMethods.IsPut(context.Request.Method))
        {
            context.Response.Headers.Allow = "PUT";
            return RefuseAsync(StatusCodes.Status405MethodNotAllowed, "use the command test-page");
        }
        if (!Guid.TryParse(context.Request.Query["id"], out var id))
        {
            return RefuseAsync(StatusCodes.Status400BadRequest, "id must be a UUID; use the command test-page");
        }
        if (!options.EnableLifecycle && !(options.StoragePath is { } path && File.Exists(GetProofFile(path, id))))
        {
            return RefuseAsync(
                StatusCodes.Status403Forbidden,
                "a test page needs the permission to reload the exporter"
            );
        }
        var name = $"{context.Request.Query["cluster"]}";
        if (!registry.TryChange(name, poller => poller.RaiseTestPage(GetSubject(id))))
        {
            return RefuseAsync(StatusCodes.Status404NotFound, registry.DescribeUnknown(name, ApiEndpoints.Clusters));
        }
        context.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;

        Task RefuseAsync(int status, string reason) => ApiDocument.WriteErrorAsync(context, status, reason);
    }
}
