namespace Clustermgr.Tests.Collection;

public sealed class TaskErrorCounterTests
{
    /// <param name="rounds">The lost blobs that the leaders a and b report. A question mark is a forwarded
    /// reading, and a capital letter a scheduler that now follows.</param>
    [Theory]
    [InlineData("a40 b0; a40 b0; b0 a40; a40 b0", 40)]
    [InlineData("a40 b0; a41 b2", 43)]
    [InlineData("a40; ?40; ?42; a42; a43", 43)]
    [InlineData("?40; a40; ?41; a41", 41)]
    [InlineData("a0; A0 ?3; A0 ?3; A0 ?4", 1)]
    public void EachErrorOfALeaderCountsOnce(string rounds, long total)
    {
        var counter = new TaskErrorCounter(null);

        var totals = rounds.Split("; ").Select(round => counter.Add([.. round.Split(' ').Select(Read)], Cluster.Start));

        Assert.Equal(total, totals.ToList()[^1].LostBlobs);
    }

    /// <summary>2% of the tries fail. For a month, compactions were the only cause. Failures from before the first
    /// round do not count.</summary>
    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(0, 20, 0)]
    [InlineData(0, 2000, 0)]
    [InlineData(20, 1980, 0.0002)]
    [InlineData(2000, 0, 0.02)]
    public void TheShareOfFailedDeletionsLeavesOutCompactions(long errors, long waits, double share)
    {
        var counter = new TaskErrorCounter(null);
        Assert.Null(AddDeletions(counter, 0, 1_000_000, minute: 0));

        Assert.Equal(share, AddDeletions(counter, errors, 1_000_000 + waits, minute: 1)!.Value, precision: 6);
    }

    [Theory]
    [InlineData("a")] // it has restarted
    [InlineData("b")]
    public void TheCompactionsOfASchedulerThatIsGoneHideNoErrors(string next)
    {
        var counter = new TaskErrorCounter(null);
        AddDeletions(counter, 0, 0, minute: 0);
        AddDeletions(counter, 0, 30_000, minute: 1);

        AddDeletions(counter, 1000, 0, minute: 2, next);

        Assert.Equal(0.02, AddDeletions(counter, 2000, 0, minute: 3, next));
    }

    [Fact]
    public void TheCompactionsOfALongGapHideNoErrors()
    {
        var counter = new TaskErrorCounter(null);
        AddDeletions(counter, 0, 0, minute: 0);

        Assert.Null(AddDeletions(counter, 2000, 30_000, minute: 60));
    }

    [Fact]
    public void CompactionsThatTheSchedulerMayHaveForgottenHideNoErrors()
    {
        var counter = new TaskErrorCounter(null);
        AddDeletions(counter, 0, 0, minute: 0);
        AddDeletions(counter, 0, 30_000, minute: 1);

        Assert.Equal(0.02, AddDeletions(counter, 2000, 30_000, minute: 16));
    }

    [Fact]
    public void TheMinuteThatOnlyTheSchedulerStillCountsIsLikeTheOthers()
    {
        var counter = new TaskErrorCounter(null);

        var shares = Enumerable.Range(0, 20).Select(minute => AddDeletions(counter, 0, 125 * minute, minute)).ToList();

        Assert.Equal(0, shares[^1]);
    }

    /// <returns>The share of failed deletions.</returns>
    private static double? AddDeletions(
        TaskErrorCounter counter,
        long errors,
        long waits,
        int minute,
        string host = "a"
    )
    {
        var task = new TaskReading(TaskReading.BlobDelete, true, null, null, null, null, null, errors)
        {
            CompactionWaits = waits,
            TriesByMinute = [new(98_000, 2000)],
        };
        var total = counter.Add([(new($"http://{host}:9800"), new([task]))], Cluster.Start.AddMinutes(minute));
        return total.FailedDeletionShare;
    }

    private static (Uri?, SchedulerReading) Read(string reading) =>
        (
            reading[0] == '?' ? null : new($"http://{reading[0]}:9800"),
            new([
                new(
                    char.IsUpper(reading[0]) ? TaskReading.BlobDelete : TaskReading.DiskRepair,
                    true,
                    0,
                    0,
                    0,
                    0,
                    0,
                    null
                ),
                new("shard_repair", true, null, null, null, null, null, null)
                {
                    LostBlobErrors = long.Parse(reading[1..], CultureInfo.InvariantCulture),
                },
            ])
        );
}
