namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Checks the invariants that must hold while the simulated operator follows the remediation steps.</summary>
internal sealed class Recovery
{
    /// <summary>The seconds by which the status page may lag, given that some lists are read only once a
    /// minute.</summary>
    private const double Lag = 120;

    /// <summary>The seconds allowed for recovery: alerting, the operator's actions, and clustermgr's refresh of disks
    /// and space.</summary>
    private const double HealsWithin = 1200;

    /// <summary>The seconds allowed for an election, including the time until the new leader is reported.</summary>
    private const double ElectionLasts = 60;

    private readonly ExploredCluster _cluster;
    private readonly AlertInvariantChecker _judge;
    private readonly Func<string, double> _getHoldDown;
    private readonly Operator _operator;
    private readonly Durations _durations = new();
    private Moment? _now;
    private (Moment Moment, bool IsLed)? _before;
    private (double At, bool NeededOnSiteWork)? _episode;

    /// <param name="getHoldDown">Returns the longest hold-down of an open page, in seconds.</param>
    public Recovery(ExploredCluster cluster, AlertInvariantChecker judge, Func<string, double> getHoldDown)
    {
        (_cluster, _judge, _getHoldDown) = (cluster, judge, getHoldDown);
        _operator = new(cluster, Impact);
    }

    /// <summary>For each outage that needed no on-site work, the seconds from the first page until clients
    /// recovered.</summary>
    public List<double> Healed { get; } = [];

    public int NotHealed { get; private set; }

    public int MadeWorse { get; private set; }

    /// <param name="exporter">The exporter under test; null while it is stopped.</param>
    /// <returns>Whether the operator changed the cluster.</returns>
    public bool Advance(Moment now, ExploredExporter? exporter)
    {
        _now = now;
        var isHurt = !now.IsReadOnly && now.Clients.Any(client => !client.Writes || !client.Reads);
        var pages = exporter
            ?.Firing?.Where(alert => alert.Value == BuiltInRules.PageSeverity)
            .Select(alert => alert.Key)
            .ToList()
            ?? [];
        var incidents = exporter?.Firing is null ? (ImmutableArray<Incident>?)null : exporter.Analysis.Incidents;
        Count(now, isHurt, pages.Count > 0, incidents);
        CheckWhatWasDone(now);
        CheckCauses(now, incidents ?? []);
        var isOver = For("all is well", now.IsWell && !isHurt && _cluster.IsWhole && incidents is not null);
        if (pages.Find(page => isOver > (2 * Lag) + _cluster.Refresh + GetEnding(page)) is { } late)
        {
            _judge.Break(now, $"goes on {late}", "pages, and all has been mended");
        }
        var before = (now, _cluster.Simulated.Leader is not null);
        if (!_operator.Advance(incidents))
        {
            return false;
        }
        _before = _operator.StoppedAt == now.Seconds ? _before ?? before : _before;
        return true;
    }

    /// <summary>The seconds for which a page may outlast its fault. Pages that a rule computes look back instead of
    /// having a hold-down.</summary>
    /// <param name="page">The name and subject of the alert.</param>
    private double GetEnding(string page) =>
        Enum.TryParse<PageKind>(page.Split(' ')[0], out _) ? _getHoldDown(page) : 1200;

    /// <summary>Checks that the members and IDCs which an urgent incident blames are really faulty.</summary>
    private void CheckCauses(Moment now, ImmutableArray<Incident> incidents)
    {
        var members = _cluster.Members;
        foreach (var incident in incidents.Where(incident => incident.IsUrgent))
        {
            foreach (var subject in incident.Subjects)
            {
                var isWell = members.FirstOrDefault(member => member.Name == subject) is { } blamed
                    ? blamed.Works && (blamed.HasCounted || incident.Cause.Name != "member_uncounted")
                    : !_cluster.IsHurt(subject);
                if (For($"{subject} is well, not {incident.Cause}", isWell) > Lag)
                {
                    _judge.Break(now, $"wrong cause {incident.Cause}", $"{incident.Title}: {subject} is well");
                }
            }
        }
    }

    /// <summary>Checks, a minute after the operator last stopped a process, that everything which worked before still
    /// works.</summary>
    private void CheckWhatWasDone(Moment now)
    {
        if (
            _before is not var (before, wasLed)
            || _operator.StoppedAt is not { } at
            || now.Seconds - at < ElectionLasts
        )
        {
            return;
        }
        _before = null;
        if (now.ChangedAt > at)
        {
            return; // another change may have caused the impact
        }
        var lost = before
            .Clients.Zip(now.Clients)
            .Where(pair =>
                !_cluster.NeedsOnSiteWork
                && ((pair.First.Writes && !pair.Second.Writes) || (pair.First.Reads && !pair.Second.Reads))
            )
            .Select(pair => $"clients of {pair.First.Idc}")
            .Concat(wasLed && _cluster.Simulated.Leader is null ? ["the quorum"] : []);
        if (lost.FirstOrDefault() is { } what)
        {
            Impact("what was advised", $"has cost {what}");
        }
    }

    private void Count(Moment now, bool isHurt, bool isPaged, ImmutableArray<Incident>? incidents)
    {
        if (For("hurt, and nobody has to go there", isHurt && !_cluster.NeedsOnSiteWork) > HealsWithin && isPaged)
        {
            _judge.Break(now, "not healed", "clients cannot write or read although the advice was followed");
        }
        var isUseless =
            isHurt && !now.HasHiddenFault && _cluster.NeedsOnSiteWork && incidents?.Any(NeedsOnSiteWork) is false;
        if (For("hurt until somebody goes there, and nobody is sent", isUseless) > HealsWithin / 2)
        {
            _judge.Break(now, "no hands", "are asked for, although only somebody at the machines can help");
        }
        if (!isHurt && _episode is var (since, neededOnSiteWork))
        {
            _episode = null;
            if (!neededOnSiteWork)
            {
                Healed.Add(now.Seconds - since);
            }
        }
        else if (For("hurt", isHurt) > ElectionLasts && (isPaged || _episode is not null))
        {
            _episode = (_episode?.At ?? now.Seconds, _episode?.NeededOnSiteWork is true || _cluster.NeedsOnSiteWork);
        }
    }

    /// <summary>Whether a step needs access to hardware, network or secrets, not just a command.</summary>
    private static bool NeedsOnSiteWork(Incident incident) =>
        incident.Remediation.Any(step =>
            step.Action
                is RemediationAction.PowerMember
                    or RemediationAction.ConnectMember
                    or RemediationAction.ReachMember
                    or RemediationAction.ConnectExporter
                    or RemediationAction.RestoreIdc
                    or RemediationAction.GiveSecret
                    or RemediationAction.AddDisks
                    or RemediationAction.AddHost
                    or RemediationAction.FreeSpace
                    or RemediationAction.GiveUpHost
                    or RemediationAction.PowerHost
                    or RemediationAction.ConnectHost
                    or RemediationAction.ConnectClustermgr
                    or RemediationAction.MountDisks
        );

    /// <summary>Counts an outage that is still open at the end of the run as not healed, unless it needed on-site
    /// work.</summary>
    public void End() => NotHealed += _episode is { NeededOnSiteWork: false } ? 1 : 0;

    private void Impact(string invariant, string text)
    {
        MadeWorse++;
        _judge.Break(_now!, invariant, text);
    }

    private double For(string what, bool holds) => _durations.For(_cluster.Seconds, what, holds);
}
