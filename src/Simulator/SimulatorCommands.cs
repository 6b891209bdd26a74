namespace ClustermgrSimulator;

/// <summary>Parses and runs the commands of the demo's console, which the tests use too.</summary>
public static class SimulatorCommands
{
    private const double MaxSkewSeconds = 86_400;
    private const double MaxGibPerSecond = 100_000;
    private static readonly string[] ServiceNames = ["SCHEDULER", "PROXY", "ACCESS", "WORKER", "BLOBNODE"];

    /// <summary>The first word of a usage line is the name of the command.</summary>
    private static readonly (string Usage, Func<SimulatedCluster, string[], string> Run)[] Commands =
    [
        ("kill MEMBER...                kill -9", (c, a) => RunOnMember(c, a, c.Kill, CheckRunning)),
        ("start MEMBER...               start it again", (c, a) => RunOnMember(c, a, c.Start, CheckStopped)),
        ("hang MEMBER...                SIGSTOP: accepts connections, never responds", (c, a) =>
            RunOnMember(c, a, c.Hang, CheckRunning)
        ),
        ("resume MEMBER...              SIGCONT", (c, a) => RunOnMember(c, a, c.Resume)),
        ("vanish MEMBER...              its host loses power and becomes unreachable", (c, a) =>
            RunOnMember(c, a, c.Vanish, CheckRunning)
        ),
        ("isolate MEMBER...             partition it from the other members", (c, a) => RunOnMember(c, a, c.Isolate)),
        ("heal MEMBER...                end the partition", (c, a) => RunOnMember(c, a, c.Heal)),
        ("transfer MEMBER               hand leadership to it", (c, a) =>
            RunOnMember(c, a, c.TransferLeadership, CheckMayLead)
        ),
        (
            "fault MEMBER KIND             none, half, garbage, huge, trickle, wrongtypes, missingfields, "
                + "unknownfields, slow, late, stuck, forward, auth, ignorewrites, cutbefore, cutafter",
            Fault
        ),
        ("learner                       list a learner that does not run yet", (c, _) =>
            $"done: member {c.AddLearner()}"
        ),
        ("clock MEMBER SECONDS          set its clock ahead, or behind", Clock),
        ("disk ID STATUS                normal, readonly, broken, repairing, repaired, dropping or dropped", Disk),
        ("mount ID on|off|empty         its blobnode runs without the disk; empty: it formats the mount point", Mount),
        (
            "io ID FAULT                   failing, hung, slow, corrupt, damaged, stuck, busy, idle or none",
            ChangeDevice
        ),
        (
            "inspect ID RESULT...          bad COUNT [VOLUME], deleted COUNT, tracked COUNT (by reads or in-place "
                + "repairs), or reset (a new round begins)",
            Inspect
        ),
        ("volume UNITS STATUS           the same for disks with units of one volume", ChangeVolume),
        ("host N|IDC on|off             the Nth blobnode, or all of an IDC", Host),
        (
            "process N|NAME FAULT [IDC]    hung, blocked, slow, starting, nometrics, signin, stranded, overloaded, "
                + "lossy or none: blobnode N, or a service",
            ChangeProcess
        ),
        ("firewall drop|reject|off      between the exporter and blobnodes, proxies and schedulers", ChangeFirewall),
        (
            "repair STATE                  normal, stalled, failing, losing (blobs), lost or corrupt (one blob), or held "
                + "(drops wait for proxies)",
            Repair
        ),
        ("busy on|off                   delete blobs, compact chunks and repair shards, as a real site does", Busy),
        ("switch KEY VALUE|-            store a task switch; - makes it unset", Switch),
        ("service NAME on|off [IDC]     SCHEDULER, PROXY, ACCESS, WORKER or BLOBNODE", Service),
        (
            "access TRAIT on|off           shared (with another cluster), old (cannot allocate), nokafka, hungkafka, "
                + "gated, stale, balanced, careless, erratic, noapi, filtered, foreign or punishing",
            Access
        ),
        (
            "largemode on|empty|off        a second code mode, for blobs above 128 KiB; empty: without volumes",
            ChangeLargeMode
        ),
        ("traffic N                     clients write and read N blobs a second through each access service", Traffic),
        ("failures PERCENT              that share of the clients' writes fails for no visible reason", Failures),
        ("fill GIB                      write GIB GiB per second; negative frees space", Fill),
        ("scenario NAME                 play a scenario, starting now", Play),
    ];

