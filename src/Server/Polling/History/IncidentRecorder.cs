using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace ClustermgrExporter.Polling.History;

/// <summary>Records one incident for each cause of a cluster's faults. A changed diagnosis of the same fault, and the
/// recovery from it, stay in that incident.</summary>
internal sealed class IncidentRecorder(string cluster, Action<IncidentRecord> finish, SavedCluster? saved = null)
{
    private static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(1);

    /// <summary>After a gap in observation up to this long, such as a restart, new faults join open
    /// incidents.</summary>
    private static readonly TimeSpan MaxBridgedGap = TimeSpan.FromMinutes(5);

    /// <summary>The time needed after a restart to detect the slowest condition, a stalled repair, again.</summary>
    private static readonly TimeSpan RediscoveredWithin = Thresholds.StalledAfter + (2 * SettleTime);

    private readonly Lock _lock = new();
    private readonly ClientHealth _writes = new(tries => tries.Put, saved?.Writes),
        _reads = new(tries => tries.Get, saved?.Reads);
    private readonly List<OpenIncident> _open =
    [
        .. (saved?.Incidents ?? []).Select(record => new OpenIncident(record)),
    ];
    private DateTimeOffset? _observedAt = saved?.ObservedAt;
    private TimeRange? _gap;

    /// <summary>The requests that have been added to an incident, or belong to none.</summary>
    private Traffic _counted;
    private bool _isRestarted = saved is not null;

    /// <summary>The longest expected time between polls. A longer pause is recorded as a gap in observation.</summary>
    public TimeSpan MaxInterval { get; set; } = TimeSpan.FromSeconds(15);

    public DateTimeOffset ChangedAt { get; private set; }

    /// <summary>Returns the state to save across restarts; null before the first poll.</summary>
    public SavedCluster? Save()
    {
        lock (_lock)
        {
            return _observedAt is { } at
                ? new(cluster, at, _writes.Save(), _reads.Save(), [.. _open.Select(open => open.Record)])
                : null;
        }
    }

    /// <summary>Tracks client availability. Runs once for each round of polls.</summary>
    /// <returns>The changes in whether clients can write and read.</returns>
    public ImmutableArray<ClusterChange> Observe(ClusterAnalysis analysis)
    {
        lock (_lock)
        {
            var (now, snapshot) = (analysis.Snapshot.WallClockAt, analysis.Snapshot);
            var before = _observedAt ?? now;
            var isObserved = !_isRestarted && (now - before).Duration() <= MaxInterval;
            now = isObserved && now < before ? before : now;
            var minutes = (now.UtcTicks / TimeSpan.TicksPerMinute) - (before.UtcTicks / TimeSpan.TicksPerMinute);
            _writes.Advance(minutes, isObserved);
            _reads.Advance(minutes, isObserved);
            if (!isObserved)
            {
                AddGap(before, now);
            }
            (_observedAt, _isRestarted) = (now, false);
            var (begun, since) = (isObserved ? minutes : 0, _gap?.To ?? DateTimeOffset.MinValue);
            var clients = analysis.Clients;
            var (writes, reads) = clients.MayBeReplacingPods ? clients.Assumed : (clients.Writes, clients.Reads);
            ImmutableArray<ClusterChange> changes = [];
            if (_writes.Observe(writes, snapshot, begun, since, now))
            {
                changes = changes.Add(Describe(writes!, "writes", UiMessages.ClientWrites));
            }
            if (_reads.Observe(reads, snapshot, begun, since, now))
            {
                changes = changes.Add(Describe(reads!, "reads", UiMessages.ClientReads));
            }
            return changes;
        }
    }

