namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Injects a sequence of faults into a simulated cluster, and checks invariants every five seconds.</summary>
internal sealed class ExploredRun
{
    /// <summary>The longest time, in seconds, for which an alert about expired hosts stays pending.</summary>
    private const double LongestWait = 900;

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    private readonly ExploredCluster _cluster;
    private readonly Dictionary<string, string> _broken = [];
    private readonly List<string> _log = [];
    private readonly Durations _durations = new();
    private readonly AlertInvariantChecker _central;
    private readonly AlertInvariantChecker _sidecars;
    private readonly AlertInvariantChecker _twin;
    private readonly Recovery? _recovery;

    /// <summary>The alerts that the reference exporter (the twin) fires and that the exporter under test has also
    /// fired.</summary>
    private readonly HashSet<string> _shared = [];
    private double _changedAt;
    private double _faultBeganAt;
    private double? _unsureAt;
    private string _lastIncidents = "";

    private ExploredRun(ExploredCluster cluster)
    {
        _cluster = cluster;
        _central = new("", _broken, _log);
        _sidecars = new("beside members: ", _broken, _log) { TicketsEndLaterBy = ExploredPrometheus.TicketLookback };
        _twin = new("twin: ", _broken, _log);
        _recovery = cluster.IsTended ? new(cluster, new("operator: ", _broken, _log), _central.GetHoldDown) : null;
    }

    /// <param name="misconfigure">Changes the configuration of all exporters but the twin.</param>
    public static ExploredResult Play(
        ulong seed,
        IEnumerable<InjectedFault> plan,
        Func<ExporterConfig, ExporterConfig>? misconfigure = null
    )
    {
        using var cluster = new ExploredCluster(seed, misconfigure ?? (config => config));
        var run = new ExploredRun(cluster);
        var acts = new PriorityQueue<(InjectedFault Of, string? Command), (int At, int Order)>();
        var order = 0;
        foreach (var mishap in plan)
        {
            acts.Enqueue((mishap, null), (mishap.At, order++));
        }
        while (acts.TryDequeue(out var act, out var due))
        {
            run.Advance(due.At);
            if (act.Command is { } command)
            {
                cluster.Do(command);
            }
            else
            {
                var (begin, end) = act.Of.Resolve(cluster);
                begin.ToList().ForEach(cluster.Do);
                run._faultBeganAt = act.Of.IsOfExporter ? run._faultBeganAt : cluster.Seconds;
                foreach (var one in end.Where(_ => run._recovery is null || !act.Of.CanBeMended))
                {
                    acts.Enqueue((act.Of, one.Command), (one.At, order++));
                    if (!act.Of.IsOfExporter)
                    {
                        cluster.Hold(one.Command);
                    }
                }
            }
            run._changedAt = act.Of.IsOfExporter ? run._changedAt : cluster.Seconds;
        }
        run.Advance(cluster.Seconds + 1800);
        run.CompareWithFresh();
        run._recovery?.End();
        return new(run._broken, cluster.Line($"seed-{seed}"), run._log, run._recovery);
    }

    /// <summary>Shrinks a failing plan by removing each fault without which the same invariant is still
    /// violated.</summary>
    public static ImmutableArray<InjectedFault> Shorten(
        ulong seed,
        ImmutableArray<InjectedFault> plan,
        string invariant
    )
    {
        for (var i = plan.Length - 1; i >= 0; i--)
        {
            var shorter = plan.RemoveAt(i);
            plan = Play(seed, shorter).Broken.ContainsKey(invariant) ? shorter : plan;
        }
        return plan;
    }

    private void Advance(double to)
    {
        while (TimeSpan.FromSeconds(to) - _cluster.Simulated.Age is var left && left > TimeSpan.Zero)
        {
            _cluster.Clock.Advance(left < Step ? left : Step);
            _cluster.Exporter?.Settle();
            _cluster.Prometheus?.Advance();
            _cluster.DoAgain();
            var moment = _cluster.Evaluate(_changedAt, _faultBeganAt);
            Check(moment);
            // The operator acts last, so that the checks see a fault that is mended at once.
            if (_recovery?.Advance(moment, _cluster.Exporter) is true)
            {
                _changedAt = _cluster.Seconds;
            }
        }
    }

    private void Check(Moment moment)
    {
        if (_cluster.Prometheus is { } prometheus)
        {
            _sidecars.Check(moment, prometheus.Firing, slack: 2 * ExploredPrometheus.Interval);
            _sidecars.CheckErrors(moment, prometheus.Errors);
        }
        if (_cluster.Twin.Firing is { } others)
        {
            _twin.Check(moment, others, slack: 0);
            _twin.CheckErrors(moment, _cluster.Twin.Errors);
        }
        if (_cluster.Exporter is not { Firing: { } firing } exporter)
        {
            _central.Pass(moment);
            return;
        }
        _central.Check(moment, firing, slack: 0);
        _central.CheckErrors(moment, exporter.Errors);
        LogIncidents(moment, exporter.Analysis.Incidents);
        CheckTwin(moment, [.. firing.Keys]);
        CheckAlertmanager(moment, [.. exporter.Announced!]);
        CheckAdvice(moment, exporter.Analysis);
        CheckBlame(moment, exporter.Analysis);
    }