    private static readonly string[] Names = [.. Commands.Select(command => command.Usage.Split(' ')[0])];

    public static string Help =>
        string.Join('\n', Commands.Select(command => $"  {command.Usage}"))
        + "\n  MEMBER is 1 to N, in the order in which the addresses were printed; leader, follower, most or all";

    public static bool Knows(string word) => Names.Contains(word);

    public static string Execute(SimulatedCluster cluster, string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        switch (words)
        {
            case []:
                return "";
            case ["help" or "?", ..]:
                return Help;
            case ["quit" or "exit", ..]:
                return "Ctrl-C exits";
        }
        if (!Knows(words[0]))
        {
            var hint = NameSuggestion.Find(words[0], Names) is { } nearest ? $"did you mean {nearest}? " : "";
            return $"there is no command {words[0]}; {hint}help lists all";
        }
        var command = Commands[Names.IndexOf(words[0])];
        var syntax = command.Usage.Split("  ")[0];
        if (!syntax.EndsWith("...", StringComparison.Ordinal) && words.Length > syntax.Split(' ').Length)
        {
            return $"usage: {command.Usage}";
        }
        try
        {
            return command.Run(cluster, words[1..]);
        }
        catch (Exception e)
            when (e is ArgumentException or FormatException or IndexOutOfRangeException or OverflowException)
        {
            return e is ArgumentException ? e.Message : $"usage: {command.Usage}";
        }
    }

    /// <summary>Undoes the effects of any scenario, except dropped disks and added members. Without a leader, disk and
    /// switch changes are not committed, and the call must be repeated.</summary>
    public static void Restore(SimulatedCluster cluster)
    {
        string[] commands =
        [
            "fault all none",
            "firewall off",
            "process all none",
            "heal all",
            "resume all",
            "start all",
            .. cluster.DiskIds.SelectMany(disk =>
                (string[])[$"disk {disk} normal", $"mount {disk} on", $"io {disk} none"]
            ),
            .. cluster.Blobnodes.Select((_, i) => $"host {i + 1} on"),
            .. ServiceNames.Select(name => $"service {name} on"),
            "switch disk_repair true",
            "switch balance true",
            "switch disk_drop true",
            "switch vol_inspect -",
            "fill -341.3",
            "repair normal",
            "failures 0",
        ];
        foreach (var command in commands)
        {
            Execute(cluster, command);
        }
    }

    /// <param name="check">Returns why the action does not apply to a member, or null if it does.</param>
    private static string RunOnMember(
        SimulatedCluster cluster,
        string[] args,
        Action<ulong> action,
        Func<SimulatedCluster, MemberStatus, string?>? check = null
    )
    {
        var members = args is []
            ? throw new FormatException()
            : args.SelectMany(word => FindMembers(cluster, word)).DistinctBy(member => member.Id).ToList();
        if (members is [var member] && check?.Invoke(cluster, member) is { } reason)
        {
            return $"member {member.Id} {reason}";
        }
        var eligible = members
            .Where(target => check?.Invoke(cluster, target) is null)
            .Select(target => target.Id)
            .ToList();
        eligible.ForEach(action);
        return $"done: member {string.Join(", ", eligible)}";
    }

    private static string? CheckRunning(SimulatedCluster cluster, MemberStatus member) =>
        member.Stopped ? $"does not run; start {member.Id} starts it" : null;

