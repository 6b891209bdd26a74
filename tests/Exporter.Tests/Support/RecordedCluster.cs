using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.Support;

/// <summary>A simulated cluster, polled by a restartable exporter that has a canary and a storage directory.</summary>
internal sealed class RecordedCluster : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly TempFolder _state = new();
    private readonly SimulatedCluster _cluster;
    private StorageDirectory _storage;
    private PeriodicSaver[] _savers;

    public RecordedCluster(bool schedulersRun = false)
    {
        _cluster = new(
            new()
            {
                SchedulersRun = schedulersRun,
                FirstLeader = 1,
                RefreshInterval = TimeSpan.FromSeconds(10),
            },
            _clock
        );
        Start();
        Run(120);
    }

    public PollingFixture Polled { get; private set; }

    public DateTimeOffset Now => _clock.GetUtcNow();

    /// <summary>The recorded incidents, oldest first.</summary>
    public List<IncidentRecord> Incidents =>
        [.. Polled.Registry.Incidents.AddTimelines(Polled.Registry.Incidents.List()).Reverse()];

    public string WriteBar => Polled.Registry.Incidents.GetRecorder("prod-z0").Save()!.Writes.Minutes.TrimStart('.');

    /// <summary>Runs simulator commands, then advances time and evaluates the rules every 10 s. Pending alerts count as
    /// firing.</summary>
    public void Run(int seconds, string commands = "")
    {
        foreach (var command in commands.Split("; ", StringSplitOptions.RemoveEmptyEntries))
        {
            SimulatorCommands.Execute(_cluster, command);
        }
        for (var second = 0; second < seconds; second += 10)
        {
            Polled.Run(10);
            var publication = Polled.Registry.Clusters.Single().Publication;
            var found = publication.Analysis.Evaluated().Evaluated!;
            var alerts = found.Alerts.Select(alert => alert with { FiredAt = Now });
            publication.Publish(found with { Alerts = [.. alerts], IsOneOffCheck = false }, isPreview: false);
        }
    }

    /// <param name="isDated">False to leave faults.json without its time, as its first form does.</param>
    public async Task RestartAsync(int seconds, string meanwhile = "", bool isDated = true)
    {
        await Task.WhenAll(_savers.Select(saver => saver.StopAsync(CancellationToken.None)));
        _storage.Dispose();
        var stopped = Polled.Registry.StopAsync();
        Run(0, meanwhile);
        Polled.Run(seconds);
        await stopped;
        if (!isDated)
        {
            var faults = JsonNode.Parse(File.ReadAllText(Path.Combine(_state.Path, "faults.json")))!;
            Assert.True(faults["clusters"]![0]!.AsObject().Remove("savedAt"));
            File.SetLastWriteTimeUtc(
                _state.Write("faults.json", faults.ToJsonString()),
                Now.AddSeconds(-seconds).UtcDateTime
            );
        }
        Start();
    }

    public void Dispose()
    {
        _cluster.Dispose();
        _storage.Dispose();
        _state.Dispose();
    }

    [System.Diagnostics.CodeAnalysis.MemberNotNull(nameof(Polled), nameof(_storage), nameof(_savers))]
    private void Start()
    {
        var canary = new CanaryConfig { Access = [new(_cluster.GetAccessServices()[0])] };
        Polled = new PollingFixture(transport: _ => new SimulatorHandler([_cluster], _clock), clock: _clock)
        {
            Config = new() { Clusters = [StatusCliFixture.Config(_cluster) with { Canary = canary }] },
        };
        _storage = new(_state.Path, Polled.Log.Logger);
        _savers =
        [
            new HistoryFiles(_storage, Polled.Registry.Incidents, _clock, Polled.Log.Logger),
            new FaultFile(_storage, Polled.Registry, _clock),
            new ProcessFile(_storage, Polled.Registry, _clock),
        ];
        Array.ForEach(_savers, saver => saver.Start());
        Polled.Start();
    }
}
