namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A random site with sidecars, a fault of its cluster, and faults of its hosts and of Alertmanager.</summary>
internal sealed class SidecarIncident
{
    /// <summary>A fault of the cluster lasts for at least this many seconds.</summary>
    public const int MinLength = 250;

    private const string BrokenDisk = "DiskBroken disk 5$";

    /// <summary>The last column matches the name and the subject of the page that the fault must raise.</summary>
    private static readonly (string Begin, string End, string Page)[] ClusterFaults =
    [
        ("noise 1", "noise 0", ""),
        ("kill MAJORITY", "start MAJORITY", "QuorumDown"),
        ("hang MEMBER", "resume MEMBER", "MemberFault 10.0.0.MEMBER:"),
        ("io 5 hung", "io 5 none", "DiskHung disk 5$"),
        ("disk 5 broken", "disk 5 repaired", BrokenDisk),
        ("host z1 off", "host z1 on", "HostsDown z1$"),
        ("service PROXY off z1", "service PROXY on z1", "SomeClientsFail proxies of z1"),
        ("service ACCESS off z0", "service ACCESS on z0", @"\w+ClientsFail (10.4.0.1|127.0.0.1|10.0.0.[14]):9500"),
        ("failures 100", "failures 0", "AllClientsFail requests$"),
    ];

    private static readonly (string Begin, string End)[] HostFaults =
    [
        ("poweroff", "poweron"),
        ("stop", "start"),
        ("replay", "start"),
        ("cut", "heal"),
        ("alone", "heal"),
        ("dark", "heal"),
        ("no-alertmanager", "heal"),
        ("no-blobnodes", "heal"),
    ];

    private readonly Random _random;
    private readonly List<string> _steps = [];

    public SidecarIncident(int seed)
    {
        _random = new(seed);
        Voters = IsDrawn(oneIn: 4) ? 5 : 3;
        var hasLearner = Voters == 3 && IsDrawn(oneIn: 5);
        Nodes = [.. Enumerable.Range(1, hasLearner ? Voters + 1 : Voters)];
        _random.Shuffle(Nodes);
        _steps.AddRange(hasLearner ? ["learner"] : []);
        DrawSite();
        DrawClusterFault(ClusterFaults[seed % ClusterFaults.Length]);
        DrawHostFaults();
        if (IsDrawn(oneIn: 3))
        {
            var (kind, from) = (Choose("lossy", "flapping", "down"), _random.Next(50, OfCluster[0].To));
            OfAlertmanager = new(kind, from, from + _random.Next(10, kind == "down" ? 300 : 600));
            AddSteps(OfAlertmanager, $"alertmanager {kind}", "alertmanager up");
        }
    }

    public int Voters { get; }

    public int[] Nodes { get; }

    /// <summary>The hosts that never have a sidecar.</summary>
    public int[] Bare { get; private set; } = [];

    public bool SharesAccess { get; private set; } = true;

    /// <summary>One fault, and sometimes its return.</summary>
    public List<TimedFault> OfCluster { get; } = [];

    public List<TimedFault> OfHosts { get; } = [];

    public TimedFault? OfAlertmanager { get; }

    public IEnumerable<TimedFault> Faults => OfCluster.Concat(OfHosts);

    public int End => Math.Max(Faults.Max(fault => fault.To), OfAlertmanager?.To ?? 0);

    public string Steps => string.Join("; ", _steps);

    private void DrawSite()
    {
        if (IsDrawn(oneIn: 8))
        {
            _steps.Add("login");
        }
        if (IsDrawn(oneIn: 4))
        {
            SharesAccess = false;
            _steps.Add(Choose("own-access", "loopback-access"));
        }
        if (IsDrawn(oneIn: 3))
        {
            var slowest = _random.Next(-300, 1);
            _steps.AddRange(Nodes.Select(node => $"clock {node} {slowest + Choose(0, 300, _random.Next(300))}.2"));
        }
        if (IsDrawn(oneIn: 8))
        {
            Bare = [.. Nodes.OrderBy(_ => _random.Next()).Take(_random.Next(1, Nodes.Length))];
            _steps.AddRange(Bare.Select(node => $"0 sidecar {node} absent"));
        }
    }

