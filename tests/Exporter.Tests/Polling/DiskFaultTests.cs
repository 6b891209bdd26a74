using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>Disk devices fail in a simulated cluster while an exporter polls it.</summary>
public sealed class DiskFaultTests : SimulatedPolling
{
    private static readonly SimulatorOptions Repairing = new() { SchedulersRun = true };

    [Fact]
    public void AFailedDiskIsReportedEvenIfItsRepairEndsBetweenTwoListings()
    {
        Start(Repairing);

        Play("disk 5 repaired", seconds: 65);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskBroken));
        Assert.Equal(
            "Degraded: failed disk 5 was repaired: /data/disk1 on 10.1.0.2:8889",
            Assert.Single(Analysis.Incidents).Title
        );
        Polled.Run(90);
        Assert.Empty(Analysis.Incidents);
    }

    [Fact]
    public void DiskBrokenClearsAfter15MinutesOfRepairProgressButTheIncidentStaysOpen()
    {
        Start(Repairing with { Timings = new() { RepairJob = TimeSpan.FromMinutes(1) } });

        Play("io 5 failing", seconds: 15);
        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskBroken));
        Polled.Run(14 * 60);
        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskBroken));
        Polled.Run(3 * 60);

        Assert.Equal(ConditionState.No, Analysis.Diagnosis.GetState(ConditionKind.DiskBroken.No));
        Assert.Equal("disks_broken", Assert.Single(Analysis.Incidents).Cause.Name);
    }

    [Fact]
    public void ARepairThatNoEarlierProcessRecordedCountsAsANewFailure()
    {
        Start(new(), prepare: cluster => cluster.SetDisk(5, SimulatedDiskStatus.Repairing));

        Assert.Equal(ConditionState.Yes, Analysis.Diagnosis.GetState(ConditionKind.DiskBroken.No));
    }

    [Fact]
    public void AHungDiskCountsAsUnavailableAndDoesNotPageAgainWhenItIsMarkedBroken()
    {
        Start(Repairing);

        Play("io 5 hung", seconds: 70);
        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskHung));
        Assert.Equal([5UL], Risk.Disks.Keys);
        Assert.Contains(
            """disk_id="5",host="http://10.1.0.2:8889",path="/data/disk1",idc="z0",state="hung"} 1""",
            Polled.Page,
            StringComparison.Ordinal
        );
        Polled.Run(60);

        Cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        for (var round = 0; round < 60; round++)
        {
            Polled.Run(5);
            Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskBroken));
        }
        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskHung));
    }

    [Fact]
    public void ADiskThatWasHungLongAgoPagesWhenItFails()
    {
        Start(Repairing);
        Play("io 5 hung", seconds: 90);
        Play("io 5 none", seconds: 300);

        Play("io 5 failing", seconds: 15);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskBroken));
    }

    [Fact]
    public void AHungDiskIsTheCauseWhenTheVolumesAreUsedUp()
    {
        Start(new());
        Play("io 5 hung", seconds: 90);

        Cluster.FillVolumes();
        Polled.Run(300);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.NoAllocatableVolumes));
        Assert.Equal("disk_hung", Assert.Single(Analysis.Incidents).Cause.Name);
    }

    [Fact]
    public void ACorruptDiskPutsAVolumeAtRiskThatHasNoOtherParityLeft()
    {
        Start(new());
        var disks = Cluster.GetDisksOfVolume(1);

        Play(string.Join(';', disks.Take(5).Select(disk => $"disk {disk} broken")), seconds: 70);
        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
        Play($"io {disks[5]} corrupt", seconds: 70);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
    }

    [Fact]
    public void RepairedDisksOfADeadHostDoNotCountAsExpired()
    {
        Start(new() { RefreshInterval = TimeSpan.FromSeconds(10) });

        Play("disk 1 repaired; disk 2 repaired; host 1 off", seconds: 100);

        Assert.StartsWith(
            "1 blobnode disk in z0 sends no heartbeat",
            Analysis.Diagnosis.Holding.Single(condition => condition.Kind == ConditionKind.DisksSilent).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void ARepairThatLacksAHostAdvisesStartingTheCrashedBlobnodeAndNotAddingOne()
    {
        Start(new() { RefreshInterval = TimeSpan.FromSeconds(10) });

        Play("disk 5 broken; host 1 off", seconds: 100);

        var actions = Analysis.Incidents.SelectMany(incident => incident.Remediation).Select(step => step.Action);
        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.RepairLacksHost));
        Assert.DoesNotContain(RemediationAction.AddHost, actions);
        Assert.Contains(RemediationAction.StartBlobnodes, actions);
    }

    [Fact]
    public void ARepairThatMovesUnitsIsNotBlockedByTheCountOfHosts()
    {
        var options = new SimulatorOptions { RefreshInterval = TimeSpan.FromSeconds(10), SchedulersRun = true };
        Start(options with { Timings = options.Timings with { RepairJob = TimeSpan.FromSeconds(60) } });

        Play("disk 5 broken", seconds: 200);
        Play("host 1 off", seconds: 100);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.RepairLacksHost));
        Assert.DoesNotContain(Analysis.Paging.Pending, pending => pending.Page.Key.Kind == PageKind.RepairBlocked);
    }

    [Fact]
    public void DisksAreUnmeasuredOnACubeFsVersionWithoutIoMetrics()
    {
        Start(new() { Version = ServerVersion.V33 });

        Play("io 5 hung", seconds: 300);

        Assert.Equal(
            (0, 45),
            (Analysis.Storage.Health.Count(DiskHealth.Ok), Analysis.Storage.Health.Count(DiskHealth.Unmeasured))
        );
        Assert.Equal(ConditionState.No, Analysis.Diagnosis.GetState(ConditionKind.DiskHung.No));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AHungDiskAmong600BlobnodesIsNamedWithinThreeMinutes()
    {
        Start(new() { BlobnodesPerIdc = 200, DisksPerBlobnode = 2 });
        Polled.Run(90);

        Play("io 777 hung", seconds: 130);

        Assert.Equal(777UL, Assert.Single(Analysis.Storage.Health.Get(DiskHealth.Hung)).Id);
    }
}
