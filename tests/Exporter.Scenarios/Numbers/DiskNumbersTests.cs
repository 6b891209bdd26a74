using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>The numbers about disks while the statistics of v3.5.3 are up to five minutes old.</summary>
public sealed class DiskNumbersTests : SimulatedPolling
{
    private static readonly SimulatorOptions Release = new() { Version = ServerVersion.V35, FirstLeader = 1 };

    private IdcReading FirstIdc => Analysis.Storage.LeaderStat!.Blobnodes!.Idcs[0];

    [Fact]
    public void RepairsDoNotChangeTheTotalOfAnIdc()
    {
        using var run = new MeasuredRun(
            "70 disk 4 broken; 100 disk 4 repaired; 200 disk 7 broken; 420 disk 7 repaired",
            Release
        );

        Assert.Empty(new NumberJudge(run.PlayUntil(600)).FindMistakes());
    }

    [Fact]
    public void ALostQuorumDoesNotReviveARepairedDisk()
    {
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1) });
        Play("disk 4 broken", 0);
        RefreshStatistics();
        Play("disk 4 repaired", 120);

        Play("kill 2 3", 240);

        Assert.Equal(["quorum_lost"], Analysis.Incidents.Select(incident => incident.Cause.Name));
    }

    [Fact]
    public void ADiskOfADeadHostIsNoLongerExpiredOnceItIsMarkedBroken()
    {
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1) });
        Play("host 1 off", 120);
        RefreshStatistics();

        Play("disk 1 broken", 65);

        Assert.Equal((15, 14, 2, 1), (FirstIdc.Total, FirstIdc.Available, FirstIdc.Expired, FirstIdc.Broken));
    }

    [Fact]
    public void ABrokenDiskThatHadNotExpiredLeavesTheCountAlone()
    {
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1) });
        IncidentSteps.Do(Cluster, ["omit", "1", "on"]);
        Polled.Run(70);
        RefreshStatistics();

        Play("disk 13 broken", 65);

        Assert.Equal(
            (1, 1, 1),
            (FirstIdc.Broken, FirstIdc.Expired, Analysis.Storage.CountExpired("blobnode", FirstIdc))
        );
    }

    [Theory, InlineData(3), InlineData(1)]
    public void AHostThatWasNotCountedAddsToAnExpiredDiskAndTakesNothingAway(int disksPerHost)
    {
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1), DisksPerBlobnode = disksPerHost });
        IncidentSteps.Do(Cluster, ["omit", "1", "on"]);
        Polled.Run(70);
        RefreshStatistics();
        Polled.Run(60);

        Play("host 5 off", 120);
        Assert.Equal(1 + disksPerHost, Analysis.Storage.CountExpired("blobnode", FirstIdc));
        Play("host 5 on", 90);
        Assert.Equal(1, Analysis.Storage.CountExpired("blobnode", FirstIdc));
    }

    [Fact]
    public void ANewLeaderWithAnOlderCountKeepsAnExpiredDisk()
    {
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1) });
        IncidentSteps.Do(Cluster, ["omit", "1", "on"]);
        Polled.Run(70);
        Cluster.Update(() => Cluster.State.Refresh(Cluster.State.Raft.ServingLeader!));
        Polled.Run(10);

        Play("transfer 2", 60);

        Assert.Equal((0, 1), (FirstIdc.Expired, Analysis.Storage.CountExpired("blobnode", FirstIdc)));
    }

    [Theory, InlineData(10), InlineData(0)]
    public void ARecoveredHostThatWasCountedIsSubtracted(int secondsUntilReturn)
    {
        var timings = new Timings { ServiceExpiry = TimeSpan.FromSeconds(120) };
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1), Timings = timings });
        Play("host 1 off", 75);
        Cluster.Update(() => Cluster.State.Raft.Members.ForEach(Cluster.State.Refresh));
        Polled.Run(secondsUntilReturn);

        Play("host 1 on", 60);

        Assert.Empty(Analysis.Snapshot.Services.GetReturnedBlobnodes(Analysis.Snapshot.At));
        Assert.Equal((3, 0), (FirstIdc.Expired, Analysis.Storage.CountExpired("blobnode", FirstIdc)));
        Assert.Null(Risk.UnknownReason);
        Assert.Empty(Analysis.Incidents);
    }

    [Fact]
    public void OutagesTooShortToExpireADiskHideNoSilentDisk()
    {
        var timings = new Timings { ServiceExpiry = TimeSpan.FromSeconds(70) };
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1), Timings = timings });
        // The statistics go on counting these disks, as they would disks that a live blobnode omits from its heartbeat.
        Play("host 2 off", 120);
        RefreshStatistics();
        Play("host 2 on", 600);
        Assert.Equal(3, Analysis.Storage.CountExpired("blobnode", FirstIdc));

        for (var outage = 0; outage < 20; outage++)
        {
            Play("host 1 off", 15);
            Play("host 1 on", 52);
        }

        Assert.Contains(Analysis.Memory.Outages.Values, series => series.Count > 2);
        Assert.Equal(3, Analysis.Storage.CountExpired("blobnode", FirstIdc));
    }

    [Fact]
    public void TheDisksOfABlobnodeThatNeverFinishesStartingStaySilent()
    {
        Start(Release with { Timings = new() { ServiceExpiry = TimeSpan.FromDays(1) } });

        Play("host 1 off", 600);

        Assert.Single(Analysis.Services.Hosts.Get(Liveness.Starting));
        Assert.Equal(3, Analysis.Storage.CountExpired("blobnode", FirstIdc));
    }

    [Fact]
    public void AReadOnlyDiskIsCountedAsSoonAsTheStatisticsHaveIt()
    {
        Start(Release);
        Play("disk 1 readonly", 0);

        RefreshStatistics();

        Assert.Equal((15, 14, 1), (FirstIdc.Total, FirstIdc.Available, FirstIdc.Readonly));
    }

    [Fact]
    public void AReadOnlyDiskThatBreaksStaysReadOnlyAsInTheStatistics()
    {
        Start(Release with { RefreshInterval = TimeSpan.FromDays(1) });
        Play("disk 1 readonly", 0);
        RefreshStatistics();

        Play("disk 1 broken", 65);
        var listed = FirstIdc;
        RefreshStatistics();

        Assert.All([listed, FirstIdc], idc => Assert.Equal((1, 1), (idc.Broken, idc.Readonly)));
    }

    [Fact]
    public void AUnitThatIsRepairedOntoABrokenDiskCountsAsLost()
    {
        Start(
            Release with
            {
                SchedulersRun = true,
                Timings = new() { RepairJob = TimeSpan.FromSeconds(100) },
            }
        );
        Play("disk 4 broken", 110);
        var job = Cluster.State.Scheduler.Jobs.Single().Prepared!;

        Play($"disk {job.To.Id} broken", 150);

        Assert.Equal(SimulatedDiskStatus.Broken, Assert.Single(job.Volume.Units, disk => disk == job.To).Status);
        Assert.Equal(TrueSeries.CountMissing(Cluster.State).Sum(), Risk.Losses.Sum(loss => loss.Lost * loss.Volumes));
    }

    private void RefreshStatistics()
    {
        Cluster.Update(() => Cluster.State.Raft.Members.ForEach(Cluster.State.Refresh));
        Polled.Run(10);
    }
}
