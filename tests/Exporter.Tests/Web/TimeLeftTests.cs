using ClustermgrExporter.History;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Web;

/// <summary>The estimate of the time until a cluster is full.</summary>
public sealed class TimeLeftTests
{
    private static readonly ClusterAnalysis Cluster = Samples.Full();
    private static readonly SpaceReading Space = Cluster.Raft.Leader!.Reading!.Blobnodes!;

    /// <summary>A tenth of the writable space was filled in the last hour, so ten hours remain.</summary>
    [Fact]
    public void TimeUntilFullIsBasedOnTheFillRateOfTheLastHour()
    {
        var raw = Space.Writable!.Value / 10 * Space.Total!.Value / DiskFacts.GetCapacity(Cluster.Storage)!.Value;

        Assert.InRange(
            SummaryTiles.GetTimeLeft(Cluster, [Before(TimeSpan.FromHours(1), raw)])!.Value.TotalHours,
            9.9,
            10.1
        );
    }

    [Fact]
    public void TimeUntilFullIsUnknownWithoutAnHourOfSamplesOrWithoutGrowth()
    {
        Assert.Null(SummaryTiles.GetTimeLeft(Cluster, [Before(TimeSpan.FromMinutes(59), 1_000_000)]));
        Assert.Null(SummaryTiles.GetTimeLeft(Cluster, [Before(TimeSpan.FromHours(1), 0)]));
        Assert.Null(SummaryTiles.GetTimeLeft(Cluster, []));
    }

    /// <summary>Used space shrinks when disks fail, because their space is no longer counted.</summary>
    [Fact]
    public void TimeUntilFullIsUnknownWhileUsedSpaceShrinks() =>
        Assert.Null(SummaryTiles.GetTimeLeft(Cluster, [Before(TimeSpan.FromHours(1), -1_000_000)]));

    private static Sample Before(TimeSpan ago, long filledSince) =>
        new(Cluster.Snapshot.WallClockAt - ago, null, null, null, null, Space.Used - filledSince);
}
