using ClustermgrExporter.Alerting.Evaluation;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Tracks the alerts delivered to one Alertmanager address, and decides what is due there: new alerts,
/// periodic resends, and resolutions of alerts that stopped firing.</summary>
internal sealed class DeliveredAlerts
{
    public const double ResendSeconds = 60;

    /// <summary>How long a resolved alert is resent, as in Prometheus: several Alertmanagers may share one
    /// address.</summary>
    private const double ResolvedRetentionSeconds = 15 * 60;

    private readonly Dictionary<string, Delivery> _delivered = new(StringComparer.Ordinal);

    private FiringAlerts _firing = FiringAlerts.None;

    public bool IsEmpty => _delivered.Count == 0;

    /// <summary>Whether the resolution of every alert that stopped firing has been delivered.</summary>
    public bool AllResolutionsDelivered =>
        _delivered.Values.All(delivered => delivered.EndedAt is null || delivered.Message.Resolved);

    /// <summary>The delivered alerts that Alertmanager still considers firing.</summary>
    public IEnumerable<AlertMessage> Firing =>
        _delivered.Values.Where(delivered => !delivered.Message.Resolved).Select(delivered => delivered.Message);

    /// <summary>Restores the alerts that were delivered before a restart or reload, and makes them due again.</summary>
    public void Restore(IEnumerable<AlertMessage> alerts, FiringAlerts firing)
    {
        _firing = firing;
        Add(alerts, firing.Now, isDue: true);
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
            var isResolvedThere = delivered.Message.Resolved || firing.Now > delivered.Until;
            var isForgotten = isResolvedThere && firing.Now > delivered.EndedAt?.Now + ResolvedRetentionSeconds;
            if (isForgotten || alert?.Sending == SendPolicy.Never)
            {
                _delivered.Remove(key);
            }
        }
        // Send all alerts of a cluster together. Otherwise Alertmanager sends a second notification for a resolution
        // that arrived too late for the first.
        var due = GetDue().Select(alert => alert.Cluster).ToHashSet(StringComparer.Ordinal);
        foreach (var delivered in _delivered.Values)
        {
            delivered.IsResentEarly |= due.Contains(delivered.Message.Cluster) && delivered.At < firing.Now;
        }
    }

    /// <summary>Returns the messages to send now, built from the latest alerts so that no stale state is sent. A slow
    /// Alertmanager never gets through them all, so clusters with an unsent page come first, then the longest
    /// waiting.</summary>
    public IEnumerable<AlertMessage> GetDue() =>
        _firing
            .Alerts.Values.Where(IsDue)
            .Concat(
                from delivered in _delivered.Values
                where delivered.EndedAt is not null && !_firing.Alerts.ContainsKey(delivered.Message.Key)
                where _firing.Gate?.MayResolve(delivered.Message) is not false
                where
                    !delivered.Message.Resolved
                    || (_firing.Gate?.RepeatsResolved is not false && IsResendDue(delivered))
                select delivered.Message with
                {
                    EndsAt = delivered.EndedAt!.Value.Wall,
                    Resolved = true,
                }
            )
            .GroupBy(alert => alert.Cluster)
            .OrderBy(cluster =>
                !cluster.Any(alert => alert is { IsPage: true, Resolved: false } && FindSentAt(alert) is null)
            )
            .ThenBy(cluster => cluster.Min(alert => FindSentAt(alert) ?? double.MinValue))
            .ThenBy(cluster => cluster.Key, StringComparer.Ordinal)
            .SelectMany(cluster => cluster);

    /// <summary>Returns the first of the due messages. Only a cluster that fills a batch alone is split.</summary>
    public List<AlertMessage> GetBatch(int size)
    {
        List<AlertMessage> due = [.. GetDue().Take(size + 1)];
        return due.Count <= size ? due
            : due[0].Cluster == due[size].Cluster ? due[..size]
            : due.FindAll(alert => alert.Cluster != due[size].Cluster);
    }

    /// <summary>Tracks alerts that may have arrived, so that they are resolved later. They stay due.</summary>
    public void AddUnconfirmed(IEnumerable<AlertMessage> alerts, double now) =>
        Add(
            alerts
                .Where(alert =>
                    !alert.Resolved && _delivered.GetValueOrDefault(alert.Key)?.Message.Resolved is not false
                )
                .Select(alert => alert with { IsUnconfirmed = true }),
            now,
            isDue: true
        );

    public void Add(IEnumerable<AlertMessage> alerts, double now, bool isDue = false)
    {
        foreach (var alert in alerts)
        {
            var before = _delivered.GetValueOrDefault(alert.Key);
            _delivered[alert.Key] = new(alert, now)
            {
                IsResentEarly = isDue,
                // The alert may have stopped firing while the request was in flight.
                EndedAt =
                    alert.Resolved ? before?.EndedAt
                    : _firing.Alerts.ContainsKey(alert.Key) ? null
                    : (_firing.Now, _firing.Wall),
                Until = now + (alert.EndsAt - _firing.Wall).TotalSeconds,
            };
        }
    }

    private bool IsDue(AlertMessage alert)
    {
        if (!_delivered.TryGetValue(alert.Key, out var delivered) || delivered.Message.Resolved)
        {
            return alert.Sending == SendPolicy.Always;
        }
        var isOpen = !delivered.Message.IsUnconfirmed && _firing.Now < delivered.Until;
        if (isOpen && alert.Renewal != Renewal.Regular)
        {
            return alert.Renewal == Renewal.Late
                && delivered.Until - _firing.Now <= 2 * ClusterRuleEvaluator.Interval.TotalSeconds;
        }
        return IsResendDue(delivered) && (isOpen || alert.Sending == SendPolicy.Always);
    }

    /// <summary>Null unless Alertmanager has confirmed the message in its present state.</summary>
    private double? FindSentAt(AlertMessage alert) =>
        _delivered.GetValueOrDefault(alert.Key) is { Message.IsUnconfirmed: false } delivered
        && delivered.Message.Resolved == alert.Resolved
            ? delivered.At
            : null;

    private bool IsResendDue(Delivery delivered) =>
        delivered.IsResentEarly || _firing.Now - delivered.At >= ResendSeconds;

    /// <param name="At">When the message was last delivered, in monotonic seconds.</param>
    private sealed record Delivery(AlertMessage Message, double At)
    {
        /// <summary>When the alert stopped firing; null while it fires.</summary>
        public (double Now, DateTimeOffset Wall)? EndedAt { get; set; }

        /// <summary>Whether the alert is due early, as when another one of its cluster is due.</summary>
        public bool IsResentEarly { get; set; }

        /// <summary>When the alert expires in Alertmanager unless it is resent, in monotonic seconds.</summary>
        public double Until { get; init; }
    }
}
