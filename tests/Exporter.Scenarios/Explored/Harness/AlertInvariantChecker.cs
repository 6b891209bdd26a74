namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Compares the alerts that one exporter or Prometheus fires with the true state of the cluster.</summary>
/// <param name="name">The prefix that identifies the alert source in messages.</param>
/// <param name="faults">Receives the first violation of each invariant.</param>
internal sealed class AlertInvariantChecker(string name, Dictionary<string, string> faults, List<string> log)
{
    /// <summary>The seconds after a change in the cluster during which alerts may still fire or resolve.</summary>
    public const double Settling = 600;

    /// <summary>The pages about clients, the quorum and the monitoring. MemberFault is left to <see cref="Truth"/>,
    /// because a hung member pages even if clients work and the quorum has a margin.</summary>
    private static readonly string[] OfService =
    [
        nameof(PageKind.QuorumDown),
        nameof(PageKind.SomeClientsFail),
        nameof(PageKind.AllClientsFail),
        nameof(PageKind.MonitoringBlind),
        $"{PageKind.DataAtRisk} {PageTrigger.TwoLeadersInOneTerm.Key}",
        "CommitWentBack",
        "NameClash",
    ];

    private readonly Durations _durations = new();
    private readonly Dictionary<string, (double At, double ChangedAt)> _ended = [];

    /// <summary>The firing alerts that have just fired before, or during which another fault began.</summary>
    private readonly HashSet<string> _mayFlap = [];
    private HashSet<string> _firing = [];
    private double _faultBeganAt;

    /// <summary>Extra seconds for a ticket to resolve.</summary>
    public double TicketsEndLaterBy { get; init; }

    /// <param name="firing">The severity of each firing alert, keyed by name and subject.</param>
    /// <param name="slack">Extra seconds allowed, compared with an exporter that evaluates the rules itself.</param>
    public void Check(Moment now, IReadOnlyDictionary<string, string> firing, double slack)
    {
        CheckFlapping(now, [.. firing.Keys]);
        var silent = _durations.For(now.Seconds, "no page", !firing.Values.Contains(BuiltInRules.PageSeverity));
        // Without probes, the page about dead proxies waits for a heartbeat to expire.
        var limit = slack + (now is { HasFirewall: true, HasCanary: false } ? 420 : 240);
        foreach (var (idc, writes, reads) in now.Clients)
        {
            if (
                For(now, $"{idc} cannot write", !writes && !now.IsReadOnly && !now.HasHiddenFault) > limit
                && silent > limit
            )
            {
                Break(now, "missed writes", $"clients of {idc} cannot write for {limit} s, and no page fires");
            }
            if (For(now, $"{idc} cannot read", !reads && now.HasCanary) > limit && silent > limit)
            {
                Break(now, "missed reads", $"clients of {idc} cannot read for {limit} s, and no page fires");
            }
        }
        var well = For(now, "all is well", now.IsWell);
        foreach (var alert in firing.Keys.Where(alert => well > 1200 && OfService.Any(page => Is(alert, page))))
        {
            Break(now, $"false {alert}", "fires, and all has been well for 20 minutes");
        }
        foreach (var (truth, subject, holds) in now.Truths)
        {
            var alert = $"{truth.Alert} {subject}".Trim();
            var fires = firing.Keys.Any(found => truth.StandIns(subject).Append(alert).Any(one => Is(found, one)));
            if (For(now, $"{alert} holds", now.IsSeen && holds is true) > truth.FiresWithin + slack && !fires)
            {
                Break(now, $"late {alert}", "does not fire, and should by now");
            }
            var over = For(now, $"{alert} is over", now.IsSeen && holds is false);
            foreach (var (found, severity) in firing.Where(found => Is(found.Key, alert)))
            {
                var kept = severity == BuiltInRules.PageSeverity ? GetHoldDown(found) : TicketsEndLaterBy;
                if (over > truth.EndsWithin + kept + now.ResolvesLaterBy + slack)
                {
                    Break(now, $"wrong {alert}", "fires, and is not so, or has long been over");
                }
            }
        }
    }

    /// <summary>Returns the seconds for which the fault of an open page must stay away, by docs/alerting.md: a minute,
    /// or a quarter more than the longest pause if the fault may have returned.</summary>
    public double GetHoldDown(string page) => _mayFlap.Contains(page) ? 1.25 * GetLongestPause(page) : 60;

    /// <summary>Keeps tracking how long the cluster has been healthy while the exporter is stopped.</summary>
    public void Pass(Moment now) => For(now, "all is well", now.IsWell);

    public void CheckErrors(Moment now, IEnumerable<string> errors)
    {
        foreach (var error in errors)
        {
            Break(now, "error", error);
        }
    }

    public void Break(Moment now, string invariant, string text) =>
        faults.TryAdd($"{name}{invariant}", $"{ExploredCluster.Time(now.Seconds)} {name}{invariant}: {text}");

    /// <summary>Checks that no alert resolves and fires again while the cluster does not change.</summary>
    private void CheckFlapping(Moment now, HashSet<string> firing)
    {
        var time = ExploredCluster.Time(now.Seconds);
        _mayFlap.UnionWith(now.FaultBeganAt > _faultBeganAt ? _firing : []);
        _faultBeganAt = now.FaultBeganAt;
        foreach (var alert in _firing.Except(firing))
        {
            _mayFlap.Remove(alert);
            log.Add($"{time} {name}no longer {alert}");
            _ended[alert] = (now.Seconds, now.ChangedAt);
        }
        foreach (var alert in firing.Except(_firing))
        {
            log.Add($"{time} {name}{alert}");
            if (!_ended.TryGetValue(alert, out var end))
            {
                continue;
            }
            if (now.Seconds - end.At <= GetLongestPause(alert))
            {
                _mayFlap.Add(alert);
            }
            if (end.ChangedAt == now.ChangedAt && end.At - now.ChangedAt > Settling)
            {
                Break(
                    now,
                    $"flapping {alert}",
                    $"fires again; it ended at {ExploredCluster.Time(end.At)}, and nothing has changed"
                );
            }
        }
        _firing = firing;
    }

    /// <summary>A fault that pages again within this many seconds is flapping.</summary>
    private static double GetLongestPause(string page) => Is(page, nameof(PageKind.QuorumDown)) ? 300 : 480;

    /// <param name="wanted">The name of an alert, and optionally the first words of its subject.</param>
    private static bool Is(string alert, string wanted) =>
        $"{alert} ".StartsWith($"{wanted} ", StringComparison.Ordinal);

    private double For(Moment now, string what, bool holds) => _durations.For(now.Seconds, what, holds);
}
