namespace ClustermgrExporter.Tests.Metrics;

public sealed class ExporterMetricsTests
{
    private readonly FakeTimeProvider _clock = new();
    private int _reads;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void ExporterMetricsAreCollectedAtMostOnceASecond()
    {
        var page = Page();

        var first = page.GetCurrent();
        _clock.Advance(TimeSpan.FromMilliseconds(999));
        Assert.Same(first, page.GetCurrent());
        var reads = _reads;

        _clock.Advance(TimeSpan.FromMilliseconds(1));
        Assert.NotSame(first, page.GetCurrent());
        Assert.Equal(2 * reads, _reads);
    }

    /// <summary>A request may be recorded while prometheus-net is reading the buckets one by one.</summary>
    [Fact]
    public async Task HistogramCountMatchesItsBucketsUnderConcurrentUpdates()
    {
        var telemetry = new ExporterTelemetry(() => new ConfigState(true, DateTimeOffset.UnixEpoch, 1), () => null);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var ended = Task.Run(
            () =>
            {
                long requests = 0;
                for (; !stop.IsCancellationRequested; requests++)
                {
                    if (requests % 100 == 0)
                    {
                        Thread.Yield();
                    }
                    telemetry.RecordRequest(
                        Samples.Ended(
                            (Endpoint)(requests % 4),
                            requests % 3 == 0 ? Outcome.Timeout : Outcome.Ok,
                            TimeSpan.FromMilliseconds(requests % 7000)
                        )
                    );
                }
                return requests;
            },
            Ct
        );
        for (var i = 0; i < 100; i++)
        {
            // The parser throws if the count differs from the +Inf bucket.
            ExpositionParser.Parse(telemetry.Collect().GetText(MetricsFormat.OpenMetrics1), MetricsFormat.OpenMetrics1);
        }
        await stop.CancelAsync();
        var requests = await ended;

        var last = ExpositionParser.Parse(
            telemetry.Collect().GetText(MetricsFormat.OpenMetrics1),
            MetricsFormat.OpenMetrics1
        );
        Assert.Equal(
            requests,
            last.All("clustermgr_request_duration_seconds_count")
                .Sum(sample => long.Parse(sample.Text, System.Globalization.CultureInfo.InvariantCulture))
        );
    }

    [Fact]
    public void LastScrapeTimestampAppearsFromTheNextScrapeOn()
    {
        var page = Page();
        Assert.Empty(Parse(page.GetCurrent()).All("clustermgr_exporter_last_scrape_timestamp_seconds"));
        page.RecordScrape(whole: true);
        var at = _clock.GetUtcNow();
        _clock.Advance(TimeSpan.FromSeconds(15));
        Assert.Equal(
            at.ToUnixTimeMilliseconds() / 1000.0,
            Parse(page.GetCurrent()).One("clustermgr_exporter_last_scrape_timestamp_seconds").Value
        );
    }

    [Fact]
    public void FailedReloadIsExposedWithTheTimeOfTheLastSuccessfulReload()
    {
        var page = Parse(new ExporterTelemetry(() => new ConfigState(false, Samples.Now, 2), () => null).Collect());

        Assert.Equal("0", page.One("clustermgr_exporter_config_last_reload_successful").Text);
        Assert.Equal(
            "1795340010.785",
            page.One("clustermgr_exporter_config_last_reload_success_timestamp_seconds").Text
        );
    }

    [Fact]
    public void ClusterRemovedWithAlertsIsExposedForADayOrUntilItReturns()
    {
        const string metric = "clustermgr_exporter_cluster_unwatched_timestamp_seconds";
        var at = Samples.Now;
        var state = new ConfigState(true, Samples.Now, 3);
        var telemetry = new ExporterTelemetry(() => state.WithoutExpired(at), () => null);
        Assert.Empty(Parse(telemetry.Collect()).All(metric));

        state = new ConfigState(true, at, 1).WithRemoved(state, ["a\"b\n", "gone"], With("kept"));
        Assert.Equal("1795340010.785", Parse(telemetry.Collect()).One(metric, "cluster=gone").Text);
        Assert.Equal(2, Parse(telemetry.Collect()).All(metric).Count());

        at += TimeSpan.FromHours(23);
        state = new ConfigState(true, at, 2).WithRemoved(state, [], With("kept", "gone"));
        Assert.Single(Parse(telemetry.Collect()).All(metric));

        at += TimeSpan.FromHours(2);
        Assert.Empty(Parse(telemetry.Collect()).All(metric));

        state = state.WithRemoved(state, ["old"], new() { Clusters = [], RetiredClusters = ["old"] });
        Assert.Empty(Parse(telemetry.Collect()).All(metric));
        Assert.Equal("1", Parse(telemetry.Collect()).One("clustermgr_exporter_cluster_retired", "cluster=old").Text);

        static ExporterConfig With(params string[] names) =>
            new() { Clusters = [.. names.Select(name => PollingFixture.Cluster(name, "abc"))] };
    }

