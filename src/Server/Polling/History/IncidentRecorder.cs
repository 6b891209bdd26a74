using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Polling.History;

/// <summary>Turns the causes that come and go in one cluster into incidents. A cause that begins while another has
/// client impact, or within a minute of its last change, belongs to the same incident: so a fault and its recovery are
/// one, and a disk that has been broken for days is no part of today's outage.</summary>
/// <param name="finish">Takes each incident that is over.</param>
/// <param name="saved">What was known before a restart.</param>
internal sealed class IncidentRecorder(string cluster, Action<IncidentRecord> finish, SavedCluster? saved = null)
{
    private static readonly TimeSpan Settles = TimeSpan.FromMinutes(1);

    /// <summary>What is found after a shorter gap, such as a restart, continues what was before.</summary>
    private static readonly TimeSpan MaxBridgedGap = TimeSpan.FromMinutes(5);

    /// <summary>After a restart, the slowest condition (a stalled repair) is decided again within this time.</summary>
    private static readonly TimeSpan RediscoveredWithin = Thresholds.StalledAfter + (2 * Settles);

    private readonly Lock _lock = new();
    private readonly ClientHealth _writes = new(tries => tries.Put, saved?.Writes),
        _reads = new(tries => tries.Get, saved?.Reads);
    private readonly List<OpenIncident> _open =
    [
        .. (saved?.Incidents ?? []).Select(record => new OpenIncident(record)),
    ];
    private DateTimeOffset? _observedAt = saved?.ObservedAt;
    private TimeRange? _gap;
    private bool _isRestarted = saved is not null;

    /// <summary>The longest time between two polls; beyond it, nobody has observed the cluster.</summary>
    public TimeSpan MaxInterval { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>When an open incident last changed.</summary>
    public DateTimeOffset ChangedAt { get; private set; }

    /// <summary>Null before the first poll.</summary>
    public SavedCluster? Save()
    {
        lock (_lock)
        {
            return _observedAt is { } at
                ? new(cluster, at, _writes.Save(), _reads.Save(), [.. _open.Select(open => open.Record)])
                : null;
        }
    }

    /// <summary>Takes each analysis, and reads only what is cheap.</summary>
    /// <returns>What has changed for clients.</returns>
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
            ImmutableArray<ClusterChange> changes = [];
            if (_writes.Observe(analysis.Writes, snapshot, begun, since, now))
            {
                changes = changes.Add(Describe(analysis.Writes!, "writes", Messages.ClientWrites));
            }
            if (_reads.Observe(analysis.Reads, snapshot, begun, since, now))
            {
                changes = changes.Add(Describe(analysis.Reads!, "reads", Messages.ClientReads));
            }
            return changes;
        }
    }

    /// <summary>Takes each evaluation of the rules.</summary>
    public void Record(ClusterAnalysis analysis, ImmutableArray<Alert> alerts, ClusterHistory history)
    {
        lock (_lock)
        {
            if (_isRestarted || _observedAt is not { } now || (_open.Count == 0 && analysis.FoundIncidents.IsEmpty))
            {
                return;
            }
            var present = analysis.FoundIncidents.ToLookup(incident =>
                Find(incident.Cause)
                ?? Join(analysis.Snapshot.ToWallClock(incident.Since), now)
                ?? Open(incident, analysis.Snapshot, now)
            );
            _open.ForEach(open => open.Update([.. present[open]], now));
            var current = _open.MaxBy(open => (open.IsUrgent, open.ChangedAt))!;
            current.AddFailures(GetRecent(_writes), GetRecent(_reads));
            foreach (var alert in alerts.Where(alert => alert.FiredAt is not null))
            {
                (Find(analysis.FindIncident(alert.FindCondition(analysis))?.Cause) ?? current).AddAlert(
                    alert.Name,
                    alert.FiredAt!.Value
                );
            }
            _open.ForEach(open => open.AddEvents(history));
            ChangedAt = _open.Max(open => open.ChangedAt);
            // An outage may hide the other faults.
            if (!current.IsUrgent)
            {
                Close(open => now - open.QuietSince >= Settles && !MayContinue(open));
                // A lesser fault that outlasts an outage continues as a separate incident.
                Close(open => now - open.OutageEndedAt >= Settles && !open.IsUnconfirmed);
            }

            bool MayContinue(OpenIncident open) =>
                open.IsUnconfirmed && now - _gap?.To < RediscoveredWithin && analysis.CannotRuleOut(open.Record.Cause);

            TimeRange? GetRecent(ClientHealth clients) =>
                clients.Failure is { } last && now - last.To < Settles ? last : null;
        }
    }

    /// <summary>The cluster has left the configuration.</summary>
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
                ClientCan.Yes => Messages.Resumed(requests),
                ClientCan.Sometimes => Messages.SomeFail(requests, answer.Reason),
                _ => Messages.AllFail(requests, answer.Reason),
            }
        )
        {
            Part = part,
        };

    private OpenIncident? Find(string? cause) => _open.FindLast(open => open.Record.Causes.Contains(cause!));

    /// <param name="since">When its conditions began. If long ago, it explains an incident of that time.</param>
    private OpenIncident? Join(DateTimeOffset since, DateTimeOffset now) =>
        _open.FindLast(open =>
            now - since > Settles
                ? open.Record.Begin - since < Settles
                : open.IsUrgent || now - open.ChangedAt < Settles
        );

    private OpenIncident Open(Incident first, ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var open = OpenIncident.Create(cluster, first, snapshot.ToWallClock(first.Since));
        open.ChangedAt = now;
        if (_gap is { } gap && now - gap.To < Settles)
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
            open.ChangedAt = isBridged ? now : now - Settles;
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

/// <summary>The bars of a cluster, and its incidents that are not over.</summary>
internal sealed record SavedCluster(
    string Name,
    DateTimeOffset ObservedAt,
    SavedHealth Writes,
    SavedHealth Reads,
    ImmutableArray<IncidentRecord> Incidents
);