    private static string? CheckStopped(SimulatedCluster cluster, MemberStatus member) =>
        member.Stopped ? null : "runs already";

    private static string? CheckMayLead(SimulatedCluster cluster, MemberStatus member) =>
        CheckRunning(cluster, member)
        ?? (
            member.Learner ? "is a learner, which cannot lead"
            : cluster.Leader is not { } leader ? "cannot be handed the leadership: there is no leader now"
            : leader == member.Id ? "leads already"
            : null
        );

    private static IReadOnlyList<MemberStatus> FindMembers(SimulatedCluster cluster, string word)
    {
        var followers = cluster.Followers;
        return word switch
        {
            "all" => [.. cluster.Members.Where(member => member.Listed)],
            "follower" => [.. followers.Take(1).Select(id => FindMember(cluster, $"{id}"))],
            "most" => [.. followers.Skip((followers.Count / 2) - 1).Select(id => FindMember(cluster, $"{id}"))],
            _ => [FindMember(cluster, word)],
        };
    }

    private static MemberStatus FindMember(SimulatedCluster cluster, string word)
    {
        var id =
            word == "leader"
                ? cluster.Leader ?? throw new ArgumentException("there is no leader now; name a member by its number")
                : ulong.Parse(word, NumberStyles.None, CultureInfo.InvariantCulture);
        var known = cluster.Members;
        return known.FirstOrDefault(m => m.Id == id)
            ?? throw new ArgumentException(
                $"there is no member {id}; ids go from {known.Min(m => m.Id)} to {known.Max(m => m.Id)}"
            );
    }

    private static double Number(string word, double min, double max, string what)
    {
        var number = double.Parse(word, NumberStyles.Float, CultureInfo.InvariantCulture);
        return number >= min && number <= max ? number : throw new ArgumentException($"{what} go from {min} to {max}");
    }

    private static string Fault(SimulatedCluster cluster, string[] args)
    {
        var faults = args[1] switch
        {
            "slow" => new MemberFaults { Delay = TimeSpan.FromSeconds(2) },
            "late" => new MemberFaults { Delay = TimeSpan.FromSeconds(5) },
            "stuck" => new MemberFaults { Delay = TimeSpan.FromDays(1), BlocksHeartbeats = true },
            "forward" => new MemberFaults { ForwardAsSick = true },
            "auth" => new MemberFaults { RefuseTokens = true },
            "ignorewrites" => new MemberFaults { Writes = WriteFault.Ignore },
            "cutbefore" => new MemberFaults { Writes = WriteFault.CutBefore },
            "cutafter" => new MemberFaults { Writes = WriteFault.CutAfter },
            var kind => new MemberFaults { Body = Parse<BodyFault>(kind) },
        };
        return $"{RunOnMember(cluster, args[..1], member => cluster.SetFaults(member, faults))} {args[1]}";
    }

    private static string Clock(SimulatedCluster cluster, string[] args)
    {
        var member = FindMember(cluster, args[0]).Id;
        var skew = TimeSpan.FromSeconds(Number(args[1], -MaxSkewSeconds, MaxSkewSeconds, "seconds"));
        cluster.UpdateMember(member, skewed => skewed.ClockSkew = skew);
        return $"done: member {member}, its clock by {args[1]} s";
    }

    private static string Disk(SimulatedCluster cluster, string[] args)
    {
        var disk = ParseDisk(args[0]);
        var known = cluster.DiskIds;
        if (!known.Contains(disk))
        {
            return known.Count == 0
                ? "there is no disk in this cluster"
                : $"there is no disk {disk}; ids go from {known.Min()} to {known.Max()}";
        }
        var done = args[1] switch
        {
            "dropping" => cluster.DropDisk(disk),
            "readonly" => cluster.SetDiskReadonly(disk, value: true),
            var status => cluster.SetDisk(disk, Parse<SimulatedDiskStatus>(status)),
        };
        return FormatCommitted(done, $"disk {disk} {args[1]}; /stat shows it after the next refresh");
    }

