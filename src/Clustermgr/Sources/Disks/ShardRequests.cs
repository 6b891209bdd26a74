namespace Clustermgr.Sources.Disks;

/// <summary>A blobnode's shard requests in its last two windows. The counters do not name the disk.</summary>
public sealed record ShardRequests(DateTimeOffset WindowStart, RequestCount Total, long WriteErrors)
{
    private static readonly TimeSpan MinWindow = TimeSpan.FromSeconds(25);

    public RequestCount Last { get; private init; }

    public RequestCount Previous { get; private init; }

    /// <summary>The only disk that completed exactly one write for each failed request, in both windows.</summary>
    public ulong? Disk { get; private init; }

    public BlobnodeActivity? Activity { get; private init; }

    private ulong? LastMatch { get; init; }

    /// <summary>The completed writes of each disk. Kept only while requests fail.</summary>
    private ImmutableDictionary<ulong, long> Writes { get; init; } = [];

    public static ShardRequests Add(ShardRequests? before, BlobnodeCounters counters, DateTimeOffset at) =>
        AddWindow(before, counters, at) with
        {
            Activity = BlobnodeActivity.Add(before?.Activity, counters, at),
        };

    private static ShardRequests AddWindow(ShardRequests? before, BlobnodeCounters counters, DateTimeOffset at)
    {
        // A response without these counters measures nothing.
        if (before is { Total.All: > 0 } && counters.Shards.All == 0)
        {
            return before;
        }

        if (before is null || counters.Shards.Since(before.Total) is not { IsNegative: false } last)
        {
            return new(at, counters.Shards, counters.WriteErrors);
        }
        if (at - before.WindowStart < MinWindow)
        {
            return before;
        }
        var writes =
            last.Failed == 0
                ? []
                : counters.Disks.ToImmutableDictionary(disk => disk.Key, disk => disk.Value.Pools[1].Completed);
        ulong? match =
            before
                .Writes.Where(disk => Math.Abs(writes.GetValueOrDefault(disk.Key) - disk.Value - last.Failed) <= 1)
                .ToList()
                is [var only]
            && last.Fails(0)
            && last.Failed == counters.WriteErrors - before.WriteErrors
                ? only.Key
                : null;
        return new(at, counters.Shards, counters.WriteErrors)
        {
            Last = last,
            Previous = before.Last,
            Writes = writes,
            LastMatch = match,
            Disk = match == before.LastMatch ? match : null,
        };
    }
}
