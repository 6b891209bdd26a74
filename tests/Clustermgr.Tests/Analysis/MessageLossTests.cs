namespace Clustermgr.Tests.Analysis;

public sealed class MessageLossTests
{
    /// <param name="readings">The delivered and the lost messages of each reading, ten seconds apart. A dot stands for
    /// a minute without messages.</param>
    [Theory]
    [InlineData("20:0 0:1", false)]
    [InlineData("20:0 3:17 0:0", false)]
    [InlineData("0:1 0:1", true)]
    [InlineData("0:20 0:20 20:0", false)]
    [InlineData("0:1 1:0 1:0 0:1", false)]
    [InlineData("1000:3 1000:3 1000:3", false)]
    [InlineData("0:20 0:20 .", false)]
    [InlineData("0:1 . . . 0:1 . .", true)]
    [InlineData("0:1 1:0 -1:1", true)] // a repair message is counted before it fails
    public void MessagesAreLostIfTwoReadingsInARowLoseThem(string readings, bool isLost)
    {
        var (run, at) = (default(MessageLoss), Cluster.Start);
        foreach (var reading in readings.Split(' '))
        {
            var counts = reading == "." ? [0, 0] : Array.ConvertAll(reading.Split(':'), int.Parse);
            at = at.AddSeconds(reading == "." ? 60 : 10);
            run = MessageLoss.Advance(run, new(counts[0], counts[1]), default, at);
        }

        Assert.Equal(isLost, run?.Lasts(at) is true);
    }

    [Fact]
    public async Task TheCountersOfARealAccessServiceShowThatKafkaHangs()
    {
        var access = await ReadRecordingAsync(cluster: 1);

        Assert.Equal((new(1746, 3), new(29, 2)), (access.Counters!.Deletions, access.Counters.RepairMessages));
        Assert.Equal((access.ReadAt, access.ReadAt), (access.LostDeletions?.Last, access.LostRepairs?.Last));
    }

    [Fact]
    public async Task TheMessagesThatAnotherClusterLosesDoNotCount()
    {
        var access = await ReadRecordingAsync(cluster: 2);

        Assert.Equal((null, null), (access.LostDeletions, access.LostRepairs));
    }

    private static async Task<AccessRecord> ReadRecordingAsync(ulong cluster)
    {
        var (access, at) = (new AccessRecord(new("http://10.4.0.1:9500"), IsCanary: false), Cluster.Start);
        foreach (var reading in Enumerable.Range(1, 3))
        {
            await using var page = File.OpenRead(
                Path.Combine(AppContext.BaseDirectory, "Recordings", "busy", $"access-{reading}.prom")
            );
            at = at.AddSeconds(25);
            var counters = await AccessCounters.ParseAsync(page, cluster, TestContext.Current.CancellationToken);
            access = access.Add(counters, at, at);
        }
        return access;
    }
}
