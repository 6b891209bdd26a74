using Clustermgr.Analysis.Conditions;
using Clustermgr.Sources.Access;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;
using ClustermgrSimulator.Access;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>The durations of clients' requests, the ticket about them, and the work of the schedulers.</summary>
public sealed class LatencyTests
{
    private const string Slow =
        "30 process 1 slow; 30 process 2 slow; 30 process 3 slow; 30 process 4 slow; 30 process 8 slow";

    [Theory]
    [InlineData("0 latency 8")]
    [InlineData("0 latency 300", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0 latency 20; 300 latency 700", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0 latency 40; 200 service ACCESS off z1; 260 service ACCESS on z1", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(Slow, Traits = [Tier.Name, Tier.Sweeps])]
    public void ThePercentilesAreWithinOneBucketOfTheTruth(string steps)
    {
        using var run = new MeasuredRun(steps);
        List<(double Milliseconds, double Share)> truth = [];
        for (var second = 100; second < 400; second++)
        {
            var access = run.PlayUntil(second).Cluster.State.Access;
            truth.AddRange(access.Traffic.GetWriteTimes(access.GetSlowShare()));
        }

        var shown = new RequestsDocument(run.Exporter.Analysis.Clients.Requests).WriteLatency!;

        Assert.InRange(GetBucket(1000 * shown.Median!.Seconds) - GetBucket(FindTrue(0.5)), -1, 1);
        Assert.InRange(GetBucket(1000 * shown.P99!.Seconds) - GetBucket(FindTrue(0.99)), -1, 1);

        static int GetBucket(double milliseconds) => Histogram.BoundsMs.Count(bound => bound < milliseconds);

        double FindTrue(double share) =>
            truth
                .Where(time =>
                    truth.Sum(other => other.Milliseconds <= time.Milliseconds ? other.Share : 0) >= 300 * share
                )
                .Min(time => time.Milliseconds);
    }

    [Fact]
    public void ARestartOfAnAccessServiceMakesNoJump()
    {
        using var run = new MeasuredRun("100 service ACCESS off z1; 160 service ACCESS on z1").PlayUntil(260);

        List<double> counts =
        [
            .. from second in run.Seconds.Skip(30)
            where second.Shown is not null
            select second.Shown!.Series[("client_request_duration_seconds_count", "operation=write")],
        ];

        Assert.All(counts.Zip(counts.Skip(1), (before, after) => after - before), added =>
            Assert.InRange(added, 0, 4000)
        );
        Assert.InRange(counts[^1], 60_000, run.Seconds[^1].Sent.Writes);
    }

    [Theory]
    [InlineData("0 latency 9000", "writes: median over 5 s, p99 over 5 s; reads: median 3 ms, p99 5 ms")]
    [InlineData(
        "0 latency 2700",
        "writes: median 2.5 to 5 s, p99 over 5 s; reads: median 3 ms, p99 5 ms",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "0 latency 700",
        "writes: median 500 ms to 1 s, p99 over 5 s; reads: median 3 ms, p99 5 ms",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "60 failures 100",
        "writes: unknown, all fail now; reads: median 3 ms, p99 5 ms",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "0 traffic 0.005",
        "writes: unknown, too few requests; reads: unknown, too few requests",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void TheTextNamesItsPeriodAndHasNoNumberThatTheHistogramLacks(string steps, string shown)
    {
        using var run = new MeasuredRun(steps).PlayUntil(320);

        Assert.Equal(
            $"last 5m, {shown}",
            $"{new RequestsDocument(run.Exporter.Analysis.Clients.Requests).DescribeLatency()}"
        );
    }

    [Theory]
    [InlineData("0 latency 1500", true)]
    [InlineData("0 latency 900", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0 blobs 256 missing 0", false, Traits = [Tier.Name, Tier.Sweeps])] // objects of 1 GiB
    [InlineData(
        "100 blobs 256 missing 0; 100 traffic 1; 200 blobs 1 missing 0; 200 traffic 0.02",
        false,
        Traits = [Tier.Name, Tier.Sweeps]
    )] // a backup
    [InlineData("0 latency 1500; 0 failures 50", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0 latency 1500; 0 traffic 0.02", false, Traits = [Tier.Name, Tier.Sweeps])]
    public void OnlySmallWritesThatSucceedAreSlow(string steps, bool isSlow)
    {
        using var run = new MeasuredRun(steps);

        for (var second = 220; second < 400; second += 10)
        {
            Assert.Equal(isSlow, run.PlayUntil(second).Exporter.Analysis.Diagnosis.Holds(ConditionKind.ClientsSlow));
        }
    }

    [Theory]
    [InlineData(ServerVersion.V36, "0 latency 2000", true)]
    [InlineData(ServerVersion.Master, "0 latency 2000", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(ServerVersion.V36, "0 blobs 256 missing 0", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(ServerVersion.Master, "0 blobs 256 missing 0", false, Traits = [Tier.Name, Tier.Sweeps])]
    public void TheShardsOfARepairDoNotCountForTheSizeOfWrites(ServerVersion version, string step, bool isSlow)
    {
        using var run = new MeasuredRun($"{step}; 0 background 1000", new() { Version = version });

        Assert.Equal(isSlow, run.PlayUntil(150).Exporter.Analysis.Diagnosis.Holds(ConditionKind.ClientsSlow));
    }

    [Theory]
    [
        InlineData(0, 0),
        InlineData(7, 1000, Traits = [Tier.Name, Tier.Sweeps]),
        InlineData(16, 0, Traits = [Tier.Name, Tier.Sweeps]),
        InlineData(28, 1000, Traits = [Tier.Name, Tier.Sweeps])
    ]
    public void BatchesOfLargeObjectsAreNeverSlow(int phase, int background)
    {
        using var run = new MeasuredRun(
            $"0 traffic 0; 0 blobs 16 missing 0; 0 latency 1500; 0 background {background}; "
                + $"{90 + phase} traffic 10; {140 + phase} traffic 0; {210 + phase} traffic 10"
        );

        for (var second = 90; second < 330; second += 5)
        {
            Assert.False(
                run.PlayUntil(second).Exporter.Analysis.Diagnosis.Holds(ConditionKind.ClientsSlow),
                $"{second} s"
            );
        }
    }

    [Theory]
    [InlineData("2.5", false), InlineData("1.1", false), InlineData("0.5", true)]
    public void TheThresholdCanBeSet(string seconds, bool isSlow)
    {
        using var run = new MeasuredRun(
            "0 latency 1500",
            rules: new([new("rules.set", "ClientsSlow", "seconds", seconds)])
        );

        Assert.Equal(isSlow, run.PlayUntil(150).Exporter.Analysis.Diagnosis.Holds(ConditionKind.ClientsSlow));
    }

    [Fact]
    public void SlowBlobnodesAreTheCauseAndClientsCanStillWrite()
    {
        using var run = new MeasuredRun(Slow).PlayUntil(300);
        var analysis = run.Exporter.Analysis;

        Assert.Equal("hosts_slow", Assert.Single(analysis.Incidents).Cause.Name);
        Assert.Contains(("writes", "yes, but slow"), SummaryRows.List(analysis, []));
        Assert.Equal(ClientCan.Yes, analysis.Clients.ForViews.Writes!.Answer);
        Assert.Empty(analysis.Paging.Open);
    }

    [Theory]
    [InlineData(AccessTraits.None, false)]
    [InlineData(AccessTraits.Timed, true)]
    [InlineData(AccessTraits.Timed | AccessTraits.Shared, false)]
    public void AnOlderVersionHasDurationsOnlyIfEnabledAndNoTicket(AccessTraits traits, bool hasSeries)
    {
        using var run = new MeasuredRun("0 latency 1500", new() { Version = ServerVersion.V35 });
        run.Cluster.State.Access.Traits = traits;
        run.PlayUntil(200);

        Assert.Equal(
            hasSeries,
            run.Exporter.Metrics.Contains("clustermgr_client_request_duration_seconds_count{", StringComparison.Ordinal)
        );
        Assert.False(run.Exporter.Analysis.Diagnosis.Holds(ConditionKind.ClientsSlow));
    }

    [Fact]
    public void ADeletionThatIsAnsweredWith226HasFailed()
    {
        using var run = new MeasuredRun("0 latency 8").PlayUntil(65);
        var before = run.Exporter.Analysis.Clients.Requests.Deletions;
        run.Cluster.State.Access.Traits = AccessTraits.NoKafka;

        var requests = run.PlayUntil(125).Exporter.Analysis.Clients.Requests;

        Assert.Equal((18_000, 0), (before.Succeeded, before.Failed));
        Assert.InRange(requests.Deletions.Failed, 15_000, 18_000);
        Assert.Equal(0, requests.Total.Writes.Failed);
    }

    [Fact]
    public void ARepairShowsItsSpeedAndTheBacklog()
    {
        using var run = new MeasuredRun(
            "10 disk 5 broken",
            new()
            {
                SchedulersRun = true,
                Timings = new() { RepairJob = TimeSpan.FromSeconds(20) },
            }
        );

        var series = run.PlayUntil(204).Seconds[^1].Shown!.Series;

        Assert.Equal(518_400, series[("kafka_backlog_messages", "topic=blob_delete")]);
        Assert.InRange(
            series[("task_moved_bytes_total", "task=disk_repair")],
            12 << 20,
            (long)run.Cluster.State.Scheduler.Finished["disk_repair"].Count * (12 << 20)
        );
        Assert.Matches(
            @"^repairs move [1-9][\d.]* [KM]iB a second, .*: blob_delete 518400, shard_repair 0$",
            $"{new SchedulerDocument(run.Exporter.Analysis).DescribeWork()}"
        );
    }

    [Theory]
    [InlineData("10 service SCHEDULER off z0", "cannot advance: the leading scheduler is down")]
    [InlineData("10 switch disk_repair false", "waiting: disk_repair is disabled", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0 use idc 1", "cannot advance: no disk in z0 can take its units", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("10 latency 8", "remaining time not known yet", Traits = [Tier.Name, Tier.Sweeps])]
    public void ARepairThatCannotAdvanceSaysWhy(string steps, string outlook)
    {
        using var run = new MeasuredRun(
            $"{steps}; 0 repair stalled; 10 disk 5 repairing",
            new() { SchedulersRun = true }
        ).PlayUntil(400);

        Assert.Equal(outlook, Assert.Single(new SchedulerDocument(run.Exporter.Analysis).Disks).Outlook);
    }
}
