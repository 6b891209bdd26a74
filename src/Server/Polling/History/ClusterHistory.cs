namespace ClustermgrExporter.Polling.History;

/// <summary>Recent samples and events of one cluster. A sample is stored once a minute, an event when something
/// changes.</summary>
internal sealed class ClusterHistory(string cluster, EventSequence sequence, IncidentRecorder? incidents = null)
{
    /// <summary>Six hours.</summary>
    public const int MaxSamples = 360;

    public const int MaxEvents = 200;

    // A sentence may quote a member's answer, which can have any length.
    private const int MaxSubjectLength = 120,
        MaxSentenceLength = 480;

    private readonly Queue<Sample> _samples = new(MaxSamples);
    private readonly Queue<ClusterEvent> _events = new();
    private long _minute;

    public IncidentRecorder Incidents { get; } = incidents ?? new(cluster, _ => { });

    /// <summary>Difference between the wall clock and the steady clock of the stored instants.</summary>
    private TimeSpan _wallOffset;

    /// <param name="at">Steady time of the snapshot.</param>
    public void Add(ClusterChange change, DateTimeOffset at)
    {
        var kept = change with
        {
            Subject = Truncate(change.Subject, MaxSubjectLength),
            Text = $"{change.Text}" is { Length: > MaxSentenceLength } text
                ? Message.Verbatim(Truncate(text, MaxSentenceLength))
                : change.Text,
        };
        lock (sequence.Gate)
        {
            if (_events.Count == MaxEvents)
            {
                _events.Dequeue();
            }
            _events.Enqueue(new(sequence.Next(at), at, cluster, kept));
        }
    }

    /// <summary>Stores a sample unless the current minute already has one.</summary>
    public void Add(ClusterAnalysis analysis)
    {
        _wallOffset = analysis.Snapshot.WallClockOffset;
        var minute = analysis.Snapshot.At.UtcTicks / TimeSpan.TicksPerMinute;
        if (minute <= _minute || !analysis.Snapshot.PolledOnce)
        {
            return;
        }
        _minute = minute;
        lock (sequence.Gate)
        {
            if (_samples.Count == MaxSamples)
            {
                _samples.Dequeue();
            }
            _samples.Enqueue(Sample.FromAnalysis(analysis));
        }
    }

    /// <summary>Time of the first sample; null before it, and once it was dropped.</summary>
    public DateTimeOffset? Began => Samples() is { Length: > 0 and < MaxSamples } samples ? samples[0].At : null;

    /// <summary>Oldest first, in wall-clock time.</summary>
    public ImmutableArray<Sample> Samples()
    {
        lock (sequence.Gate)
        {
            return [.. _samples.Select(sample => sample with { At = sample.At + _wallOffset })];
        }
    }

    /// <summary>Those after an event ID; oldest first, in wall-clock time.</summary>
    public ImmutableArray<ClusterEvent> Events(ulong after = 0)
    {
        lock (sequence.Gate)
        {
            return
            [
                .. _events.Where(entry => entry.Id > after).Select(entry => entry with { At = entry.At + _wallOffset }),
            ];
        }
    }

    private static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength ? text : $"{text.AsSpan(0, maxLength)}…";
}
