using ClustermgrExporter.Hosting;

namespace ClustermgrExporter.Tests.Hosting;

/// <summary>Reloads of a running exporter. In production a signal starts a reload, and no caller awaits its
/// result.</summary>
public sealed class RunningExporterTests
{
    private const long Limit = 150;

    private readonly RecordedLog _log = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ReloadThatThrowsIsLoggedAsFailedAndTheNextReloadCanSucceed()
    {
        await using var running = await StartAsync("a", "b");
        await Bounded(running.ReloadAsync(() => throw new TimeoutException("the file system hangs")));
        Assert.Contains(_log.Lines, line =>
            line.StartsWith("Error: a bug in this program while it reloaded", StringComparison.Ordinal)
        );
        Assert.Contains(
            "clustermgr_exporter_config_last_reload_successful 0\n",
            await PageAsync(running, "metrics"),
            StringComparison.Ordinal
        );
        const string Notice = "The new configuration is not valid";
        Assert.Contains(Notice, await PageAsync(running, ""), StringComparison.Ordinal);

        await Bounded(running.ReloadAsync(() => new ConfigResult(Config("b", "c"), [], [])));
        Assert.DoesNotContain(Notice, await PageAsync(running, ""), StringComparison.Ordinal);
        Assert.Contains(
            "Information: configuration reloaded: 1 added (c), 1 removed (a), 0 changed, 1 unchanged",
            _log.Lines
        );
    }

    [Theory]
    [InlineData("a b", 0)]
    [InlineData("a", 2)]
    [InlineData("other", 2)]
    public async Task ReloadRemovesTheLastClustersOnlyIfAllAreRetired(string retired, int left)
    {
        await using var running = await StartAsync("a", "b");
        var empty = Config() with { RetiredClusters = [.. retired.Split(' ')] };

        await Bounded(running.ReloadAsync(() => new ConfigResult(empty, [], [])));

        Assert.Equal(left, running.Registry.Clusters.Count());
    }

    [Fact]
    public async Task ReloadWarnsWhenTheFileDescriptorLimitIsTooLow()
    {
        await using var running = await StartAsync("a");
        await Bounded(
            running.ReloadAsync(() =>
                new ConfigResult(Config([.. Enumerable.Range(0, 9).Select(i => $"c{i}")]), [], [])
            )
        );
        Assert.Equal(9, running.Registry.Clusters.Count());
        Assert.Contains(_log.Lines, line =>
            line.StartsWith(
                "Warning: 27 members in 9 clusters need up to 170 file descriptors (3 a member, 1 for each "
                    + "scheduler, 64 of its own, 16 for scrapes), and "
                    + "this process may open 150: raise the limit (LimitNOFILE=170 ",
                StringComparison.Ordinal
            )
        );
    }

    /// <summary>A certificate file may disappear after the configuration was validated, for example during a DNS
    /// lookup.</summary>
    [Fact]
    public async Task ReloadThatFailsHalfwayKeepsTheOldAlertingConfiguration()
    {
        var time = new FakeTimeProvider();
        var registry = new TestExporter(time, cluster =>
            cluster.Name == "b" ? throw new InvalidDataException("ca.pem is gone") : new HttpClientHandler()
        )
        {
            Log = _log.Logger,
        }.Registry;
        await using var config = new ActiveConfig(Config("a"), registry, Limit, time, _log.Logger);
        await config.StartAsync(null);
        var applied = new List<AlertingConfig?>();
        await config.StartAlertingAsync(null, (_, alerting) => () =>
            {
                applied.Add(alerting);
                return Task.CompletedTask;
            });
        var other = new AlertingConfig { Alertmanagers = [] };

        Assert.False(await config.ReloadAsync(() => new ConfigResult(Config("a", "b"), [], []) { Alerting = other }));

        Assert.Equal([null], applied);
        Assert.Contains("Error: ca.pem is gone", _log.Lines);
        await registry.StopAsync();
    }

