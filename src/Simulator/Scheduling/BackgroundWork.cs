namespace ClustermgrSimulator.Scheduling;

/// <summary>What a real site does all day: it deletes blobs, compacts chunks, and repairs the shards that writes
/// missed. Every scheduler takes a share of the messages, and counts only its own tries. Not thread-safe: guarded by
/// the cluster's lock.</summary>
internal sealed class BackgroundWork(SimulationState state)
{
    public const string Delete = "blob_delete",
        Repair = "shard_repair",
        LostBlob = "shard may be lost",
        CorruptBlob = "bid can not recover";

    private const ulong WorkStream = 40;

    private const double TimeoutShare = 0.003;

    private const int MaxCompactedUnits = 4;

    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan CompactionInterval = TimeSpan.FromMinutes(1);

    private readonly RandomSource _random = state.CreateRandom(WorkStream);
    private readonly MessageQueue _deletions = new(retriesAllAtOnce: true);
    private readonly MessageQueue _repairs = new(retriesAllAtOnce: false);
    private readonly Dictionary<(string Scheduler, string Task), TaskCounts> _counts = [];
    private readonly List<Volume> _compacted = [];
    private DateTimeOffset _nextCompaction;
    private bool _isTicking;
    private long _offset;
    private long? _frozenOffset;

    public bool IsBusy
    {
        get;
        set
        {
            (field, _nextCompaction) = (value, default);
            Compact();
            StartTicking();
        }
    }

    /// <summary>The share of deletions that fail on a healthy volume.</summary>
    public double FailingShare { get; set; } = TimeoutShare;

    public int DeletionsPerSecond { get; set; } = 2;

    /// <summary>The offset that the leading scheduler last read. A hung Kafka ends its reading until it restarts.
    /// </summary>
    public long ReportedOffset => _frozenOffset ?? _offset;

    public TaskCounts GetCounts(string scheduler, string task) =>
        _counts.GetValueOrDefault((scheduler, task)) ?? (_counts[(scheduler, task)] = new());

    public void Restart(string scheduler)
    {
        _counts.Remove((scheduler, Delete));
        _counts.Remove((scheduler, Repair));
        _frozenOffset = scheduler == state.Scheduler.Leader?.Host ? null : _frozenOffset;
    }

    /// <summary>Requests the repair of a blob that has too few shards left.</summary>
    public void LoseBlob(string error)
    {
        Consume(Repair, _repairs, [new(state.Volumes.All[0], error)]);
        StartTicking();
    }

    public void Restore()
    {
        _repairs.ForgetLostBlobs();
        FailingShare = TimeoutShare;
    }

    private void StartTicking()
    {
        if (!_isTicking)
        {
            _isTicking = true;
            state.Clock.Schedule(Tick, Work);
        }
    }

    /// <summary>One write in four seconds is checked for a missed shard.</summary>
    private void Work()
    {
        state.Clock.Schedule(Tick, Work);
        Compact();
        _frozenOffset ??= state.Access.Traits.HasFlag(AccessTraits.HungKafka) ? _offset : null;
        if (state.Access.LacksKafka || state.Volumes.All.Count == 0)
        {
            return;
        }
        Consume(Delete, _deletions, Draw(IsBusy ? DeletionsPerSecond * Tick.Seconds : 0));
        Consume(Repair, _repairs, Draw(IsBusy ? _random.NextInt(2) : 0).FindAll(write => !IsWhole(write.Volume)));
    }

    private List<TaskMessage> Draw(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => new TaskMessage(DrawVolume()))];

    private Volume DrawVolume() => state.Volumes.All[_random.NextInt(state.Volumes.All.Count)];

    /// <summary>The units of a volume empty together, so several are compacted at the same time.</summary>
    private void Compact()
    {
        if (state.Now < _nextCompaction)
        {
            return;
        }
        _nextCompaction = state.Now + CompactionInterval;
        _compacted.ForEach(volume => volume.CompactedUnits = 0);
        _compacted.Clear();
        for (var i = 0; IsBusy && i < (state.Volumes.All.Count + 19) / 20; i++)
        {
            _compacted.Add(DrawVolume());
            _compacted[^1].CompactedUnits = 1 + _random.NextInt(MaxCompactedUnits);
        }
    }

    private void Consume(string task, MessageQueue failed, List<TaskMessage> arrived)
    {
        var schedulers = state.Services.FindAll(service =>
            service is { Name: SimulatedScheduler.Service, Online: true }
        );
        if (schedulers.Count == 0 || !state.Scheduler.IsEnabled(task))
        {
            return;
        }
        foreach (var message in failed.TakeDue(state.Now).Concat(arrived))
        {
            var error = task == Delete ? TryDelete(message.Volume) : TryRepair(message);
            GetCounts(schedulers[_random.NextInt(schedulers.Count)].Host, task).Add(state.Now, error);
            _offset++;
            if (error is not null)
            {
                failed.Add(message);
            }
        }
    }

    private string? TryDelete(Volume volume) =>
        !IsWhole(volume) ? "connection refused"
        : volume.CompactedUnits > 0 && _random.NextDouble() < 0.05 ? "chunk is compacting"
        : _random.NextDouble() < FailingShare ? "i/o timeout"
        : null;

    private static string? TryRepair(TaskMessage message) =>
        message.Loss ?? (IsWhole(message.Volume) ? null : "dest replica is bad can not repair");

    private static bool IsWhole(Volume volume) => Array.TrueForAll(volume.Units, disk => disk.IsLive);
}
