namespace ClustermgrExporter.Telemetry;

/// <summary>
/// The exporter's own series, collected at most once a second: reading /proc takes a good part of a scrape, and must
/// not be repeated for every scrape.
/// </summary>
/// <param name="clock">Measures the age of the collected lines.</param>
internal sealed class ExporterMetrics(ExporterTelemetry telemetry, TimeProvider clock)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private ExporterLines? _collected;
    private long _collectedAt;
    private long _scraped = clock.GetTimestamp();
    private volatile bool _assumedNeverScraped;

    public ExporterTelemetry Telemetry => telemetry;

    /// <summary>The newest lines, at most a second old.</summary>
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

    /// <summary>Discards the collected lines.</summary>
    public void Invalidate() => _collected = null;

    /// <summary>Records a scrape. The next lines show its time.</summary>
    /// <param name="whole">Whether the page had all clusters.</param>
    public void RecordScrape(bool whole)
    {
        if (whole)
        {
            Volatile.Write(ref _scraped, clock.GetTimestamp());
            _assumedNeverScraped = false;
        }
        telemetry.RecordScrape(clock.GetUtcNow());
    }

    /// <summary>Time since the last scrape of all clusters, or since the start.</summary>
    public TimeSpan TimeSinceScrape =>
        _assumedNeverScraped ? TimeSpan.MaxValue : clock.GetElapsedTime(Volatile.Read(ref _scraped));

    /// <summary>Assumes that nobody scraped before the start either.</summary>
    public void AssumeNeverScraped() => _assumedNeverScraped = true;
}
