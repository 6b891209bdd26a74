namespace Clustermgr.Sources.Disks;

/// <summary>The progress of a disk's repair or drop, measured by the volume units left on the disk.</summary>
/// <param name="Task">disk_repair or disk_drop.</param>
/// <param name="Total">The highest number of units observed on the disk.</param>
/// <param name="AdvancedAt">When the number of units last fell; initially, the time of the first read.</param>
public sealed record DiskProgress(
    ulong Disk,
    string Task,
    long Total,
    long Left,
    DateTimeOffset ReadAt,
    DateTimeOffset AdvancedAt
)
{
    private static readonly TimeSpan RateWindow = TimeSpan.FromHours(1);

    /// <summary>Shorter observations give no reliable rate.</summary>
    private static readonly TimeSpan MinObservation = TimeSpan.FromMinutes(1);

    private const int MinAdvances = 2;

    private const int MaxMarks = 32;

    /// <summary>The number of units left after each decrease, oldest first. The first entry is the baseline.</summary>
    public ImmutableArray<(DateTimeOffset At, long Left)> Marks { get; private init; } = [];

    public long Done => Total - Left;

    /// <summary>The scheduler's first few jobs for the disk; read only while the disk is stalled, or its drop
    /// pauses.</summary>
    public ImmutableArray<DiskJob> Jobs { get; init; } = [];

    /// <summary>The volumes on the disk that proxies hold; read only while a drop pauses.</summary>
    public ImmutableArray<ulong> ActiveVolumes { get; init; } = [];

    /// <summary>The number of active volumes for which a drop waits, because it cannot lock them: all that are left, or
    /// those of all its jobs. The scheduler makes no other job meanwhile.</summary>
    public long AwaitedVolumes =>
        ActiveVolumes.Length >= Left ? Left
        : Jobs.Length < Thresholds.MaxJobsOfDisk
        && Jobs.All(job => job.TargetDisk == 0 && ActiveVolumes.Contains(job.Volume))
            ? Jobs.Length
        : 0;

    /// <summary>True if the disk is empty. The scheduler's final step may remain, and needs the task switch
    /// on.</summary>
    public bool IsDone => Left == 0;

    /// <summary>Units moved per second over the last hour; null if there are too few observations. The rate decays
    /// while no unit moves.</summary>
    public double? GetRate()
    {
        if (Marks.Length <= MinAdvances)
        {
            return null;
        }
        var (from, left) = Marks[0];
        var observed = ReadAt - from;
        return observed >= MinObservation ? (left - Left) / observed.TotalSeconds : null;
    }

    /// <summary>Estimates the time until the disk is empty; null if the rate is unknown or the disk is empty.</summary>
    public TimeSpan? EstimateRemaining()
    {
        if (IsDone || GetRate() is not (> 0 and var rate))
        {
            return null;
        }
        var seconds = Left / rate;
        return seconds < TimeSpan.MaxValue.TotalSeconds / 2 ? TimeSpan.FromSeconds(seconds) : null;
    }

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
            ActiveVolumes = [],
            // Measure from just before the first unit moved, to exclude the time spent waiting for the repair.
            Marks =
                before.Marks.Length == 1
                    ? [(before.ReadAt, before.Left), (at, left)]
                    : TrimMarks(before.Marks.Add((at, left)), at),
        };
    }

    /// <summary>Drops marks older than the rate window, but keeps the minimum needed to compute a rate.</summary>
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
