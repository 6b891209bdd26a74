using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

public sealed class DiskRecordsTests
{
    [Fact]
    public void DiskStateKeepsTheTimeWhenItWasFirstSeen()
    {
        var snapshot = Healthy().Fold(DiskState.Broken, At(10, 5)).Fold(DiskState.Broken, At(70, 5));
        Assert.Equal(Start.AddSeconds(10), snapshot.Disks.Disks.Single().Since);
        var repairing = snapshot.Fold(DiskState.Repairing, At(130, 5));
        Assert.Equal(
            (DiskState.Repairing, Start.AddSeconds(130)),
            (repairing.Disks.Disks.Single().State, repairing.Disks.Disks.Single().Since)
        );
    }

    [Fact]
    public void DiskInTwoListsHasTheStateOfTheListReadLast()
    {
        var moved = Healthy().Fold((DiskState.Broken, At(10, 5)), (DiskState.Repairing, At(11, 5)));
        Assert.Equal(DiskState.Repairing, moved.Disks.Disks.Single().State);
    }

    [Fact]
    public void BrokenStateTakesPrecedenceOverTheDroppingFlag()
    {
        var both = Healthy().Fold((DiskState.Broken, At(11, 5)), (DiskState.Dropping, At(12, 5, 6)));
        Assert.Equal(
            [(5UL, DiskState.Broken), (6UL, DiskState.Dropping)],
            both.Disks.Disks.Select(record => (record.Disk.Id, record.State))
        );
    }

    [Fact]
    public void DiskLimitKeepsTheWorstStatesAndMarksTheListTruncated()
    {
        var many = Enumerable.Range(1, Thresholds.MaxDiskRows).Select(id => (ulong)id).ToArray();
        var full = Healthy().Fold((DiskState.Repaired, At(10, many)), (DiskState.Broken, At(11, 9000)));
        Assert.Equal(Thresholds.MaxDiskRows, full.Disks.Disks.Length);
        Assert.Contains(full.Disks.Disks, record => record is { Disk.Id: 9000, State: DiskState.Broken });
        Assert.True(full.Disks.Truncated);
    }

    [Fact]
    public void ADiskWhoseNewListCouldNotBeReadKeepsItsLastState()
    {
        var broken = Healthy().Fold(DiskState.Broken, At(10, 5));
        // The disk has left the broken list, and the other lists could not be read.
        var half = broken.Apply(new Dictionary<DiskState, DiskList> { [DiskState.Broken] = At(70) });
        Assert.Equal(DiskState.Broken, half.Disks.Disks.Single().State);
    }

    [Fact]
    public void DisksAreUnknownUntilTheBrokenAndRepairingListsAreRead()
    {
        var half = Healthy().Apply(new Dictionary<DiskState, DiskList> { [DiskState.Repaired] = At(10, 5) });
        Assert.Null(half.Disks.ReadAt);
    }

    [Fact]
    public void DiskStateKeepsItsStartTimeAcrossAPollingOutage()
    {
        var repairing = Healthy().Fold(DiskState.Repairing, At(10, 5));
        var stale = repairing.Says(0, Leader(1, 5, [1, 2, 3]), at: 400);
        Assert.Empty(stale.Disks.Disks);
        Assert.Equal(Start.AddSeconds(10), stale.Fold(DiskState.Repairing, At(410, 5)).Disks.Disks.Single().Since);
        var gone = stale.Fold(DiskState.Repairing, At(410)).Fold(DiskState.Repairing, At(470, 5));
        Assert.Equal(Start.AddSeconds(470), gone.Disks.Disks.Single().Since);
    }

    [Fact]
    public void RegisteredServiceInstanceThatIsNotLiveCountsAsOffline()
    {
        ServiceInstance[] registered =
        [
            new("PROXY", "h1", "z0"),
            new("PROXY", "h2", "z0"),
            new("PROXY", "h3", "z1"),
            new("PROXY", "h3", "z1"),
        ];
        var record = ServiceRecord.Create(
            "proxy",
            registered,
            new ServiceList([new("PROXY", "h1", "z0"), new("PROXY", "h9", "z9")]),
            Start
        );
        Assert.Equal([new ServiceCount("proxy", "z0", 1, 1), new ServiceCount("proxy", "z1", 0, 1)], record.Counts);
    }

    private static DiskList At(double at, params ulong[] ids) =>
        new(
            Start.AddSeconds(at),
            [.. ids.Select(id => new DiskReading(id, "http://h", $"/d{id}", "z0", "r", false))],
            false
        );
}
