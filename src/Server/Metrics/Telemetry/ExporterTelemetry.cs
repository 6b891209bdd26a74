using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Prometheus;
using PrometheusGauge = Prometheus.Gauge;

namespace ClustermgrExporter.Metrics.Telemetry;

/// <summary>The exporter's own metrics, in a separate prometheus-net registry. Cluster metrics do not use the registry,
/// because a scrape between two gauge updates would see half of a poll.</summary>
internal sealed class ExporterTelemetry
{
    private readonly Lock _counting = new();
    private readonly CollectorRegistry _registry = Prometheus.Metrics.NewCustomRegistry();
    private readonly Histogram _requestDuration;
    private readonly Func<ConfigState> _config;
    private readonly Func<ProcessReading?> _process;
    private DateTimeOffset? _lastScrape;

    public ConfigState Config => _config();

    public ExporterTelemetry(Func<ConfigState> config, Func<ProcessReading?> process)
    {
        _config = config;
        _process = process;
        var factory = Prometheus.Metrics.WithCustomRegistry(_registry);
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

    public Histogram HttpDuration { get; }

    public PrometheusGauge HttpInProgress { get; }

    /// <summary>Records a completed request to a member. The lock excludes a concurrent collection: prometheus-net
    /// reads a histogram's buckets and count separately, so they could disagree.</summary>
    public void RecordRequest(in CompletedRequest request)
    {
        lock (_counting)
        {
            _requestDuration
                .WithLabels(LabelNames.ToLabel(request.Endpoint), LabelNames.ToLabel(request.Outcome))
                .Observe(request.Took.TotalSeconds);
        }
    }

    /// <summary>The external URL of the exporter, without a trailing slash; null while it is unknown.</summary>
    public string? Url { get; set; }

    public double? RulesVersion { get; set; }

    public Func<CertificateValidity?> Certificate { get; set; } = () => null;

    public Func<IEnumerable<(string Problem, string Reason)>> FindProblems { get; set; } = () => [];

    public void RecordScrape(DateTimeOffset at) => _lastScrape = at;

    public ExporterReading Read() =>
        new(_config(), _process(), Alerting, Url, RulesVersion, Certificate(), _lastScrape, [.. FindProblems()]);

    public ExporterLines Collect()
    {
        var reading = Read();
        return new(Render(reading, MetricsFormat.Text004), Render(reading, MetricsFormat.OpenMetrics1));
    }

    /// <summary>Renders all of the exporter's own metrics in one format. OpenMetrics output includes the EOF
    /// marker.</summary>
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
            // Blocking on the task is safe here, because it writes to a MemoryStream.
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
