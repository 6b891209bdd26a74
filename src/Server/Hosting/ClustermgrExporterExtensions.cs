using ClustermgrExporter.Configuration;
using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClustermgrExporter.Hosting;

public static class ClustermgrExporterExtensions
{
    extension(IHostApplicationBuilder builder)
    {
        /// <summary>Adds a hosted service that polls the configured clusters. Secrets and certificates are reloaded
        /// when their files change.</summary>
        /// <exception cref="InvalidOperationException">The options are invalid (the message lists one error per line),
        /// or the exporter was already added.</exception>
        public IHostApplicationBuilder AddClustermgrExporter(ClustermgrExporterOptions options)
        {
            if (builder.Services.Any(service => service.ServiceType == typeof(ExporterSetup)))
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
            builder.Services.AddExporter(CreateSetup, hasStorage: false);
            return builder;

            ExporterSetup CreateSetup(IServiceProvider services)
            {
                var log = options.OwnLogger ?? HostLog.Create(services.GetRequiredService<ILoggerFactory>());
                foreach (var warning in loaded.Warnings)
                {
                    log.Warning("{Warning:l}", warning);
                }
                return new(
                    loaded.Config,
                    new ServerOptions([], options.TelemetryPath) { ExternalUrl = options.ExternalUrl },
                    log,
                    TimeProvider.System
                )
                {
                    ReadFiles = loaded.Reload,
                    Alerting = loaded.Alerting,
                };
            }
        }
    }

    extension(IEndpointRouteBuilder endpoints)
    {
        /// <summary>Maps the metrics, the status page, the API, the runbooks and the health checks at the same paths as
        /// in the standalone program. In a route group, the paths are below the group's prefix.</summary>
        /// <exception cref="InvalidOperationException"><see cref="AddClustermgrExporter"/> was not called.</exception>
        public IEndpointConventionBuilder MapClustermgrExporter()
        {
            var exporter = endpoints.ServiceProvider.GetService<WebEndpoints>()
                ?? throw new InvalidOperationException(
                    "call builder.AddClustermgrExporter(options) before app.MapClustermgrExporter()"
                );
            var group = endpoints.MapGroup("");
            exporter.Map(group);
            return group;
        }
    }
}
