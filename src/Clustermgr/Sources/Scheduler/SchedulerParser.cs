using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Scheduler;

/// <summary>Parses /stats and /stats/leader. Unknown fields are skipped: they differ between releases.</summary>
internal static class SchedulerParser
{
    /// <summary>The window of the rule RepairFailing.</summary>
    public const int RecentMinutes = 15;

    private static readonly string[] ByteUnits = ["B", "KB", "MB", "GB", "TB"];

    private static readonly ImmutableArray<string> TaskNames =
    [
        TaskReading.DiskRepair,
        TaskReading.DiskDrop,
        "balance",
        "manual_migrate",
        "volume_inspect",
        "shard_repair",
        TaskReading.BlobDelete,
        "shard_disk_repair",
    ];

    public static Parsed<SchedulerReading> ParseStats(ReadOnlyMemory<byte> utf8) =>
        JsonBody.Parse(utf8, new SchemaLog(strict: false), ReadStats);

    /// <summary>Reads the failed shard repairs from a scheduler's /metrics. Its failed deletions are left out: there,
    /// they cannot be told from those that only wait for a compaction.</summary>
    public static SchedulerReading? ParseMetrics(ReadOnlyMemory<byte> utf8)
    {
        foreach (var range in utf8.Span.Split((byte)'\n'))
        {
            var line = utf8.Span[range];
            if (
                line.StartsWith("scheduler_task_shard_cnt{"u8)
                && MetricLines.FindLabel(line, "kind=\""u8).SequenceEqual("failed"u8)
                && MetricLines.FindLabel(line, "task_type=\""u8).SequenceEqual("shard_repair"u8)
                && MetricLines.FindValue(line) is { } errors
            )
            {
                return new([new("shard_repair", null, null, null, null, null, null, (long)errors)]);
            }
        }
        return null;
    }

    private static SchedulerReading ReadStats(JsonFields stats)
    {
        // Older releases have the tasks at the top level instead of under "blobnode" and "shard".
        List<TaskReading> tasks =
        [
            .. ReadTasks(stats),
            .. stats.Object("blobnode"u8, ReadTasks, Absent.Anywhere) ?? [],
            .. stats.Object("shard"u8, ReadTasks, Absent.Anywhere) ?? [],
        ];
        // A follower of v3.6.0 names its tasks, but gives null for each.
        if (tasks.Count == 0 && !stats.Has("blobnode"u8, "shard_repair"u8, "blob_delete"u8))
        {
            throw new InvalidBodyException("the response contains no scheduler task");
        }
        return tasks.DistinctBy(task => task.Task).Count() < tasks.Count
            ? throw new InvalidBodyException("a task is listed twice")
            : new SchedulerReading([.. tasks.OrderBy(task => TaskNames.IndexOf(task.Task))]);
    }

    private static List<TaskReading> ReadTasks(JsonFields section) =>
        TaskNames
            .Select(name => section.Object(Encoding.UTF8.GetBytes(name), task => ReadTask(task, name), Absent.Anywhere))
            .OfType<TaskReading>()
            .ToList();

    private static TaskReading ReadTask(JsonFields task, string name)
    {
        var waits = name == TaskReading.BlobDelete ? CountErrors(task, "chunk is compacting") : 0;
        return new(
            name,
            task.Flag("enable"u8, absent: Absent.Anywhere),
            task.Figure("preparing_cnt"u8, absent: Absent.Anywhere),
            task.Figure("worker_doing_cnt"u8, absent: Absent.Anywhere),
            task.Figure("finishing_cnt"u8, absent: Absent.Anywhere),
            // Just after a repair starts, the scheduler can report a negative number of finished jobs.
            NotNegative(task.Signed("total_tasks_cnt"u8, absent: Absent.Anywhere)),
            NotNegative(task.Signed("repaired_tasks_cnt"u8, absent: Absent.Anywhere)),
            NotNegative(task.Figure("total_err_cnt"u8, absent: Absent.Anywhere) - waits)
        )
        {
            CompactionWaits = waits,
            BytesPerMinute = ReadBytes(
                task.Object("stats_per_min"u8, stats => stats.FreeText("data_amount_byte"u8), Absent.Anywhere)
            ),
            LostBlobErrors = name == "shard_repair" ? CountErrors(task, "shard may be lost") : null,
            UnrecoveredErrors = name == "shard_repair" ? CountErrors(task, "bid can not recover") : null,
            TriesByMinute =
                name == TaskReading.BlobDelete
                && ReadRecent(task.FreeText("success_per_min"u8)) is { } succeeded
                && ReadRecent(task.FreeText("failed_per_min"u8)) is { } failed
                && succeeded.Count == failed.Count
                    ? [.. succeeded.Zip(failed, (good, bad) => new RequestCount(good, bad))]
                    : null,
        };
    }

    /// <summary>Reads the last entries of a list such as "[0 3 1]", which ends with the current, incomplete minute.
    /// </summary>
    private static List<long>? ReadRecent(string? perMinute)
    {
        List<long> counts = [];
        foreach (var entry in (perMinute ?? "").Trim('[', ']').Split(' ').TakeLast(RecentMinutes + 1))
        {
            if (!uint.TryParse(entry, CultureInfo.InvariantCulture, out var count))
            {
                return null;
            }
            counts.Add(count);
        }
        return counts;
    }

    /// <summary>Reads the last whole minute of a list such as "[0.000B 2.125MB 33.980MB]".</summary>
    private static long? ReadBytes(string? perMinute) =>
        perMinute?.Trim('[', ']').Split(' ') is [.., var entry, _]
        && entry.TrimEnd('B', 'K', 'M', 'G', 'T') is var digits
        && double.TryParse(digits, CultureInfo.InvariantCulture, out var number)
        && number is >= 0 and <= 1024
        && Array.IndexOf(ByteUnits, entry[digits.Length..]) is >= 0 and var power
            ? (long)(number * Math.Pow(1024, power))
            : null;

    /// <summary>Sums the counts of entries in err_stats, such as "shard may be lost: 12.00%[5]".</summary>
    private static long CountErrors(JsonFields task, string error) =>
        task.Texts("err_stats"u8)
            .Where(entry => entry.StartsWith(error, StringComparison.Ordinal))
            .Sum(entry =>
                uint.TryParse(entry.Split('[')[^1].TrimEnd(']'), CultureInfo.InvariantCulture, out var count)
                    ? count
                    : 0L
            );

    private static long? NotNegative(long? count) => count is < 0 ? 0 : count;
}
