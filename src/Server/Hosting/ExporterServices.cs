using Microsoft.Extensions.DependencyInjection;

namespace ClustermgrExporter.Hosting;

/// <summary>Registers the exporter, for the program and for an application that embeds it.</summary>
internal static class ExporterServices
{
    extension(IServiceCollection services)
    {
        /// <summary>Hosted services start in this order, before the web server, and stop in reverse.</summary>
        public void AddExporter(Func<IServiceProvider, ExporterSetup> create, bool hasStorage)
        {
            services.AddSingleton(create);
            services.AddSingleton<ExporterParts>();
            services.AddSingleton(all => GetParts(all).Endpoints);
            services.AddSingleton(all => GetParts(all).Telemetry);
            services.AddHostedService(all => GetParts(all).Rules);
            if (hasStorage)
            {
                services.AddHostedService(all => GetParts(all).CreateOwnerFile());
                services.AddHostedService(all => GetParts(all).CreateFaultFile());
                services.AddHostedService(all => GetParts(all).CreateProcessFile());
                services.AddHostedService(all => GetParts(all).CreateHistoryFiles());
                services.AddHostedService(all => GetParts(all).CreateChangeFile());
            }
            services.AddHostedService<PollingService>();
        }
    }

    private static ExporterParts GetParts(IServiceProvider services) => services.GetRequiredService<ExporterParts>();
}