    [Fact]
    public void RequestsAreCountedByEndpointAndOutcomeOnceTheyOccur()
    {
        var telemetry = new ExporterTelemetry(() => new ConfigState(true, Samples.Now, 1), () => null);
        Assert.Empty(Parse(telemetry.Collect()).All("clustermgr_request_duration_seconds_count"));
        telemetry.RecordRequest(Samples.Ended(Endpoint.Stat, Outcome.Ok, TimeSpan.FromMilliseconds(20)));
        telemetry.RecordRequest(Samples.Ended(Endpoint.Stat, Outcome.Ok, TimeSpan.FromMilliseconds(40)));
        telemetry.RecordRequest(Samples.Ended(Endpoint.Config, Outcome.Timeout, TimeSpan.FromSeconds(3)));

        foreach (var format in Enum.GetValues<MetricsFormat>())
        {
            var page = Parse(telemetry.Collect(), format);
            Assert.Equal(2, page.One("clustermgr_request_duration_seconds_count", "endpoint=stat", "outcome=ok").Value);
            Assert.Equal(
                0.06,
                page.One("clustermgr_request_duration_seconds_sum", "endpoint=stat", "outcome=ok").Value,
                9
            );
            Assert.Equal(
                1,
                page.One("clustermgr_request_duration_seconds_count", "endpoint=config", "outcome=timeout").Value
            );
            Assert.Equal(2, page.All("clustermgr_request_duration_seconds_count").Count());
        }
    }

    [Fact]
    public void ProcessMetricsHavePlausibleValues()
    {
        var page = Parse(
            new ExporterMetrics(
                new ExporterTelemetry(() => new ConfigState(true, Samples.Now, 1), () => ProcessReading.Read()),
                _clock
            ).GetCurrent()
        );

        var build = page.One("clustermgr_exporter_build_info");
        Assert.Equal(Environment.Version.ToString(), build.Label("dotnet_version"));
        Assert.Matches(@"^\d+\.\d+\.\d+", build.Label("version"));
        var resident = page.One("process_resident_memory_bytes").Value;
        Assert.InRange(resident, 1 << 20, 1L << 40);
        Assert.InRange(page.One("process_virtual_memory_bytes").Value, resident, 1L << 50);
        Assert.InRange(page.One("process_open_fds").Value, 3, page.One("process_max_fds").Value);
        Assert.InRange(page.One("process_threads").Value, 2, 10_000);
        Assert.InRange(page.One("process_cpu_seconds_total").Value, 0.01, 1e6);
        using var process = System.Diagnostics.Process.GetCurrentProcess();
        var started = new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000.0;
        // Allow 2 s: the kernel counts from a boot time that it rounds to the second.
        Assert.InRange(page.One("process_start_time_seconds").Value - started, -2, 2);
        Assert.Equal(
            ["0", "1", "2"],
            page.All("dotnet_collection_count_total").Select(s => s.Label("generation")).Order()
        );
    }

    [Fact]
    public void UnreadableProcessMetricsAreAbsent()
    {
        ProcessReading? reading = Samples.Process;
        var telemetry = new ExporterTelemetry(() => new ConfigState(true, Samples.Now, 1), () => reading);

        Assert.Equal(7, OfProcess().Count);
        reading = Samples.Process with { MaxFds = null };
        Assert.Equal(6, OfProcess().Count);
        Assert.DoesNotContain("process_max_fds", OfProcess());
        reading = null;
        Assert.Empty(OfProcess());
        Assert.Single(Parse(telemetry.Collect()).All("dotnet_total_memory_bytes"));

        List<string> OfProcess() =>
            [
                .. Parse(telemetry.Collect())
                    .Samples.Select(sample => sample.Name)
                    .Where(name => name.StartsWith("process_", StringComparison.Ordinal)),
            ];
    }

    [Theory]
    [InlineData("Max open files            1024                 524288               files", 1024L)]
    [InlineData("Max open files            unlimited            unlimited            files", null)]
    [InlineData("Max open files", null)]
    [InlineData("Max processes             1024                 524288               processes", null)]
    public void MaxFileDescriptorsIsTheSoftLimit(string line, long? expected) =>
        Assert.Equal(expected, ProcessReading.ParseMaxFds(["Limit   Soft Limit   Hard Limit   Units", line]));

    [Theory]
    [InlineData("0.1.0+abc123", "0.1.0", "abc123")]
    [InlineData("0.1.0", "0.1.0", "unknown")]
    [InlineData("0.1.0+", "0.1.0", "unknown")]
    [InlineData("", "unknown", "unknown")]
    public void BuildVersionIsParsedIntoVersionAndRevision(string informational, string version, string revision) =>
        Assert.Equal((version, revision), BuildVersion.Parse(informational));

    private ExporterMetrics Page() =>
        new(
            new ExporterTelemetry(
                () =>
                {
                    Interlocked.Increment(ref _reads);
                    return new ConfigState(true, _clock.GetUtcNow(), 1);
                },
                () => null
            ),
            _clock
        );

    private static ScrapedMetrics Parse(ExporterLines own, MetricsFormat format = MetricsFormat.Text004) =>
        ExpositionParser.Parse(Samples.Bytes(new MetricsBody([], own), format), format);

    [Fact]
    public void ScrapeOfSelectedClustersDoesNotResetTheTimeSinceTheLastScrape()
    {
        var clock = new Microsoft.Extensions.Time.Testing.FakeTimeProvider();
        var page = new ExporterMetrics(Samples.Telemetry(), clock);
        clock.Advance(TimeSpan.FromMinutes(5));
        page.RecordScrape(whole: false);
        Assert.Equal(TimeSpan.FromMinutes(5), page.TimeSinceScrape);
        page.RecordScrape(whole: true);
        Assert.Equal(TimeSpan.Zero, page.TimeSinceScrape);
        page.AssumeNeverScraped();
        Assert.Equal(TimeSpan.MaxValue, page.TimeSinceScrape);
        page.RecordScrape(whole: true);
        Assert.Equal(TimeSpan.Zero, page.TimeSinceScrape);
    }
}