    private static string Mount(SimulatedCluster cluster, string[] args)
    {
        var (disk, isMounted) = (ParseDisk(args[0]), args[1] != "empty" && IsOn(args[1]));
        cluster.Update(() =>
        {
            var found = cluster.State.Inventory.Find(disk);
            found.UnmountedAt = isMounted ? null : found.UnmountedAt ?? cluster.State.Now;
            found.Host.EmptyMount = args[1] == "empty" ? found : null;
        });
        return $"done: disk {args[0]} {args[1]}";
    }

    private static string ChangeDevice(SimulatedCluster cluster, string[] args)
    {
        cluster.SetDiskFault(ParseDisk(args[0]), Parse<DiskFault>(args[1]));
        return $"done: disk {args[0]} {args[1]}";
    }

    private static string Inspect(SimulatedCluster cluster, string[] args)
    {
        Action<Inspection> change = args[1..] switch
        {
            ["bad", _] => inspection => inspection.Finish(Count()),
            ["bad", _, var volume] => inspection =>
                inspection.Finish(Count(), uint.Parse(volume, CultureInfo.InvariantCulture)),
            ["tracked", _] => inspection => inspection.Track(Count()),
            ["deleted", _] => inspection => inspection.Deleted = Count(),
            ["reset"] => inspection => inspection.Reset(),
            _ => throw new FormatException(),
        };
        cluster.Update(() => change(cluster.State.Inventory.Find(ParseDisk(args[0])).Device.Inspection));
        return $"done: disk {string.Join(' ', args)}";

        int Count() => (int)Number(args[2], 0, 1_000_000, "shards");
    }

    private static T Parse<T>(string word)
        where T : struct, Enum =>
        Enum.TryParse<T>(word, ignoreCase: true, out var value) && Enum.IsDefined(value)
            ? value
            : throw new FormatException();

    private static uint ParseDisk(string word) => uint.Parse(word, NumberStyles.None, CultureInfo.InvariantCulture);

    private static bool IsOn(string word) => word is "on" or "off" ? word == "on" : throw new FormatException();

    private static string ChangeVolume(SimulatedCluster cluster, string[] args)
    {
        var units = int.Parse(args[0], NumberStyles.None, CultureInfo.InvariantCulture);
        var disks = cluster.GetDisksOfVolume(1).Take(units).ToList();
        return string.Join('\n', disks.Select(disk => Disk(cluster, [$"{disk}", args[1]])));
    }

