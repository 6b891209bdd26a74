namespace ClustermgrExporter.Metrics.Telemetry;

/// <summary>Caches the exporter's own rendered metrics for one second, because reading /proc is a large part of the
/// cost of a scrape. Also tracks the time of the last scrape.</summary>
internal sealed class ExporterMetrics(ExporterTelemetry telemetry, TimeProvider clock)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private ExporterLines? _collected;
    private long _collectedAt;
    private long _scraped = clock.GetTimestamp();
    private volatile bool _assumedNeverScraped;

    public ExporterTelemetry Telemetry => telemetry;

    /// <summary>Returns the rendered metrics, which are at most one second old.</summary>
    public ExporterLines GetCurrent()
    {
        lock (_gate)
        {
            if (_collected is null || clock.GetElapsedTime(_collectedAt) >= MaxAge)
            {
                _collectedAt = clock.GetTimestamp();
                _collected = telemetry.Collect();
            }
            return _collected;
        }
    }

    public void Invalidate() => _collected = null;

    /// <summary>Records a scrape. Its timestamp appears in the metrics from the next collection on.</summary>
    /// <param name="whole">Whether the scrape covered all clusters.</param>
    public void RecordScrape(bool whole)
    {
        if (whole)
        {
            Volatile.Write(ref _scraped, clock.GetTimestamp());
            _assumedNeverScraped = false;
        }
        telemetry.RecordScrape(clock.GetUtcNow());
    }

    /// <summary>The time since the last scrape of all clusters, or since startup if there was none.</summary>
    public TimeSpan TimeSinceScrape =>
        _assumedNeverScraped ? TimeSpan.MaxValue : clock.GetElapsedTime(Volatile.Read(ref _scraped));

    /// <summary>Treats the exporter as unscraped until the next full scrape, so it resumes sending alerts at
    /// once.</summary>
    public void AssumeNeverScraped() => _assumedNeverScraped = true;
}
