using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Storage;
using ClustermgrExporter.Web;
using ClustermgrExporter.Web.Authentication;
using Microsoft.Extensions.DependencyInjection;

namespace ClustermgrExporter.Hosting;

/// <summary>The exporter in its own host, with its own web server.</summary>
internal sealed class RunningExporter(ExporterServer server, ExporterSetup setup) : IAsyncDisposable
{
    private readonly ActiveConfig _config = server.Services.GetRequiredService<ExporterParts>().Config;

    public Uri Url => server.Url;

    /// <summary>The listen addresses. A Unix socket has the form unix:/path.</summary>
    public IEnumerable<string> Addresses => server.Addresses;

    public Func<Task<bool>> Reload
    {
        get => setup.Reload;
        set => setup.Reload = value;
    }

    public ClusterRegistry Registry { get; } = server.Services.GetRequiredService<ExporterParts>().Registry;

    /// <exception cref="IOException">The listen address cannot be bound.</exception>
    public static async Task<RunningExporter> StartAsync(
        ExporterConfig config,
        ServerOptions options,
        ILogger log,
        TimeProvider time,
        long? descriptors,
        Func<ConfigResult>? reload = null,
        WebConfig? web = null,
        AlertingConfig? alerting = null
    )
    {
        string? refusal = null;
        var claimed = options.DefaultStoragePath is { } path
            ? StorageDirectory.Claim(
                path,
                string.Join(' ', options.Listen),
                config.Clusters.Select(cluster => cluster.Name),
                log,
                out refusal
            )
            : null;
        options = claimed is null
            ? options with
            {
                StorageRefusal = refusal,
            }
            : options with
            {
                StoragePath = options.DefaultStoragePath,
            };
        var setup = new ExporterSetup(config, options, log, time)
        {
            ClaimedStorage = claimed,
            Descriptors = descriptors,
            ReadFiles = reload,
            Alerting = alerting,
        };
        var access = new AuthenticationGate(web ?? WebConfig.None, options.HealthWithoutAuth);
        var server = await ExporterServer.StartAsync(
            options,
            services => services.AddExporter(_ => setup, hasStorage: options.StoragePath is not null),
            access,
            options.MaxConnections ?? DescriptorBudget.ForScrapes(config, descriptors),
            log
        );
        var running = new RunningExporter(server, setup);

        running._config.WatchWebConfig(options.WebConfigFile, access);
        return running;
    }

    public Task<bool> ReloadAsync(Func<ConfigResult> load) => _config.ReloadAsync(load);

    /// <summary>Lets running scrapes finish, then stops polling.</summary>
    public ValueTask DisposeAsync() => server.DisposeAsync();
}
