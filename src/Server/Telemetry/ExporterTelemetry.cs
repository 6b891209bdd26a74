using Prometheus;
using PrometheusGauge = Prometheus.Gauge;

namespace ClustermgrExporter.Telemetry;

/// <summary>The configuration in force.</summary>
/// <param name="LastReloadSuccessful">Whether the last attempt to load it succeeded. The load at the start
/// counts.</param>
/// <param name="LastReloadSuccess">Time of the last successful load.</param>
/// <param name="Clusters">How many clusters it names.</param>
internal sealed record ConfigState(bool LastReloadSuccessful, DateTimeOffset LastReloadSuccess, int Clusters)
{
    /// <summary>How long a cluster that is no longer watched is reported.</summary>
    private static readonly TimeSpan UnwatchedRetention = TimeSpan.FromDays(1);

    /// <summary>Clusters that a reload removed while they had alerts, with the time of removal.</summary>
    public ImmutableSortedDictionary<string, DateTimeOffset> Unwatched { get; init; } =
        ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    /// <inheritdoc cref="ExporterConfig.RetiredClusters"/>
    public ImmutableArray<string> Retired { get; init; } = [];

    /// <summary>The state after a successful load.</summary>
    /// <param name="before">The previous state.</param>
    /// <param name="unwatched">Removed clusters that had alerts.</param>
    public ConfigState WithRemoved(ConfigState before, IEnumerable<string> unwatched, ExporterConfig config) =>
        this with
        {
            Retired = config.RetiredClusters,
            Unwatched = before
                .Unwatched.SetItems(unwatched.Select(name => KeyValuePair.Create(name, LastReloadSuccess)))
                .RemoveRange(config.Clusters.Select(cluster => cluster.Name).Concat(config.RetiredClusters)),
        };

    /// <summary>This exporter's share of all clusters; null if it polls all of them.</summary>
    public ClusterShare? Share { get; init; }

    /// <summary>Number of DNS names whose last lookup failed; null if no DNS names are configured.</summary>
    public int? NamesFailing { get; init; }

    /// <summary>The state without entries that are no longer reported.</summary>
    public ConfigState WithoutExpired(DateTimeOffset now) =>
        this with
        {
            Unwatched = Unwatched.RemoveRange(
                Unwatched.Where(gone => now - gone.Value > UnwatchedRetention).Select(gone => gone.Key)
            ),
        };
}

/// <summary>
/// The exporter's own metrics, in their own registry. The series of clusters are rendered elsewhere: a scrape between
/// two gauge updates would see half of a poll.
/// </summary>
internal sealed class ExporterTelemetry
{
    private readonly Lock _counting = new();
    private readonly CollectorRegistry _registry = Metrics.NewCustomRegistry();
    private readonly Histogram _requestDuration;
    private readonly Func<ConfigState> _config;
    private readonly Func<ProcessReading?> _process;
    private DateTimeOffset? _lastScrape;

    /// <summary>The configuration in force.</summary>
    public ConfigState Config => _config();

    /// <param name="config">The configuration in force.</param>
    /// <param name="process">Reads this process; null if it cannot be read.</param>
    public ExporterTelemetry(Func<ConfigState> config, Func<ProcessReading?> process)
    {
        _config = config;
        _process = process;
        var factory = Metrics.WithCustomRegistry(_registry);
        factory.ExemplarBehavior = ExemplarBehavior.NoExemplars();
        _requestDuration = CreateHistogram(factory, ExporterSeries.RequestDuration);
        HttpDuration = CreateHistogram(factory, ExporterSeries.HttpDuration);
        HttpInProgress = factory.CreateGauge(
            ExporterSeries.HttpInProgress.Name,
            ExporterSeries.HttpInProgress.Help,
            [.. ExporterSeries.HttpInProgress.Labels]
        );
    }

    public AlertingTelemetry Alerting { get; } = new();

    /// <summary>For the middleware that measures this exporter's own server.</summary>
    public Histogram HttpDuration { get; }

    /// <inheritdoc cref="HttpDuration"/>
    public PrometheusGauge HttpInProgress { get; }

    /// <summary>Records a request to a member that has ended; not during a collection: the library reads the buckets
    /// and the count of a histogram one after the other, and they would differ.</summary>
    public void RecordRequest(in CompletedRequest request)
    {
        lock (_counting)
        {
            _requestDuration
                .WithLabels(LabelNames.ToLabel(request.Endpoint), LabelNames.ToLabel(request.Outcome))
                .Observe(request.Took.TotalSeconds);
        }
    }

    /// <summary>URL of the pages, as others reach them, without a slash at its end; null while it is unknown.</summary>
    public string? Url { get; set; }

    /// <summary>Version of the rules that this program ships.</summary>
    public double? RulesVersion { get; set; }

    /// <summary>Reads when the certificate of the pages expires; null without TLS.</summary>
    public Func<DateTimeOffset?> CertificateExpiry { get; set; } = () => null;

    public Func<IEnumerable<(string Problem, string Reason)>> FindProblems { get; set; } = () => [];

    public void RecordScrape(DateTimeOffset at) => _lastScrape = at;

    public ExporterReading Read() =>
        new(_config(), _process(), Alerting, Url, RulesVersion, CertificateExpiry(), _lastScrape)
        {
            Problems = [.. FindProblems()],
        };

    public ExporterLines Collect()
    {
        var reading = Read();
        return new(Render(reading, MetricsFormat.Text004), Render(reading, MetricsFormat.OpenMetrics1));
    }

    /// <summary>All series in one format; OpenMetrics includes its EOF marker.</summary>
    private byte[] Render(ExporterReading reading, MetricsFormat format)
    {
        using var target = new MemoryStream(16 << 10);
        var lines = new LineWriter();
        foreach (var row in ExporterSeries.Rows)
        {
            var written = lines.Render(row, reading);
            if (!written.IsEmpty)
            {
                target.Write(row.Family.Header(format));
                target.Write(written);
            }
        }
        lock (_counting)
        {
            // Into memory, so that it does not wait.
            _registry
                .CollectAndExportAsTextAsync(
                    target,
                    format == MetricsFormat.OpenMetrics1
                        ? ExpositionFormat.OpenMetricsText
                        : ExpositionFormat.PrometheusText
                )
                .GetAwaiter()
                .GetResult();
        }
        return target.ToArray();
    }

    private static Histogram CreateHistogram(MetricFactory factory, Family series) =>
        factory.CreateHistogram(
            series.Name,
            series.Help,
            [.. series.Labels],
            new HistogramConfiguration
            {
                SuppressInitialValue = true,
                Buckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
            }
        );
}