    private void LogIncidents(Moment now, ImmutableArray<Incident> incidents)
    {
        var told = string.Join(" | ", incidents.Select(incident => incident.Describe([])));
        if (told != _lastIncidents)
        {
            _log.Add($"{ExploredCluster.Time(now.Seconds)} page: {told}");
            _lastIncidents = told;
        }
    }

    /// <summary>Checks that a restarted or reloaded exporter fires the same alerts as the uninterrupted reference
    /// exporter (the twin), once it has the data to do so.</summary>
    private void CheckTwin(Moment now, HashSet<string> firing)
    {
        var others = _cluster.Twin.Firing!.Keys.ToHashSet();
        _shared.UnionWith(firing);
        _shared.IntersectWith(others);
        // Exclude alerts that depend on chance. A canary that starts while writes fail has no blob to delete, and its
        // writes hit a read-only member only at random.
        string[] byChance = _cluster.IsAnyReadOnly
            ? [nameof(ConditionKind.DeletionsFail), nameof(PageKind.SomeClientsFail), nameof(PageKind.AllClientsFail)]
            : [nameof(ConditionKind.DeletionsFail)];
        // A restarted exporter lacks history: how long a host has been unreachable, whether probes reached an IDC
        // earlier, and lists that cannot be read without a leader. Its alerts may therefore fire later.
        var isUnsure =
            (DoHeartbeatsWait(_cluster.Exporter!) && !DoHeartbeatsWait(_cluster.Twin))
            || (HasUnknownHosts(_cluster.Exporter!) && !HasUnknownHosts(_cluster.Twin))
            || (_cluster.Simulated.Leader is null && !KnowsHosts(_cluster.Exporter!) && KnowsHosts(_cluster.Twin));
        _unsureAt = isUnsure ? now.Seconds : _unsureAt;
        // The two exporters evaluate at different times. If a condition clears for a few seconds, only one of them may
        // resolve the alert and restart its pending period.
        var notDue = now
            .Truths.Select(truth =>
                (Name: $"{truth.Of.Alert} {truth.Subject}".Trim(), truth.Of.FiresWithin, truth.Holds)
            )
            .Where(alert =>
                For($"{alert.Name} is so", alert.Holds is true) is > 0 and var age && age <= alert.FiresWithin
            )
            .Select(alert => alert.Name)
            .ToHashSet();
        foreach (var name in firing.Union(others).Where(name => !byChance.Contains(name.Split(' ')[0])))
        {
            // Missing history is no excuse for an alert that the exporter has already fired.
            var canKnow = _shared.Contains(name) || !(now.Seconds - _unsureAt < LongestWait);
            if (
                For($"only the twin: {name}", now.IsSeen && canKnow && !firing.Contains(name))
                    > AlertInvariantChecker.Settling
                && !notDue.Contains(name)
            )
            {
                _central.Break(
                    now,
                    $"forgotten {name}",
                    "does not fire after a restart or a reload, and does without one"
                );
            }
            if (
                For($"not the twin: {name}", !others.Contains(name)) > AlertInvariantChecker.Settling
                && !notDue.Contains(name)
            )
            {
                _central.Break(now, $"invented {name}", "fires after a restart or a reload, and does not without one");
            }
        }
    }

    private static bool DoHeartbeatsWait(ExploredExporter exporter) =>
        exporter.Analysis.Diagnosis.Conditions.Any(condition => condition.Kind == ConditionKind.HeartbeatsWait);

    private static bool HasUnknownHosts(ExploredExporter exporter) =>
        exporter.Analysis.Services.Hosts.Get(Liveness.Unknown).Any();

    private static bool KnowsHosts(ExploredExporter exporter) => exporter.Analysis.Snapshot.HostChunks is not null;

    /// <summary>Checks that Alertmanager holds exactly the firing alerts, allowing a delay of one minute.</summary>
    private void CheckAlertmanager(Moment now, HashSet<string> announced)
    {
        var held = _cluster.Alertmanager.Firing.ToHashSet();
        foreach (var alert in announced.Union(held))
        {
            var differs = !_cluster.Alertmanager.IsDown && announced.Contains(alert) != held.Contains(alert);
            if (For($"Alertmanager: {alert}", differs) > 60)
            {
                _central.Break(
                    now,
                    held.Contains(alert) ? "ghost" : "untold",
                    $"Alertmanager {(held.Contains(alert) ? "still holds" : "has not heard of")} {alert}"
                );
            }
        }
    }

