using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Formatting;

namespace ClustermgrExporter.History;

/// <summary>The recent events of one cluster, and one sample of its statistics per minute.</summary>
[JsonConverter(typeof(NeverSerialized))]
internal sealed class ClusterHistory(string cluster, EventSequence sequence, IncidentRecorder? incidents = null)
{
    /// <summary>Six hours of samples, at one per minute.</summary>
    public const int MaxSamples = 360;

    public const int MaxEvents = 200;

    // Event texts are truncated because they may quote a server response of any length.
    private const int MaxSubjectLength = 120,
        MaxSentenceLength = 480;

    private readonly Queue<Sample> _samples = new(MaxSamples);
    private readonly Queue<ClusterEvent> _events = new();

    /// <summary>The samples on both sides of each time at which values became unknown or known again.</summary>
    private readonly Queue<Sample> _edges = new();
    private Sample? _lastObserved;
    private long _minute;

    public IncidentRecorder Incidents { get; } = incidents ?? new(cluster, _ => { });

    /// <summary>Keeps the changes across restarts; null to keep none.</summary>
    public ChangeJournal? Journal { get; init; }

    /// <summary>The offset that converts the stored monotonic times to wall-clock time.</summary>
    private TimeSpan _wallOffset;

    /// <param name="at">The time of the change on the monotonic clock.</param>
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
            var entry = new ClusterEvent(sequence.Next(at), at, cluster, kept);
            _events.Enqueue(entry);
            if (change.IsKept)
            {
                Journal?.Add(entry with { At = at + _wallOffset });
            }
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

    /// <summary>Notes where a gap in the values begins and ends, because it is usually shorter than a minute.</summary>
    public void MarkGaps(ClusterAnalysis analysis)
    {
        var sample = Sample.FromAnalysis(analysis);
        lock (sequence.Gate)
        {
            if (_lastObserved is { } last && !last.KnowsTheSameAs(sample))
            {
                _edges.Enqueue(last);
                _edges.Enqueue(sample);
            }
            while (_edges.Count > MaxSamples)
            {
                _edges.Dequeue();
            }
            _lastObserved = sample;
        }
    }

    /// <summary>Returns <see cref="Samples"/> together with the edges of their gaps.</summary>
    public ImmutableArray<Sample> GetPlotted()
    {
        lock (sequence.Gate)
        {
            var all = _samples.Concat(_edges).OrderBy(sample => sample.At);
            return [.. all.Select(sample => sample with { At = sample.At + _wallOffset })];
        }
    }

    public DateTimeOffset? Began => Samples() is { Length: > 0 and < MaxSamples } samples ? samples[0].At : null;

    /// <summary>Returns the samples, oldest first, with wall-clock times.</summary>
    public ImmutableArray<Sample> Samples()
    {
        lock (sequence.Gate)
        {
            return [.. _samples.Select(sample => sample with { At = sample.At + _wallOffset })];
        }
    }

    /// <summary>Returns <see cref="Events"/> together with the stored changes, in the order of their IDs.</summary>
    public IEnumerable<ClusterEvent> EventsAndChanges(ulong after = 0) =>
        Events(after)
            .UnionBy((Journal?.List(cluster) ?? []).Where(entry => entry.Id > after), entry => entry.Id)
            .OrderBy(entry => entry.Id);

    /// <summary>Returns the events after an event ID, oldest first, with wall-clock times.</summary>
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
