using Clustermgr.Sources.Access;

namespace Clustermgr.Tests.Parsing;

/// <summary>The histograms of an access service, as CubeFS v3.6.0 has sent them.</summary>
public sealed class DurationTests
{
    private static readonly string Recorded = File.ReadAllText(
        Path.Combine(GoldenFile.GetRepositoryRoot(), "tests/TestSupport/Recordings/versions/v3.6.0-access.prom")
    );

    [Fact]
    public async Task OnlyTheTimeOnBlobnodesOfThisClusterCounts()
    {
        var (own, other) = ((await ParseAsync(Recorded, 1)).Durations!, (await ParseAsync(Recorded, 2)).Durations!);

        Assert.Equal((103L, 103L, true), (own.Writes.Count, own.Reads.Count, own.AreOnBlobnodes));
        Assert.True(other.IsEmpty);
    }

    [Theory]
    [InlineData("le=\"250\"", "le=\"300\"")]
    [InlineData("(?m)^.*le=\"50\".*\n", "")]
    [InlineData("(?<=le=\"5\"} )\\d+", "999999")]
    [InlineData("(?<=le=\"\\+Inf\"} )\\d+", "1e30")]
    [InlineData("(?<=le=\"10\"} )\\d+", "NaN")]
    public async Task MalformedBucketsLoseOnlyTheHistogram(string pattern, string replacement)
    {
        var counters = await ParseAsync(Regex.Replace(Recorded, pattern, replacement), 1);

        Assert.Null(counters.Durations);
        Assert.InRange(counters.Writes.Succeeded, 1, long.MaxValue);
    }

    private static async Task<AccessCounters> ParseAsync(string text, ulong cluster)
    {
        using var body = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return await AccessCounters.ParseAsync(body, cluster, TestContext.Current.CancellationToken);
    }
}
