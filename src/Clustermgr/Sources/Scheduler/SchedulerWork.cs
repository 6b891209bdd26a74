using static Clustermgr.Parsing.MetricLines;

namespace Clustermgr.Sources.Scheduler;

/// <summary>The work that is done and the work that waits, from the leading scheduler's /metrics.</summary>
/// <param name="MovedBytes">By task, since the scheduler started.</param>
/// <param name="Lags">The unhandled messages of each Kafka topic, as the scheduler last read them.</param>
public sealed record SchedulerWork(KeyValuePair<string, long>[] MovedBytes, KeyValuePair<string, long>[] Lags)
{
    /// <summary>The scheduler refreshes the backlog once a minute.</summary>
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(45);

    private const int MaxTasks = 8,
        MaxTopics = 16,
        MaxNameBytes = 249,
        MaxFrozenReads = 3;

    public DateTimeOffset ReadAt { get; init; }

    /// <summary>The URL of the scheduler.</summary>
    public string Host { get; init; } = "";

    /// <summary>In Unix seconds, by the scheduler's clock; 0 if it does not say.</summary>
    public double StartedAt { get; private init; }

    /// <summary>Null if the lags are old. After Kafka has hung, a scheduler reads no offsets until it
    /// restarts.</summary>
    public KeyValuePair<string, long>[]? Backlog => FrozenReads < MaxFrozenReads ? Lags : null;

    /// <summary>The sum of all offsets, which only grow; null if there are none.</summary>
    private double? Offsets { get; init; }

    /// <summary>The messages that this scheduler has tried.</summary>
    private double Handled { get; init; }

    /// <summary>The reads since a message was handled without any offset moving.</summary>
    private int FrozenReads { get; init; }

    internal SchedulerWork After(SchedulerWork? before, DateTimeOffset at) =>
        this with
        {
            ReadAt = at,
            FrozenReads =
                Offsets is not null
                && Offsets == before?.Offsets
                && (before.FrozenReads > 0 || Handled > before.Handled)
                    ? before.FrozenReads + 1
                    : 0,
        };

    internal static SchedulerWork Parse(ReadOnlyMemory<byte> utf8)
    {
        SortedDictionary<string, long> moved = new(StringComparer.Ordinal),
            backlog = new(StringComparer.Ordinal);
        var (offsets, handled, startedAt) = (default(double?), 0.0, 0.0);
        foreach (var range in utf8.Span.Split((byte)'\n'))
        {
            var line = utf8.Span[range];
            startedAt = line.StartsWith("process_start_time_seconds "u8) ? FindValue(line) ?? 0 : startedAt;
            if (line.StartsWith("scheduler_task_data_size{"u8))
            {
                Add(moved, FindLabel(line, "task_type=\""u8), FindValue(line));
            }
            if (line.StartsWith("kafka_topic_partition_consume_lag{"u8))
            {
                Add(backlog, FindLabel(line, "topic=\""u8), FindValue(line));
            }
            if (line.StartsWith("kafka_topic_partition_offset{"u8))
            {
                offsets = (offsets ?? 0) + (FindValue(line) ?? 0);
            }
            // Repairs and drops of disks count their shards here too, and do not use Kafka.
            if (
                line.StartsWith("scheduler_task_shard_cnt{"u8)
                && FindLabel(line, "task_type=\""u8) is var task
                && (task.SequenceEqual("delete"u8) || task.SequenceEqual("shard_repair"u8))
            )
            {
                handled += FindValue(line) ?? 0;
            }
        }
        return new([.. moved.Take(MaxTasks)], [.. backlog.Take(MaxTopics)])
        {
            Offsets = offsets,
            Handled = handled,
            StartedAt = startedAt,
        };

        static void Add(SortedDictionary<string, long> sums, ReadOnlySpan<byte> label, double? value)
        {
            if (label.Length is > 0 and <= MaxNameBytes && value is not null)
            {
                var name = Encoding.UTF8.GetString(label);
                sums[name] = sums.GetValueOrDefault(name) + (long)value;
            }
        }
    }
}
