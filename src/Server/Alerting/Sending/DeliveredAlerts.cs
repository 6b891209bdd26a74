namespace ClustermgrExporter.Alerting.Sending;

/// <summary>What fires at an instant, by its final labels.</summary>
/// <param name="Now">Steady seconds.</param>
/// <param name="Wall">The same instant by the wall clock.</param>
internal sealed record FiringAlerts(IReadOnlyDictionary<string, AlertMessage> Alerts, double Now, DateTimeOffset Wall);

/// <summary>What one address of an Alertmanager was told, and what it has to hear: new alerts, repetitions, and the end
/// of all that it was told and that does not fire any more.</summary>
internal sealed class DeliveredAlerts
{
    /// <summary>Seconds after which an alert is sent again.</summary>
    public const double ResendSeconds = 60;

    /// <summary>Seconds for which an end is repeated, as by Prometheus: several Alertmanagers may share the
    /// address.</summary>
    private const double EndedSeconds = 15 * 60;

    private readonly Dictionary<string, Delivery> _delivered = new(StringComparer.Ordinal);

    private FiringAlerts _firing = new(ImmutableDictionary<string, AlertMessage>.Empty, 0, default);

    public bool IsEmpty => _delivered.Count == 0;

    /// <summary>Whether it has heard of every end.</summary>
    public bool KnowsAllEnds =>
        _delivered.Values.All(delivered => delivered.EndedAt is null || delivered.Message.Resolved);

    /// <summary>What a later instance must know.</summary>
    public IEnumerable<AlertMessage> Firing =>
        _delivered.Values.Where(delivered => !delivered.Message.Resolved).Select(delivered => delivered.Message);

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
        foreach (var (key, delivered) in _delivered.ToList())
        {
            var fires = firing.Alerts.TryGetValue(key, out var alert);
            delivered.EndedAt =
                !fires ? delivered.EndedAt ?? (firing.Now, firing.Wall)
                : delivered.Message.Resolved ? delivered.EndedAt
                : null;
            var knowsTheEnd = delivered.Message.Resolved || firing.Now > delivered.Until;
            if (alert?.Sending == Sending.Never || (knowsTheEnd && firing.Now > delivered.EndedAt?.Now + EndedSeconds))
            {
                _delivered.Remove(key);
            }
        }
        // Alertmanager notifies again for an end that its last notification lacked: those of a cluster go together.
        var due = GetDue().Select(alert => alert.Cluster).ToHashSet(StringComparer.Ordinal);
        foreach (
            var delivered in _delivered.Values.Where(delivered =>
                due.Contains(delivered.Message.Cluster) && delivered.At < firing.Now
            )
        )
        {
            delivered.GoesAlong = true;
        }
    }

    /// <summary>From the newest alerts: Alertmanager would take an outdated message for the present.</summary>
    public IEnumerable<AlertMessage> GetDue() =>
        _firing
            .Alerts.Values.Where(IsDue)
            .Concat(
                _delivered
                    .Values.Where(delivered =>
                        delivered.EndedAt is not null && !_firing.Alerts.ContainsKey(delivered.Message.Key)
                    )
                    .Where(delivered => !delivered.Message.Resolved || IsRepeated(delivered))
                    .Select(delivered => delivered.Message.End(delivered.EndedAt!.Value.Wall))
            )
            .OrderBy(alert => alert.Cluster, StringComparer.Ordinal);

    /// <param name="isAccepted">False if it is not known: it is sent again.</param>
    public void Add(IEnumerable<AlertMessage> alerts, double now, bool isAccepted)
    {
        foreach (var alert in alerts)
        {
            var before = _delivered.GetValueOrDefault(alert.Key);
            if (alert.Resolved && !isAccepted)
            {
                continue;
            }
            _delivered[alert.Key] = new(alert, isAccepted ? now : double.NegativeInfinity)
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
        _delivered.TryGetValue(alert.Key, out var delivered) && !delivered.Message.Resolved
            ? alert.Sending != Sending.Never && IsRepeated(delivered)
            : alert.Sending == Sending.Always;

    private bool IsRepeated(Delivery delivered) => delivered.GoesAlong || _firing.Now - delivered.At >= ResendSeconds;

    /// <param name="At">When it was last told, in steady seconds.</param>
    private sealed record Delivery(AlertMessage Message, double At)
    {
        /// <summary>Since when it does not fire any more.</summary>
        public (double Now, DateTimeOffset Wall)? EndedAt { get; set; }

        /// <summary>Whether it is repeated early, since another alert of its cluster is sent.</summary>
        public bool GoesAlong { get; set; }

        /// <summary>When Alertmanager resolves it by itself, in steady seconds.</summary>
        public double Until { get; init; }
    }
}
