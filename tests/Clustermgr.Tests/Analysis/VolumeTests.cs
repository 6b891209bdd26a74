namespace Clustermgr.Tests.Analysis;

/// <summary>How many more units a volume can lose, and how the removal of a host would affect it.</summary>
public sealed class VolumeTests
{
    /// <summary>In every CubeFS code mode, data survives the loss of M units, and writes survive the loss of
    /// N+M−PutQuorum units.</summary>
    [Theory]
    [InlineData(1, "EC15P12", 12, 3)]
    [InlineData(2, "EC6P6", 6, 1)]
    [InlineData(3, "EC16P20L2", 20, 2)]
    [InlineData(4, "EC6P10L2", 10, 2)]
    [InlineData(5, "EC6P3L3", 3, 0)]
    [InlineData(8, "EC4P4L2", 4, 2)]
    [InlineData(9, "EC12P4", 4, 1)]
    [InlineData(11, "EC3P3", 3, 1)]
    [InlineData(15, "EC24P8", 8, 2)]
    [InlineData(100, "Replica3", 2, 0)]
    [InlineData(202, "Replica4TwoAZ", 3, 1)]
    public void CodeModeToleratesLossesAccordingToItsParityAndPutQuorum(int number, string name, int data, int writes)
    {
        var mode = CodeMode.Find(number)!;
        Assert.Equal((name, data, writes), (mode.Name, mode.DataLeft(0), mode.WritesLeft(0)));
        Assert.Equal(0, mode.DataLeft(data));
        Assert.Equal(-1, mode.DataLeft(data + 5));
    }

    [Fact]
    public void VolumesOfACustomCodeModeAreCountedAsUnknown()
    {
        Assert.Null(CodeMode.Find(240));
        var scan = Scan(new(1, 240, 3), new(2, 2, 0));
        Assert.Equal((2, 1, 1), (scan.Volumes, scan.Degraded, scan.Unknown));
        Assert.Equal(0, scan.CountWithDataLeft(left => left <= 1));
    }

    [Fact]
    public void WorstVolumesAreOrderedByRemainingToleranceAcrossCodeModes()
    {
        var scan = Scan(new(1, 2, 3), new(2, 11, 3), new(3, 2, 7), new(4, 2, 0), new(5, 240, 9));
        Assert.Equal([3UL, 2, 1, 5], scan.Worst.Select(volume => volume.Id));
        Assert.Equal(1, scan.CountWithDataLeft(left => left < 0));
        Assert.Equal(2, scan.CountWithDataLeft(left => left <= 0));
    }

    [Fact]
    public void HostRemovalDoesNotCountAlreadyMissingUnitsTwice()
    {
        var snapshot = Cluster
            .Healthy()
            .Fold(DiskState.Broken, new DiskList(Cluster.Start, [Disk(1, "10.1.0.1", 0)], false));
        var impact = new RemovalImpact(new ClusterAnalysis(snapshot).Volumes, ["10.1.0.1:8889"], []);
        (ulong, string)[] others = [(20, "http://10.1.0.3:8889"), (21, "http://10.1.0.4:8889")];
        impact.Add(
            Page(
                // Volume 1 has two units on the host. The unit on the broken disk is already missing.
                Row(1, 11, 1, (1, "http://10.1.0.1:8889"), (2, "http://10.1.0.1:8889/"), (9, "http://10.1.0.2:8889")),
                Row(2, 11, 0, (9, "http://10.1.0.2:8889")),
                Row(4, 11, 2, [(2, "http://10.1.0.1:8889"), .. others]),
                Row(3, 11, 3, [(2, "http://10.1.0.1:8889"), .. others])
            )
        );
        impact.Finish();
        Assert.Equal([new CodeModeImpact("EC3P3", 3, NothingLeft: 1, DataLost: 1, WritesStop: 1)], impact.Modes);
        Assert.True(impact.IsHarmful);
        Assert.Equal([(3UL, 4), (4UL, 3)], impact.Worst.Select(volume => (volume.Id, volume.Damage.Missing)));
        Assert.Empty(impact.Unmatched);
    }

    [Theory]
    [InlineData(new[] { 9, 10, 11 }, 3)] // all local parity
    [InlineData(new[] { 0, 6, 9 }, 1)]
    public void LocalParityDoesNotCountAgainstGlobalParity(int[] positions, int left)
    {
        var lost = positions.Aggregate(default(UnitSet), (units, position) => units.Add(position));

        var damage = VolumeDamage.Create(CodeModePolicies.None, CodeMode.Find("EC6P3L3")!.Number, lost, lost);

        Assert.Equal((3, left), (damage.Missing, damage.DataLeft));
    }

    [Fact]
    public void RemovalImpactListsHostsAndDisksThatHoldNoUnits()
    {
        var impact = new RemovalImpact(new ClusterAnalysis(Cluster.Healthy()).Volumes, ["10.9.9.9:1"], [7, 9]);
        impact.Add(Page(Row(1, 11, 0, (9, "http://10.1.0.2:8889"))));
        Assert.Equal(["10.9.9.9:1", "disk 7"], impact.Unmatched);
        Assert.False(impact.IsHarmful);
    }

