namespace ClustermgrSimulator.Scheduling;

/// <summary>A request in Kafka to delete a blob, or to repair one of its shards.</summary>
/// <param name="Loss">The error of each try, if too few shards of the blob are left to rebuild it.</param>
internal sealed record TaskMessage(Volume Volume, string? Loss = null, int Retries = 0);

/// <summary>The tries of one task on one scheduler, since that process started.</summary>
internal sealed class TaskCounts
{
    public const int Minutes = 20;

    private readonly Dictionary<(long Minute, bool HasFailed), long> _tries = [];

    public SortedDictionary<string, long> Errors { get; } = new(StringComparer.Ordinal);

    public long Successes { get; private set; }

    /// <param name="error">Null for a success.</param>
    public void Add(DateTimeOffset now, string? error)
    {
        var minute = now.ToUnixTimeSeconds() / 60;
        _tries[(minute, error is not null)] = _tries.GetValueOrDefault((minute, error is not null)) + 1;
        _tries.Remove((minute - Minutes, error is not null));
        Successes += error is null ? 1 : 0;
        if (error is not null)
        {
            Errors[error] = Errors.GetValueOrDefault(error) + 1;
        }
    }

    /// <summary>The tries of each minute, the current one last.</summary>
    public IEnumerable<long> GetPerMinute(DateTimeOffset now, bool hasFailed) =>
        Enumerable
            .Range(1 - Minutes, Minutes)
            .Select(ago => _tries.GetValueOrDefault(((now.ToUnixTimeSeconds() / 60) + ago, hasFailed)));
}

/// <summary>The topic of failed messages of one task. From its third retry on, the consumer sleeps before a message,
/// and all later messages wait.</summary>
/// <param name="retriesAllAtOnce">Whether the consumer takes whole batches, as that of deletions does.</param>
internal sealed class MessageQueue(bool retriesAllAtOnce)
{
    private const int RetriesWithoutSleep = 2;

    private const int MaxLength = 1000;

    private static readonly TimeSpan Sleep = TimeSpan.FromMinutes(4);

    private readonly List<TaskMessage> _failed = [];
    private DateTimeOffset? _wakesAt;

    public void Add(TaskMessage failed)
    {
        if (_failed.Count < MaxLength || failed.Loss is not null)
        {
            _failed.Add(failed with { Retries = failed.Retries + 1 });
        }
    }

    public void ForgetLostBlobs() => _failed.RemoveAll(message => message.Loss is not null);

    public List<TaskMessage> TakeDue(DateTimeOffset now)
    {
        var count = _failed.TakeWhile(message => message.Retries <= RetriesWithoutSleep).Count();
        _wakesAt = count == 0 && _failed.Count > 0 ? _wakesAt ?? now + Sleep : null;
        if (now >= _wakesAt)
        {
            (count, _wakesAt) = (retriesAllAtOnce ? _failed.Count : 1, null);
        }
        var due = _failed[..count];
        _failed.RemoveRange(0, count);
        return due;
    }
}
