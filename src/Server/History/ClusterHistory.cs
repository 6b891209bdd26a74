using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Formatting;

namespace ClustermgrExporter.History;

/// <summary>The events of one cluster, its incidents, and one sample of its statistics per minute.</summary>
[JsonConverter(typeof(NeverSerialized))]
internal sealed class ClusterHistory(string cluster, EventLog log, IncidentRecorder? incidents = null)
{
    /// <summary>Six hours of samples, at one per minute.</summary>
    public const int MaxSamples = 360;

    /// <summary>Events up to this one are from an earlier process or poller.</summary>
    private readonly ulong _earlierId = log.LastId;

    private readonly Lock _lock = new();
    private readonly Queue<Sample> _samples = new(MaxSamples);

    /// <summary>The samples on both sides of each time at which values became unknown or known again.</summary>
    private readonly Queue<Sample> _edges = new();
    private Sample? _lastObserved;
    private long _minute;

    public IncidentRecorder Incidents { get; } = incidents ?? new(cluster, _ => { });

    public ClusterFacts Facts
    {
        get;
        set
        {
            if (!ReferenceEquals(field, value))
            {
                log.SetFacts(cluster, field = value);
            }
        }
    } = log.Watch(cluster);

    /// <summary>The offset that converts the stored monotonic times to wall-clock time.</summary>
    private TimeSpan _wallOffset;

    /// <param name="at">The time of the change on the monotonic clock.</param>
    public void Add(ClusterChange change, DateTimeOffset at) => log.Add(cluster, change, at, _wallOffset);

    /// <summary>Stores a sample unless the current minute already has one.</summary>
    public void Add(ClusterAnalysis analysis)
    {
        log.WallOffset = _wallOffset = analysis.Snapshot.WallClockOffset;
        var minute = analysis.Snapshot.At.UtcTicks / TimeSpan.TicksPerMinute;
        if (minute <= _minute || !analysis.Snapshot.PolledOnce)
        {
            return;
        }
        _minute = minute;
        lock (_lock)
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
        lock (_lock)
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
        lock (_lock)
        {
            var all = _samples.Concat(_edges).OrderBy(sample => sample.At);
            return [.. all.Select(sample => sample with { At = sample.At + _wallOffset })];
        }
    }

    public DateTimeOffset? Began => Samples() is { Length: > 0 and < MaxSamples } samples ? samples[0].At : null;

    /// <summary>Returns the samples, oldest first, with wall-clock times.</summary>
    public ImmutableArray<Sample> Samples()
    {
        lock (_lock)
        {
            return [.. _samples.Select(sample => sample with { At = sample.At + _wallOffset })];
        }
    }

    /// <summary>Returns <see cref="Events"/>, the stored changes and the exporter's own, in the order of their
    /// IDs.</summary>
    public IEnumerable<ClusterEvent> EventsAndChanges() => log.List([cluster]);

    /// <summary>Returns the events of this history after an event ID, oldest first.</summary>
    public ImmutableArray<ClusterEvent> Events(ulong after = 0) =>
        [.. log.List([cluster], Math.Max(after, _earlierId)).Where(entry => entry.Cluster == cluster)];
}
