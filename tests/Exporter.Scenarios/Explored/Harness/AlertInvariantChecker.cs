namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Compares the alerts that one exporter or Prometheus fires with the true state of the cluster.</summary>
/// <param name="name">The prefix that identifies the alert source in messages.</param>
/// <param name="faults">Receives the first violation of each invariant.</param>
internal sealed class AlertInvariantChecker(string name, Dictionary<string, string> faults, List<string> log)
{
    /// <summary>The seconds after a change in the cluster during which alerts may still fire or resolve.</summary>
    public const double Settling = 600;

    /// <summary>The paging alerts about clients, the quorum and the leader.</summary>
    private static readonly string[] OfService = (
        "QuorumLost NoLeader ClusterBlind ClientsCannotWrite ClientsCannotRead ProxiesDown NoQuorumMargin "
        + "TwoLeadersInOneTerm LeaderDisagreement LeaderFlapping CommitWentBack ApplyStalled"
    ).Split(' ');

    private readonly Durations _durations = new();
    private readonly Dictionary<string, (double At, double ChangedAt)> _ended = [];
    private HashSet<string> _firing = [];

    /// <param name="firing">The severity of each firing alert, keyed by name and subject.</param>
    /// <param name="slack">Extra seconds allowed, compared with an exporter that evaluates the rules itself.</param>
    public void Check(Moment now, IReadOnlyDictionary<string, string> firing, double slack)
    {
        var silent = _durations.For(now.Seconds, "no page", !firing.Values.Contains("page"));
        // Without probes, ProxiesDown waits for a heartbeat to expire.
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
        foreach (var alert in firing.Keys.Where(alert => OfService.Contains(alert.Split(' ')[0]) && well > 1200))
        {
            Break(now, $"false {alert}", "fires, and all has been well for 20 minutes");
        }
        foreach (var (truth, subject, holds) in now.Truths)
        {
            var alert = $"{truth.Alert} {subject}".Trim();
            var fires = firing.Keys.Any(name => $"{name} ".StartsWith($"{alert} ", StringComparison.Ordinal));
            if (For(now, $"{alert} holds", now.IsSeen && holds is true) > truth.FiresWithin + slack && !fires)
            {
                Break(now, $"late {alert}", "does not fire, and should by now");
            }
            if (
                For(now, $"{alert} is over", now.IsSeen && holds is false)
                    > truth.EndsWithin + now.ResolvesLaterBy + slack
                && fires
            )
            {
                Break(now, $"wrong {alert}", "fires, and is not so, or has long been over");
            }
        }
        CheckFlapping(now, [.. firing.Keys]);
    }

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
        foreach (var alert in _firing.Except(firing))
        {
            log.Add($"{time} {name}no longer {alert}");
            _ended[alert] = (now.Seconds, now.ChangedAt);
        }
        foreach (var alert in firing.Except(_firing))
        {
            log.Add($"{time} {name}{alert}");
            if (
                _ended.TryGetValue(alert, out var end)
                && end.ChangedAt == now.ChangedAt
                && end.At - now.ChangedAt > Settling
            )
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

    private double For(Moment now, string what, bool holds) => _durations.For(now.Seconds, what, holds);
}
