namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A random busy site with an exporter, on which an operator asks what may be stopped, and stops it.</summary>
internal sealed class MaintenanceSite : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly ExploredExporter _exporter;
    private readonly SiteCommands _commands;
    private readonly List<string> _log = [];
    private TimeSpan _ledAt;

    public MaintenanceSite(Random random)
    {
        var (members, hosts) = (Choose(3, 3, 5), Choose(4, 5, 5, 5, 6, 6));
        Cluster = new(
            new()
            {
                Seed = (ulong)random.Next(),
                Version = Choose(ServerVersion.V35, ServerVersion.V36, ServerVersion.Master),
                Members = members,
                BlobnodesPerIdc = hosts,
                SchedulersRun = true,
                Timings = new() { ServiceExpiry = TimeSpan.FromSeconds(60), RepairJob = TimeSpan.FromSeconds(20) },
            },
            _clock
        );
        var (probes, listsAccess, sharesMachines) = (
            Choose("off", "off", "off", "drop", "reject", "none"),
            Choose(true, false),
            Choose(true, false)
        );
        (HasProbes, HasSpareHost) = (probes == "off", hosts > 4);
        HasDefaultPutQuorum = !listsAccess || random.Next(6) > 0;
        _log.Add(
            $"{Cluster.Options.Version}, {members} members, {hosts} hosts, firewall {probes}, access {listsAccess}"
        );
        Do($"busy {Choose("on", "on", "off")}; traffic 2; firewall {(probes == "none" ? "off" : probes)}");
        if (!HasDefaultPutQuorum)
        {
            Do("put quorum 12");
        }
        for (var member = 0; sharesMachines && member < members; member++)
        {
            Cluster.Move((ulong)member + 1, $"10.1.{member % 3}.{3 + (member / 3)}");
        }

        var config = new ExporterConfig
        {
            ProbeInterval = TimeSpan.FromSeconds(probes == "none" ? 0 : 10),
            Clusters =
            [
                StatusCliFixture.Config(Cluster) with
                {
                    Access = [.. Cluster.GetAccessServices().Take(listsAccess ? 1 : 0)],
                },
            ],
        };
        _exporter = new(config, Cluster, _clock, folder: null);
        _commands = new(config, _clock, () => new SimulatorHandler([Cluster], _clock))
        {
            Exporter = Choose(_exporter, null),
        };
        _log.Add(_commands.Exporter is null ? "commands see no exporter" : "commands see the exporter");

        T Choose<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    public SimulatedCluster Cluster { get; }

    public bool HasProbes { get; }

    public bool HasSpareHost { get; }

    public bool HasDefaultPutQuorum { get; }

    /// <summary>When each page was last seen firing, by its name and subject.</summary>
    public Dictionary<string, TimeSpan> Pages { get; } = [];

    /// <summary>The longest time without a leader since this was last reset.</summary>
    public TimeSpan LongestElection { get; set; }

    public void Do(string commands)
    {
        _log.Add($"{AlertTimeline.Clock(Cluster.Age)} {commands}");
        foreach (var command in commands.Split("; "))
        {
            IncidentSteps.Do(Cluster, command.Split(' '));
        }
    }

    public void Pass(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            _ledAt = Cluster.Leader is null ? _ledAt : Cluster.Age;
            LongestElection = new[] { LongestElection, Cluster.Age - _ledAt }.Max();
            foreach (var page in _exporter.Firing?.Where(alert => alert.Value == BuiltInRules.PageSeverity) ?? [])
            {
                Pages[page.Key] = Cluster.Age;
            }
        }
    }

    public bool IsSafe(string flag)
    {
        var began = Cluster.Age;
        var result = _commands.Run($"status {flag}");
        _log.Add($"{AlertTimeline.Clock(began)} {flag}: {result.Output.Split('\n')[0]}");
        _ledAt = Cluster.Age;
        return result.Exit == ExitCodes.Done;
    }

    /// <summary>Returns the commands that stop and start each running process whose host:port matches.</summary>
    public List<(string Stop, string Start)> FindProcesses(Func<string, bool> isMeant) =>
        [
            .. from member in Cluster.Members
            where !member.Stopped && isMeant(member.HttpHost)
            select ($"kill {member.Id}", $"start {member.Id}"),
            .. from host in Cluster.Blobnodes.Index()
            where isMeant(new Uri(host.Item).Authority)
            select ($"host {host.Index + 1} off", $"host {host.Index + 1} on"),
            .. from service in Cluster.State.Services
            where service.Name is "PROXY" or "SCHEDULER" or "ACCESS" && isMeant(new Uri(service.Host).Authority)
            select ($"service {service.Name} off {service.Idc}", $"service {service.Name} on {service.Idc}"),
        ];

    /// <summary>Lists which volumes can be read, and which can be written.</summary>
    public HashSet<string> ListAbilities() =>
        [
            .. Cluster
                .State.Volumes.All.Where(volume => volume.CanRead(1 << 20))
                .Select(volume => $"read volume {volume.Id}"),
            .. from volume in Cluster.State.Volumes.All
            where volume.IsWritable(Cluster.State.Access.PutQuorum)
            select $"write volume {volume.Id}",
        ];

    public override string ToString() => string.Join("\n  ", _log);

    public void Dispose()
    {
        _exporter.Dispose();
        Cluster.Dispose();
    }
}
