namespace ClustermgrExporter.Tests.Explored;

/// <summary>What must hold while an operator follows the advice of the page.</summary>
internal sealed class Recovery
{
    /// <summary>Seconds for which the page may lag behind, with the lists that are read each minute.</summary>
    private const double Lag = 120;

    /// <summary>Seconds for alert, reading, acts, and heartbeats and space that members count again.</summary>
    private const double HealsWithin = 1200;

    /// <summary>Seconds, with some for a leader to be told.</summary>
    private const double ElectionLasts = 60;

    private readonly ExploredCluster _cluster;
    private readonly ExploredJudge _judge;
    private readonly Operator _operator;
    private readonly Durations _durations = new();
    private Moment? _now;
    private (Moment Moment, bool IsLed)? _before;
    private (double At, bool HadHands)? _episode;

    public Recovery(ExploredCluster cluster, ExploredJudge judge)
    {
        (_cluster, _judge) = (cluster, judge);
        _operator = new(cluster, Impact);
    }

    /// <summary>Seconds from the first page to clients that write and read, wherever nobody had to go to the
    /// machines.</summary>
    public List<double> Healed { get; } = [];

    public int NotHealed { get; private set; }

    public int MadeWorse { get; private set; }

    /// <param name="exporter">Null while it does not run.</param>
    /// <returns>Whether something was done.</returns>
    public bool Advance(Moment now, ExploredExporter? exporter)
    {
        _now = now;
        var isHurt = !now.IsReadOnly && now.Clients.Any(one => !one.Writes || !one.Reads);
        var pages = exporter?.Firing?.Where(alert => alert.Value == "page").Select(alert => alert.Key).ToList() ?? [];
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

    /// <summary>Seconds for which an alert goes on by its rule: so that it does not page again, or since it looks back.
    /// Its text says meanwhile that it is over.</summary>
    /// <param name="page">Its name and subject.</param>
    private static double GetEnding(string page)
    {
        var rule = Matrix.Rules.All.First(rule => rule.IsAlert && rule.ShortName == page.Split(' ')[0]);
        return rule.KeepFiringFor.TotalSeconds + rule.LookbackSeconds;
    }

    /// <summary>What it names is broken.</summary>
    private void CheckCauses(Moment now, ImmutableArray<Incident> incidents)
    {
        var members = _cluster.Members;
        foreach (var incident in incidents.Where(incident => incident.IsUrgent))
        {
            foreach (var subject in incident.Subjects)
            {
                var isWell =
                    members.FirstOrDefault(member => member.Name == subject)?.Works ?? !_cluster.IsHurt(subject);
                if (For($"{subject} is well, not {incident.Cause}", isWell) > Lag)
                {
                    _judge.Break(now, $"wrong cause {incident.Cause}", $"{incident.Title}: {subject} is well");
                }
            }
        }
    }

    /// <summary>A minute after the last thing was stopped, all that worked before it works.</summary>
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
            return; // something else has happened meanwhile
        }
        var lost = before
            .Clients.Zip(now.Clients)
            .Where(one =>
                !_cluster.NeedsOnSiteWork
                && ((one.First.Writes && !one.Second.Writes) || (one.First.Reads && !one.Second.Reads))
            )
            .Select(one => $"clients of {one.First.Idc}")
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
        var isUseless = isHurt && _cluster.NeedsOnSiteWork && incidents?.Any(CallsForHands) is false;
        if (For("hurt until somebody goes there, and nobody is sent", isUseless) > HealsWithin / 2)
        {
            _judge.Break(now, "no hands", "are asked for, although only somebody at the machines can help");
        }
        if (!isHurt && _episode is var (since, hadHands))
        {
            _episode = null;
            if (!hadHands)
            {
                Healed.Add(now.Seconds - since);
            }
        }
        else if (For("hurt", isHurt) > ElectionLasts && (isPaged || _episode is not null))
        {
            _episode = (_episode?.At ?? now.Seconds, _episode?.HadHands is true || _cluster.NeedsOnSiteWork);
        }
    }

    private static bool CallsForHands(Incident incident) => incident.Remediation.Any(remedy => remedy.NeedsOnSiteWork);

    /// <summary>Call it at the end of the run.</summary>
    public void End() => NotHealed += _episode is { HadHands: false } ? 1 : 0;

    private void Impact(string invariant, string text)
    {
        MadeWorse++;
        _judge.Break(_now!, invariant, text);
    }

    private double For(string what, bool holds) => _durations.For(_cluster.Seconds, what, holds);
}