    private static string Host(SimulatedCluster cluster, string[] args)
    {
        var hosts = int.TryParse(args[0], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? cluster.Blobnodes.Skip(number - 1).Take(1)
            : cluster.GetBlobnodes(args[0]);
        var changed = hosts.ToList();
        changed.ForEach(IsOn(args[1]) ? cluster.StartBlobnode : cluster.KillBlobnode);
        return changed.Count == 0 ? $"there is no blobnode {args[0]}" : $"done: {string.Join(", ", changed)}";
    }

    private static string Repair(SimulatedCluster cluster, string[] args)
    {
        if (args[0] is not ("normal" or "stalled" or "failing" or "losing" or "lost" or "corrupt" or "held"))
        {
            throw new FormatException();
        }
        cluster.Update(() =>
        {
            cluster.State.Scheduler.Stalled = args[0] == "stalled";
            cluster.State.Scheduler.ErrorsPerSecond = args[0] == "failing" ? 0.5 : 0;
            cluster.State.Scheduler.LosesBlobs = args[0] == "losing";
            cluster.State.Volumes.AreHeld = args[0] == "held";
            cluster.State.Work.Restore();
            if (args[0] is "lost" or "corrupt" && cluster.State.Volumes.All.Count > 0)
            {
                cluster.State.Work.LoseBlob(args[0] == "lost" ? BackgroundWork.LostBlob : BackgroundWork.CorruptBlob);
            }
        });
        return $"done: {args[0]}";
    }

    private static string Busy(SimulatedCluster cluster, string[] args)
    {
        cluster.Update(() => cluster.State.Work.IsBusy = IsOn(args[0]));
        return $"done: {args[0]}";
    }

    private static string Switch(SimulatedCluster cluster, string[] args)
    {
        var value = args[1] == "-" ? null : args[1];
        return FormatCommitted(cluster.SetSwitch(args[0], value), $"{args[0]} {value ?? "unset"}");
    }

    private static string Service(SimulatedCluster cluster, string[] args)
    {
        var name = args[0].ToUpperInvariant();
        if (!ServiceNames.Contains(name))
        {
            throw new FormatException();
        }
        var changed = cluster.SetService(name, IsOn(args[1]), args.ElementAtOrDefault(2));
        return $"done: {changed} instances changed";
    }

    private static string ChangeProcess(SimulatedCluster cluster, string[] args)
    {
        var fault = Parse<ProcessFault>(args[1]);
        var url = int.TryParse(args[0], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? cluster.Blobnodes.ElementAtOrDefault(number - 1)
            : null;
        var changed = cluster.SetProcessFault(
            service =>
                (
                    args[0] == "all"
                    || service.Host == url
                    || service.Name.Equals(args[0], StringComparison.OrdinalIgnoreCase)
                ) && (args.Length < 3 || service.Idc == args[2]),
            fault
        );
        return $"done: {changed} instances changed";
    }

    private static string ChangeFirewall(SimulatedCluster cluster, string[] args)
    {
        cluster.SetFirewall(Parse<Firewall>(args[0]));
        return $"done: {args[0]}";
    }

    private static string Access(SimulatedCluster cluster, string[] args)
    {
        cluster.SetAccessTrait(Parse<AccessTraits>(args[0]), IsOn(args[1]));
        return $"done: {args[0]} {args[1]}";
    }

    private static string ChangeLargeMode(SimulatedCluster cluster, string[] args)
    {
        cluster.SetLargeMode(Parse<LargeMode>(args[0]));
        return $"done: {args[0]}";
    }

    private static string Traffic(SimulatedCluster cluster, string[] args)
    {
        cluster.Update(() => cluster.State.Access.Traffic.PerSecond = Number(args[0], 0, 100_000, "requests"));
        return $"done: {args[0]} a second";
    }

    private static string Failures(SimulatedCluster cluster, string[] args)
    {
        var share = Number(args[0], 0, 100, "percentages") / 100;
        cluster.Update(() => cluster.State.Access.ErraticShare = share);
        cluster.SetAccessTrait(AccessTraits.Erratic, share > 0);
        return $"done: {args[0]}% of writes";
    }

    private static string Fill(SimulatedCluster cluster, string[] args)
    {
        cluster.SetFillRate(Number(args[0], -MaxGibPerSecond, MaxGibPerSecond, "GiB a second") * (1L << 30));
        return $"done: {args[0]} GiB a second";
    }

    private static string Play(SimulatedCluster cluster, string[] args)
    {
        var scenario = Scenario.Parse(args[0]);
        var voters = cluster.Members.Count(m => m is { Listed: true, Learner: false });
        if (voters < scenario.MinVoters)
        {
            return $"{scenario.Name} needs {scenario.MinVoters} members or more; this cluster has {voters}";
        }
        if (scenario.Steps.Count == 0)
        {
            return $"{scenario.Name} configures a new cluster and cannot be played in a running one";
        }
        scenario.Play(cluster, from: cluster.Age);
        return string.Join('\n', scenario.Describe().Select(line => $"  {line}, counted from now"));
    }

    private static string FormatCommitted(bool done, string what) =>
        done ? $"done: {what}" : "not committed: no leader has a majority now";
}
