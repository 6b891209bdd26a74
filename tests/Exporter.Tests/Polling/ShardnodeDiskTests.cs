using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>While shard_disk_repair is on, a shardnode's disk is broken for only two seconds.</summary>
public sealed class ShardnodeDiskTests : SimulatedPolling
{
    private static readonly SimulatorOptions Site = new() { Version = ServerVersion.Master, ShardnodesPerIdc = 2 };

    /// <param name="brokenSeconds">After 300 s, the counts in /stat have the disk as broken too.</param>
    [
        Theory,
        InlineData(2, 0),
        InlineData(2, 200, Traits = [Tier.Name, Tier.Sweeps]),
        InlineData(300, 10, Traits = [Tier.Name, Tier.Sweeps])
    ]
    public void AFailedDiskPagesOnceWhateverStatesTheListsShow(int brokenSeconds, int repairSeconds)
    {
        HashSet<(string, DateTimeOffset)> pages = [];
        Start(Site);

        Pass(SimulatedDiskStatus.Broken, brokenSeconds);
        Pass(SimulatedDiskStatus.Repairing, repairSeconds);
        Pass(SimulatedDiskStatus.Repaired, 360);

        Assert.Equal("shardnode disk 3", Assert.Single(pages).Item1);
        Assert.Empty(Analysis.Paging.Open);

        void Pass(SimulatedDiskStatus status, int seconds)
        {
            Cluster.SetShardnodeDisk(3, status);
            for (var second = 0; second < seconds; second += 2)
            {
                Polled.Run(2);
                pages.UnionWith(Analysis.Paging.Open.Select(page => (page.Key.Subject.Label, page.Since)));
            }
        }
    }

    [Fact]
    public void ADiskThatWasRepairedBeforeTheStartPagesNobody()
    {
        Start(Site, prepare: cluster => cluster.SetShardnodeDisk(3, SimulatedDiskStatus.Repaired));

        Assert.Single(Analysis.Snapshot.ShardnodeDisks.All);
        Assert.Empty(Analysis.Paging.Open);
    }

    [Fact]
    public void AClusterWithoutShardnodesIsNotAskedForTheirDisks()
    {
        Start(Site with { ShardnodesPerIdc = 0 });

        Assert.Equal(0, Network.Count("/shardnode"));
    }

    [Fact]
    public void ShardnodesAreNotAmongTheRegisteredServices()
    {
        Start(Site);

        Assert.Equal(["blobnode", "proxy", "scheduler", "worker"], Analysis.Snapshot.Services.Services.Keys.Order());
    }
}
