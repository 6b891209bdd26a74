namespace ClustermgrExporter.Tests.Polling;

/// <summary>A cluster that deletes blobs, compacts chunks and repairs shards.</summary>
public sealed class BusyClusterTests : IDisposable
{
    private const string Host = "http://10.1.0.1:8889";

    private readonly StatusCliFixture _cli = new() { Scans = true };
    private readonly TempFolder _folder = new();
    private readonly SimulatedCluster _cluster;
    private ExploredExporter? _exporter;

    public BusyClusterTests()
    {
        SynchronizationContext.SetSynchronizationContext(null);
        _cluster = new(new() { FirstLeader = 1, SchedulersRun = true }, _cli.Clock);
        Do("busy on");
    }

    private ClusterAnalysis Analysis => _exporter!.Analysis;

    private bool MayBlobBeLost => Analysis.Diagnosis.Holds(ConditionKind.BlobMayBeLost);

    public void Dispose()
    {
        _exporter?.Dispose();
        _cluster.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void CompactedUnitsMakeNoMaintenanceUnsafeAndAreNotMissing()
    {
        var report = CheckWithoutHost();

        Assert.Contains(_cluster.State.Volumes.All, volume => volume.CompactedUnits > 1);
        Assert.False(report.Impact!.IsHarmful, report.Impact.Describe());
        Assert.Equal(0, report.Analysis.Snapshot.VolumeScan!.Degraded);
    }

    [Theory, InlineData("host 6 off"), InlineData("mount 16 off")]
    public void AUnitOnADeadHostOrAnUnloadedDiskStillCountsAsLost(string fault)
    {
        Do(fault);
        _cli.Clock.Advance(TimeSpan.FromMinutes(7));

        var report = CheckWithoutHost();

        Assert.True(report.Impact!.IsHarmful);
        Assert.Equal(
            _cluster.State.Volumes.All.Count(volume => volume.Units.Any(disk => !disk.IsLive)),
            report.Analysis.Snapshot.VolumeScan!.Degraded
        );
    }

    [Fact]
    public void TheHealthScoreCountsIfNoBlobnodeCanConfirmItsDisks()
    {
        Do("firewall reject");

        var report = CheckWithoutHost();

        Assert.Equal(
            _cluster.State.Volumes.All.Count(volume => volume.CompactedUnits > 0),
            report.Analysis.Snapshot.VolumeScan!.Degraded
        );
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AHealthyDayRaisesNothingAndEachNumberIsTrue()
    {
        Start();
        Run(120);

        for (var minute = 0; minute < 24 * 60; minute++)
        {
            Run(60, step: 5);
            Assert.Empty(_exporter!.Firing!.Keys);
            Assert.Empty(Analysis.Incidents);
            Assert.Equal(0, Analysis.Snapshot.VolumeScan!.Degraded);
            Assert.InRange(Analysis.Snapshot.Scheduler.Errors!.FailedDeletionShare!.Value, 0, 0.03);
        }

        Do("busy off");
        Run(60);
        var errors = _cluster
            .State.Services.Where(service => service.Name == SimulatedScheduler.Service)
            .SelectMany(scheduler => _cluster.State.Work.GetCounts(scheduler.Host, "blob_delete").Errors)
            .Where(error => !error.Key.Contains("chunk is compacting", StringComparison.Ordinal))
            .Sum(error => error.Value);
        Assert.True(errors > 100, $"{errors} deletions were retried");
        Assert.Equal(errors, Analysis.Snapshot.Scheduler.Errors!.ByTask["blob_delete"]);
    }

    [Fact]
    public void TheScanOfARunningExporterCountsNoCompactedUnit()
    {
        Start();
        Run(90);

        Assert.Contains("""of="data",left="6"} 100""", _exporter!.Metrics, StringComparison.Ordinal);
    }

    [Fact]
    public void TheFirstScanCountsNoCompactedUnitIfABlobnodeAnswersLate()
    {
        Do("process 1 slow");
        Start();
        Run(20);

        Assert.Equal(0, Analysis.Snapshot.VolumeScan!.Degraded);
    }

    [Theory, InlineData("firewall drop"), InlineData("host z0 off")]
    public void TheFirstScanDoesNotWaitForBlobnodesToAnswer(string fault)
    {
        Do(fault);
        Start();
        Run(20);

        Assert.NotEqual(0, Analysis.Snapshot.VolumeScan!.Degraded);
    }

    [Fact]
    public void OneLostBlobIsRememberedForADayEvenAcrossARestart()
    {
        Start();
        Run(40);
        Do("repair lost", "repair normal");
        Run(40);
        Assert.True(MayBlobBeLost);

        Restart(after: TimeSpan.FromHours(23.9));
        Assert.True(MayBlobBeLost);

        Run(360, step: 5);
        Assert.False(MayBlobBeLost);
    }

    [Fact]
    public void OldLostBlobErrorsRaiseNothingAfterARestartOfTheExporterOrOfAScheduler()
    {
        Do("repair lost", "repair lost", "repair lost", "repair normal");
        Start();
        Run(40);
        Assert.Equal(3, Analysis.Snapshot.Scheduler.Errors!.LostBlobs);

        Do("service SCHEDULER off");
        Run(40);
        Do("service SCHEDULER on");
        Run(70);

        Assert.Equal((3, false), (Analysis.Snapshot.Scheduler.Errors!.LostBlobs, MayBlobBeLost));
    }

    [Fact]
    public void FollowersKeepCountingAndALeaderThatReturnsAddsNoOldErrors()
    {
        Start();
        Run(40);
        Do("service SCHEDULER off z1", "repair lost", "repair lost", "repair normal", "service SCHEDULER on z1");
        Run(40);

        // The leader keeps its counts, and is read through the follower for a while.
        foreach (var fault in (string[])["blocked", "none"])
        {
            Do($"process SCHEDULER {fault} z0");
            Run(70);
            Assert.Equal(fault == "blocked", Analysis.Snapshot.Scheduler.IsForwarded);
            Assert.Equal(2, Analysis.Snapshot.Scheduler.Errors!.LostBlobs);
        }

        Do("process SCHEDULER hung z0", "repair lost", "repair normal");
        Run(150);
        Assert.Null(Analysis.Snapshot.Scheduler.Reading);
        Assert.Contains(
            """lost_blob_errors_total{cluster="prod-z0"} 3""",
            _exporter!.Metrics,
            StringComparison.Ordinal
        );

        Do("process SCHEDULER none z0");
        Run(70);
        Assert.Equal(3, Analysis.Snapshot.Scheduler.Errors!.LostBlobs);
    }

    /// <summary>The access service of that IDC loses its deletions too.</summary>
    [Fact]
    public void DeadProxiesAreNotTakenForKafka()
    {
        Start();
        Run(40);

        foreach (var command in (string[])["service PROXY off z1", "service PROXY on z1"])
        {
            Do(command);
            for (var second = 0; second < 120; second += 5)
            {
                Run(5);
                Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DeletionsFail));
            }
        }
    }

    private StatusReport CheckWithoutHost() =>
        _cli.Judge(
            _ => new SimulatorHandler([_cluster], _cli.Clock),
            StatusCliFixture.Config(_cluster),
            new Removal([Host], [], [])
        )[0];

    private void Start()
    {
        Do("traffic 2");
        var access = _cluster.State.Services.Where(service => service.Name == "ACCESS");
        var cluster = StatusCliFixture.Config(_cluster) with { Access = [.. access.Select(one => new Uri(one.Host))] };
        var config = new ExporterConfig { Clusters = [cluster], VolumeScanInterval = TimeSpan.FromMinutes(1) };
        _exporter = new(config, _cluster, _cli.Clock, _folder.Path);
    }

    private void Restart(TimeSpan after)
    {
        _exporter!.Dispose();
        Do("busy off");
        _cli.Clock.Advance(after);
        Start();
        Run(10);
    }

    private void Run(int seconds, int step = 1)
    {
        for (var second = 0; second < seconds; second += step)
        {
            _cli.Clock.Advance(TimeSpan.FromSeconds(step));
            _exporter!.Settle();
        }
    }

    private void Do(params string[] commands) =>
        Array.ForEach(commands, command => IncidentSteps.Do(_cluster, command.Split(' ')));
}
