using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A member that has just started counts every disk as live, but its list of live blobnodes is correct
/// immediately.</summary>
public sealed class SilentHostsTests
{
    private const string Silent = "http://10.1.0.1:8889";

    private static readonly IdcReading Started = new()
    {
        Idc = "z0",
        Available = 6,
        Expired = 0,
    };

    [Fact]
    public void DisksOfAnExpiredHostCountAsSilentEvenIfStatReportsNoneExpired()
    {
        var snapshot = Healthy()
            .Says(0, Leader(1, 5, [1, 2, 3]).WithSpace(Started))
            .Apply(Listed())
            .Apply(Read("http://10.1.0.2:8889"));

        Assert.Equal((0, 3), CountExpiredAndSilent(snapshot));
        snapshot = snapshot.Says(0, Leader(1, 5, [1, 2, 3]).WithSpace(Started), at: 5);
        Assert.Equal((0, 3), CountExpiredAndSilent(snapshot));
        snapshot = snapshot.Apply(Read(Silent, "http://10.1.0.2:8889"));
        Assert.Equal((0, 0), CountExpiredAndSilent(snapshot));

        static (long?, long?) CountExpiredAndSilent(ClusterSnapshot snapshot)
        {
            var analysis = new ClusterAnalysis(snapshot);
            return (
                DiskFacts.Sum(analysis.Storage, (_, idc) => idc.Expired),
                DiskFacts.Sum(analysis.Storage, analysis.Storage.CountExpired)
            );
        }
    }

    [Fact]
    public void UnitOnABrokenDiskOfAnExpiredHostIsCountedAsMissingOnce()
    {
        var volume = new VolumeRow(1, 2, Missing: 0)
        {
            Units = [new(1, Silent), new(2, Silent), new(3, "http://live:1"), new(4, "http://live:1")],
        };
        var broken = new DiskList(Start, [Disk(1, Silent), Disk(3, "http://live:1")], Truncated: false);
        var snapshot = Healthy().WithExpiredBlobnodes(Silent).Fold(DiskState.Broken, broken);

        Assert.Equal(3, new ClusterAnalysis(snapshot).Volumes.Evaluate(volume).Missing);
    }

    private static HostChunks Listed() =>
        new HostChunks(Start, Start).Add(
            new DiskBatch(
                [.. Enumerable.Range(1, 6).Select(id => Disk((ulong)id, id <= 3 ? Silent : "http://10.1.0.2:8889"))],
                6
            ),
            Start
        );

    private static DiskReading Disk(ulong id, string host) =>
        new(id, host, "/data", "z0", "", Readonly: false) { FreeChunks = 0, UsedChunks = 0 };

    private static ServiceRecord Read(params string[] live) =>
        ServiceRecord.Create(
            "blobnode",
            [new("BLOBNODE", Silent, "z0"), new("BLOBNODE", "http://10.1.0.2:8889", "z0")],
            new ServiceList([.. live.Select(host => new ServiceInstance("BLOBNODE", host, "z0"))]),
            Start
        );
}
