using ClustermgrSimulator.Access;
using ClustermgrSimulator.Faults;
using ClustermgrSimulator.Raft;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A simulated cluster, the exporters that poll it, and its true state for comparison with their
/// alerts.</summary>
internal sealed class ExploredCluster : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly List<(double At, string Command)> _commandLog = [];
    private readonly string _settings;
    private readonly Func<ExporterConfig, ExporterConfig> _misconfigure;
    private readonly List<byte[]> _blobs = [];
    private readonly List<string> _postponed = [];
    private readonly List<string> _onSiteCommands = [];
    private readonly HashSet<string> _full = [];

    private string _site = "";

    /// <param name="misconfigure">Changes the configuration of all exporters but the twin.</param>
    public ExploredCluster(ulong seed, Func<ExporterConfig, ExporterConfig> misconfigure)
    {
        _misconfigure = misconfigure;
        Alertmanager = new(Clock);
        HasCanary = seed % 2 == 1;
        IsTended = seed / 8 % 2 == 1;
        var version = (ServerVersion)(seed / 2 % 4);
        var members = seed % 5 == 4 ? 5 : 3;
        // Cover both clustermgr's default refresh interval and a short one, with which writes recover sooner.
        var refresh = seed / 3 % 2 == 0 ? 300 : 10;
        _settings =
            $"seed={seed} version={version} voters={members} members={members} refresh={refresh} jobs=2"
            + (HasCanary ? " canary" : "");
        Simulated = new SimulatedCluster(
            new SimulatorOptions
            {
                Seed = seed,
                Members = members,
                Version = version,
                SchedulersRun = true,
                RefreshInterval = TimeSpan.FromSeconds(refresh),
            },
            Clock
        );
        Do("busy on");
        if (seed % 7 >= 5)
        {
            Do($"firewall {(seed % 7 == 5 ? "drop" : "reject")}");
        }
        Config = _misconfigure(CreateConfig());
        Twin = new(CreateConfig(), Simulated, Clock, folder: null);
        StartExporter();
        if (seed % 3 == 0)
        {
            Prometheus = new(Simulated, Clock);
            Prometheus.Watch(Config);
        }
        for (var i = 0; i < 3; i++)
        {
            var stored = SendToAccess(
                Simulated.GetServices().First(IsAccess).Key,
                "PUT",
                "/put?size=65536",
                new byte[1 << 16]
            );
            _blobs.Add(
                Encoding.UTF8.GetBytes(
                    $"{{\"location\":{JsonNode.Parse(stored!.Body.Span)!["location"]!.ToJsonString()}}}"
                )
            );
        }
    }

    public ManualClock Clock { get; } = new();

    public SimulatedCluster Simulated { get; }

    public bool HasCanary { get; }

    /// <summary>Whether a simulated operator follows the remediation steps. Otherwise every fault ends on its
    /// own.</summary>
    public bool IsTended { get; }

    /// <summary>The interval, in seconds, at which members refresh their space statistics.</summary>
    public double Refresh => Simulated.Options.RefreshInterval.TotalSeconds;

    /// <summary>Whether every process is running and every disk is healthy. A disk that was repaired at once still
    /// pages, so it counts as failed for 90 s.</summary>
    public bool IsWhole =>
        !_commandLog.Exists(done =>
            Seconds - done.At < 90 && done.Command.EndsWith(" repaired", StringComparison.Ordinal)
        )
        && Members.All(member => member.Works)
        && Simulated.Options.Idcs.All(idc => !IsHurt(idc))
        && HasKafka
        && !Simulated.Update(() =>
            Simulated.State.Inventory.Disks.Exists(disk => disk.Status == SimulatedDiskStatus.Repairing)
        );

    public ExporterConfig Config { get; private set; }

    /// <summary>The exporter under test, which the run also restarts and reloads; null while it is stopped.</summary>
    public ExploredExporter? Exporter { get; private set; }

    public FakeAlertmanager Alertmanager { get; }

    /// <summary>A reference exporter that is never stopped, and is reloaded only when the members change.</summary>
    public ExploredExporter Twin { get; }

    /// <summary>A simulated Prometheus that scrapes one sidecar per member; null in runs without sidecars.</summary>
    public ExploredPrometheus? Prometheus { get; }

    public double Seconds => Simulated.Age.TotalSeconds;

    public bool IsAnyReadOnly =>
        ReadRaft(raft => raft.Members.Exists(member => member is { Listening: true, ReadOnly: true }));

    /// <summary>Whether a fault is active that an operator cannot fix remotely.</summary>
    public bool NeedsOnSiteWork => _onSiteCommands.Count > 0;

    public IReadOnlyList<ExploredMember> Members =>
        ReadRaft(raft =>
            raft.Members.ConvertAll(member => new ExploredMember(
                member.Id,
                member.HttpHost,
                member.Process == Process.Stopped,
                member is { Listening: true, Hung: false },
                member is { Listening: true, Listed: true, Hung: false, ReadOnly: false, IsolatedAt: null }
                    && member.Faults == MemberFaults.None,
                (long?)member.Space["space_stat"]?["total_space"] is not 0,
                member.Space["space_stat"]?["disk_stat_infos"]?.AsArray().Sum(idc => (int?)idc?["expired"])
                    > Simulated.State.Inventory.Disks.Count(disk => !disk.IsLive)
            ))
        );

    /// <summary>Formats the commands of this run as a line of incidents.txt.</summary>
    public string Line(string name) =>
        $"{name} | {Time(Seconds)} | | "
        + string.Join("; ", _commandLog.Select(step => $"{Time(step.At)} {step.Command}"))
        + $" | {_settings}";

    public static string Time(double seconds) => $"{(int)seconds / 60}:{(int)seconds % 60:00}";

    /// <summary>Marks the command that ends a fault as on-site work, so that the operator cannot run it.</summary>
    public void Hold(string command) => _onSiteCommands.Add(command);

    /// <summary>Runs a command on behalf of the simulated operator.</summary>
    /// <returns>False if the command had no effect.</returns>
    public bool TryDo(string command)
    {
        if (_full.Remove(command))
        {
            return false; // the member's disk is full, so it exits again at once
        }
        string[] where = command.Split(' ') switch
        {
            ["host", var host, "on"] => [command, $"idc {GetIdc(Simulated.Blobnodes[int.Parse(host) - 1])} on"],
            ["service", _, "on", var idc] => [$"idc {idc} on"],
            _ => [command],
        };
        var runsAlready = command.Split(' ') is ["host", var number, "on"] && IsLive(int.Parse(number) - 1);
        if (runsAlready || where.Any(_onSiteCommands.Contains))
        {
            return false;
        }
        if (!HasKafka && command.Split(' ') is ["service", "PROXY" or "SCHEDULER", ..])
        {
            Do("access nokafka off"); // the remediation says to start Kafka first
        }
        Do(command);
        return true;
    }

    public void Do(string command)
    {
        _onSiteCommands.Remove(command);
        if (!CanStart(command))
        {
            _postponed.Add(command);
            return;
        }
        _commandLog.Add((Seconds, command));
        switch (command.Split(' '))
        {
            case ["start", var id] when Members.Any(member => $"{member.Id}" == id && !member.IsStopped):
                _commandLog.RemoveAt(_commandLog.Count - 1);
                break;
            case ["idc", var idc, "on"] when !HasKafka:
                _commandLog.RemoveAt(_commandLog.Count - 1);
                Do($"process all none {idc}");
                foreach (var part in (string[])["host {0} on", "service ACCESS on {0}", "service PROXY on {0}"])
                {
                    Do(string.Format(CultureInfo.InvariantCulture, part, idc));
                }
                Do($"service SCHEDULER on {idc}");
                break;
            case ["fill", var member]:
                _commandLog[^1] = (Seconds, $"kill {member}");
                _full.Add($"start {member}");
                IncidentSteps.Do(Simulated, ["kill", member]);
                break;
            case ["exporters", "leave"]:
                StopExporter();
                break;
            case ["exporters", "join"]:
                StartExporter();
                break;
            case ["exporters", "reload"]:
                Config = _misconfigure(CreateConfig(label: $"{_commandLog.Count}"));
                _site = $"{_commandLog.Count}";
                Exporter?.Reload(Config, _site);
                break;
            case ["alertmanager", var state]:
                Alertmanager.IsDown = state == "off";
                break;
            case ["switch", var key, var value] when !Simulated.SetSwitch(key, value):
                _commandLog.RemoveAt(_commandLog.Count - 1);
                _postponed.Add(command);
                break;
            case ["exchange", var old]:
                _commandLog.RemoveAt(_commandLog.Count - 1);
                Replace(ulong.Parse(old, CultureInfo.InvariantCulture));
                break;
            case var words:
                IncidentSteps.Do(Simulated, words);
                break;
        }
    }

    /// <summary>Retries the commands that were postponed because the quorum or Kafka was unavailable.</summary>
    public void DoAgain()
    {
        string[] left = [.. _postponed];
        _postponed.Clear();
        Array.ForEach(left, Do);
    }

    /// <param name="host">The host:port or URL of a service.</param>
    public string GetIdc(string host) =>
        Simulated.Update(() =>
            Simulated.State.Services.Find(service => service.Host.EndsWith(host, StringComparison.Ordinal))?.Idc ?? ""
        );

    /// <summary>The blobnodes, proxies, schedulers and access services, by host:port, and whether each is
    /// healthy.</summary>
    public List<(string Name, bool IsHealthy)> Processes =>
        Simulated.Update(() =>
            Simulated.State.Services.ConvertAll(service =>
                (service.Host.Split("://")[^1], service is { Online: true, Fault: ProcessFault.None })
            )
        );

    public bool HasFirewall => Simulated.Update(() => Simulated.State.Firewall) != Firewall.Off;

    /// <summary>Whether the IDC has a stopped or faulty service, or a disk that is not live or almost full.</summary>
    public bool IsHurt(string idc) =>
        Simulated.Update(() =>
            Simulated.State.Services.Exists(service =>
                service.Idc == idc && (!service.Online || service.Fault != ProcessFault.None)
            )
            || Simulated.State.Inventory.Disks.Exists(disk =>
                disk.Host.Idc == idc && (!disk.IsLive || disk.FreeChunks < disk.MaxChunks / 20)
            )
        );

    /// <summary>Whether the other voters form a connected majority without the given member.</summary>
    /// <param name="isRemoved">Whether the member is also removed from the voters, which lowers the majority.</param>
    public bool WorksWithout(ulong member, bool isRemoved) =>
        ReadRaft(raft =>
        {
            var rest = raft.Voters.Where(voter => voter.Id != member).ToList();
            var together = rest.Select(voter => rest.Count(voter.Reaches)).DefaultIfEmpty().Max();
            return together > (isRemoved ? rest.Count : raft.Voters.Count()) / 2;
        });

    /// <param name="changedAt">When the cluster last changed, in seconds since the start of the run.</param>
    /// <param name="faultBeganAt">When the last fault was injected into the cluster.</param>
    public Moment Evaluate(double changedAt, double faultBeganAt)
    {
        var clients = TryAsClients().ToImmutableArray();
        return Simulated.Update(() =>
        {
            var state = Simulated.State;
            var margin = Truth.GetMargin(state);
            var isSeen =
                margin is not null && state.Raft.Members.TrueForAll(member => member.Faults == MemberFaults.None);
            return new Moment(
                Seconds,
                changedAt,
                faultBeganAt,
                clients,
                HasCanary,
                state.Firewall != Firewall.Off,
                !HasCanary
                    && state.Firewall != Firewall.Off
                    && state.Services.Exists(service => service.Fault == ProcessFault.Blocked),
                state.Raft.Members.FindAll(member => member.Listening).TrueForAll(member => member.ReadOnly),
                isSeen,
                isSeen && margin > 0 && clients.All(client => client is { Writes: true, Reads: true }),
                [
                    .. Truth.All.SelectMany(truth =>
                        truth.Find(state).Select(finding => (truth, finding.Subject, finding.Holds))
                    ),
                ]
            );
        });
    }

    public void Dispose()
    {
        StopExporter();
        Prometheus?.Dispose();
        Twin.Dispose();
        Simulated.Dispose();
        _folder.Dispose();
    }

    private bool IsLive(int blobnode) =>
        Simulated.Update(() => Simulated.State.Inventory.Blobnodes[blobnode].SilentSince is null);

    /// <summary>Only members can start without a quorum. Proxies and schedulers also need Kafka.</summary>
    private bool CanStart(string command) =>
        command.Split(' ') switch
        {
            ["service", "PROXY" or "SCHEDULER", "on", ..] => Simulated.Leader is not null && HasKafka,
            ["service" or "host", _, "on", ..] or ["idc", _, "on"] => Simulated.Leader is not null,
            _ => true,
        };

    private void StartExporter() => Exporter ??= new(Config, Simulated, Clock, _folder.Path, Alertmanager, _site);

    private void StopExporter()
    {
        Exporter?.Dispose();
        Exporter = null;
    }

    private bool IsAccess(KeyValuePair<ulong, Uri> service) => Simulated.GetAccessServices().Contains(service.Value);

    /// <returns>The response of the access service; null unless it is an immediate, complete 200.</returns>
    private SimulatedAnswer? SendToAccess(ulong service, string method, string path, byte[] body) =>
        Simulated.AnswerAsync(service, method, path, null, body, default)
            is { IsCompleted: true, Result: { Status: 200, Delivery: Delivery.Whole } answer }
            ? answer
            : null;

    /// <summary>Replaces a permanently dead follower with a new member, in the cluster and in the exporter
    /// configuration.</summary>
    private void Replace(ulong old)
    {
        if (Simulated.Leader is null)
        {
            Do($"start {old}"); // removing a member needs a quorum
            return;
        }
        if (Members.Any(member => member.Id == old && !member.IsStopped))
        {
            Do($"kill {old}"); // a removed member that keeps running rejects clients
        }
        var id = Simulated.Members.Max(member => member.Id) + 1;
        Do($"remove {old}");
        Do($"voter {id}");
        Do($"start {id}");
        Config = _misconfigure(CreateConfig());
        _commandLog.Add((Seconds, $"exporters watch {string.Join(' ', Listed.Select(member => member.Id))}"));
        Exporter?.Reload(Config, _site);
        Twin.Reload(CreateConfig());
        Prometheus?.Watch(Config);
    }

    private bool HasKafka => !Simulated.Update(() => Simulated.State.Access.Traits.HasFlag(AccessTraits.NoKafka));

    private IEnumerable<MemberStatus> Listed => Simulated.Members.Where(member => member.Listed);

    /// <summary>Tries a write and a read through the access service of each IDC.</summary>
    private IEnumerable<(string Idc, bool Writes, bool Reads)> TryAsClients() =>
        Simulated
            .GetServices()
            .Where(IsAccess)
            .Select(service =>
                (
                    $"z{service.Value.Host.Split('.')[2]}",
                    SendToAccess(service.Key, "PUT", "/put?size=1", new byte[1]) is not null,
                    _blobs.Exists(blob => SendToAccess(service.Key, "POST", "/get", blob) is not null)
                )
            );

    private T ReadRaft<T>(Func<RaftGroup, T> question) => Simulated.Update(() => question(Simulated.State.Raft));

    private ExporterConfig CreateConfig(string? label = null)
    {
        var cluster = new ClusterConfig
        {
            Name = "prod",
            Members =
            [
                .. Listed.Select(member => new MemberConfig(member.HttpHost, new Uri($"http://{member.HttpHost}"))),
            ],
            Canary = HasCanary
                ? new() { Access = [.. Simulated.GetAccessServices().Select(url => new CanaryAddress(url))] }
                : null,
        };
        return new()
        {
            Clusters = [label is null ? cluster : cluster with { Labels = cluster.Labels.Add("team", label) }],
        };
    }
}
