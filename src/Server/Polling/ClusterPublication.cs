using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Polling;

/// <summary>
/// The published state of one cluster, replaced by one volatile write: readers take the newest page and never wait for
/// a poll. Every answer is published immediately, so the page is never older than the last answer.
/// </summary>
/// <param name="start">What is already known about the cluster.</param>
/// <param name="history">Records changes and samples.</param>
/// <param name="changes">Logs each change once.</param>
internal sealed class ClusterPublication(ClusterAnalysis start, ClusterHistory history, ChangeLog changes)
{
    private readonly Lock _publishing = new();
    private volatile ClusterPage _page = new(start, changes.LogFault);
    private volatile bool _hasChanged = true;

    /// <summary>The result of the last evaluation that was no preview.</summary>
    private AlertList? _evaluated;

    /// <summary>That of the poller before a reload: what the rules said still holds, and is not new.</summary>
    public ClusterPublication? Previous
    {
        init
        {
            _evaluated = value?._evaluated;
            _page = _page with { Evaluated = value?.Page.Evaluated };
        }
    }

    /// <summary>Whether most clusters of this exporter fell silent together.</summary>
    public Func<bool> IsExporterPartitioned { private get; init; } = () => false;

    public ClusterPage Page => _page;

    public ClusterSnapshot Snapshot => _page.Analysis.Snapshot;

    public ClusterAnalysis Analysis => _page.Analysis;

    public ClusterHistory History => history;

    /// <summary>Publishes an analysis. Calls must not overlap.</summary>
    public void Publish(ClusterAnalysis before, ClusterAnalysis after)
    {
        var found = ClusterChanges.Between(before, after).ToList();
        if (after.Snapshot.PolledOnce)
        {
            found.AddRange(History.Incidents.Observe(after));
        }
        lock (_publishing)
        {
            var isPartitioned = after.Snapshot.IsBlind && IsExporterPartitioned();
            _page = _page with
            {
                Analysis = isPartitioned
                    ? new()
                    {
                        Snapshot = after.Snapshot,
                        Memory = after.Memory,
                        IsExporterPartitioned = true,
                    }
                    : after,
            };
            Record(found);
        }
        _hasChanged |= found.Count > 0 || before.Snapshot.PolledOnce != after.Snapshot.PolledOnce;
        History.Add(after);
    }

    /// <summary>Whether a member, the leader, a disk or a switch has changed since the last call.</summary>
    public bool TakeChanged()
    {
        var changed = _hasChanged;
        _hasChanged = false;
        return changed;
    }

    /// <summary>Publishes what the rules say of the cluster.</summary>
    /// <param name="isPreview">Whether the alerts may be others at the next evaluation: no change is recorded.</param>
    public void Publish(AlertList alerts, bool isPreview)
    {
        lock (_publishing)
        {
            if (!isPreview)
            {
                Record(AlertChanges.Between(_evaluated, alerts));
                _evaluated = alerts;
                History.Incidents.Record(_page.Analysis, alerts.Alerts, History);
            }
            _page = _page with { Evaluated = alerts };
        }
    }

    /// <summary>Called after each poll.</summary>
    public void FlushChanges() => changes.LogHeld();

    /// <summary>Called after the last poll.</summary>
    public void Close() => changes.LogHeld(ends: true);

    private void Record(IEnumerable<ClusterChange> found)
    {
        foreach (var change in found)
        {
            History.Add(change, Snapshot.At);
            changes.LogChange(change);
        }
    }
}
