using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClustermgrExporter.Hosting;

public static class ClustermgrExporterExtensions
{
    /// <summary>Adds a hosted service that polls the configured clusters. Secrets and certificates are reloaded when
    /// their files change.</summary>
    /// <exception cref="InvalidOperationException">The options are invalid (the message lists one error per line), or
    /// the exporter was already added.</exception>
    public static IHostApplicationBuilder AddClustermgrExporter(
        this IHostApplicationBuilder builder,
        ClustermgrExporterOptions options
    )
    {
        if (builder.Services.Any(service => service.ServiceType == typeof(HostedExporter)))
        {
            throw new InvalidOperationException(
                "AddClustermgrExporter was called before; name all clusters in one ConfigurationFile"
            );
        }
        var loaded = options.Load();
        if (loaded.Config is null)
        {
            throw new InvalidOperationException(string.Join('\n', loaded.Errors));
        }
        builder.Services.AddSingleton(services => new HostedExporter(options, () => StartAsync(services)));
        builder.Services.AddHostedService(services => services.GetRequiredService<HostedExporter>());
        return builder;

        Task<RunningExporter> StartAsync(IServiceProvider services)
        {
            var log = options.OwnLogger ?? HostLog.Create(services.GetRequiredService<ILoggerFactory>());
            foreach (var warning in loaded.Warnings)
            {
                log.Warning("{Warning:l}", warning);
            }
            return RunningExporter.StartAsync(
                loaded.Config,
                new ServerOptions([], options.TelemetryPath) { ExternalUrl = options.ExternalUrl },
                log,
                TimeProvider.System,
                descriptors: null,
                loaded.Reload,
                alerting: loaded.Alerting
            );
        }
    }

    /// <summary>Maps the metrics, the status page, the API, the runbooks and the health checks at the same paths as in
    /// the standalone program. In a route group, the paths are below the group's prefix.</summary>
    /// <exception cref="InvalidOperationException"><see cref="AddClustermgrExporter"/> was not called.</exception>
    public static IEndpointConventionBuilder MapClustermgrExporter(this IEndpointRouteBuilder endpoints)
    {
        var exporter =
            endpoints.ServiceProvider.GetService<HostedExporter>()
            ?? throw new InvalidOperationException(
                "call builder.AddClustermgrExporter(options) before app.MapClustermgrExporter()"
            );
        var group = endpoints.MapGroup("");
        foreach (var pattern in PageRouter.Patterns(exporter.TelemetryPath))
        {
            group.Map(pattern, (RequestDelegate)(context => exporter.AnswerAsync(context, pattern)));
        }
        return group;
    }

    private sealed class HostedExporter(ClustermgrExporterOptions options, Func<Task<RunningExporter>> start)
        : IHostedService
    {
        private RunningExporter? _running;

        public string TelemetryPath => options.TelemetryPath;

        public async Task StartAsync(CancellationToken cancellationToken) => _running = await start();

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            if (_running is not null)
            {
                await _running.DisposeAsync();
            }
        }

        /// <param name="pattern">The route pattern that matched, without the prefix of its route group.</param>
        public Task AnswerAsync(HttpContext context, string pattern)
        {
            if (_running is not { } running)
            {
                return PlainText.WriteAsync(
                    context,
                    StatusCodes.Status503ServiceUnavailable,
                    "the exporter has not started yet; try again in a moment\n"
                );
            }
            var request = context.Request;
            var path = request.Path.Value!;
            if (pattern == PagePaths.Status && !path.EndsWith('/'))
            {
                // The status page uses relative links, so its URL must end with a slash.
                context.Response.Redirect($"{request.PathBase}{request.Path}/{request.QueryString}");
                return Task.CompletedTask;
            }
            var rest = request.RouteValues.GetValueOrDefault(PageRouter.Rest) as string ?? "";
            var own = pattern.Replace($"{{**{PageRouter.Rest}}}", rest, StringComparison.Ordinal).Length;
            if (own > path.Length || path[^own] != '/')
            {
                // ASP.NET Core routing also matches a trailing slash, such as /metrics/. The exporter does not.
                return PlainText.WriteAsync(context, StatusCodes.Status404NotFound, "there is no such page\n");
            }
            request.PathBase = request.PathBase.Add(path[..^own]);
            request.Path = path[^own..];
            return running.Site.Find(request.Path).RequestDelegate!(context);
        }
    }
}
