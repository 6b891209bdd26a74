using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>Polling the scheduler of a simulated cluster while it works, hangs, returns invalid responses or is
/// down.</summary>
public sealed class SchedulerPollingTests : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly SimulatedCluster _cluster;
    private readonly List<string> _asked = [];

    /// <summary>Responds in place of the schedulers, except to probes; null to let the simulator respond.</summary>
    private Func<CancellationToken, Task<HttpResponseMessage>>? _scheduler;

    public SchedulerPollingTests() =>
        _cluster = new SimulatedCluster(
            new SimulatorOptions
            {
                SchedulersRun = true,
                RefreshInterval = TimeSpan.FromSeconds(5),
                Timings = new() { RepairJob = TimeSpan.FromSeconds(10) },
            },
            _clock
        );

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void RepairProgressIsTrackedUntilTheDiskIsRepaired()
    {
        var polled = Polled();
        polled.Run(10);
        Assert.Contains("clustermgr_task_enabled{cluster=\"prod-z0\",task=\"disk_repair\"} 1\n", polled.Page, default);
        Assert.DoesNotContain("clustermgr_disk_migration_jobs{", polled.Page, StringComparison.Ordinal);

        _cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        polled.Run(170);
        var disk = Assert.Single(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage));
        Assert.Equal((5UL, "disk_repair"), (disk.Disk, disk.Task));
        Assert.InRange(disk.Done, 10, 17);
        Assert.Contains(
            $"clustermgr_disk_units{{cluster=\"prod-z0\",disk_id=\"5\",idc=\"z0\",state=\"repairing\"}} {disk.Left}\n",
            polled.Page,
            StringComparison.Ordinal
        );
        Assert.Equal(0.1, disk.GetRate()!.Value, 0.02);
        var left = ProgressFacts.EstimateRemaining(polled.Analysis.Storage, disk)!.Value;
        Assert.InRange(left.TotalSeconds, disk.Left * 7, disk.Left * 14);
        Assert.Equal(
            $"about {Math.Ceiling(left.TotalMinutes)}m left",
            ProgressFacts.DescribeOutlook(polled.Analysis.Storage, disk).ToString()
        );

        polled.Run(400);
        Assert.Empty(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage));
        Assert.Contains(polled.Log.Lines, line =>
            line.Contains("disk is repaired, was repairing (for at least ", default)
        );
    }

    [Fact]
    public void EmptiedDiskIsReportedAsWaitingWhileDiskRepairIsDisabled()
    {
        var polled = Polled();
        _cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        polled.Run(30);
        _cluster.SetSwitch("disk_repair", "false");
        polled.Run(600);
        var disk = Assert.Single(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage));
        Assert.True(disk.IsDone);
        Assert.Equal(
            "the disk is empty; the last step waits for disk_repair, which is disabled",
            ProgressFacts.DescribeOutlook(polled.Analysis.Storage, disk).ToString()
        );
        _cluster.SetSwitch("disk_repair", "true");
        polled.Run(90);
        Assert.Empty(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage));
    }

    [Fact]
    public void StalledRepairIsReportedWithoutATimeEstimate()
    {
        var polled = Polled();
        _cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        polled.Run(130);
        _cluster.SetRepairStalled(true);
        polled.Run(700);
        var disk = Assert.Single(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage));
        Assert.Equal("stalled", ProgressFacts.DescribeOutlook(polled.Analysis.Storage, disk).ToString());
        Assert.Null(ProgressFacts.EstimateRemaining(polled.Analysis.Storage, disk));
    }

    /// <summary>The sum must not drop when one scheduler misses a poll: Prometheus would treat that as a counter
    /// reset.</summary>
    [Fact]
    public void ErrorCountsOfAllSchedulersAreSummedAndNeverDecrease()
    {
        _cluster.SetRepairErrors(1);
        var polled = Polled();
        polled.Run(61);
        var errorsBefore = CountErrors(polled);
        _cluster.SetService("SCHEDULER", online: false, "z1");
        polled.Run(60);
        Assert.InRange(errorsBefore, 90, 122); // two schedulers, each with one error a second
        Assert.InRange(CountErrors(polled), errorsBefore + 40, errorsBefore + 62);
        // A scheduler that comes back reports old errors, which must not be counted again.
        _cluster.SetService("SCHEDULER", online: true, "z1");
        polled.Run(60);
        Assert.InRange(CountErrors(polled), errorsBefore + 100, errorsBefore + 242);

        static long CountErrors(PollingFixture polled) =>
            polled.Analysis.Snapshot.Scheduler.Errors!.ByTask["shard_repair"];
    }

    /// <summary>No other scheduler takes over while the leading scheduler is down.</summary>
    [Fact]
    public void LeadingSchedulerIsPolledFirstAndPollingBacksOffWhenAllAreDown()
    {
        var polled = Polled();
        polled.Run(100);
        Assert.Equal(["10.2.0.1:9800", "10.2.1.1:9800"], _asked.Distinct());
        Assert.Equal(8, _asked.Count);
        Assert.Equal("http://10.2.0.1:9800 leads", polled.Analysis.Snapshot.Scheduler.Describe().ToString());
        _cluster.SetService("SCHEDULER", online: false, "z0");
        _asked.Clear();
        polled.Run(60);
        Assert.Equal(["10.2.0.1:9800", "10.2.1.1:9800", "10.2.0.1:9800", "10.2.1.1:9800"], _asked);
        Assert.Contains("clustermgr_scheduler_leader_up{cluster=\"prod-z0\"} 0\n", polled.Page, default);
        polled.Run(60);
        Assert.Null(polled.Analysis.Snapshot.Scheduler.Reading);

        _cluster.SetService("SCHEDULER", online: false);
        _asked.Clear();
        polled.Run(1800);
        Assert.InRange(_asked.Count, 60, 68); // at first after 30 s, then every minute, two hosts each time
        Assert.Equal(Outcome.Refused, polled.Analysis.Snapshot.Scheduler.Outcome);
        Assert.DoesNotContain("clustermgr_scheduler_leader_up", polled.Page, StringComparison.Ordinal);
        _cluster.SetService("SCHEDULER", online: true);
        polled.Run(300);
        Assert.NotNull(polled.Analysis.Snapshot.Scheduler.Reading);
    }

    /// <summary>Unit counts come from clustermgr, so they stay available while the scheduler is down.</summary>
    [Fact]
    public void RepairCannotAdvanceWhileTheSchedulerIsDown()
    {
        var polled = Polled();
        _cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        polled.Run(130);
        _cluster.SetService("SCHEDULER", online: false);
        polled.Run(60);
        var since = Assert.Single(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage)).AdvancedAt;
        polled.Run(700);
        var disk = Assert.Single(ProgressFacts.GetDisksInProgress(polled.Analysis.Storage));
        Assert.Equal(
            (since, "cannot advance: the leading scheduler is down"),
            (disk.AdvancedAt, ProgressFacts.DescribeOutlook(polled.Analysis.Storage, disk).ToString())
        );
    }

    /// <summary>Listing the registered schedulers needs a quorum. Without a quorum, the last known schedulers are
    /// polled.</summary>
    [Fact]
    public void KnownSchedulersAreStillPolledAfterTheQuorumIsLost()
    {
        var polled = Polled();
        polled.Run(40);
        foreach (var member in (ulong[])[1, 2, 3])
        {
            _cluster.Isolate(member);
        }
        polled.Run(400);
        Assert.Empty(polled.Analysis.Snapshot.Services.Services);
        Assert.NotNull(polled.Analysis.Snapshot.Scheduler.Reading);
    }

    [Theory]
    [InlineData(true, Outcome.Timeout)]
    [InlineData(false, Outcome.HttpError)]
    public void HungOrRedirectingSchedulerExposesNoTasksAndDoesNotBlockDiskPolling(bool isHung, Outcome outcome)
    {
        _scheduler = async ct =>
        {
            if (isHung)
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, ct);
            }
            return new(HttpStatusCode.Redirect) { Headers = { Location = new("http://10.9.9.9:9800/stats") } };
        };
        _cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        var polled = Polled();
        polled.Run(60);
        var scheduler = polled.Analysis.Snapshot.Scheduler;
        Assert.Equal((null, outcome), (scheduler.Reading, scheduler.Outcome));
        Assert.Equal(["repairing"], polled.Analysis.Snapshot.Disks.Disks.Select(disk => disk.State.Name));
        Assert.StartsWith("does not answer (", scheduler.Describe().ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(_asked, host => host == "10.9.9.9:9800");
        Assert.DoesNotContain("clustermgr_task_enabled", polled.Page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://127.0.0.1:9800", "the registered schedulers have loopback addresses; list them as schedulers")]
    [InlineData("http://[::1]:9800", "the registered schedulers have loopback addresses; list them as schedulers")]
    [InlineData("ftp://a:1", "no registered scheduler has a valid address")]
    [InlineData("http://u:p@10.2.0.1:9800/x", "no registered scheduler has a valid address")]
    [InlineData("", "no registered scheduler has a valid address")]
    public void SchedulerWithALoopbackOrInvalidAddressIsNotPolled(string host, string reason)
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions { SchedulersRun = true, Services = [new("SCHEDULER", host, "z0")] },
            _clock
        );
        var polled = Polled(cluster);
        polled.Run(100);
        Assert.Empty(_asked);
        Assert.Equal(
            (null, reason),
            (polled.Analysis.Snapshot.Scheduler.Outcome, polled.Analysis.Snapshot.Scheduler.Detail)
        );
    }

    [Fact]
    public void SchedulerPollingCanBeDisabledOrLimitedToConfiguredAddresses()
    {
        var off = Polled(config: config => config with { SchedulerInterval = TimeSpan.Zero });
        off.Run(100);
        Assert.Empty(_asked);
        var named = Polled(cluster: null, of => of with { Schedulers = [new("http://10.2.1.1:9800")] });
        named.Run(100);
        Assert.Equal(["10.2.1.1:9800"], _asked.Distinct());
    }

    [Fact]
    public void ProgressOfManyDisksIsReadInBatchesUntilAllAreCovered()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { BlobnodesPerIdc = 10 }, _clock);
        foreach (var disk in cluster.DiskIds.Take(50))
        {
            cluster.SetDisk(disk, SimulatedDiskStatus.Repairing);
        }
        var polled = Polled(cluster);
        polled.Run(4);
        Assert.Equal(32, ProgressFacts.GetDisksInProgress(polled.Analysis.Storage).Count());
        polled.Run(32);
        Assert.Equal(50, ProgressFacts.GetDisksInProgress(polled.Analysis.Storage).Count());
    }

    /// <summary>A disk that waits for its turn still has all its units, even if the scheduler reports it as
    /// done.</summary>
    [Fact]
    public void SecondDroppingDiskIsReportedAsWaitingForTheFirst()
    {
        var polled = Polled();
        polled.Run(10);
        _cluster.DropDisk(4);
        _cluster.DropDisk(7);
        polled.Run(130);
        var disks = ProgressFacts.GetDisksInProgress(polled.Analysis.Storage).ToList();
        Assert.Equal([4UL, 7], disks.Select(disk => disk.Disk));
        Assert.True(disks[0].Done > 0);
        Assert.Equal((0, false), (disks[1].Done, disks[1].IsDone));
        Assert.Equal(
            "waits for disk 4: one disk at a time",
            ProgressFacts.DescribeOutlook(polled.Analysis.Storage, disks[1]).ToString()
        );
    }

    private PollingFixture Polled(
        SimulatedCluster? cluster = null,
        Func<ClusterConfig, ClusterConfig>? of = null,
        Func<ExporterConfig, ExporterConfig>? config = null
    )
    {
        cluster ??= _cluster;
        var own = StatusCliFixture.Config(cluster);
        var made = new ExporterConfig { Clusters = [of is null ? own : of(own)] };
        return new PollingFixture(
            transport: _ => new SchedulerRecordingHandler(Connect(cluster), _asked),
            clock: _clock
        )
        {
            Config = config is null ? made : config(made),
        }.Start();
    }

    private RequestRecorder Connect(SimulatedCluster cluster) =>
        new(new SimulatorHandler([cluster], _clock))
        {
            IsRecording = false,
            Intercept = (request, ct) =>
                request.RequestUri is { Port: 9800, AbsolutePath: not "/" } ? _scheduler?.Invoke(ct) : null,
        };

    /// <summary>Records the hosts from which /stats is requested.</summary>
    private sealed class SchedulerRecordingHandler(HttpMessageHandler next, List<string> asked)
        : DelegatingHandler(next)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (request.RequestUri!.AbsolutePath == "/stats")
            {
                Assert.DoesNotContain("BLOB-STORE-AUTH-TOKEN", request.Headers.Select(header => header.Key));
                asked.Add(request.RequestUri.Authority);
            }
            return base.SendAsync(request, cancellationToken);
        }
    }
}
