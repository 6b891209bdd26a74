using static Clustermgr.Parsing.MetricLines;

namespace Clustermgr.Sources.Scheduler;

/// <summary>The work that is done and the work that waits, from the leading scheduler's /metrics.</summary>
/// <param name="MovedBytes">By task, since the scheduler started.</param>
/// <param name="Backlog">The unhandled messages of each Kafka topic.</param>
public sealed record SchedulerWork(KeyValuePair<string, long>[] MovedBytes, KeyValuePair<string, long>[] Backlog)
{
    /// <summary>The scheduler refreshes the backlog once a minute.</summary>
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(45);

    private const int MaxTasks = 8,
        MaxTopics = 16,
        MaxNameBytes = 249;

    public DateTimeOffset ReadAt { get; init; }

    internal static SchedulerWork Parse(ReadOnlyMemory<byte> utf8)
    {
        SortedDictionary<string, long> moved = new(StringComparer.Ordinal),
            backlog = new(StringComparer.Ordinal);
        foreach (var range in utf8.Span.Split((byte)'\n'))
        {
            var line = utf8.Span[range];
            if (line.StartsWith("scheduler_task_data_size{"u8))
            {
                Add(moved, FindLabel(line, "task_type=\""u8), FindValue(line));
            }
            if (line.StartsWith("kafka_topic_partition_consume_lag{"u8))
            {
                Add(backlog, FindLabel(line, "topic=\""u8), FindValue(line));
            }
        }
        return new([.. moved.Take(MaxTasks)], [.. backlog.Take(MaxTopics)]);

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
