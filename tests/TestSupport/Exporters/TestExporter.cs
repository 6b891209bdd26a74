using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Builds the parts of an exporter around a test's clock and network. A part is created at its first use, and
/// nothing is polled before <see cref="Start"/>.</summary>
/// <param name="connect">Creates the HTTP handler of a cluster; null if the test must send no request.</param>
internal sealed class TestExporter(TimeProvider clock, Func<ClusterConfig, HttpMessageHandler>? connect = null)
{
    private readonly CanaryCleanup _cleanup = new();

    public ILogger Log { get; init; } = Serilog.Core.Logger.None;

    /// <summary>Null to run no canaries.</summary>
    public Func<HttpMessageHandler>? ConnectCanary { get; init; }

    /// <summary>Null to connect to the configured Alertmanagers.</summary>
    public Func<HttpMessageHandler>? ConnectAlertmanager { get; init; }

    public Func<ConfigState> ReadConfig { get; init; } = () => new(true, clock.GetUtcNow(), 1);

    public ClusterRegistry Registry =>
        field ??= new(
            connect ?? (_ => new ThrowingHandler(new InvalidOperationException("the test has no network"))),
            clock,
            Log,
            canaryTransport: ConnectCanary is null ? null : _ => _cleanup.Wrap(ConnectCanary())
        );

    public ExporterTelemetry Telemetry =>
        field ??= new(ReadConfig, () => null) { RulesVersion = BuiltInRules.LoadShipped().Version };

    public ExporterMetrics Metrics => field ??= new(Telemetry, clock);

    public AlertingServices AlertingServices =>
        new(Registry, Metrics, Telemetry, new NameResolver(), clock, Log) { Connect = ConnectAlertmanager };

    public ClusterRegistry Start(ExporterConfig config)
    {
        Apply(config);
        return Registry;
    }

    /// <summary>Starts polling, and lets a sidecar find the other members of its cluster.</summary>
    /// <param name="getConfig">Returns the current configuration.</param>
    public PeerDiscovery StartWithPeers(Func<ExporterConfig> getConfig, PeerFile? file = null)
    {
        PeerDiscovery? peers = null;
        peers = new(Registry, () => Task.FromResult(Apply(peers!.Expand(getConfig()))), file, clock, Log)
        {
            OwnUrl = SidecarHandler.OwnUrl,
        };
        Apply(peers.Expand(getConfig()));
        return peers;
    }

    /// <summary>Applies a configuration, and waits until the pollers that it replaces have stopped.</summary>
    public RegistryChange Apply(ExporterConfig config) => _cleanup.Wait(() => Registry.ApplyAsync(config)).Result;

    public void Stop() => _cleanup.Wait(Registry.StopAsync);
}
