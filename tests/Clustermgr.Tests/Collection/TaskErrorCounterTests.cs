using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Tests.Collection;

public sealed class TaskErrorCounterTests
{
    /// <param name="rounds">The lost blobs that the leaders a and b report. A question mark is a forwarded
    /// reading.</param>
    [Theory]
    [InlineData("a40 b0; a40 b0; b0 a40; a40 b0", 40)]
    [InlineData("a40 b0; a41 b2", 43)]
    [InlineData("a40; ?40; ?42; a42; a43", 43)]
    [InlineData("?40; a40; ?41; a41", 41)]
    public void EachErrorOfALeaderCountsOnce(string rounds, long total)
    {
        var counter = new TaskErrorCounter(null);

        var totals = rounds.Split("; ").Select(round => counter.Add([.. round.Split(' ').Select(Read)], Cluster.Start));

        Assert.Equal(total, totals.ToList()[^1].LostBlobs);
    }

    private static (Uri?, SchedulerReading) Read(string reading) =>
        (
            reading[0] == '?' ? null : new($"http://{reading[0]}:9800"),
            new([
                new(TaskReading.DiskRepair, true, 0, 0, 0, 0, 0, null),
                new("shard_repair", true, null, null, null, null, null, null)
                {
                    LostBlobErrors = long.Parse(reading[1..], CultureInfo.InvariantCulture),
                },
            ])
        );
}