    private void DrawClusterFault((string Begin, string End, string Page) kind)
    {
        var count =
            kind.Begin.Contains("MAJORITY", StringComparison.Ordinal) ? (Voters / 2) + 1
            : kind.Begin.Contains("MEMBER", StringComparison.Ordinal) ? 1
            : 0;
        int[] members = [.. Nodes.Where(node => node <= Voters).Take(count)];
        var isFinal = kind.Page == BrokenDisk;
        var from = _random.Next(70, 240);
        for (var times = !isFinal && IsDrawn(oneIn: 5) ? 2 : 1; times > 0; times--)
        {
            var fault = new TimedFault(kind.Begin, from, from + _random.Next(MinLength, 360), members)
            {
                Page = kind.Page.Replace("MEMBER", $"{members.FirstOrDefault()}", StringComparison.Ordinal),
            };
            OfCluster.Add(fault);
            AddSteps(fault, kind.Begin, kind.End);
            from = fault.To + _random.Next(150, 500);
        }
        if (isFinal)
        {
            // A cluster refuses the change during an election, so it is tried again.
            AddSteps(
                OfCluster[0] with
                {
                    From = OfCluster[0].From + 45,
                    To = OfCluster[0].To + 45,
                },
                kind.Begin,
                kind.End
            );
        }
    }

    private void DrawHostFaults()
    {
        // The status of a disk cannot change without a quorum.
        var count = OfCluster[0].Page == BrokenDisk ? Voters / 2 : _random.Next(1, (Voters / 2) + 2);
        var spare = Nodes.Except(OfCluster[0].Nodes).ToList();
        var hosts = spare.Where(node => node > Voters).Concat(spare.Where(node => node <= Voters).Take(count)).ToList();
        foreach (var node in hosts)
        {
            var (begin, end) = Choose(HostFaults);
            var length = _random.Next(100) switch
            {
                0 => 7500,
                < 15 => 800,
                _ => _random.Next(20, 300),
            };
            var healed = AddHostFault(node, begin, end, _random.Next(50, OfCluster[0].To), length);
            if (begin is "cut" or "alone" or "dark" && IsDrawn(oneIn: 3))
            {
                var rebooted = AddHostFault(node, "poweroff", "poweron", healed + Choose(0, 60), _random.Next(20, 400));
                if (node == hosts[^1] && spare.Except(hosts).ToList() is [var next, ..])
                {
                    AddHostFault(next, "poweroff", "poweron", rebooted + _random.Next(20, 90), _random.Next(20, 90));
                }
            }
        }
    }

    /// <summary>Returns when the fault ends.</summary>
    private int AddHostFault(int node, string begin, string end, int from, int length)
    {
        OfHosts.Add(new(begin, from, from + length, node));
        OfHosts[^1].Page = OfHosts[^1].RemovesMembers ? $"MemberFault 10.0.0.{node}:" : "";
        AddSteps(OfHosts[^1], $"sidecar MEMBER {begin}", $"sidecar MEMBER {end}");
        return from + length;
    }

    private void AddSteps(TimedFault fault, string begin, string end) =>
        _steps.Add(
            Regex.Replace($"{fault.From} {begin}; {fault.To} {end}", "MAJORITY|MEMBER", string.Join(' ', fault.Nodes))
        );

    private bool IsDrawn(int oneIn) => _random.Next(oneIn) == 0;

    private T Choose<T>(params T[] values) => values[_random.Next(values.Length)];

    internal sealed record TimedFault(string Kind, int From, int To, params int[] Nodes)
    {
        /// <summary>Matches the name and the subject of a page about this fault; empty if there is none.</summary>
        public string Page { get; set; } = "";

        public bool RemovesMembers =>
            Kind is not ("stop" or "replay" or "no-alertmanager" or "no-blobnodes") && Nodes.Length > 0;

        public bool Overlaps(int from, int to) => From <= to && from < To;

        public bool IsNamedBy(Notified page) =>
            Page.Length > 0 && Regex.IsMatch($"{page.Name} {page.Subject}", $"^{Page}");
    }
}
