using ClustermgrExporter.Discovery;
using ClustermgrExporter.Tests.Exposition;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>One exporter: the whole program from poll to page, on the test's clock.</summary>
internal sealed class SimulatedExporter
{
    private readonly string _instance;
    private readonly Func<HttpMessageHandler> _members;
    private readonly TimeProvider _clock;
    private readonly ExporterConfig _original;
    private readonly Dictionary<string, string?> _series = new(StringComparer.Ordinal);
    private readonly CanaryCleanup _cleanup = new();
    private ExporterConfig _current;
    private (ClusterRegistry Registry, PeerDiscovery Peers) _running;
    private Dictionary<string, string>? _frozen;
    private ExporterTelemetry? _telemetry;
    private ConfigState _state;

    /// <param name="instance">Its instance label in Prometheus.</param>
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

    /// <summary>The analysis on its page; null if the current configuration has no cluster.</summary>
    public ClusterAnalysis? Analysis => _running.Registry.Clusters.SingleOrDefault()?.Publication.Analysis;

    public ClusterRegistry Registry => _running.Registry;

    public bool IsSidecar => _original.Clusters.Any(cluster => cluster.Sidecar);

    /// <summary>Whether its last attempt to load a configuration succeeded.</summary>
    public bool ConfigLoaded { get; set; } = true;

    /// <summary>Version of the rules that it ships; null for that of this program.</summary>
    public int? RulesVersion { get; set; }

    /// <summary>An address to which only this exporter cannot connect.</summary>
    public string? Unreachable { get; set; }

    public string? StorageProblem { get; set; }

    /// <summary>Of its own pages; null without TLS.</summary>
    public DateTimeOffset? CertificateExpiresAt { get; set; }

    /// <summary>Its share of the clusters; null if it polls all of them.</summary>
    public ClusterShare? Share { get; set; }

    /// <summary>Kills and restarts it: it forgets everything.</summary>
    public void Restart()
    {
        Stop();
        _running = Start();
    }

    public void Stop()
    {
        _ = _running.Peers.DisposeAsync().AsTask();
        _ = _running.Registry.StopAsync();
    }

    /// <summary>Simulates stuck polls: its page stays unchanged.</summary>
    public void Freeze() => _frozen = Scrape();

    public void Thaw() => _frozen = null;

    /// <summary>Reloads: from now on it watches these members.</summary>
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

    /// <summary>Reloads: from now on it watches nothing (false), or its original configuration (true).</summary>
    public void Reload(bool watches) => Reload(watches ? _original : _original with { Clusters = [] });

    /// <summary>Reloads: its clusters were taken out on purpose.</summary>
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
        _running.Registry.Evaluate(); // findings of a cluster that goes are reported
        _current = next;
        var change = _cleanup.Wait(() => _running.Registry.ApplyAsync(_running.Peers.Expand(next))).Result;
        _state = new ConfigState(true, _clock.GetUtcNow(), next.Clusters.Length).WithRemoved(
            _state,
            change.Unwatched,
            next
        );
    }

    /// <summary>The samples that the rules read, with the label that Prometheus adds.</summary>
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
        _telemetry.RulesVersion = RulesVersion ?? DirectRules.LoadShipped().Version;
        _telemetry.CertificateExpiry = () => CertificateExpiresAt;
        _telemetry.FindProblems = () =>
            StorageProblem is null ? Registry.FindProblems() : [("storage", StorageProblem)];
        var own = _telemetry.Collect();
        var bytes = Samples.Bytes(new MetricsBody(_running.Registry.Pages, own));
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
            if (series is not null)
            {
                samples.Add(series, line[(value + 1)..].ToString());
            }
        }
        return samples;
    }

    /// <returns>Null if no rule reads it.</returns>
    private string? NameSeries(string series) =>
        !Rules.Shipped.Metrics.Contains(series.Split('{')[0]) ? null
        : series[^1] == '}' ? $"{series[..^1]},instance=\"{_instance}\"}}"
        : $"{series}{{instance=\"{_instance}\"}}";

    private (ClusterRegistry, PeerDiscovery) Start()
    {
        var log = new LoggerConfiguration().CreateLogger();
        var registry = new ClusterRegistry(
            (_, _) =>
                new RequestRecorder(_members())
                {
                    IsRecording = false,
                    Intercept = (request, _) =>
                        request.RequestUri!.Authority == Unreachable
                            ? throw new HttpRequestException("", new SocketException((int)SocketError.HostUnreachable))
                            : null,
                },
            _clock,
            log,
            canaryTransport: _ => _cleanup.Wrap(_members())
        );
        PeerDiscovery? peers = null;
        peers = new(
            registry,
            () => _cleanup.Wait(() => registry.ApplyAsync(peers!.Expand(_current))),
            file: null,
            _clock,
            log
        );
        _ = registry.ApplyAsync(peers.Expand(_current));
        return (registry, peers);
    }
}