    /// <summary>Opens, updates and closes incidents. Called after each evaluation of the alert rules.</summary>
    public void Record(ClusterAnalysis analysis, AlertList alerts, ClusterHistory history)
    {
        lock (_lock)
        {
            var found = analysis.FoundIncidents.RemoveAll(incident =>
                analysis.Clients.MayBeReplacingPods && incident.Explains(ConditionKind.AccessUnresponsive.No)
            );
            if (_isRestarted || _observedAt is not { } now || (_open.Count == 0 && found.IsEmpty))
            {
                // Failures that are still in the window may be the beginning of an incident.
                var requests = analysis.Clients.Requests;
                _counted = requests.Get(AccessState.Failing).Any()
                    ? _counted
                    : new(
                        Settle(_counted.Writes, requests.Total.Writes.Since(requests.Writes.Recent)),
                        Settle(_counted.Reads, requests.Total.Reads.Since(requests.Reads.Recent)),
                        0
                    );
                return;
            }
            var present = found.ToLookup(incident =>
                Find(incident.Cause) ?? Join(incident, analysis, now) ?? Open(incident, analysis.Snapshot, now)
            );
            _open.ForEach(open => open.Update([.. present[open]], now));
            var current = _open.MaxBy(open => (open.IsUrgent, open.ChangedAt))!;
            // Failed requests belong to an outage that has just ended, not to a milder fault that follows it.
            var outage = _open.MaxBy(open =>
                (open.IsUrgent, open.Record.Impact <= Impact.ClientsSoon, open.ChangedAt)
            )!;
            outage.AddFailures(GetRecent(_writes), GetRecent(_reads));
            if (!analysis.Clients.Requests.Measured.IsEmpty)
            {
                var (before, total) = (_counted, _counted = analysis.Clients.Requests.Total);
                outage.AddFailedRequests(
                    Math.Max(0, total.Writes.Since(before.Writes).Failed),
                    Math.Max(0, total.Reads.Since(before.Reads).Failed)
                );
            }
            foreach (var page in analysis.Paging.Open.Where(alerts.Delivers))
            {
                (Find(page.Cause) ?? current).AddAlert($"{page.Key.Kind}", analysis.Snapshot.ToWallClock(page.Since));
            }
            foreach (var alert in alerts.Alerts.Where(alert => alert.FiredAt is not null))
            {
                (Find(alert.Link(analysis).Incident?.Cause) ?? current).AddAlert(alert.Name, alert.FiredAt!.Value);
            }
            _open.ForEach(open => open.AddEvents(history));
            ChangedAt = _open.Max(open => open.ChangedAt);
            // Close no incident during an outage, because the outage may hide faults that still exist.
            if (!current.IsUrgent)
            {
                Close(open => now - open.QuietSince >= SettleTime && !MayContinue(open));
                // Close an outage once it is over. A remaining minor fault then becomes a separate incident.
                Close(open => now - open.OutageEndedAt >= SettleTime && !open.IsUnconfirmed);
            }

            bool MayContinue(OpenIncident open) =>
                open.IsUnconfirmed && now - _gap?.To < RediscoveredWithin && analysis.CannotRuleOut(open.Record.Cause);

            TimeRange? GetRecent(ClientHealth clients) =>
                clients.Failure is { } last && now - last.To < SettleTime ? last : null;
        }
    }

    /// <summary>Closes all open incidents, when the cluster is removed from the configuration.</summary>
    public void CloseAll()
    {
        lock (_lock)
        {
            _open.ForEach(open => open.AddUnobserved(new(open.Record.End, open.Record.End)));
            Close(_ => true);
        }
    }

    private static ClusterChange Describe(ClientAnswer answer, string part, Message requests) =>
        new(
            ClusterChange.Clients,
            "",
            answer.Answer != ClientCan.Yes,
            answer.Answer switch
            {
                ClientCan.Yes => UiMessages.Resumed(requests),
                ClientCan.Sometimes => UiMessages.SomeFail(requests, answer.Reason),
                _ => UiMessages.AllFail(requests, answer.Reason),
            }
        )
        {
            Part = part,
        };

    private static RequestCount Settle(RequestCount counted, RequestCount old) =>
        old.Failed > counted.Failed ? old : counted;

    private OpenIncident? Find(string? cause) => _open.FindLast(open => open.Record.Causes.Contains(cause!));

    /// <summary>Finds the open incident that a new cause continues; null if the cause is a fault of its own.</summary>
    private OpenIncident? Join(Incident next, ClusterAnalysis analysis, DateTimeOffset now) =>
        _open.FindLast(open =>
            FaultAreas.IsSymptom(next.Cause) || FaultAreas.IsSymptom(open.Record.Cause)
                ? open.Record.Impact <= Impact.ClientsSoon && (open.IsUrgent || now - open.ChangedAt < SettleTime)
                : now - open.QuietSince < SettleTime
                    && FaultAreas.Find(next.Cause) == FaultAreas.Find(open.Record.Cause)
                    && !analysis.FoundIncidents.Any(found => open.Record.Causes.Contains(found.Cause))
        );

    private OpenIncident Open(Incident first, ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var open = OpenIncident.Create(cluster, first, snapshot.ToWallClock(first.Since));
        open.ChangedAt = now;
        if (_gap is { } gap && now - gap.To < SettleTime)
        {
            open.AddUnobserved(gap);
        }
        _open.Add(open);
        return open;
    }

    private void AddGap(DateTimeOffset before, DateTimeOffset now)
    {
        _gap = new(before, now);
        var isBridged = (now - before).Duration() <= MaxBridgedGap;
        foreach (var open in _open)
        {
            open.AddUnobserved(_gap);
            open.QuietSince = now;
            open.ChangedAt = isBridged ? now : now - SettleTime;
        }
        if (!isBridged)
        {
            _writes.Interrupt();
            _reads.Interrupt();
        }
    }

    private void Close(Predicate<OpenIncident> isOver)
    {
        foreach (var open in _open.FindAll(isOver))
        {
            _open.Remove(open);
            finish(open.Finish());
        }
    }
}
