namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>An injected fault that ends after some time.</summary>
/// <param name="At">When the fault begins, in seconds since the start of the run.</param>
/// <param name="Lasts">The duration of the fault, in seconds.</param>
/// <param name="Who">A random number that selects the member, disk, host or IDC.</param>
internal sealed record InjectedFault(int At, int Lasts, string Kind, int Who)
{
    private const string Restart = "restart",
        Reload = "reload",
        AlertmanagerDown = "alertmanager";

    /// <summary>For each kind of fault: the command that begins it, the command that ends it (both as in
    /// incidents.txt), and the fraction of the duration after which the end command runs.</summary>
    private static readonly Dictionary<
        string,
        Func<ExploredCluster, int, IEnumerable<(string, string, double)>>
    > Kinds = new()
    {
        ["kill"] = (c, who) => OnMember(c, who, "kill {0}", "start {0}"),
        ["hang"] = (c, who) => OnMember(c, who, "hang {0}", "resume {0}"),
        ["isolate"] = (c, who) => OnMember(c, who, "isolate {0}", "heal {0}"),
        ["readonly"] = (c, who) => OnMember(c, who, "readonly {0} on", "readonly {0} off"),
        ["fault"] = (c, who) =>
        {
            string[] faults = ["garbage", "late", "forward", "auth"];
            return OnMember(c, who, $"fault {{0}} {faults[who / 2 % 4]}", "fault {0} none");
        },
        ["transfer"] = (c, who) =>
            c.Simulated is { Leader: not null, Followers: { Count: > 0 } followers }
                ? [($"transfer {followers[who % followers.Count]}", "", 1)]
                : [],
        ["exchange"] = (c, who) =>
            c.Simulated.Followers is [_, _, ..] followers
                ? [($"kill {followers[who % followers.Count]}", $"exchange {followers[who % followers.Count]}", 1)]
                : [],
        // The member's host loses power.
        ["vanish"] = (c, who) => OnMember(c, who, "vanish {0}", "start {0}"),
        // The member's disk is full: the member exits, and exits again when it is started.
        ["fill"] = (c, who) => OnMember(c, who, "fill {0}", "start {0}"),
        // Kafka is down, and meanwhile a proxy or scheduler, which needs Kafka, is restarted.
        ["kafka"] = (_, who) =>
            [
                ("access nokafka on", "access nokafka off", 1),
                Off($"service {(who % 2 == 0 ? "PROXY" : "SCHEDULER")}", $"z{who / 2 % 3}"),
            ],
        // A blobnode is restarted, regardless of other ongoing faults.
        ["touch"] = (c, who) =>
            [
                (
                    $"host {(who % c.Simulated.Blobnodes.Count) + 1} off",
                    $"host {(who % c.Simulated.Blobnodes.Count) + 1} on",
                    0
                ),
            ],
        // A disk is repaired, and then replaced with a new disk at the same path.
        ["swap"] = (c, who) =>
            [
                ($"disk {c.Simulated.DiskIds[who % c.Simulated.DiskIds.Count]} repaired", "", 1),
                ($"replace {c.Simulated.DiskIds[who % c.Simulated.DiskIds.Count]}", "", 1),
            ],
        ["host"] = (c, who) => [Off($"host {(who % c.Simulated.Blobnodes.Count) + 1}")],
        ["service"] = (c, who) => [Off($"service {(who % 2 == 0 ? "PROXY" : "SCHEDULER")}", $"z{who / 2 % 3}")],
        // An IDC loses power or network, which takes down its blobnodes, its services and its member.
        ["idc"] = (c, who) => [Off($"idc z{who % 3}"), .. OnMember(c, (who % 3 * 2) + 1, "vanish {0}", "start {0}")],
        // A network switch fails: the IDC is partitioned, but the exporter still reaches the member there.
        ["network"] = (c, who) =>
            [Off($"idc z{who % 3}"), .. OnMember(c, (who % 3 * 2) + 1, "isolate {0}", "heal {0}")],
        // Two IDCs lose power. Members start sooner than blobnodes, which have many disks to load.
        ["power"] = (c, who) =>
            [
                Off($"idc z{who % 3}"),
                Off($"idc z{(who + 1) % 3}"),
                .. OnMember(c, (who % 3 * 2) + 1, "vanish {0}", "start {0}", 0.2),
                .. OnMember(c, ((who + 1) % 3 * 2) + 1, "vanish {0}", "start {0}", 0.3),
            ],
        ["hung"] = (c, who) => OnProcess(c, who, "hung"),
        ["blocked"] = (c, who) => OnProcess(c, who, "blocked"),
        ["slow"] = (c, who) => OnProcess(c, who, "slow"),
        ["mount"] = (c, who) => [Off($"mount {c.Simulated.DiskIds[who % c.Simulated.DiskIds.Count]}")],
        ["full"] = (_, _) => [("use idc 1", "use idc 0.4", 1)],
        ["broken"] = (c, who) => [($"disk {c.Simulated.DiskIds[who % c.Simulated.DiskIds.Count]} broken", "", 1)],
        ["drop"] = (c, who) => [($"disk {c.Simulated.DiskIds[who % c.Simulated.DiskIds.Count]} dropping", "", 1)],
        ["switch"] = (_, who) =>
            [($"switch disk_repair {(who % 2 == 0 ? "Enable" : "false")}", "switch disk_repair true", 1)],
        [Restart] = (_, _) => [("exporters leave", "exporters join", 1)],
        [Reload] = (_, _) => [("exporters reload", "", 1)],
        [AlertmanagerDown] = (_, _) => [Off("alertmanager")],
    };

