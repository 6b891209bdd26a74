namespace ClustermgrExporter.Tests.Explored;

/// <summary>Compares what fires with what is true, for one that raises alerts.</summary>
/// <param name="name">What it is called in faults.</param>
/// <param name="faults">To which it adds what was broken first of each invariant.</param>
internal sealed class ExploredJudge(string name, Dictionary<string, string> faults, List<string> log)
{
    /// <summary>For so long after a change alerts may still follow it.</summary>
    public const double Settling = 600;

    /// <summary>Pages about clients, the quorum and the leader.</summary>
    private static readonly string[] OfService = (
        "QuorumLost NoLeader ClusterBlind ClientsCannotWrite ClientsCannotRead ProxiesDown NoQuorumMargin "
        + "TwoLeadersInOneTerm LeaderDisagreement LeaderFlapping CommitWentBack ApplyStalled"
    ).Split(' ');

    private readonly Durations _durations = new();
    private readonly Dictionary<string, (double At, double ChangedAt)> _ended = [];
    private HashSet<string> _firing = [];

    /// <param name="firing">Severities by name and subject.</param>
    /// <param name="slack">Seconds by which it may be later than an exporter that evaluates the rules itself.</param>
    public void Check(Moment now, IReadOnlyDictionary<string, string> firing, double slack)
    {
        var silent = _durations.For(now.Seconds, "no page", !firing.Values.Contains("page"));
        // Without probes, ProxiesDown waits for a heartbeat to expire.
        var limit = slack + (now is { HasFirewall: true, HasCanary: false } ? 420 : 240);
        foreach (var (idc, writes, reads) in now.Clients)
        {
            if (For(now, $"{idc} cannot write", !writes && !now.IsReadOnly) > limit && silent > limit)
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
            var fires = firing.ContainsKey(alert);
            if (For(now, $"{alert} holds", now.IsSeen && holds is true) > truth.FiresWithin + slack && !fires)
            {
                Break(now, $"late {alert}", "does not fire, and should by now");
            }
            if (For(now, $"{alert} is over", now.IsSeen && holds is false) > truth.EndsWithin + slack && fires)
            {
                Break(now, $"wrong {alert}", "fires, and is not so, or has long been over");
            }
        }
        CheckFlapping(now, [.. firing.Keys]);
    }

    /// <summary>While it does not run, time passes all the same.</summary>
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

    /// <summary>While nothing changes in the cluster, no alert ends and begins again.</summary>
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
