namespace Clustermgr.Tests.Parsing;

/// <summary>The recorded request counters of real processes.</summary>
public sealed class RequestCountersTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("access-healthy", 0)]
    [InlineData("access-stranded", 74)]
    public async Task FailedReadsAreNoSuccessesDespiteTheirStatus200(string name, long failed)
    {
        var access = new AccessRecord(new("http://access:9500"), IsCanary: false);
        for (var sample = 1; sample <= 2; sample++)
        {
            await using var body = Open($"{name}-{sample}");
            var at = DateTimeOffset.UnixEpoch.AddMinutes(sample);
            access = access.Add(await AccessCounters.ParseAsync(body, null, Ct), at, at);
        }

        var (writes, reads, cutShort) = Assert.Single(access.Window.Samples).Traffic;
        Assert.Equal((failed, failed, failed == 0), (writes.Failed, cutShort, reads.Succeeded > 0));
    }

    [Theory]
    [InlineData("blobnode-euclean", 168)]
    [InlineData("blobnode-metadata-hung", 116)]
    public async Task FailedShardRequestsLeaveOutMissingShards(string name, long failed)
    {
        await using Stream first = Open($"{name}-1"),
            second = Open($"{name}-2");

        var (before, after) = (
            await DiskMetricsParser.ParseAsync(first, 1, Ct),
            await DiskMetricsParser.ParseAsync(second, 1, Ct)
        );

        Assert.Equal(failed, after.Shards.Since(before.Shards).Failed);
    }

    private static FileStream Open(string name) =>
        File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Recordings", "request-errors", $"{name}.prom"));
}
