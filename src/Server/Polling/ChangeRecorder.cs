using Clustermgr.Analysis;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Polling;

/// <summary>Records each change of a cluster in its history and in the log. Not safe for concurrent calls.</summary>
internal sealed class ChangeRecorder(ClusterAnalysis start, ClusterHistory history, ThrottledLog log)
{
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    /// <summary>A longer pause between two polls, beyond their interval, is a time that was not observed.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(2);

    private ClusterAnalysis _analysis = start;
    private PageList _paged = start.Memory.Paging;
    private bool _hasChanged = true;
    private DateTimeOffset? _unobservedSince;

    /// <summary>The alerts that were recorded last.</summary>
    public AlertList? Alerts { get; set; }

    public void Record(ClusterAnalysis before, ClusterAnalysis after)
    {
        var pause = FindPause(before.Snapshot, after.Snapshot);
        var known = pause?.After is { } seenAt
            ? history.Facts.Doubt(GapKind.Exporter, seenAt, before.Snapshot.At)
            : history.Facts;
        var previous = new ClusterObservation(before, known);
        var current = previous.Next(after);
        var found = ClusterChanges.Between(previous, current);
        found.AddRange(pause is null ? [] : [pause]);
        if ((after.Snapshot.At - _unobservedSince)?.Duration() >= Round)
        {
            ObserveClients();
        }
        _analysis = after;
        history.Add(after);
        Add(found);
        // After the changes: a save in between must not have the new state without them.
        history.Facts = current.Facts;
        _unobservedSince ??= after.Snapshot.At;
        var isNews = found.Count > 0 || before.Snapshot.PolledOnce != after.Snapshot.PolledOnce;
        _hasChanged |= isNews;
        if (isNews || before.Snapshot.Canaries != after.Snapshot.Canaries)
        {
            ObserveClients();
        }
    }

    public void Record(AlertList alerts)
    {
        ObserveClients();
        var paged = _analysis.Paging with { Open = [.. _analysis.Paging.Open.Where(alerts.Delivers)] };
        Add(AlertChanges.Between(Alerts, alerts));
        Add(AlertChanges.Between(_paged, paged));
        (Alerts, _paged) = (alerts, paged);
        history.Incidents.Record(_analysis, alerts, history);
    }

    /// <summary>Returns whether a member, the leader, a disk or a task switch has changed since the last
    /// call.</summary>
    public bool TakeChanged()
    {
        ObserveClients();
        return Interlocked.Exchange(ref _hasChanged, false);
    }

    private ClusterChange? FindPause(ClusterSnapshot old, ClusterSnapshot now)
    {
        var pause = now.WallClockAt - old.WallClockAt;
        return old.PolledOnce && pause > history.Incidents.MaxInterval + MaxPause
            ? new(EventType.Gap, "", false, UiMessages.ExporterPaused(DurationText.Describe(pause)))
            {
                After = pause < IncidentArchive.MaxAge ? old.WallClockAt : now.WallClockAt - IncidentArchive.MaxAge,
            }
            : null;
    }

    /// <summary>Records whether clients can write and read. That runs most stages of the analysis, so routine responses
    /// that arrive together are observed once.</summary>
    private void ObserveClients()
    {
        if (_unobservedSince is not null && _analysis.Snapshot.PolledOnce)
        {
            _unobservedSince = null;
            history.MarkGaps(_analysis);
            var found = history.Incidents.Observe(_analysis);
            Add(found);
            _hasChanged |= !found.IsEmpty;
        }
    }

    private void Add(IEnumerable<ClusterChange> found)
    {
        foreach (var change in found)
        {
            history.Add(change, _analysis.Snapshot.At - change.Age);
            log.LogChange(change);
        }
    }
}
