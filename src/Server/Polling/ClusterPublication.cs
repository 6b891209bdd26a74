using Clustermgr.Analysis;
using Clustermgr.Analysis.Paging;
using Clustermgr.Sources;
using ClustermgrExporter.History;
using ClustermgrExporter.Verdicts;

namespace ClustermgrExporter.Polling;

/// <summary>Publishes the latest state of one cluster with a single volatile write, so that readers never wait for a
/// poll. Also records each change in the history and the log.</summary>
internal sealed class ClusterPublication(ClusterAnalysis start, ClusterHistory history, ChangeLog changes)
{
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    private readonly Lock _publishing = new();
    private volatile ClusterStatus _status = new(start, changes.LogFault);
    private bool _hasChanged = true;
    private DateTimeOffset? _unobservedSince;

    /// <summary>The alerts of the last rule evaluation, not counting previews.</summary>
    private AlertList? _evaluated;

    private PageList _paged = start.Memory.Paging;

    /// <summary>Takes over the alerts from before a configuration reload, so that they are not logged as new.</summary>
    public ClusterPublication? Previous
    {
        init
        {
            _evaluated = value?._evaluated;
            _status = _status with { Evaluated = value?.Status.Evaluated, Tickets = value?.Status.Tickets ?? [] };
        }
    }

    public ClusterStatus Status => _status;

    public ClusterSnapshot Snapshot => _status.Analysis.Snapshot;

    public ClusterAnalysis Analysis => _status.Analysis;

    public ClusterHistory History => history;

    /// <summary>Publishes a new analysis. Not safe for concurrent calls.</summary>
    public void Publish(ClusterAnalysis before, ClusterAnalysis after)
    {
        var found = ClusterChanges.Between(before, after);
        lock (_publishing)
        {
            if ((after.Snapshot.At - _unobservedSince)?.Duration() >= Round)
            {
                ObserveClients();
            }
            _status = _status with { Analysis = after };
            Record(found);
            _unobservedSince ??= after.Snapshot.At;
            var isNews = found.Count > 0 || before.Snapshot.PolledOnce != after.Snapshot.PolledOnce;
            _hasChanged |= isNews;
            if (isNews || before.Snapshot.Canaries != after.Snapshot.Canaries)
            {
                ObserveClients();
            }
        }
        History.Add(after);
    }

    /// <summary>Returns whether a member, the leader, a disk or a task switch has changed since the last
    /// call.</summary>
    public bool TakeChanged()
    {
        lock (_publishing)
        {
            ObserveClients();
            return Interlocked.Exchange(ref _hasChanged, false);
        }
    }

    /// <param name="isPreview">True for a provisional result, which is shown but not logged or recorded.</param>
    public void Publish(AlertList alerts, bool isPreview)
    {
        lock (_publishing)
        {
            if (!isPreview)
            {
                ObserveClients();
                Record(AlertChanges.Between(_evaluated, alerts));
                _evaluated = alerts;
                var paging = _status.Analysis.Paging;
                Record(
                    AlertChanges.Between(
                        _paged,
                        _paged = paging with { Open = [.. paging.Open.Where(alerts.Delivers)] }
                    )
                );
                _status = _status with { Tickets = Ticket.From(alerts, _status.Tickets, Snapshot.At) };
                History.Incidents.Record(_status.Analysis, alerts, History);
            }
            _status = _status with { Evaluated = alerts };
        }
    }

    public void FlushChanges() => changes.LogSuppressed();

    /// <summary>Flushes all throttled log lines. Called after the last poll.</summary>
    public void Close() => changes.LogSuppressed(isFinal: true);

    /// <summary>Records whether clients can write and read. That runs most stages of the analysis, so routine responses
    /// that arrive together are observed once.</summary>
    private void ObserveClients()
    {
        if (_unobservedSince is not null && Snapshot.PolledOnce)
        {
            _unobservedSince = null;
            History.MarkGaps(Analysis);
            var found = History.Incidents.Observe(Analysis);
            Record(found);
            _hasChanged |= !found.IsEmpty;
        }
    }

    private void Record(IEnumerable<ClusterChange> found)
    {
        foreach (var change in found)
        {
            History.Add(change, Snapshot.At - change.Age);
            changes.LogChange(change);
        }
    }
}