    /// <summary>Whether an operator can fix this fault remotely. Momentary faults end on their own.</summary>
    public bool CanBeMended =>
        Kind is "kill" or "fill" or "hang" or "readonly" or "host" or "service" or "kafka" or "hung";

    /// <summary>Whether the fault affects only the exporter or Alertmanager, and not the cluster.</summary>
    public bool IsOfExporter => Kind is Restart or Reload or AlertmanagerDown;

    /// <summary>Generates a random sequence of faults. They may overlap, last from seconds to half an hour, and have
    /// quiet periods between them. Sometimes the exporter restarts during a fault.</summary>
    public static ImmutableArray<InjectedFault> Plan(ulong seed)
    {
        var random = RandomSource.CreateFor(seed, 1, 0);
        string[] kinds = [.. Kinds.Keys];
        var plan = ImmutableArray.CreateBuilder<InjectedFault>();
        var at = 600;
        for (var count = 2 + random.NextInt(8); count > 0; count--)
        {
            var kind = kinds[random.NextInt(kinds.Length)];
            var lasts = Draw(15, kind == Restart ? 40 : 120);
            plan.Add(new(at, lasts, kind, random.NextInt(1000)));
            if (lasts > 500 && random.NextDouble() < 0.5)
            {
                plan.Add(new(at + (lasts * 2 / 3), 20, random.NextDouble() < 0.7 ? Restart : Reload, 1));
            }
            at += random.NextDouble() < 0.5 ? Draw(2, 100) : Draw(300, 6);
        }
        return plan.ToImmutable();

        // Draws from a log-uniform distribution, so that short times are as common as long times.
        int Draw(int least, double factor) => (int)(least * Math.Pow(factor, random.NextDouble()));
    }

    /// <returns>The commands that begin the fault, and the commands that end it, with their times.</returns>
    public (IEnumerable<string> Begin, IEnumerable<(int At, string Command)> End) Resolve(ExploredCluster cluster)
    {
        var parts = Kinds[Kind](cluster, Who).ToList();
        return (
            parts.Select(part => part.Item1),
            parts
                .Where(part => part.Item2.Length > 0)
                .Select(part => (At + Math.Max(1, (int)(Lasts * part.Item3)), part.Item2))
        );
    }

    private static (string, string, double) Off(string what, string of = "") =>
        ($"{what} off {of}".TrimEnd(), $"{what} on {of}".TrimEnd(), 1);

    /// <summary>Returns the commands that inject a fault into a blobnode, proxy or scheduler, and that clear
    /// it.</summary>
    private static IEnumerable<(string, string, double)> OnProcess(ExploredCluster cluster, int who, string fault)
    {
        var (name, idc) = (who % 4) switch
        {
            0 => ("PROXY", $" z{who / 4 % 3}"),
            1 => ("SCHEDULER", $" z{who / 4 % 2}"),
            _ => ($"{(who / 4 % cluster.Simulated.Blobnodes.Count) + 1}", ""),
        };
        return [($"process {name} {fault}{idc}", $"process {name} none{idc}", 1)];
    }

    /// <summary>Returns the commands for a fault on one member, which is the leader at least half of the time. Returns
    /// no commands if the chosen member is stopped.</summary>
    private static IEnumerable<(string, string, double)> OnMember(
        ExploredCluster cluster,
        int who,
        string begin,
        string end,
        double part = 1
    )
    {
        var members = cluster.Simulated.Members.Where(member => member.Listed).ToList();
        var id = who % 2 == 0 && cluster.Simulated.Leader is { } leader ? leader : members[who / 2 % members.Count].Id;
        return members.Exists(member => member.Id == id && member.Stopped)
            ? []
            :
            [
                (
                    string.Format(CultureInfo.InvariantCulture, begin, id),
                    string.Format(CultureInfo.InvariantCulture, end, id),
                    part
                ),
            ];
    }
}
