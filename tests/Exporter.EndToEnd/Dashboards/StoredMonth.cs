namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>Thirty days of samples of one cluster. The series are those of the healthy demo, with a few faults that
/// fall between the points of a graph. Times are Unix seconds.</summary>
internal sealed class StoredMonth
{
    public const string Cluster = "demo";

    public const long Minute = 60,
        Hour = 60 * Minute,
        Day = 24 * Hour;

    /// <summary>A multiple of every step, so that the points of all graphs are at known times.</summary>
    public long End { get; } = (TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() - Hour) / (6 * Hour) * (6 * Hour);

    /// <summary>The member that is down for ten minutes.</summary>
    public string DownMember { get; private set; } = "";

    public Period MemberDown => new(End - (3 * Day) + Minute, 10 * Minute);

    /// <summary>The worst volume can lose 3 units, and 24 volumes are degraded.</summary>
    public Period VolumesDegraded => new(End - (2 * Day) + (5 * Minute), 90 * Minute);

    public Period WritesFail => new(End - Hour, 150);

    /// <param name="getScrapeInterval">Returns the seconds between scrapes for the age of a sample.</param>
    public async Task WriteAsync(Uri store, Func<long, long> getScrapeInterval, CancellationToken ct)
    {
        List<long> scrapes = [];
        for (var at = End - (30 * Day); at <= End; at += getScrapeInterval(End - at))
        {
            scrapes.Add(at);
        }
        var all = await ScrapeDemoAsync(ct);
        DownMember = all.Last(sample => sample.Name == "clustermgr_up").Label("member");
        using var http = new HttpClient { Timeout = ExporterProcess.Patience };
        foreach (var series in all.Concat(GetSeriesOfFaults()))
        {
            (string, string)[] labels =
            [
                ("__name__", series.Name),
                ("job", "clustermgr"),
                ("instance", "exporter:19998"),
                .. series.Labels,
            ];
            var samples = GetSamples(Describe(series), scrapes).ToArray();
            // Prometheus reads a series slowly while its last write was large.
            foreach (var part in samples.Chunk(samples.Length - 1))
            {
                using var content = RemoteWrite.Encode(labels, part);
                using var response = await http.PostAsync(new Uri(store, "api/v1/write"), content, ct);
                Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(ct));
            }
        }
    }

    /// <summary>Returns only the series that a dashboard reads, to save time.</summary>
    private static async Task<List<ExposedSample>> ScrapeDemoAsync(CancellationToken ct)
    {
        var dashboards = string.Concat(
            Dashboard.Names.Select(name => File.ReadAllText(Dashboard.PathOf(ProgramUnderTest.Repository, name)))
        );
        string[] late =
        [
            "clustermgr_intact_volume_units_left",
            "clustermgr_client_requests_total",
            "clustermgr_volumes_tolerance",
            "clustermgr_task_migration_jobs",
            "clustermgr_canary_last_success_timestamp_seconds",
        ];
        await using var demo = await ExporterProcess.StartAsync(["demo", "--scenario=healthy"], ct);
        var page = await demo.ScrapeUntilAsync(
            "every source was read",
            scraped => late.All(name => scraped.All(name).Any()),
            ct
        );
        return [.. page.Samples.Where(sample => Regex.IsMatch(dashboards, $@"{sample.Name}\b"))];
    }

    private static IEnumerable<ExposedSample> GetSeriesOfFaults()
    {
        (string, string)[] alert =
        [
            ("cluster", Cluster),
            ("alertname", "ClustermgrMemberFault"),
            ("severity", "critical"),
        ];
        return
        [
            new("clustermgr_worst_volume_units_left", [("cluster", Cluster), ("kind", "exact")], "3"),
            new("clustermgr_volumes_degraded", [("cluster", Cluster), ("code_mode", "EC6P6"), ("missing", "3")], "24"),
            new("ALERTS", [.. alert, ("alertstate", "firing")], "1"),
            new("ALERTS_FOR_STATE", alert, "1"),
            new("clustermgr:url", [], "1"),
        ];
    }

    private static IEnumerable<(long, double)> GetSamples(Func<long, double?> getValue, List<long> scrapes)
    {
        double? previous = null;
        foreach (var at in scrapes)
        {
            var value = getValue(at);
            if (value is not null || previous is not null)
            {
                yield return (at, value ?? RemoteWrite.Stale);
            }
            previous = value;
        }
    }

    /// <summary>Returns the value of a series as a function of time, which is null while the series is
    /// absent.</summary>
    private Func<long, double?> Describe(ExposedSample series)
    {
        var (value, start) = (series.Value, End - (30 * Day));
        var (down, degraded, failing) = (MemberDown, VolumesDegraded, WritesFail);
        return series.Name switch
        {
            "clustermgr_up" when Has($"member={DownMember}") => at => down.Contains(at) ? 0 : 1,
            "clustermgr_raft_state" when Has($"member={DownMember}") => at => down.Contains(at) ? null : value,
            "ALERTS" => at => down.Contains(at) ? 1 : null,
            "ALERTS_FOR_STATE" => at => down.Contains(at) ? down.Start : null,
            "clustermgr_intact_volume_units_left" => at => degraded.Contains(at) ? null : value,
            "clustermgr_worst_volume_units_left" or "clustermgr_volumes_degraded" => at =>
                degraded.Contains(at) ? value : null,
            // Clients write once a second.
            "clustermgr_client_requests_total" when Has("operation=write") && Has("result=failed") => at =>
                failing.GetElapsed(at),
            "clustermgr_client_requests_total" when Has("operation=write") && Has("result=succeeded") => at =>
                at - start - failing.GetElapsed(at),
            "clustermgr_raft_commit_index" or "clustermgr_raft_applied_index" => at => at - start,
            var name when name.EndsWith("_timestamp_seconds", StringComparison.Ordinal) => at => at,
            _ => _ => value,
        };

        bool Has(string pair) => series.Pairs.Contains(pair);
    }

    internal readonly record struct Period(long Start, long Seconds)
    {
        public bool Contains(long at) => Start <= at && at < Start + Seconds;

        public long GetElapsed(long at) => Math.Clamp(at - Start, 0, Seconds);
    }
}
