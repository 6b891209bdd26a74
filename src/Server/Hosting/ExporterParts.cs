using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Timing;
using ClustermgrExporter.Alerting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.State;
using ClustermgrExporter.History;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Storage;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Hosting;

/// <summary>The long-lived objects of one exporter, each built from those before it.</summary>
internal sealed class ExporterParts : IAsyncDisposable
{
    private readonly ExporterSetup _setup;
    private readonly StorageDirectory? _storage;
    private readonly WatchedTime _time;

    public ExporterParts(ExporterSetup setup)
    {
        var (log, time, resolver) = (setup.Log, setup.Time, new NameResolver());
        _setup = setup;
        _storage = setup.ClaimedStorage ?? (setup.Options.StoragePath is { } path ? new(path, log) : null);
        _time = new(time);
        Telemetry = new(() => Config!.State, () => ProcessReading.Read())
        {
            RulesVersion = BuiltInRules.LoadShipped().Version,
            FindProblems = FindProblems,
        };
        var metrics = new ExporterMetrics(Telemetry, time);
        Registry = new(new SharedTransports(resolver).Acquire, _time, log, Telemetry.RecordRequest, canary =>
            CollectorFactory.CreateCanaryTransport(canary, resolver)
        );
        Config = new(setup.Config, Registry, setup.Descriptors, time, log, _storage);
        Rules = new(
            setup.Config,
            new(Registry, metrics, Telemetry, resolver, time, log),
            _storage is null ? null : new(_storage)
        );
        Endpoints = new(setup.Options, Registry, metrics, time, () => setup.Reload());
    }

    public ExporterTelemetry Telemetry { get; }

    public ClusterRegistry Registry { get; }

    public ActiveConfig Config { get; }

    public RuleMonitor Rules { get; }

    public WebEndpoints Endpoints { get; }

    public StorageOwner CreateOwnerFile() => new(_storage!, string.Join(' ', _setup.Options.Listen), _setup.Time);

    public FaultFile CreateFaultFile() => new(_storage!, Registry, _setup.Time);

    public ProcessFile CreateProcessFile() => new(_storage!, Registry, _setup.Time);

    public ChangeFile CreateChangeFile() => new(_storage!, Registry, _setup.Time);

    public HistoryFiles CreateHistoryFiles() => new(_storage!, Registry.Incidents, _setup.Time, _setup.Log);

    public async ValueTask DisposeAsync()
    {
        await Config.DisposeAsync();
        _time.Dispose();
        _storage?.Dispose();
    }

    private IEnumerable<(string Problem, string Reason)> FindProblems() =>
        [
            .. _storage?.Problems.Values.Select(reason => ("storage", reason)) ?? [],
            .. Registry.FindProblems(),
            .. _time.IsOverloaded
                ? [("overload", "The exporter's timers run late, which delays its timeouts: give it more CPU")]
                : Array.Empty<(string, string)>(),
        ];
}
