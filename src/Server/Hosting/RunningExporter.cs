using Clustermgr.Timing;
using ClustermgrExporter.Discovery;
using ClustermgrExporter.Web;
using ClustermgrExporter.Web.Access;

namespace ClustermgrExporter.Hosting;

internal sealed class RunningExporter : IAsyncDisposable
{
    private readonly ExporterTelemetry _telemetry;
    private readonly NameResolver _names = new();
    private readonly ActiveConfig _config;
    private readonly ExporterMetrics _exporterPage;
    private readonly StorageDirectory? _storage;
    private readonly HistoryFiles? _history;
    private readonly FaultFile? _faults;
    private readonly WatchedTime _time;
    private RuleMonitor? _rules;
    private ExporterServer? _server;

    private RunningExporter(
        ExporterConfig config,
        ServerOptions options,
        ILogger log,
        TimeProvider time,
        long? descriptors
    )
    {
        _telemetry = new ExporterTelemetry(() => _config!.State, () => ProcessReading.Read());
        _telemetry.RulesVersion = DirectRules.LoadShipped().Version;
        Registry = new ClusterRegistry(
            new SharedTransports(_names).Acquire,
            _time = new(time),
            log,
            _telemetry.RecordRequest,
            canary => CollectorFactory.CreateCanaryTransport(canary, _names)
        );
        _telemetry.FindProblems = FindProblems;
        _storage = options.StoragePath is { } directory ? new(directory, log) : null;
        _history = _storage is null ? null : new(_storage, Registry.Incidents, time, log);
        _faults = _storage is null ? null : new(_storage, Registry, time);
        _config = new ActiveConfig(config, Registry, descriptors, time, log, _storage);
        _exporterPage = new ExporterMetrics(_telemetry, time);
        Site = new PageRouter(options, Registry, _exporterPage, time, () => Reload?.Invoke() ?? Task.FromResult(false));
    }

    /// <summary>The URL of the built-in HTTP server. Throws if the exporter was started without a listen
    /// address.</summary>
    public Uri Url => _server!.Url;

    /// <summary>The listen addresses. A Unix socket has the form unix:/path.</summary>
    public IEnumerable<string> Addresses => _server!.Addresses;

    /// <summary>The handler of POST /-/reload; null if the configuration cannot be reloaded.</summary>
    public Func<Task<bool>>? Reload { get; set; }

    public ClusterRegistry Registry { get; }

    public PageRouter Site { get; }

    /// <summary>Starts polling, and starts the HTTP server if the options have a listen address. Without an address,
    /// the caller must serve <see cref="Site"/>.</summary>
    /// <param name="descriptors">The file descriptor limit of the process; null if there is none.</param>
    /// <param name="reload">Re-reads secrets and certificates; null in the demo, which has none.</param>
    /// <param name="alerting">Null to send no alerts.</param>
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
        LookupThreads.Reserve();
        var running = new RunningExporter(config, options, log, time, descriptors);
        try
        {
            running._history?.Start();
            running._faults?.Start();
            await running._config.StartAsync(reload);
            running._rules = new RuleMonitor(
                config,
                new(running.Registry, running._exporterPage, running._telemetry, running._names, time, log),
                running._storage is { } storage ? new(storage) : null
            );
            var connections = options.MaxConnections ?? DescriptorBudget.ForScrapes(config, descriptors);
            // Start the server before alerting, because alerts link to the server's URL.
            var page = options.Listen.IsEmpty
                ? options.ExternalUrl
                : await running.ServeAsync(options, web ?? WebConfig.None, connections, log);
            if (page is not null)
            {
                running._rules.Page = page;
                running._telemetry.Url = page.AbsoluteUri.TrimEnd('/');
            }
            await running._config.StartAlertingAsync(alerting, running._rules.Prepare);
            running._rules.Start();
            return running;
        }
        catch
        {
            await running.DisposeAsync();
            throw;
        }
    }

    private IEnumerable<(string Problem, string Reason)> FindProblems() =>
        [
            .. _storage?.Problems.Values.Select(reason => ("storage", reason)) ?? [],
            .. Registry.FindProblems(),
            .. _time.IsOverloaded
                ? [("overload", "The exporter's timers run late, which delays its timeouts: give it more CPU")]
                : Array.Empty<(string, string)>(),
        ];

    private async Task<Uri> ServeAsync(ServerOptions options, WebConfig web, int connections, ILogger log)
    {
        var access = new AccessGate(web, options.HealthWithoutAuth);
        _telemetry.CertificateExpiry = () => access.Config.Tls?.Certificate.TargetCertificate.NotAfter;
        _config.WatchWebConfig(options.WebConfigFile, access);
        _server = await ExporterServer.StartAsync(options, Site, _telemetry, access, connections, log);
        _config.Peers.OwnUrl = new(_server.Url, $"{options.RoutePrefix}/");
        return options.GetPageUrl(_server.Url);
    }

    public Task<bool> ReloadAsync(Func<ConfigResult> load) => _config.ReloadAsync(load);

    /// <summary>Lets running scrapes finish, then stops polling.</summary>
    public async ValueTask DisposeAsync()
    {
        _config.StopWatching();
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }
        await _config.DisposeAsync();
        _time.Dispose();
        if (_history is not null)
        {
            await _history.DisposeAsync();
        }
        if (_faults is not null)
        {
            await _faults.DisposeAsync();
        }
        if (_rules is not null)
        {
            await _rules.DisposeAsync();
        }
        _storage?.Dispose();
        await Registry.StopAsync();
    }
}
