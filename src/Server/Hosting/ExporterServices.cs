using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Timing;
using ClustermgrExporter.Alerting;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Polling.History;
using ClustermgrExporter.Polling.Saved;
using ClustermgrExporter.Storage;
using ClustermgrExporter.Telemetry;
using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Hosting;

/// <summary>The services of the exporter, for the program and for an application that embeds it.</summary>
internal static class ExporterServices
{
    /// <summary>Hosted services start in this order, before the web server, and stop in reverse.</summary>
    public static void AddExporter(
        this IServiceCollection services,
        Func<IServiceProvider, ExporterSetup> create,
        string? storagePath
    )
    {
        services.AddSingleton(create);
        Add((_, _) => new NameResolver());
        Add((_, setup) => new WatchedTime(setup.Time));
        Add(
            (all, _) =>
                new ExporterTelemetry(() => all.Get<ActiveConfig>().State, () => ProcessReading.Read())
                {
                    RulesVersion = DirectRules.LoadShipped().Version,
                    FindProblems = () => FindProblems(all),
                }
        );
        Add((all, setup) => new ExporterMetrics(all.Get<ExporterTelemetry>(), setup.Time));
        Add(
            (all, setup) =>
                new ClusterRegistry(
                    new SharedTransports(all.Get<NameResolver>()).Acquire,
                    all.Get<WatchedTime>(),
                    setup.Log,
                    all.Get<ExporterTelemetry>().RecordRequest,
                    canary => CollectorFactory.CreateCanaryTransport(canary, all.Get<NameResolver>())
                )
        );
        Add(
            (all, setup) =>
                new ActiveConfig(
                    setup.Config,
                    all.Get<ClusterRegistry>(),
                    setup.Descriptors,
                    setup.Time,
                    setup.Log,
                    all.GetService<StorageDirectory>()
                )
        );
        Add(
            (all, setup) =>
                new RuleMonitor(
                    setup.Config,
                    new(
                        all.Get<ClusterRegistry>(),
                        all.Get<ExporterMetrics>(),
                        all.Get<ExporterTelemetry>(),
                        all.Get<NameResolver>(),
                        setup.Time,
                        setup.Log
                    ),
                    all.GetService<StorageDirectory>() is { } storage ? new(storage) : null
                )
        );
        Add(
            (all, setup) =>
                new WebEndpoints(
                    setup.Options,
                    all.Get<ClusterRegistry>(),
                    all.Get<ExporterMetrics>(),
                    setup.Time,
                    () => setup.Reload()
                )
        );

        services.AddHostedService(Get<RuleMonitor>);
        if (storagePath is not null)
        {
            Add((_, setup) => new StorageDirectory(storagePath, setup.Log));
            Add<IHostedService>(
                (all, setup) => new FaultFile(all.Get<StorageDirectory>(), all.Get<ClusterRegistry>(), setup.Time)
            );
            Add<IHostedService>(
                (all, setup) => new ProcessFile(all.Get<StorageDirectory>(), all.Get<ClusterRegistry>(), setup.Time)
            );
            Add<IHostedService>(
                (all, setup) =>
                    new HistoryFiles(
                        all.Get<StorageDirectory>(),
                        all.Get<ClusterRegistry>().Incidents,
                        setup.Time,
                        setup.Log
                    )
            );
        }
        services.AddHostedService<PollingService>();

        void Add<T>(Func<IServiceProvider, ExporterSetup, T> factory)
            where T : class => services.AddSingleton(all => factory(all, all.Get<ExporterSetup>()));
    }

    private static T Get<T>(this IServiceProvider services)
        where T : notnull => services.GetRequiredService<T>();

    private static IEnumerable<(string Problem, string Reason)> FindProblems(IServiceProvider services) =>
        [
            .. services.GetService<StorageDirectory>()?.Problems.Values.Select(reason => ("storage", reason)) ?? [],
            .. services.Get<ClusterRegistry>().FindProblems(),
            .. services.Get<WatchedTime>().IsOverloaded
                ? [("overload", "The exporter's timers run late, which delays its timeouts: give it more CPU")]
                : Array.Empty<(string, string)>(),
        ];

    /// <summary>Applies the first configuration, and keeps the pollers until all state has been saved.</summary>
    private sealed class PollingService(
        ExporterSetup setup,
        ActiveConfig config,
        ClusterRegistry registry,
        RuleMonitor rules,
        ExporterTelemetry telemetry,
        IServer? server = null
    ) : IHostedLifecycleService
    {
        public Task StartingAsync(CancellationToken cancellationToken)
        {
            LookupThreads.Reserve();
            return Task.CompletedTask;
        }

        public Task StartAsync(CancellationToken cancellationToken) => config.StartAsync(setup.ReadFiles);

        /// <summary>Alerting starts after the web server, because alerts link to its URL.</summary>
        public Task StartedAsync(CancellationToken cancellationToken)
        {
            var url = setup.Options.ExternalUrl;
            if (!setup.Options.Listen.IsEmpty)
            {
                var served = ExporterServer.GetUrl(server!);
                config.Peers.OwnUrl = new(served, $"{setup.Options.RoutePrefix}/");
                url = setup.Options.GetBaseUrl(served);
            }
            rules.BaseUrl = url ?? rules.BaseUrl;
            telemetry.Url = url?.AbsoluteUri.TrimEnd('/');
            return config.StartAlertingAsync(setup.Alerting, rules.Prepare);
        }

        public Task StoppingAsync(CancellationToken cancellationToken)
        {
            config.StopWatching();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => config.DisposeAsync().AsTask();

        public Task StoppedAsync(CancellationToken cancellationToken) => registry.StopAsync();
    }
}
