namespace ClustermgrExporter.Tests.Access;

public sealed class UnreachableHostTests
{
    /// <summary>On a real cluster, about half of all writes fail while a blobnode is unreachable, and seven canary
    /// writes in a row can all succeed by chance.</summary>
    [Fact]
    public void CanaryWritesMoreOftenJustAfterABlobnodeBecomesUnreachable()
    {
        using var recorded = new RecordedCluster();

        recorded.Run(50, "process 1 blocked");
        Assert.InRange(CountWritesInAMinute(), 5, 6);
        recorded.Run(240);
        Assert.Equal(2, CountWritesInAMinute());

        int CountWritesInAMinute()
        {
            var from = recorded.Now;
            recorded.Run(60);
            return recorded.Polled.Analysis.Snapshot.CanaryTries.Sum(tries =>
                tries.Put.Successes.Count(at => at > from)
            );
        }
    }
}
