using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>Polling disks from a simulator that lists and counts them as real clusters do.</summary>
public sealed class DiskPollingTests
{
    private readonly ManualClock _clock = new();

    /// <summary>With a status filter, clustermgr sorts disk IDs as text, so the page markers do not increase
    /// numerically.</summary>
    [Fact]
    public void ListsOfHundredsOfDisksAreReadToTheirEnd()
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions
            {
                BlobnodesPerIdc = 20,
                DisksPerBlobnode = 12,
                RefreshInterval = TimeSpan.FromSeconds(5),
            },
            _clock
        );
        var broken = cluster.DiskIds.Take(279).ToList();
        broken.ForEach(disk => cluster.SetDisk(disk, SimulatedDiskStatus.Broken));
        var snapshot = Polled(cluster, 60).Analysis.Snapshot;
        Assert.Equal(broken.Select(disk => (ulong)disk), snapshot.Disks.Disks.Select(disk => disk.Disk.Id));
        Assert.False(snapshot.Disks.Truncated);
        Assert.Equal(cluster.DiskIds.Count - 279, snapshot.HostChunks!.Disks);
    }

    /// <summary>Repaired disks stay registered forever, so after some years they exceed the exporter's limit on listed
    /// disks.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AmongHundredsOfReplacedDisksTheOneThatIsNotReplacedIsFound()
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions { BlobnodesPerIdc = 20, DisksPerBlobnode = 12 },
            _clock
        );
        foreach (var disk in cluster.DiskIds.Take(621).ToList())
        {
            cluster.SetDisk(disk, SimulatedDiskStatus.Repaired);
            if (disk != 99) // disk 99 is listed last, because IDs are sorted as text
            {
                cluster.ReplaceDisk(disk);
            }
        }

        var missing = Polled(cluster, 400)
            .Analysis.Diagnosis.Conditions.Where(condition => condition.Kind == ConditionKind.DiskNotReplaced);

        Assert.Equal("99", Assert.Single(missing).Subject.Disk);
    }

    /// <summary>All disks are listed only every five minutes. A replacement must be noticed sooner, or an operator may
    /// pull the new disk.</summary>
    [Fact]
    public void DiskReplacementIsDetectedWithinAboutAMinute()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions(), _clock);
        cluster.SetDisk(5, SimulatedDiskStatus.Repaired);
        var polled = Polled(cluster, 320);
        Assert.Equal([false], polled.Analysis.Snapshot.Disks.Replaced.Values);

        cluster.ReplaceDisk(5);
        polled.Run(65);
        Assert.Equal([true], polled.Analysis.Snapshot.Disks.Replaced.Values);
        Assert.Equal(
            ConditionState.No,
            polled
                .Analysis.Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.DiskNotReplaced)
                .State
        );

        polled.Run(65);
        Assert.Equal([true], polled.Analysis.Snapshot.Disks.Replaced.Values);
    }

    [Fact]
    public void BrokenShardnodeDiskIsNotReportedAsABlobnodeDisk()
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions { ShardnodesPerIdc = 2, RefreshInterval = TimeSpan.FromSeconds(5) },
            _clock
        );
        cluster.BreakShardnodeDisk(4);
        var page = Polled(cluster, 90).Page;
        Assert.Contains(
            "clustermgr_shardnode_disk_info{cluster=\"prod-z0\",disk_id=\"4\",host=\"http://10.4.1.2:9100\","
                + "path=\"/data/disk0\",idc=\"z1\",state=\"broken\"} 1\n",
            page,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("clustermgr_disk_info{", page, StringComparison.Ordinal);
    }

    /// <summary>CubeFS v3.5.1 to v3.5.3 omit dropping, repaired and dropped disks from /stat. They also lack some of
    /// the task switches of CubeFS master.</summary>
    [Fact]
    public void DiskStatesMissingFromAReleasesStatAreCountedFromTheDiskLists()
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions { Version = ServerVersion.V35, RefreshInterval = TimeSpan.FromSeconds(5) },
            _clock
        );
        cluster.DropDisk(1);
        cluster.SetDisk(2, SimulatedDiskStatus.Repaired);
        cluster.SetDisk(3, SimulatedDiskStatus.Dropped);
        var page = Polled(cluster, 90).Page;
        Assert.Contains(
            "clustermgr_disks_registered{cluster=\"prod-z0\",node_type=\"blobnode\",idc=\"z0\"} 15\n",
            page,
            default
        );
        foreach (var state in (string[])["dropping", "repaired", "dropped", "readonly"])
        {
            Assert.Contains($",idc=\"z0\",state=\"{state}\"}} 1\n", page, StringComparison.Ordinal);
        }
        Assert.DoesNotContain("task=\"shard_disk_repair\"", page, StringComparison.Ordinal);
        Assert.Contains(
            "clustermgr_task_switch{cluster=\"prod-z0\",task=\"data_inspect\",state=\"enabled\"} 1\n",
            page,
            default
        );
    }

    /// <summary>With this many expired disks, clustermgr does not update the health scores of its volumes.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void VolumesAreAtRiskWhenMoreThanTwoThousandDisksExpire()
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions
            {
                BlobnodesPerIdc = 60,
                DisksPerBlobnode = 12,
                RefreshInterval = TimeSpan.FromSeconds(5),
            },
            _clock
        );
        var polled = Polled(cluster, 70);
        foreach (var blobnode in cluster.Blobnodes)
        {
            cluster.KillBlobnode(blobnode);
        }
        polled.Run(240);
        Assert.Equal(100, polled.Analysis.Snapshot.VolumeScan!.CountWithDataLeft(left => left < 0));
    }

    /// <summary>This test reads the list of live blobnodes only once an hour, so the recovery must be detected from
    /// /stat.</summary>
    [Theory]
    [InlineData(30)]
    [InlineData(300)]
    public void DisksStopCountingAsSilentWhenTheirBlobnodeRestarts(double silentFor)
    {
        using var cluster = new SimulatedCluster(
            new SimulatorOptions { RefreshInterval = TimeSpan.FromSeconds(5) },
            _clock
        );
        cluster.KillBlobnode(cluster.Blobnodes[0]);
        var polled = Polled(cluster, 20, config => config with { ServiceInterval = TimeSpan.FromHours(1) });
        Assert.Equal((0, 3), Count("expired", "silent"));

        polled.Run(silentFor);
        cluster.StartBlobnode(cluster.Blobnodes[0]);
        polled.Run(80);

        Assert.Equal((0, 0), Count("expired", "silent"));

        (int, int) Count(string one, string other) => (CountDisks(one), CountDisks(other));

        int CountDisks(string state) =>
            int.Parse(
                Regex.Match(polled.Page, $"clustermgr_disks{{.*,idc=\"z0\",state=\"{state}\"}} (.*)\n").Groups[1].Value,
                CultureInfo.InvariantCulture
            );
    }

    /// <summary>The capacity must account for parity, which is half of each EC6P6 stripe.</summary>
    [Fact]
    public void WritableSpaceOfAnEmptyClusterEqualsItsCapacity()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { Fill = 0 }, _clock);
        var analysis = Polled(cluster, 10).Analysis;
        var writable = analysis.Raft.Leader!.Reading!.Blobnodes!.Writable!.Value;
        Assert.InRange((double)writable / DiskFacts.GetCapacity(analysis.Storage)!.Value, 0.96, 1);
    }

    private PollingFixture Polled(
        SimulatedCluster cluster,
        double seconds,
        Func<ExporterConfig, ExporterConfig>? configure = null
    )
    {
        var config = new ExporterConfig
        {
            Clusters = [StatusCliFixture.Config(cluster)],
            VolumeScanInterval = TimeSpan.FromMinutes(1),
        };
        var polled = new PollingFixture(transport: _ => new SimulatorHandler([cluster], _clock), clock: _clock)
        {
            Config = configure?.Invoke(config) ?? config,
        }.Start();
        polled.Run(seconds);
        return polled;
    }
}
