using Clustermgr.Analysis;
using Clustermgr.Sources;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Polling;

/// <summary>Publishes the latest state of one cluster with a single volatile write, so that readers never wait for a
/// poll.</summary>
internal sealed class ClusterPublication(ClusterAnalysis start, ClusterHistory history, ThrottledLog changes)
{
    private readonly Lock _publishing = new();
    private readonly ChangeRecorder _recorder = new(start, history, changes);
    private volatile ClusterStatus _status = new(start, changes.LogFault);

    /// <summary>Takes over the alerts from before a configuration reload, so that they are not logged as new.</summary>
    public ClusterPublication? Previous
    {
        init
        {
            _recorder.Alerts = value?._recorder.Alerts;
            _status = _status with { Evaluated = value?.Status.Evaluated, Tickets = value?.Status.Tickets ?? [] };
        }
    }

    public ClusterStatus Status => _status;

    public ClusterSnapshot Snapshot => _status.Analysis.Snapshot;

    public ClusterAnalysis Analysis => _status.Analysis;

    public ClusterHistory History => history;

    public ThrottledLog Log => changes;

    /// <summary>Publishes a new analysis. Not safe for concurrent calls.</summary>
    public void Publish(ClusterAnalysis before, ClusterAnalysis after)
    {
        lock (_publishing)
        {
            _status = _status with { Analysis = after };
            _recorder.Record(before, after);
        }
    }

    /// <param name="isPreview">True for a provisional result, which is shown but not logged or recorded.</param>
    public void Publish(AlertList alerts, bool isPreview)
    {
        lock (_publishing)
        {
            if (!isPreview)
            {
                _recorder.Record(alerts);
            }
            _status = _status.WithAlerts(alerts, isPreview);
        }
    }

    /// <inheritdoc cref="ChangeRecorder.TakeChanged"/>
    public bool TakeChanged()
    {
        lock (_publishing)
        {
            return _recorder.TakeChanged();
        }
    }
}
