using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Runs an exporter in process, from polling to /metrics, on the test's clock.</summary>
internal sealed class SimulatedExporter
{
    private static readonly string[] NewSeries = ["clustermgr_page", "clustermgr_ticket", "clustermgr_command_info"];

    private static readonly HashSet<string> ReadMetrics =
    [
        .. PromtoolRules.Shipped.Metrics,
        .. PromtoolRules.Tickets.Metrics,
    ];

    private static readonly AlertRules OwnRules = new RuleSelection(new() { Clusters = [] }).ClusterRules;

    private readonly string _instance;
    private readonly Func<HttpMessageHandler> _members;
    private readonly TimeProvider _clock;
    private readonly ExporterConfig _original;
    private readonly Dictionary<string, string?> _series = new(StringComparer.Ordinal);
    private ExporterConfig _current;
    private (TestExporter Exporter, PeerDiscovery Peers) _running;
    private Dictionary<string, string>? _frozen;
    private ExporterTelemetry? _telemetry;
    private ConfigState _state;
    private ClusterRuleEvaluator? _tickets;

    /// <param name="instance">The instance label that Prometheus adds to the exporter's series.</param>
    public SimulatedExporter(
        string instance,
        ExporterConfig config,
        Func<HttpMessageHandler> members,
        TimeProvider clock
    )
    {
        (_instance, _original, _current, _members, _clock) = (instance, config, config, members, clock);
        _state = new(true, clock.GetUtcNow(), config.Clusters.Length);
        _running = Start();
    }

    /// <summary>The latest analysis, or null if the current configuration has no cluster.</summary>
    public ClusterAnalysis? Analysis => _running.Exporter.Registry.Clusters.SingleOrDefault()?.Publication.Analysis;

    public ClusterRegistry Registry => _running.Exporter.Registry;

    public AlertingTelemetry Alerting { get; } = new();

    public bool IsSidecar => _original.Clusters.Any(cluster => cluster.Role is LoneSidecar);

    /// <summary>Whether the last configuration reload succeeded.</summary>
    public bool ConfigLoaded { get; set; } = true;

    /// <summary>Overrides the rules version that the exporter reports. If null, it reports the real version.</summary>
    public int? RulesVersion { get; set; }

    /// <summary>Whether the exporter lacks the series of pages and tickets, which raises ExporterOutdated.</summary>
    public bool IsOld { get; set; }

    /// <summary>An address that this exporter cannot connect to, although other exporters can.</summary>
    public string? Unreachable { get; set; }

    /// <summary>Whether the exporter has the series of tickets, which makes a simulation slower.</summary>
    public bool DecidesTickets { get; init; }

    /// <summary>The metrics that a scrape returns. Default: those that the rules read.</summary>
    public HashSet<string> Metrics { get; set; } = ReadMetrics;

    public string? StorageProblem { get; set; }

    /// <summary>The expiry of the exporter's own TLS certificate, or null if it does not use TLS.</summary>
    public CertificateValidity? Certificate { get; set; }

    /// <summary>The exporter's shard of the clusters, or null if it is not sharded.</summary>
    public ClusterShare? Share { get; set; }

    /// <summary>Restarts the exporter. Without storage, it loses all state.</summary>
    public void Restart(bool hasStorage = false)
    {
        var saved = new FaultDocument(1, hasStorage && Analysis is { } last ? [SavedFaults.From(last)] : []);
        var json = System.Text.Json.JsonSerializer.Serialize(saved, FaultJson.Default.FaultDocument);
        Stop();
        _running = Start(System.Text.Json.JsonSerializer.Deserialize(json, FaultJson.Default.FaultDocument)!.Clusters);
    }

    public void Stop()
    {
        _ = _running.Peers.DisposeAsync().AsTask();
        _ = _running.Exporter.Registry.StopAsync();
    }

    /// <summary>Simulates stuck polls: every later scrape returns the same samples.</summary>
    public void Freeze() => _frozen = Scrape();

    public void Thaw() => _frozen = null;

    /// <summary>Reloads the configuration with only these members.</summary>
    public void Reload(ulong[] members) =>
        Reload(
            _original with
            {
                Clusters =
                [
                    .. _original.Clusters.Select(cluster =>
                        cluster with
                        {
                            Members =
                            [
                                .. members
                                    .Select(id => $"10.0.0.{id}:9998")
                                    .Select(host => new MemberConfig(host, new Uri($"http://{host}"))),
                            ],
                        }
                    ),
                ],
            }
        );

