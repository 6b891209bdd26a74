namespace ClustermgrExporter.Alerting.Sending;

/// <summary>What fires at an instant, by its final labels.</summary>
/// <param name="Now">Steady seconds.</param>
/// <param name="Wall">The same instant by the wall clock.</param>
internal sealed record FiringAlerts(IReadOnlyDictionary<string, AlertMessage> Alerts, double Now, DateTimeOffset Wall);

/// <summary>What one address of an Alertmanager was told, and what it has to hear: new alerts, repetitions, and the end
/// of all that it was told and that does not fire any more.</summary>
internal sealed class ToldAlerts
{
    /// <summary>Seconds after which an alert is sent again.</summary>
    public const double ResendSeconds = 60;

    /// <summary>Seconds for which an end is repeated, as by Prometheus: several Alertmanagers may share the
    /// address.</summary>
    private const double EndedSeconds = 15 * 60;

    private readonly Dictionary<string, Told> _told = new(StringComparer.Ordinal);

    private FiringAlerts _firing = new(ImmutableDictionary<string, AlertMessage>.Empty, 0, default);

    public bool IsEmpty => _told.Count == 0;

    /// <summary>Whether it has heard of every end.</summary>
    public bool KnowsAllEnds => _told.Values.All(told => told.EndedAt is null || told.Message.Resolved);

    /// <summary>What a later instance must know.</summary>
    public IEnumerable<AlertMessage> Firing =>
        _told.Values.Where(told => !told.Message.Resolved).Select(told => told.Message);

    /// <summary>Takes over what an earlier instance has told.</summary>
    public void Restore(IEnumerable<AlertMessage> alerts, FiringAlerts firing)
    {
        _firing = firing;
        Add(alerts, firing.Now, isAccepted: false);
        Update(firing);
    }

    public void Update(FiringAlerts firing)
    {
        _firing = firing;
        foreach (var (key, told) in _told.ToList())
        {
            var fires = firing.Alerts.TryGetValue(key, out var alert);
            told.EndedAt =
                !fires ? told.EndedAt ?? (firing.Now, firing.Wall)
                : told.Message.Resolved ? told.EndedAt
                : null;
            var knowsTheEnd = told.Message.Resolved || firing.Now > told.Until;
            if (alert?.Sending == Sending.Never || (knowsTheEnd && firing.Now > told.EndedAt?.Now + EndedSeconds))
            {
                _told.Remove(key);
            }
        }
        // Alertmanager notifies again for an end that its last notification lacked: those of a cluster go together.
        var due = GetDue().Select(alert => alert.Cluster).ToHashSet(StringComparer.Ordinal);
        foreach (var told in _told.Values.Where(told => due.Contains(told.Message.Cluster) && told.At < firing.Now))
        {
            told.GoesAlong = true;
        }
    }

    /// <summary>From the newest alerts: Alertmanager would take an outdated message for the present.</summary>
    public IEnumerable<AlertMessage> GetDue() =>
        _firing
            .Alerts.Values.Where(IsDue)
            .Concat(
                _told
                    .Values.Where(told => told.EndedAt is not null && !_firing.Alerts.ContainsKey(told.Message.Key))
                    .Where(told => !told.Message.Resolved || IsRepeated(told))
                    .Select(told => told.Message.End(told.EndedAt!.Value.Wall))
            )
            .OrderBy(alert => alert.Cluster, StringComparer.Ordinal);

    /// <param name="isAccepted">False if it is not known: it is sent again.</param>
    public void Add(IEnumerable<AlertMessage> alerts, double now, bool isAccepted)
    {
        foreach (var alert in alerts)
        {
            var before = _told.GetValueOrDefault(alert.Key);
            if (alert.Resolved && !isAccepted)
            {
                continue;
            }
            _told[alert.Key] = new(alert, isAccepted ? now : double.NegativeInfinity)
            {
                // It may have ended while it was sent.
                EndedAt =
                    alert.Resolved ? before?.EndedAt
                    : _firing.Alerts.ContainsKey(alert.Key) ? null
                    : (_firing.Now, _firing.Wall),
                Until = Math.Max(
                    before?.Until ?? 0,
                    alert.Resolved ? 0 : now + (alert.EndsAt - _firing.Wall).TotalSeconds
                ),
            };
        }
    }

    private bool IsDue(AlertMessage alert) =>
        _told.TryGetValue(alert.Key, out var told) && !told.Message.Resolved
            ? alert.Sending != Sending.Never && IsRepeated(told)
            : alert.Sending == Sending.Always;

    private bool IsRepeated(Told told) => told.GoesAlong || _firing.Now - told.At >= ResendSeconds;

    /// <param name="At">When it was last told, in steady seconds.</param>
    private sealed record Told(AlertMessage Message, double At)
    {
        /// <summary>Since when it does not fire any more.</summary>
        public (double Now, DateTimeOffset Wall)? EndedAt { get; set; }

        /// <summary>Whether it is repeated early, since another alert of its cluster is sent.</summary>
        public bool GoesAlong { get; set; }

        /// <summary>When Alertmanager resolves it by itself, in steady seconds.</summary>
        public double Until { get; init; }
    }
}