    /// <summary>Checks that a member which the quorum needs is not reported as safe to restart or remove, and that no
    /// remediation stops it. The exporter has 30 s to notice a change.</summary>
    private void CheckAdvice(Moment now, ClusterAnalysis analysis)
    {
        var isLed = analysis.Snapshot.LinearizableReadUp is true;
        foreach (var (member, isSafe) in analysis.Snapshot.Members.Zip(analysis.Raft.SafeToRestart))
        {
            var id = member.NodeId ?? 0;
            if (
                For($"{id} is needed since {_changedAt}", !_cluster.WorksWithout(id, isRemoved: false)) > 30
                && isSafe is true
            )
            {
                _central.Break(now, $"restart {id}", "is called safe, and the others are no majority");
            }
            var isCostly =
                isSafe is false
                && _cluster.Members.Any(actual => actual.Id == id && actual.Answers)
                && _cluster.Simulated.Leader is not null
                && !_cluster.WorksWithout(id, isRemoved: false);
            var isAdvised = analysis
                .Incidents.SelectMany(incident => incident.Remediation)
                .Any(step =>
                    step.Action is RemediationAction.StopMember or RemediationAction.OpenMember
                    && step.Targets.Contains(member.Name)
                );
            if (For($"{id} is to be stopped since {_changedAt}", isCostly && isAdvised) > 30)
            {
                _central.Break(now, $"stop {id}", "is advised, and it is not safe to restart");
            }

            var mayGo = isLed && MemberGuards.Remove(analysis, id).Objections.IsEmpty;
            if (For($"{id} must stay since {_changedAt}", !_cluster.WorksWithout(id, isRemoved: true)) > 30 && mayGo)
            {
                _central.Break(now, $"remove {id}", "is allowed, and the others are no majority");
            }
        }
    }

    /// <summary>Checks that no remediation starts or restarts a process that has been healthy for a while.</summary>
    private void CheckBlame(Moment now, ClusterAnalysis analysis)
    {
        var blamed = analysis
            .Incidents.SelectMany(incident => incident.Remediation)
            .Where(step => step.Action.ToString().Contains("start", StringComparison.OrdinalIgnoreCase))
            .SelectMany(step => step.Targets)
            .ToHashSet();
        // Without probes, only heartbeats show that a process is back. Their list is up to a minute old, and needs a
        // quorum. A hung member blocks them.
        var areHeartbeatsSeen =
            _cluster.Simulated.Leader is not null && _cluster.Members.All(member => member.Answers || member.IsStopped);
        var (lag, canKnow) = _cluster.HasFirewall ? (150, areHeartbeatsSeen) : (45, true);
        foreach (var (name, isHealthy) in _cluster.Processes)
        {
            if (For($"{name} is healthy", isHealthy && canKnow) > lag && blamed.Contains(name))
            {
                _central.Break(now, $"blames {name}", "is to be started or restarted, and it is healthy");
            }
        }
    }

    /// <summary>Checks that, after the cluster has settled, a new exporter has the same alerts and series as the old
    /// one.</summary>
    private void CompareWithFresh()
    {
        using var fresh = new ExploredExporter(_cluster.Config, _cluster.Simulated, _cluster.Clock, folder: null);
        Advance(_cluster.Seconds + 900);
        var now = _cluster.Evaluate(_changedAt, _faultBeganAt);
        var old = _cluster.Exporter!;
        var alerts = old.Alerts!.Keys.ToHashSet();
        alerts.SymmetricExceptWith(fresh.Alerts!.Keys);
        var series = old.Series;
        series.SymmetricExceptWith(fresh.Series);
        // The new exporter does not know the node id of a member that has never answered it.
        series.ExceptWith(
            from member in _cluster.Members
            where !member.Answers
            select $"clustermgr_member_safe_to_restart{{cluster=\"prod\",member=\"{member.Name}\"}} "
        );
        foreach (var one in alerts.Concat(series))
        {
            _central.Break(now, $"remembered {one}", "is known to only one of an old exporter and a new one");
        }
    }

    private double For(string what, bool holds) => _durations.For(_cluster.Seconds, what, holds);
}

/// <param name="Broken">The first violation of each invariant.</param>
/// <param name="Line">The run as a line of incidents.txt.</param>
/// <param name="Log">The timeline of alerts and incidents.</param>
/// <param name="Recovery">The results of the simulated operator; null in runs without an operator.</param>
internal sealed record ExploredResult(
    IReadOnlyDictionary<string, string> Broken,
    string Line,
    IReadOnlyList<string> Log,
    Recovery? Recovery
);
