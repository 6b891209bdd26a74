namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A simulated on-call operator who sees only the status page, and follows its remediation steps.</summary>
/// <param name="impact">Called when a remediation step is wrong or harmful.</param>
internal sealed class Operator(ExploredCluster cluster, Action<string, string> impact)
{
    /// <summary>The seconds for which an incident must be shown before the operator takes the first step.</summary>
    private const double ReactionTime = 120;

    private const double BetweenActs = 20;

    /// <summary>The seconds after which the operator repeats the remediation of an incident that is still
    /// shown.</summary>
    private const double RetryAfter = 300;

    /// <summary>The seconds by which the status page may lag behind the cluster.</summary>
    private const double MaxPageLag = 45;

    private readonly Durations _durations = new();
    private readonly Queue<RemediationStep> _toDo = [];
    private readonly Dictionary<string, double> _done = [];
    private double _next;

    /// <summary>When the operator last stopped or restarted a process. Only these actions can cause an
    /// outage.</summary>
    public double? StoppedAt { get; private set; }

    /// <param name="incidents">The incidents on the status page; null while the page is unavailable.</param>
    /// <returns>Whether the operator changed the cluster.</returns>
    public bool Advance(ImmutableArray<Incident>? incidents)
    {
        var now = cluster.Seconds;
        foreach (var member in cluster.Members)
        {
            _durations.For(now, $"{member.Name} works", member.IsWell);
            _durations.For(now, $"{member.Name} answers", member.Answers);
        }
        var read = (incidents ?? [])
            .Where(incident => _durations.For(now, $"reads {Name(incident)}", holds: true) >= ReactionTime)
            .ToList();
        if (now < _next)
        {
            return false;
        }
        if (_toDo.Count == 0)
        {
            var worst = read.Find(incident =>
                !(now - _done.GetValueOrDefault(Name(incident), -RetryAfter) < RetryAfter)
            );
            if (worst is null)
            {
                return false;
            }
            _done[Name(worst)] = now;
            worst.Remediation.ToList().ForEach(_toDo.Enqueue);
        }
        _next = now + BetweenActs;
        if (!_toDo.TryDequeue(out var remedy) || !Follow(remedy, now))
        {
            return false;
        }
        StoppedAt = remedy.Action
            is RemediationAction.StopMember
                or RemediationAction.RestartScheduler
                or RemediationAction.RestartAccess
            ? now
            : StoppedAt;
        return true;
    }

    private ExploredMember? Find(string name) => cluster.Members.FirstOrDefault(member => member.Name == name);

    /// <summary>Returns the 1-based number by which simulator commands refer to a blobnode.</summary>
    private int GetNumber(string host) =>
        1 + cluster.Simulated.Blobnodes.Index().Single(blobnode => new Uri(blobnode.Item).Authority == host).Index;

    private static string Name(Incident incident) => $"{incident.Cause} {string.Join(' ', incident.Subjects)}";

    private bool Follow(RemediationStep remedy, double now)
    {
        if (
            remedy.Targets.IsEmpty
            && remedy.Action
                is not (
                    RemediationAction.ConnectExporter
                    or RemediationAction.StartKafka
                    or RemediationAction.FreeSpace
                    or RemediationAction.CheckVolumes
                    or RemediationAction.RestartScheduler
                    or RemediationAction.StartScheduler
                )
        )
        {
            impact($"{remedy.Action}", "is advised without a name");
        }
        return remedy.Action switch
        {
            RemediationAction.StopMember => ForEach(remedy, name => Stop(name, now)),
            RemediationAction.StartMember => ForEach(remedy, name => Start(name, now)),
            RemediationAction.TransferLeadership => cluster.TryDo($"transfer {remedy.Targets[0]}"),
            RemediationAction.OpenMember => ForEach(remedy, name => cluster.TryDo($"readonly {Find(name)?.Id} off")),
            RemediationAction.StartBlobnodes => ForEach(remedy, name => cluster.TryDo($"host {GetNumber(name)} on")),
            RemediationAction.StartProxy => ForEach(remedy, name =>
                cluster.TryDo($"service PROXY on {cluster.GetIdc(name)}")
            ),
            RemediationAction.StartScheduler when remedy.Targets.IsEmpty => cluster.TryDo("service SCHEDULER on"),
            RemediationAction.RestartBlobnode => ForEach(remedy, name =>
                cluster.TryDo($"host {GetNumber(name)} off") && cluster.TryDo($"host {GetNumber(name)} on")
            ),
            RemediationAction.RestartProxy => ForEach(remedy, name => Restart("PROXY", name)),
            RemediationAction.RestartScheduler when !remedy.Targets.IsEmpty => ForEach(remedy, name =>
                Restart("SCHEDULER", name)
            ),
            RemediationAction.StartScheduler => ForEach(remedy, name =>
                cluster.TryDo($"service SCHEDULER on {cluster.GetIdc(name)}")
            ),
            RemediationAction.RestartScheduler => cluster.TryDo("service SCHEDULER off")
                && cluster.TryDo("service SCHEDULER on"),
            RemediationAction.RestartAccess => ForEach(remedy, name => Restart("ACCESS", name)),
            RemediationAction.StartKafka => cluster.TryDo("access nokafka off"),
            RemediationAction.EnableSwitch => ForEach(remedy, key => cluster.TryDo($"switch {key} true")),
            _ => false, // the step needs on-site work or waiting
        };
    }

    /// <returns>Whether the action had an effect on at least one target.</returns>
    private static bool ForEach(RemediationStep remedy, Func<string, bool> act) =>
        remedy.Targets.Select(act).ToList().Contains(true);

    private bool Restart(string service, string name) =>
        cluster.TryDo($"service {service} off {cluster.GetIdc(name)}")
        && cluster.TryDo($"service {service} on {cluster.GetIdc(name)}");

    private bool Stop(string name, double now)
    {
        if (_durations.For(now, $"{name} works", Find(name)?.IsWell is true) > MaxPageLag)
        {
            impact($"stop {name}", "is advised, and it is well");
        }
        return Find(name) is { IsStopped: false } member && cluster.TryDo($"kill {member.Id}");
    }

    private bool Start(string name, double now)
    {
        if (_durations.For(now, $"{name} answers", Find(name)?.Answers is true) > MaxPageLag)
        {
            impact($"start {name}", "is advised, and it answers");
        }
        return Find(name) is { IsStopped: true } member && cluster.TryDo($"start {member.Id}");
    }
}
