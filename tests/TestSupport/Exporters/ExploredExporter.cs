using ClustermgrExporter.Discovery;
using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Tests.Support;

/// <summary>A complete exporter, from polling to rule evaluation, that runs on the test's clock.</summary>
internal sealed class ExploredExporter : IDisposable, ILogEventSink
{
    private static readonly string[] CommonLabels =
    [
        "alertname",
        "cluster",
        "condition",
        "cubefs_cluster",
        "page",
        "severity",
        "ticket",
    ];

    private readonly TestExporter _exporter;
    private readonly StorageDirectory? _storage;
    private readonly AlertStateFile? _file;
    private readonly PeriodicSaver[] _savers;
    private readonly PeerDiscovery _peers;
    private readonly RuleMonitor _rules;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;
    private AlertingConfig _alerting;

    /// <param name="folder">The directory for --storage.path; null to persist nothing.</param>
    /// <param name="alertmanager">Receives the alerts; null to send none.</param>
    /// <param name="site">The value of the external label "site"; "" to omit the label.</param>
    /// <param name="sends">False for a configuration without the section alerting.</param>
    /// <param name="network">The connections of a sidecar's host.</param>
    public ExploredExporter(
        ExporterConfig config,
        SimulatedCluster cluster,
        TimeProvider clock,
        string? folder,
        FakeAlertmanager? alertmanager = null,
        string site = "",
        bool sends = true,
        Func<StorageDirectory, ClusterRegistry, PeriodicSaver[]>? moreFiles = null,
        (Func<HttpMessageHandler> Cluster, Func<HttpMessageHandler> Alertmanager)? network = null
    )
    {
        _alerting = new()
        {
            Alertmanagers = alertmanager is null ? [] : [new(new Uri("http://127.0.0.1:9093/"))],
            SendAlways = true,
        };
        UseSite(site);
        var log = new LoggerConfiguration().WriteTo.Sink(this, LogEventLevel.Error).CreateLogger();
        HttpMessageHandler Connect() => network?.Cluster() ?? new SimulatorHandler([cluster], clock);
        _exporter = new(clock, _ => Connect())
        {
            Log = log,
            ConnectCanary = Connect,
            ConnectAlertmanager = alertmanager is null ? null : network?.Alertmanager ?? alertmanager.Connect,
        };
        _storage = folder is null ? null : new(folder, log);
        _savers = _storage is null
            ? []
            : [new FaultFile(_storage, Registry, clock), .. moreFiles?.Invoke(_storage, Registry) ?? []];
        Array.ForEach(_savers, saver => saver.Start());
        _peers = _exporter.StartWithPeers(() => config, _storage is null ? null : new(_storage));
        _file = _storage is null ? null : new(_storage);
        _rules = new(config, _exporter.AlertingServices, _file);
        _rules.Prepare(config, sends ? _alerting : null)().GetAwaiter().GetResult();

        // With a context, continuations would run on other threads, which makes runs nondeterministic.
        SynchronizationContext.SetSynchronizationContext(null);
        _running = _rules.RunAsync(_stop.Token);
    }

    /// <summary>Pending and firing alerts, keyed by name and subject; null before the first evaluation.</summary>
    public Dictionary<string, Alert>? Alerts => _exporter.Telemetry.Alerting.Current?.Alerts.ToDictionary(GetName);

    /// <summary>The severity of each firing alert, keyed by name and subject; null before the first
    /// evaluation.</summary>
    public Dictionary<string, string>? Firing =>
        Alerts
            ?.Where(alert => alert.Value.FiresAt is null)
            .ToDictionary(alert => alert.Key, alert => alert.Value.Labels["severity"]);

    public ClusterRegistry Registry => _exporter.Registry;

    public AlertingTelemetry Alerting => _exporter.Telemetry.Alerting;

    public ClusterStatus Page => Registry.Clusters.Single().Publication.Status;

    public ClusterAnalysis Analysis => Page.Analysis;

    /// <summary>The errors that the exporter has logged. Each error is a bug.</summary>
    public List<string> Errors { get; } = [];

    /// <summary>The series on /metrics, without their values and without the poll counters. Tickets lack their
    /// texts, which appear only after their delay.</summary>
    public HashSet<string> Series =>
        [
            .. Regex
                .Matches(
                    Regex.Replace(Metrics, "(clustermgr_ticket{.*),title=.*", "$1} "),
                    "^(?!#|clustermgr_poll).* ",
                    RegexOptions.Multiline
                )
                .Select(line => line.Value),
        ];

    public string Metrics
    {
        get
        {
            using var page = new MemoryStream();
            new MetricsBody(Registry.Statuses, new ExporterLines([], [])).WriteTo(page, MetricsFormat.Text004);
            return Encoding.UTF8.GetString(page.ToArray());
        }
    }

    /// <summary>The label sets of the alerts that should be firing in Alertmanager; null before the first
    /// evaluation.</summary>
    public IEnumerable<string>? Announced =>
        Alerts
            ?.Values.Where(alert => alert.FiresAt is null)
            .Select(alert => FakeAlertmanager.GetKey(AlertDispatcher.GetLabels(alert.SentLabels, _alerting)!));

    /// <param name="site">The value of the external label "site"; "" to omit the label.</param>
    public void Reload(ExporterConfig config, string site = "")
    {
        UseSite(site);
        _exporter.Apply(config);
        _rules.Prepare(config, _alerting)().GetAwaiter().GetResult();
    }

    public void StopSending(ExporterConfig config) => _rules.Prepare(config, null)().GetAwaiter().GetResult();

    /// <summary>Waits for the work that the test clock does not drive: writing the state file and sending
    /// alerts.</summary>
    public void Settle()
    {
        while (!_rules.Idle.IsCompleted)
        {
            _rules.Idle.GetAwaiter().GetResult();
        }
        _file?.Written.GetAwaiter().GetResult();
    }

    public void Emit(LogEvent logEvent) =>
        Errors.Add($"{logEvent.RenderMessage(CultureInfo.InvariantCulture)} {logEvent.Exception}");

    public void Dispose()
    {
        _peers.DisposeAsync().AsTask().GetAwaiter().GetResult();
        _stop.Cancel();
        _running.GetAwaiter().GetResult();
        _rules.StopAsync(CancellationToken.None).GetAwaiter().GetResult();
        _rules.Dispose();
        _stop.Dispose();
        Task.WaitAll(_savers.Select(saver => saver.StopAsync(CancellationToken.None)));
        _storage?.Dispose();
        _exporter.Stop();
    }

    /// <summary>Returns the name and the subject. A ticket has its own name, also if Prometheus delivers it.</summary>
    public static string GetName(Alert alert)
    {
        var subject = alert.Labels.Where(label => !CommonLabels.Contains(label.Key)).Select(label => label.Value);
        return string.Join(' ', subject.Prepend(alert.Labels.GetValueOrDefault("ticket", alert.Name)));
    }

    private void UseSite(string site) =>
        _alerting = _alerting with
        {
            ExternalLabels =
                site.Length == 0
                    ? ImmutableSortedDictionary<string, string>.Empty
                    : ImmutableSortedDictionary<string, string>.Empty.Add("site", site),
        };
}