    /// <summary>A reload can take long, for example with slow DNS, so the file watcher may trigger in the
    /// meantime.</summary>
    [Fact]
    public async Task FileChangeDuringAReloadDoesNotRestoreOldSettings()
    {
        using var folder = new TempFolder();
        var file = folder.Write("clusters.yaml", "clusters: []");
        var time = new FakeTimeProvider();
        var registry = new TestExporter(time, _ => new HttpClientHandler()) { Log = _log.Logger }.Registry;
        ConfigResult Read(string cluster) =>
            new(Config(cluster) with { ClusterFiles = [file] }, [], []) { Reload = () => Read(cluster) };
        await using var config = new ActiveConfig(Read("old").Config!, registry, Limit, time, _log.Logger);
        await config.StartAsync(() => Read("old"));
        using var isReading = new SemaphoreSlim(0);
        using var mayGoOn = new SemaphoreSlim(0);

        var reload = Task.Run(
            () =>
                config.ReloadAsync(() =>
                {
                    isReading.Release();
                    mayGoOn.Wait(Ct);
                    return Read("new");
                }),
            Ct
        );
        await Bounded(isReading.WaitAsync(Ct));
        File.AppendAllText(file, "\n");
        time.Advance(FileWatcher.Interval);
        mayGoOn.Release();
        Assert.True(await reload);
        // Reloads are serialized, so this extra reload waits for the one that the file watcher triggered.
        Assert.True(await config.ReloadAsync(() => Read(registry.Clusters.Single().Cluster.Name)));

        Assert.Equal("new", registry.Clusters.Single().Cluster.Name);
        await registry.StopAsync();
    }

    [Fact]
    public async Task ReloadAfterShutdownFailsAndChangesNothing()
    {
        var running = await StartAsync("a");
        await running.DisposeAsync();
        var reload = running.ReloadAsync(() => new ConfigResult(Config("b"), [], []));
        await Bounded(reload);
        Assert.False(await reload);
        Assert.Equal(["a"], running.Registry.Clusters.Select(cluster => cluster.Cluster.Name));
    }

    [Fact]
    public async Task StatusPageShowsItsTimestampAndRefreshesAutomatically()
    {
        await using var running = await StartAsync("a");
        var page = await PageAsync(running, "");
        Assert.Contains(">2026-01-01 00:00:00 UTC</time>.", page, StringComparison.Ordinal);
        Assert.Contains(
            "<noscript><meta http-equiv=\"refresh\" content=\"10\"></noscript>",
            page,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task EveryPageRendersWithoutAServerError()
    {
        await using var running = await StartAsync("a", "b");
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(30) };
        foreach (var path in WebPaths.All)
        {
            using var answer = await http.GetAsync(new Uri(running.Url, path), Ct);
            Assert.NotEqual(HttpStatusCode.InternalServerError, answer.StatusCode);
        }
        Assert.DoesNotContain(_log.Lines, line => line.StartsWith("Error", StringComparison.Ordinal));
    }

    private static Task Bounded(Task task) => task.WaitAsync(TimeSpan.FromSeconds(30), Ct);

    private static async Task<string> PageAsync(RunningExporter running, string path)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(30) };
        return await http.GetStringAsync(new Uri(running.Url, path), Ct);
    }

    // No member is polled, because the test clock never advances.
    private static ExporterConfig Config(params string[] clusters) =>
        new() { Clusters = [.. clusters.Select(cluster => PollingFixture.Cluster(cluster, "abc"))] };

    private Task<RunningExporter> StartAsync(params string[] clusters) =>
        RunningExporter.StartAsync(
            Config(clusters),
            new ServerOptions([ListenAddress.Parse("127.0.0.1:0", _ => []).Result!], "/metrics"),
            _log.Logger,
            new FakeTimeProvider(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero)),
            Limit
        );
}
