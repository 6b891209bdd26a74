namespace Clustermgr.Sources.Disks;

public sealed record DiskIo(ulong Id, DateTimeOffset ReadAt)
{
    private const int MinOperations = 20;

    private static readonly TimeSpan MinWindow = TimeSpan.FromMinutes(1);

    /// <summary>A disk that completes fewer than <see cref="MinOperations"/> in this time is considered idle.</summary>
    private static readonly TimeSpan MaxWindow = TimeSpan.FromMinutes(10);

    public ImmutableArray<IoStall> Stalls { get; init; } = [];

    public DiskDamage? Damage { get; init; }

    public DateTimeOffset FirstReadAt { get; } = ReadAt;

    /// <summary>Why the counters could not be read after <see cref="ReadAt"/>; null while they can.</summary>
    public string? ReadFailure { get; init; }

    /// <summary>The last complete window; null while the disk is idle.</summary>
    public IoWindow? Last { get; init; }

    public IoWindow? Previous { get; private init; }

    private Totals WindowStart { get; init; }

    /// <summary>The previous sample. If a counter falls below it, the blobnode has restarted.</summary>
    private Totals Latest { get; init; }

    public static DiskIo Add(DiskIo? before, ulong id, DiskCounters counters, DateTimeOffset at)
    {
        var (read, write, other) = (counters.Pools[0], counters.Pools[1], counters.Pools[2]);
        var timed = read.Completed + write.Completed;
        var now = new Totals(at, timed, read.Milliseconds + write.Milliseconds, timed + other.Completed);
        var damage = DiskDamage.Add(before?.Damage, counters, at);
        if (before is null || now.All < before.Latest.All || now.Milliseconds < before.Latest.Milliseconds)
        {
            before = new(id, at);
        }
        before = before.WindowStart == default ? before with { WindowStart = now } : before;

        var next = before with
        {
            ReadAt = at,
            ReadFailure = null,
            Damage = damage,
            Stalls = [.. counters.Pools.Index().Where(IsBusy).Select(before.ExtendStall(at))],
            Latest = now,
        };
        var (start, elapsed) = (before.WindowStart, at - before.WindowStart.At);
        if (timed - start.Timed is >= MinOperations and var operations && elapsed >= MinWindow)
        {
            var mean = (now.Milliseconds - start.Milliseconds) / operations;
            var window = new IoWindow(mean, (now.All - start.All) / elapsed.TotalSeconds);
            return next with { WindowStart = now, Last = window, Previous = before.Last };
        }

        return elapsed < MaxWindow ? next : next with { WindowStart = now, Last = null, Previous = null };

        static bool IsBusy((int Index, PoolCounters Item) pool) => pool.Item.Started > pool.Item.Completed;
    }

    private Func<(int Index, PoolCounters Item), IoStall> ExtendStall(DateTimeOffset at) =>
        pool =>
            Stalls.FirstOrDefault(stall => (stall.Pool, stall.Completed) == (pool.Index, pool.Item.Completed))
                is { Samples: > 0 } known
                ? known with
                {
                    Samples = known.Samples + 1,
                }
                : new(pool.Index, pool.Item.Completed, at, 1);

    private readonly record struct Totals(DateTimeOffset At, long Timed, double Milliseconds, long All);
}
