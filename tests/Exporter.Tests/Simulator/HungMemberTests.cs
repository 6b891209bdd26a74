namespace ClustermgrExporter.Tests.Simulator;

/// <summary>A hung member blocks the heartbeats that are sent to it, as in the recording
/// clients/member-hangs.jsonl.</summary>
public sealed class HungMemberTests
{
    private readonly ManualClock _clock = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task BlobnodesExpireGraduallyWhileAMemberIsHungAndRecoverWhenItIsKilled(ulong seed)
    {
        using var cluster = new SimulatedCluster(
            new()
            {
                Seed = seed,
                FirstLeader = 2,
                BlobnodesPerIdc = 2,
                RefreshInterval = TimeSpan.FromSeconds(10),
            },
            _clock
        );
        var live = new List<int> { await CountLiveAsync(cluster) };
        cluster.Hang(2);
        foreach (var _ in Enumerable.Range(0, 9))
        {
            _clock.Advance(TimeSpan.FromSeconds(30));
            live.Add(await CountLiveAsync(cluster));
        }

        Assert.Equal([6, 6], live[..2]);
        Assert.Equal(live.OrderDescending(), live);
        Assert.InRange(live[4], 1, 5);
        Assert.InRange(live[^1], 0, 3);

        cluster.Kill(2);
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(6, await CountLiveAsync(cluster));
    }

    private static async Task<int> CountLiveAsync(SimulatedCluster cluster)
    {
        var answer = await cluster.AnswerAsync(1, "GET", "/service/get?name=BLOBNODE", null, default, default);
        return JsonNode.Parse(answer.Body.Span)!["nodes"]?.AsArray().Count ?? 0;
    }
}
