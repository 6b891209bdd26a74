namespace Clustermgr.Sources.Disks;

/// <summary>The units of volumes that are still on a disk that is not normal: the exact progress of its repair or drop,
/// as this program observed it.</summary>
/// <param name="Task">disk_repair or disk_drop.</param>
/// <param name="Total">The most units that it had since this program first read them.</param>
/// <param name="Left">0: the disk is empty.</param>
/// <param name="AdvancedAt">When their number was last seen to fall; until then, when it was first read.</param>
public sealed record DiskProgress(
    ulong Disk,
    string Task,
    long Total,
    long Left,
    DateTimeOffset ReadAt,
    DateTimeOffset AdvancedAt
)
{
    /// <summary>Older marks do not count for the current rate.</summary>
    private static readonly TimeSpan RateWindow = TimeSpan.FromHours(1);

    /// <summary>A rate over a shorter time would be a guess.</summary>
    private static readonly TimeSpan MinObservation = TimeSpan.FromMinutes(1);

    private const int MinAdvances = 2;

    private const int MaxMarks = 32;

    /// <summary>Units left at each instant at which their number changed, oldest first; the first entry is the last
    /// observation before any left.</summary>
    public ImmutableArray<(DateTimeOffset At, long Left)> Marks { get; private init; } = [];

    public long Done => Total - Left;

    /// <summary>Its first jobs; read only while it is stalled.</summary>
    public ImmutableArray<DiskJob> Jobs { get; init; } = [];

    /// <summary>Units of volumes that proxies hold; read only while a drop does not advance.</summary>
    public long ActiveUnits { get; init; }

    /// <summary>A drop cannot lock an active volume, and goes on when its proxy releases it.</summary>
    public bool WaitsForActiveVolumes => Left > 0 && ActiveUnits >= Left;

    /// <summary>The disk is empty: what is left of a repair or drop is the scheduler's last step, which needs the
    /// switch.</summary>
    public bool IsDone => Left == 0;

    /// <summary>Units per second over the last hour; null while too little was observed.</summary>
    /// <param name="now">The current instant; the rate falls while no unit leaves.</param>
    public double? Rate(DateTimeOffset now)
    {
        if (Marks.Length <= MinAdvances)
        {
            return null;
        }
        var (from, left) = Marks[0];
        var observed = now - from;
        return observed >= MinObservation ? (left - Left) / observed.TotalSeconds : null;
    }

    /// <summary>Time until the disk is empty at that rate; null when the rate is unknown or it is empty.</summary>
    public TimeSpan? EstimateRemaining(DateTimeOffset now)
    {
        if (IsDone || Rate(now) is not (> 0 and var rate))
        {
            return null;
        }
        var seconds = Left / rate;
        return seconds < TimeSpan.MaxValue.TotalSeconds / 2 ? TimeSpan.FromSeconds(seconds) : null;
    }

    /// <param name="before">Null for the first reading.</param>
    public static DiskProgress Update(DiskProgress? before, ulong disk, string task, long left, DateTimeOffset at)
    {
        if (before is null || before.Task != task || left > before.Total)
        {
            return new(disk, task, left, left, at, at) { Marks = [(at, left)] };
        }
        if (left >= before.Left)
        {
            return before with { Left = left, ReadAt = at };
        }
        return before with
        {
            Left = left,
            ReadAt = at,
            AdvancedAt = at,
            Jobs = [],
            ActiveUnits = 0,
            // The rate begins with the first unit that leaves: before, the disk waited for its repair.
            Marks =
                before.Marks.Length == 1
                    ? [(before.ReadAt, before.Left), (at, left)]
                    : TrimMarks(before.Marks.Add((at, left)), at),
        };
    }

    /// <summary>Keeps the last hour, or as many marks as a rate needs when the last hour has fewer.</summary>
    private static ImmutableArray<(DateTimeOffset At, long Left)> TrimMarks(
        ImmutableArray<(DateTimeOffset At, long Left)> marks,
        DateTimeOffset at
    )
    {
        while (marks.Length > MaxMarks || (marks.Length > MinAdvances + 1 && at - marks[0].At > RateWindow))
        {
            marks = marks.RemoveAt(0);
        }
        return marks;
    }
}

/// <summary>A job that moves one unit of a volume.</summary>
/// <param name="Stage">preparing, working or finishing.</param>
/// <param name="TargetDisk">0 until the job has a target.</param>
public sealed record DiskJob(ulong Volume, string Stage, ulong TargetDisk, string TargetHost);

/// <summary>/kv/list of the jobs of one disk.</summary>
public sealed record DiskJobs(ImmutableArray<DiskJob> Jobs);
