namespace ClustermgrExporter.Tests.Explored;

/// <summary>A period in which an alert fired in Alertmanager, in seconds.</summary>
internal sealed record Notified(string Labels, string Summary, int From)
{
    public int? To { get; set; }

    public string Name =>
        Regex.Match(Labels, IsPage ? @"=Clustermgr(\w+)" : @"(?:ticket=|=Clustermgr(?!Ticket))(\w+)").Groups[1].Value;

    public bool IsPage => Labels.Contains("severity=critical", StringComparison.Ordinal);

    public override string ToString() => $"{Name} {From}-{To} ({Summary})";
}

/// <summary>A cluster whose sidecars send alerts themselves, and share the power and the network of their members.
/// Member 1 leads at first.</summary>
internal sealed class SidecarSite : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly TempFolder _folder = new();
    private readonly SimulatedCluster _cluster;
    private readonly PretendedAlertmanager _alertmanager;
    private readonly Dictionary<int, ExploredExporter> _running = [];
    private readonly Dictionary<int, string> _networkFaults = [];

    public SidecarSite(int members = 3, ulong seed = 1)
    {
        SynchronizationContext.SetSynchronizationContext(null);
        _cluster = new(
            AlertIncident.Quick(
                new()
                {
                    FirstLeader = 1,
                    Members = members,
                    Seed = seed,
                    DisksPerBlobnode = 1,
                    Secret = "right",
                }
            ),
            _clock
        );
        IncidentSteps.Do(_cluster, ["traffic", "10"]);
        _alertmanager = new(_clock);
        foreach (var node in Enumerable.Range(1, members))
        {
            Start(node);
        }
    }

    public List<Notified> Alerts { get; } = [];

    public ExploredExporter this[int node] => _running[node];

    /// <param name="steps">Such as "60 sidecar 3 dark; 180 kill 2". See <see cref="Do"/>.</param>
    public SidecarSite Play(int seconds, string steps)
    {
        var due = steps
            .Split("; ")
            .Select(step => step.Split(' '))
            .ToLookup(words => Parse(words[0]), words => words[1..]);
        for (var now = 0; now < seconds; now++)
        {
            due[now].ToList().ForEach(Do);
            if (now % 3 == 0)
            {
                // An access service asks another member for space that often.
                _cluster.SendClientRequests();
            }
            _clock.Advance(TimeSpan.FromSeconds(1));
            _running.Values.ToList().ForEach(sidecar => sidecar.Settle());
            var firing = _alertmanager.Firing.ToHashSet();
            foreach (var open in Alerts.Where(alert => alert.To is null))
            {
                open.To = firing.Remove(open.Labels) ? null : now;
            }
            Alerts.AddRange(firing.Select(labels => new Notified(labels, _alertmanager.Summaries[labels], now)));
        }
        Assert.Empty(_running.Values.SelectMany(sidecar => sidecar.Errors));
        return this;
    }

    public void Dispose()
    {
        _running.Keys.ToList().ForEach(Stop);
        _cluster.Dispose();
        _folder.Dispose();
    }

    public override string ToString() => string.Join("\n    ", Alerts);

    private static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);

    private void Do(string[] words)
    {
        switch (words)
        {
            case ["sidecar", var node, var fault]:
                Inject(Parse(node), fault);
                break;
            case ["apart", var node, var other]:
                _cluster.Separate((ulong)Parse(node), (ulong)Parse(other));
                break;
            default:
                IncidentSteps.Do(_cluster, words);
                break;
        }
    }

    private void Inject(int node, string fault)
    {
        switch (fault)
        {
            case "poweroff":
                _cluster.Vanish((ulong)node);
                Stop(node);
                break;
            case "poweron":
                _cluster.Start((ulong)node);
                Start(node);
                break;
            case "stop":
                Stop(node);
                break;
            case "start":
                Start(node);
                break;
            case "wrong-secret":
                Stop(node);
                Start(node, "wrong");
                break;
            case "no-alerting":
                _running[node].StopSending(Configure(node, "right"));
                break;
            case "cut":
                _cluster.Isolate((ulong)node);
                break;
            // The host loses the whole cluster; in the dark, Alertmanager too.
            case "alone" or "dark":
                _cluster.Unplug((ulong)node);
                _networkFaults[node] = fault;
                break;
            case "no-alertmanager" or "no-blobnodes" or "only-members":
                _networkFaults[node] = fault;
                break;
            case "heal":
                _cluster.Heal((ulong)node);
                _networkFaults.Remove(node);
                break;
            default:
                throw new ArgumentException($"unknown fault: {fault}", nameof(fault));
        }
    }

    private void Stop(int node)
    {
        _running.Remove(node, out var sidecar);
        sidecar?.Dispose();
    }

    private void Start(int node, string secret = "right")
    {
        var folder = Directory.CreateDirectory($"{_folder.Path}/{node}").FullName;
        _running.Add(
            node,
            new(
                Configure(node, secret),
                _cluster,
                _clock,
                folder,
                _alertmanager,
                network: (Connect, ConnectAlertmanager)
            )
        );

        HttpMessageHandler Connect() =>
            new SidecarHandler(_cluster, _clock, (ulong)node)
            {
                FindSidecar = peer =>
                    _running.TryGetValue(peer, out var found) ? (found.Registry, found.Alerting) : null,
                IsBlocked = url =>
                    _networkFaults.GetValueOrDefault(node) switch
                    {
                        "alone" or "dark" => url.Host != $"10.0.0.{node}",
                        "no-blobnodes" => url.Port == 8889,
                        "only-members" => url.Port != 9998,
                        _ => false,
                    },
            };

        HttpMessageHandler ConnectAlertmanager() =>
            _networkFaults.GetValueOrDefault(node) is "dark" or "no-alertmanager" or "only-members"
                ? new PretendedAlertmanager(_clock) { IsDown = true }.Connect()
                : _alertmanager.Connect();
    }

    private static ExporterConfig Configure(int node, string secret) =>
        new()
        {
            RuleSettings = new(RuleProfile.Compact, []),
            Clusters =
            [
                new()
                {
                    Name = "prod",
                    Sidecar = true,
                    Secret = new(secret),
                    Members = [new($"10.0.0.{node}:9998", new($"http://10.0.0.{node}:9998"))],
                    Access = [new("http://10.4.0.1:9500"), new("http://10.4.1.1:9500")],
                },
            ],
        };
}
