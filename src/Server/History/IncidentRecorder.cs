using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.History;

/// <summary>Records one incident for each cause of a cluster's faults. A changed diagnosis of the same fault, and the
/// recovery from it, stay in that incident.</summary>
internal sealed class IncidentRecorder(string cluster, Action<IncidentRecord> finish, SavedCluster? saved = null)
{
    public static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(1);

    /// <summary>After a gap in observation up to this long, such as a restart, new faults join open
    /// incidents.</summary>
    private static readonly TimeSpan MaxBridgedGap = TimeSpan.FromMinutes(5);

    /// <summary>The time needed after a restart to detect the slowest condition, a stalled repair, again.</summary>
    private static readonly TimeSpan RediscoveredWithin = Thresholds.StalledAfter + (2 * SettleTime);

    /// <summary>A fault of another subject that lasts this long is an incident of its own.</summary>
    private static readonly TimeSpan SplitAfter = TimeSpan.FromMinutes(5);

    /// <summary>A slow rolling restart would otherwise push the stored incidents out, one host after the
    /// other.</summary>
    private const int MaxSplits = 2;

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

    /// <summary>The longest expected time between polls. A longer pause is recorded as a gap in observation.</summary>
    public TimeSpan MaxInterval { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>Whether a finished incident has this id.</summary>
    public Predicate<string> IsFinished { private get; init; } = _ => false;

    public DateTimeOffset ChangedAt { get; private set; }

    private FailureAttribution Failures => field ??= new(_open, _writes, _reads);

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
            var (writes, reads) = clients.MayBeReplacingPods ? clients.ForInference : clients.ForIncidents;
            return
            [
                .. Observe(_writes, writes, ofReads: false, UiMessages.ClientWrites),
                .. Observe(_reads, reads, ofReads: true, UiMessages.ClientReads),
            ];

            IEnumerable<ClusterChange> Observe(ClientHealth health, ClientAnswer? answer, bool ofReads, Message name)
            {
                var (wasFailing, counted) = (health.IsFailing, FindCounted(clients, ofReads));
                // Without a canary, reads have an answer only while they fail.
                answer ??=
                    wasFailing && ofReads && !clients.Requests.Counted.IsEmpty ? new(ClientCan.Yes, null, []) : null;
                if (health.Observe(answer, counted, snapshot, begun, since, now))
                {
                    var at =
                        answer!.Answer == ClientCan.Yes ? health.Failure?.To
                        : wasFailing ? now
                        : counted?.From;
                    yield return Describe(answer, ofReads ? "reads" : "writes", name) with
                    {
                        Age = now - at is { } age && age < SettleTime && at >= since ? age : default,
                    };
                }
            }
        }
    }

    /// <summary>Opens, updates and closes incidents. Called after each evaluation of the alert rules.</summary>
    public void Record(ClusterAnalysis analysis, AlertList alerts, ClusterHistory history)
    {
        lock (_lock)
        {
            if (_isRestarted || _observedAt is not { } now)
            {
                return;
            }
            var present = FindIncidents(analysis, now)
                .ToLookup(incident =>
                    Find(incident.Cause) ?? Join(incident, analysis, now) ?? Open(incident, analysis, now)
                );
            foreach (var open in _open.ToList())
            {
                TrackSuccessor(open, [.. present[open]], analysis.Snapshot, now);
                open.Update([.. present[open]], now);
                SplitIfDue(open, now);
            }
            Failures.AddFailures(analysis.Clients.Requests, now);
            if (_open.MaxBy(open => (open.IsUrgent, open.ChangedAt)) is not { } current)
            {
                return;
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

    private static TimeRange? FindCounted(ClientAnalysis clients, bool ofReads) =>
        clients.Requests.FindFailure(ofReads) is var (from, to)
            ? new(clients.Snapshot.ToWallClock(from), clients.Snapshot.ToWallClock(to))
            : null;

    /// <summary>Leaves out what clients do not notice, and adds failures that have no incident.</summary>
    private ImmutableArray<Incident> FindIncidents(ClusterAnalysis analysis, DateTimeOffset now)
    {
        var clients = analysis.Clients;
        var found = analysis.FoundIncidents.RemoveAll(incident =>
            incident.Explains(ConditionKind.AccessUnresponsive.No)
                ? clients.MayBeReplacingPods
                : incident.IsRecovery && clients.HaveRecovered
        );
        var isUnexplained =
            (FindCounted(clients, ofReads: false) ?? FindCounted(clients, ofReads: true)) is not null
            && !found.Any(incident => incident.Cause.CanFailClients)
            && (Failures.FindOwner(now)?.Record.Cause ?? Cause.Unknown) == Cause.Unknown;
        return isUnexplained ? found.Add(IncidentFinder.CreateUnexplained(analysis.Diagnosis)) : found;
    }

    private static ClusterChange Describe(ClientAnswer answer, string part, Message requests) =>
        new(
            EventType.Clients,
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

    private OpenIncident? Find(Cause? cause) => _open.FindLast(open => open.Record.Causes.Contains(cause!));

    /// <summary>Finds the open incident that a new cause continues; null if the cause is a fault of its own.</summary>
    private OpenIncident? Join(Incident next, ClusterAnalysis analysis, DateTimeOffset now) =>
        _open.FindLast(open =>
            next.Cause.IsSymptom || open.Record.Cause.IsSymptom
                ? open.Record.Impact <= Impact.ClientsSoon
                    && next.Cause.CanFailClients
                    && now - open.CouldFailClientsAt < SettleTime
                    && (open.IsUrgent || now - open.ChangedAt < SettleTime)
                : now - open.QuietSince < SettleTime
                    && next.Cause.Area == open.Record.Cause.Area
                    && !analysis.FoundIncidents.Any(found => open.Record.Causes.Contains(found.Cause))
        );

    /// <summary>Notes when a fault of another subject follows the one that has ended.</summary>
    private void TrackSuccessor(
        OpenIncident open,
        ImmutableArray<Incident> present,
        ClusterSnapshot snapshot,
        DateTimeOffset now
    )
    {
        if (present.FirstOrDefault(OpenIncident.IsFault) is not { } fault)
        {
            open.Next = null;
            return;
        }
        var culprits = present.Where(OpenIncident.IsFault).SelectMany(incident => incident.Culprits).ToList();
        if (
            (!open.HasFault || fault.Cause.IsAboutProcesses)
            && open is { Culprits.Count: > 0, Splits: < MaxSplits, IsUnconfirmed: false }
            && culprits.Count > 0
            && !open.Culprits.Overlaps(culprits)
        )
        {
            open.Next = new(Create(fault, snapshot, now, open.Splits + 1), open.Record);
            open.Culprits.Clear();
        }
        open.Next?.Incident.Update(present, now);
    }

    private void SplitIfDue(OpenIncident open, DateTimeOffset now)
    {
        if (open.Next is var (next, earlier) && now - next.Record.Begin >= SplitAfter)
        {
            next.TakeOver(open, earlier);
            _open[_open.IndexOf(open)] = next;
            finish(new OpenIncident(earlier).Finish());
            Failures.NoteClosed(earlier);
        }
    }

    private OpenIncident Open(Incident first, ClusterAnalysis analysis, DateTimeOffset now)
    {
        // A disk pages at once, so a page from before a restart tells when it failed.
        var since = analysis
            .Paging.Open.Where(page => page.Cause == first.Cause && first.Cause.IsAboutDisks)
            .Where(page => page.Since < analysis.Snapshot.BeganAt && page.State != PageState.Recovering)
            .Select(page => page.Since)
            .Append(first.Since)
            .Min();
        var open = Create(first with { Since = since }, analysis.Snapshot, now, splits: 0);
        _open.Add(open);
        return open;
    }

    private OpenIncident Create(Incident first, ClusterSnapshot snapshot, DateTimeOffset now, int splits)
    {
        var begin = snapshot.ToWallClock(first.Since);
        // A fault that outlasts an outage is recorded again with its old beginning, which the outage's id may hold.
        var id = Enumerable
            .InfiniteSequence(0, 1)
            .Select(seconds => now.AddSeconds(seconds))
            .Prepend(begin)
            .Select(time => IncidentId.Create(cluster, first.Cause.Name, time))
            .First(candidate => !IsFinished(candidate) && !_open.Exists(other => other.Record.Id == candidate));
        var open = OpenIncident.Create(id, cluster, first, begin);
        open.Splits = splits;
        open.ChangedAt = now;
        open.CouldFailClientsAt = first.Cause.CanFailClients ? now : null;
        if (_gap is { } gap && begin - gap.To < SettleTime)
        {
            open.AddUnobserved(gap);
        }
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
            open.CouldFailClientsAt = isBridged && open.Record.Causes.Any(cause => cause.CanFailClients) ? now : null;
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
            Failures.NoteClosed(open.Record);
            finish(open.Finish());
        }
    }
}
