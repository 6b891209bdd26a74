using System.Diagnostics;
using static ClustermgrExporter.EndToEnd.Dashboards.StoredMonth;

namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>Runs the dashboards on 30 days of stored samples, with the default query limits of each store.</summary>
public sealed class LongRangeStoreTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory, InlineData("prometheus"), InlineData("victoria-metrics")]
    public async Task EveryQueryWorksAndBriefFaultsShowAtSixHoursSevenDaysAndThirtyDays(string program)
    {
        await using var site = new Site();
        var month = new StoredMonth();
        // The first half of the six hours has steps that are shorter than the scrape interval.
        Func<Uri, Task> fill = to => month.WriteAsync(to, age => age > 3 * Hour ? 60 : 15, Ct);
        var (url, _) = await (
            program == "prometheus" ? site.StartFilledPrometheusAsync(fill) : site.StartFilledVictoriaMetricsAsync(fill)
        );
        using var store = new HttpClient { BaseAddress = url, Timeout = TimeSpan.FromMinutes(3) };
        await WaitUntilSearchableAsync(store, month, program);

        var results = new Dictionary<(string Name, long Range), (GrafanaRequest Request, JsonNode Body)>();
        foreach (var name in Dashboard.Names)
        {
            var dashboard = Dashboard.Load(ProgramUnderTest.Repository, name);
            long[] ranges = [6 * Hour, 7 * Day, 30 * Day];
            foreach (var request in ranges.SelectMany(range => GrafanaRequest.GetAll(dashboard, range)))
            {
                results.Add((request.Name, request.Range), (request, await request.SendAsync(store, month.End, Ct)));
            }
        }

        var errors = results
            .Where(result => (string?)result.Value.Body["status"] != "success")
            .Select(result => $"{result.Key}: {result.Value.Body["error"]}")
            .ToList();
        Assert.True(errors.Count == 0, $"{errors.Count} of {results.Count} failed:\n{string.Join('\n', errors)}");
        foreach (var range in (long[])[7 * Day, 30 * Day])
        {
            AssertShownOnlyDuring(month.MemberDown, "cluster/Members over time/A", range, 0, month.DownMember);
            AssertShownOnlyDuring(month.MemberDown, "fleet/Firing alerts/A", range, 1, "critical");
            AssertShownOnlyDuring(month.VolumesDegraded, "cluster/Units the worst volume can lose/A", range, 3);
            AssertShownOnlyDuring(month.VolumesDegraded, "cluster/Degraded volumes/A", range, 24);
        }
        Assert.Equal(1, GetPoints("cluster/Failed requests/A", 6 * Hour, "write").Max(point => point.Value), 0.001);
        AssertNoGaps("cluster/Failed requests/A", "write");
        AssertNoGaps("cluster/Members over time/A", month.DownMember);
        AssertNoGaps("cluster/Units the worst volume can lose/A");
        AssertNoGaps("cluster/Unusable disks/A", "broken");
        AssertNoGaps("cluster/Background tasks/A", "disk_repair");

        void AssertShownOnlyDuring(Period fault, string name, long range, double value, string? label = null)
        {
            var times = GetPoints(name, range, label).Where(point => point.Value == value).ToList();
            var latest = fault.Start + fault.Seconds + results[(name, range)].Request.Step;
            Assert.True(times.Count > 0, $"{name} never shows {value} at {range / Day} days");
            Assert.All(times, point => Assert.InRange(point.At, fault.Start, latest));
        }

        void AssertNoGaps(string name, string? label = null) =>
            Assert.Equal(
                (name, (6 * Hour / results[(name, 6 * Hour)].Request.Step) + 1),
                (name, GetPoints(name, 6 * Hour, label).LongCount())
            );

        IEnumerable<(double At, double Value)> GetPoints(string name, long range, string? label) =>
            from series in results[(name, range)].Body["data"]!["result"]!.AsArray()
            where label is null || series["metric"]!.AsObject().Any(pair => (string?)pair.Value == label)
            from point in series["values"]!.AsArray()
            select ((double)point[0]!, double.Parse((string)point[1]!, CultureInfo.InvariantCulture));
    }

    /// <summary>A benchmark.</summary>
    [Fact]
    public async Task ClusterDashboardCostsPrometheusAtMostThreeTimesAsMuchAsAnother()
    {
        var file = Environment.GetEnvironmentVariable("DASHBOARD_BESIDE");
        Assert.SkipWhen(file is null, "DASHBOARD_BESIDE names no cluster.json to compare with");
        Dashboard[] dashboards =
        [
            Dashboard.Load(ProgramUnderTest.Repository, "cluster"),
            new("cluster", JsonNode.Parse(await File.ReadAllTextAsync(file!, Ct))!.AsObject()),
        ];
        await using var site = new Site();
        var month = new StoredMonth();
        var (url, child) = await site.StartFilledPrometheusAsync(to => month.WriteAsync(to, _ => 10, Ct));
        using var store = new HttpClient { BaseAddress = url, Timeout = TimeSpan.FromMinutes(3) };
        using var process = Process.GetProcessById(child.Id);

        // The dashboards take turns, so that the load of the machine affects both.
        List<double>[] seconds =
        [
            [],
            [],
        ];
        foreach (var turn in (int[])[0, 1, 1, 0, 0, 1, 1, 0, 0, 1])
        {
            var before = process.TotalProcessorTime;
            foreach (var request in GrafanaRequest.GetAll(dashboards[turn], 30 * Day))
            {
                Assert.Equal("success", (string?)(await request.SendAsync(store, month.End, Ct))["status"]);
            }
            process.Refresh();
            seconds[turn].Add(Math.Round((process.TotalProcessorTime - before).TotalSeconds, 2));
        }

        var (own, other) = (seconds[0].Order().ElementAt(2), seconds[1].Order().ElementAt(2));
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"seconds of CPU: {own} ({string.Join(' ', seconds[0])}), beside {other} ({string.Join(' ', seconds[1])})"
        );
        Assert.InRange(own / other, 0, 3);
    }

    /// <summary>VictoriaMetrics buffers new samples for some seconds.</summary>
    private static Task WaitUntilSearchableAsync(HttpClient store, StoredMonth month, string program) =>
        program == "prometheus"
            ? Task.CompletedTask
            : Eventually.HoldsAsync(
                ExporterProcess.Patience,
                "the series that was written last is searchable",
                async stop =>
                {
                    await store.GetStringAsync("internal/force_flush", stop);
                    var found = await store.GetStringAsync(
                        $"api/v1/export?match[]=clustermgr:url&start={month.End - Minute}",
                        stop
                    );
                    return found.Length > 0;
                },
                () => program,
                Ct
            );
}