    /// <summary>Reloads the original configuration (true), or a configuration without clusters (false).</summary>
    public void Reload(bool watches) => Reload(watches ? _original : _original with { Clusters = [] });

    /// <summary>Reloads a configuration that marks all clusters as retired, that is, removed on purpose.</summary>
    public void Retire() =>
        Reload(
            _original with
            {
                Clusters = [],
                RetiredClusters = [.. _original.Clusters.Select(cluster => cluster.Name)],
            }
        );

    private void Reload(ExporterConfig next)
    {
        _running.Exporter.Registry.Evaluate(); // report a cluster's findings before it is removed
        _current = next;
        var change = _running.Exporter.Apply(_running.Peers.Expand(next));
        _state = new ConfigState(true, _clock.GetUtcNow(), next.Clusters.Length).WithRemoved(
            _state,
            change.Unwatched,
            next
        );
    }

    /// <summary>Returns the samples that the rules read, with the instance label that Prometheus would add.</summary>
    public Dictionary<string, string> Scrape()
    {
        if (_frozen is not null)
        {
            return _frozen;
        }
        _telemetry ??= new ExporterTelemetry(
            () => _state with { LastReloadSuccessful = ConfigLoaded, Share = Share },
            () => Samples.Process
        );
        _telemetry.RulesVersion = RulesVersion ?? BuiltInRules.LoadShipped().Version;
        _telemetry.Certificate = () => Certificate;
        _telemetry.FindProblems = () =>
            StorageProblem is null ? Registry.FindProblems() : [("storage", StorageProblem)];
        DecideTickets();
        var own = _telemetry.Collect();
        var bytes = Samples.Bytes(new MetricsBody(_running.Exporter.Registry.Statuses, own));
        var samples = new Dictionary<string, string>(StringComparer.Ordinal);
        var known = _series.GetAlternateLookup<ReadOnlySpan<char>>();
        foreach (var line in Encoding.UTF8.GetString(bytes).AsSpan().EnumerateLines())
        {
            if (line is [] or ['#', ..])
            {
                continue;
            }
            var value = line.LastIndexOf(' ');
            if (!known.TryGetValue(line[..value], out var series))
            {
                known[line[..value]] = series = NameSeries(line[..value].ToString());
            }
            if (
                series is not null
                && !(IsOld && NewSeries.Any(name => series.StartsWith(name, StringComparison.Ordinal)))
            )
            {
                samples.Add(series, line[(value + 1)..].ToString());
            }
        }
        return samples;
    }

    /// <summary>Evaluates the exporter's own rules. Their state outlasts a restart, as it does with storage.</summary>
    private void DecideTickets()
    {
        if (!DecidesTickets || Registry.Clusters.SingleOrDefault()?.Publication is not { } publication)
        {
            return;
        }
        var now = _clock.GetUtcNow();
        _tickets ??= new(OwnRules, new(), null);
        var sample = _tickets.Store.Times.Add(now.ToUnixTimeSeconds(), OwnRules.MaxLookbackSeconds);
        publication.Publish(_tickets.Evaluate(publication.Analysis, sample, now), isPreview: false);
    }

    /// <summary>Adds the instance label to a series. Returns null if no rule reads the metric.</summary>
    private string? NameSeries(string series) =>
        !Metrics.Contains(series.Split('{')[0]) ? null
        : series[^1] == '}' ? $"{series[..^1]},instance=\"{_instance}\"}}"
        : $"{series}{{instance=\"{_instance}\"}}";

    private (TestExporter, PeerDiscovery) Start(params ImmutableArray<SavedFaults> saved)
    {
        var exporter = new TestExporter(_clock, _ => Connect()) { ConnectCanary = Connect };
        exporter.Registry.Restored = saved;
        return (exporter, exporter.StartWithPeers(() => _current));
    }

    private RequestRecorder Connect() =>
        new(_members())
        {
            IsRecording = false,
            Intercept = (request, _) =>
                request.RequestUri!.Authority == Unreachable
                    ? throw new HttpRequestException("", new SocketException((int)SocketError.HostUnreachable))
                    : null,
        };
}