    /// <summary>The median host has half of its chunks free, so 5.1% are enough and 4.9% are too few. The chunks of a
    /// read-only disk are not free.</summary>
    [Fact]
    public void HostIsShortOfChunksBelowATenthOfTheMedianShare()
    {
        var chunks = Hosts(
            Disk(1, "a", 600, used: 400),
            Disk(2, "a", 400, used: 600),
            Disk(3, "b", 51, used: 949),
            Disk(4, "c", 49, used: 451),
            Disk(5, "c", 500) with
            {
                Readonly = true,
            },
            Disk(7, "d", 3000),
            Disk(8, "e", 1000, used: 1000)
        );
        Assert.Equal((1000, 5, 7), (chunks.Median, chunks.Hosts.Count, chunks.Disks));
        var sparse = Assert.Single(chunks.Sparse);
        Assert.Equal(
            ("http://c:8889", "z0", 1, 49, 451),
            (sparse.Host, sparse.Idc, sparse.Disks, sparse.Free, sparse.Used)
        );
    }

    /// <summary>Six hosts have 12 disks of 4 TB, and fifteen have 36 of 16 TB. The other disks are 30% full.</summary>
    [Theory]
    [InlineData(0, 30, false)]
    [InlineData(0, 99, true)]
    [InlineData(20, 99, true)]
    public void HostIsJudgedByItsOwnSize(int odd, int percent, bool isShort)
    {
        var disks =
            from host in Enumerable.Range(0, 21)
            from disk in Enumerable.Range(0, host < 6 ? 12 : 36)
            let size = host < 6 ? 232 : 931
            let used = size * (host == odd ? percent : 30) / 100
            select Disk((ulong)((host * 100) + disk + 1), $"h{host}", size - used, used);

        Assert.Equal(isShort ? [$"http://h{odd}:8889"] : [], Hosts([.. disks]).Sparse.Select(host => host.Host));
    }

    /// <summary>clustermgr places units by the larger of the free and the oversold free chunk counts.</summary>
    [Fact]
    public void OversoldChunksCountAsFree() =>
        Assert.Equal(
            [80, 70],
            Hosts(Disk(1, "a", 20) with { OversoldFreeChunks = 80 }, Disk(2, "b", 70) with { OversoldFreeChunks = 0 })
                .Hosts.Values.OrderBy(host => host.Host, StringComparer.Ordinal)
                .Select(host => host.Free)
        );

    [Theory]
    [InlineData(9, 0)] // a tenth of the median is less than one chunk
    [InlineData(10, 1)]
    public void NoHostIsShortOfChunksWhenTheWholeClusterIsFull(long others, int expected) =>
        Assert.Equal(expected, Hosts(Disk(1, "a", 0), Disk(2, "b", others), Disk(3, "c", others)).Sparse.Length);

    [Fact]
    public void HugeChunkCountsSaturateInsteadOfOverflowing()
    {
        var chunks = Hosts(Disk(1, "a", long.MaxValue), Disk(2, "a", long.MaxValue), Disk(3, "b", 1));
        Assert.Equal(1, chunks.Median);
        Assert.Equal(long.MaxValue, chunks.Hosts["http://a:8889"].Free);
        Assert.Null(new HostChunks(default, default).Complete(default).Median);
    }

    [Fact]
    public void HostWithAnUnknownChunkCountIsExcludedFromTheStatistics()
    {
        var chunks = Hosts(Disk(1, "a", 50), Disk(2, "a", 0) with { FreeChunks = null }, Disk(3, "b", 70));

        Assert.Equal((3L, 70L), (chunks.Disks, chunks.Median));
        Assert.Equal(["http://b:8889"], chunks.Hosts.Keys);
        // The total for the IDC is unknown, because one of its hosts has no chunk count.
        Assert.Empty(chunks.GetReserves([]));
    }

    private static DiskReading Disk(ulong id, string host, long free, long used = 0) =>
        new(id, $"http://{host}:8889", "/data", "z0", "", false) { FreeChunks = free, UsedChunks = used };

    private static HostChunks Hosts(params DiskReading[] disks) =>
        new HostChunks(default, default).Add(new DiskBatch([.. disks], 9), default).Complete(default);

    private static VolumeRow Row(ulong id, int mode, int missing, params (ulong Disk, string Host)[] units) =>
        new(id, mode, missing) { Units = [.. units.Select(unit => new VolumeUnit(unit.Disk, unit.Host))] };

    private static VolumeBatch Page(params VolumeRow[] rows) => new([.. rows], 99, 1);

    private static VolumeScan Scan(params VolumeRow[] rows) =>
        new VolumeScan(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch).Add(Page(rows), DateTimeOffset.UnixEpoch);
}
