using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A cluster whose sidecars send alerts themselves, and share the power and the network of their members.
/// Member 1 leads at first. A <see cref="PlainSender"/> runs beside each sidecar.</summary>
internal sealed class SidecarSite : IDisposable
{
    /// <summary>A restarted Alertmanager has forgotten its alerts. They stay open for the person on call, and end
    /// only if no sender posts them again within this many seconds.</summary>
    private const int RepostedWithin = 90;

    private readonly ManualClock _clock = new();
    private readonly TempFolder _folder = new();
    private readonly SimulatedCluster _cluster;
    private readonly FakeAlertmanager _alertmanager;
    private readonly Dictionary<int, (ExploredExporter Sidecar, PlainSender Plain)> _running = [];
    private readonly Dictionary<int, PlainSender> _plainSenders = [];
    private readonly Dictionary<int, string> _networkFaults = [];
    private readonly Dictionary<int, SidecarReport?> _oldReports = [];
    private readonly Dictionary<int, TimeSpan> _clockErrors = [];
    private readonly Dictionary<int, int> _requests = [];
    private readonly HashSet<string> _traits = [];

    /// <summary>The hosts on which a sidecar is installed.</summary>
    private readonly List<int> _nodes;
    private string _alertmanagerFault = "up";
    private int _restartedAt = -RepostedWithin;
    private int _now;
    private long _failed;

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
        IncidentSteps.Do(_cluster, ["busy", "on"]);
        _alertmanager = new(_clock);
        _nodes = [.. Enumerable.Range(1, members)];
    }

    public List<Notified> Alerts { get; } = [];

    /// <summary>The seconds at which a fault had just failed requests of clients.</summary>
    public List<int> FailedAt { get; } = [];

    /// <summary>The pages that the plain sender of each host has delivered; null unless they are wanted.</summary>
    public Dictionary<int, List<Notified>>? PlainPages { get; init; }

    public ExploredExporter this[int node] => _running[node].Sidecar;

    /// <param name="steps">Such as "login; 60 sidecar 3 dark; 180 kill 2". A step without a time describes the site:
    /// see <see cref="SetUp"/>. For the others, see <see cref="Do"/>.</param>
    public SidecarSite Play(int seconds, string steps)
    {
        foreach (var step in steps.Split("; ").Where(step => !char.IsDigit(step[0])))
        {
            SetUp(step.Split(' '));
        }
        _nodes.ForEach(node => Start(node));
        return Continue(seconds, steps);
    }

    /// <summary>Plays on, until this many seconds have passed since the start.</summary>
    public SidecarSite Continue(int seconds, string steps)
    {
        var due = steps.Split("; ").Select(step => step.Split(' ')).ToLookup(words => words[0], words => words[1..]);
        for (; _now < seconds; _now++)
        {
            due[$"{_now}"].ToList().ForEach(Do);
            if (_now % 3 == 0)
            {
                // An access service asks another member for space that often.
                var failed = _cluster.SendClientRequests().Failed;
                FailedAt.AddRange(failed > _failed ? [_now] : []);
                _failed = failed;
            }
            _clock.Advance(TimeSpan.FromSeconds(1));
            _running.Values.ToList().ForEach(host => host.Sidecar.Settle());
            Notified.Update(
                Alerts,
                _alertmanager.Firing.ToDictionary(labels => labels, labels => _alertmanager.Summaries[labels]),
                _now,
                mayEnd: _alertmanagerFault != "down" && _now >= _restartedAt + RepostedWithin
            );
            _nodes.ForEach(RunPlainSender);
        }
        Assert.Empty(_running.Values.SelectMany(host => host.Sidecar.Errors));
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

    private void SetUp(string[] words)
    {
        switch (words)
        {
            case ["learner"]:
                var learner = _cluster.AddLearner();
                _cluster.Start(learner);
                _nodes.Add((int)learner);
                break;
            case ["clock", var node, var seconds]:
                _clockErrors[Parse(node)] = TimeSpan.FromSeconds(double.Parse(seconds, CultureInfo.InvariantCulture));
                break;
            // The sidecars need a login; or each lists only the access service of its IDC, or that on 127.0.0.1.
            case ["login" or "own-access" or "loopback-access"]:
                _traits.Add(words[0]);
                break;
            default:
                throw new ArgumentException($"unknown trait: {words[0]}", nameof(words));
        }
    }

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
            case ["alertmanager", "up" or "down" or "lossy" or "flapping" or "misplaced"]:
                if (_alertmanagerFault == "down")
                {
                    _alertmanager.Restart();
                    _restartedAt = _now;
                }
                _alertmanagerFault = words[1];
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
            case "absent":
                _nodes.Remove(node);
                Stop(node);
                break;
            case "stop":
                Stop(node);
                break;
            case "start":
                _oldReports.Remove(node);
                Start(node);
                break;
            // The sidecar stops working, and its port keeps answering with its last report.
            case "replay":
                _oldReports[node] = FindReport(node);
                Stop(node);
                break;
            case "wrong-secret":
                Stop(node);
                Start(node, "wrong");
                break;
            case "no-alerting":
                this[node].StopSending(Configure(node, "right"));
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
        if (_running.Remove(node, out var host))
        {
            host.Sidecar.Dispose();
        }
    }

    private void Start(int node, string secret = "right")
    {
        if (!_nodes.Contains(node))
        {
            return;
        }
        var folder = Directory.CreateDirectory($"{_folder.Path}/{node}").FullName;
        var clock = new WrongClock(_clock, _clockErrors.GetValueOrDefault(node));
        var sidecar = new ExploredExporter(
            Configure(node, secret),
            _cluster,
            clock,
            folder,
            _alertmanager,
            network: (Connect, () => _alertmanager.Connect(Answer))
        );
        _plainSenders.TryAdd(node, new());
        _plainSenders[node].Restart();
        _running.Add(node, (sidecar, _plainSenders[node]));

        HttpStatusCode? Answer() =>
            ReachesAlertmanager(node)
                ? FindFailure(_requests[node] = _requests.GetValueOrDefault(node) + 1)
                : throw new HttpRequestException("no route", new SocketException((int)SocketError.HostUnreachable));

        HttpMessageHandler Connect() =>
            new SidecarHandler(_cluster, _clock, (ulong)node)
            {
                FindReport = FindReport,
                NeedsLogin = _traits.Contains("login"),
                LoopbackAccess = GetOwnAccess(node),
                IsBlocked = url =>
                    _networkFaults.GetValueOrDefault(node) switch
                    {
                        "alone" or "dark" => url.Host != $"10.0.0.{node}" && !url.IsLoopback,
                        "no-blobnodes" => url.Port == 8889,
                        "only-members" => url.Port != 9998,
                        _ => false,
                    },
            };
    }

    private SidecarReport? FindReport(int node) =>
        _running.TryGetValue(node, out var host)
            ? ExporterDocument.CreateReport(host.Sidecar.Registry, host.Sidecar.Alerting)
            : _oldReports.GetValueOrDefault(node);

    private bool ReachesAlertmanager(int node) =>
        _networkFaults.GetValueOrDefault(node) is not ("dark" or "no-alertmanager" or "only-members");

    /// <summary>Returns the error with which Alertmanager answers a request; null if it takes the request.</summary>
    private HttpStatusCode? FindFailure(int request) =>
        _alertmanagerFault switch
        {
            "down" => HttpStatusCode.ServiceUnavailable,
            "lossy" when request % 3 == 0 => HttpStatusCode.BadGateway,
            "flapping" when _now % 60 < 40 => HttpStatusCode.ServiceUnavailable,
            "misplaced" => HttpStatusCode.NotFound,
            _ => null,
        };

    /// <summary>Like a sidecar, a plain sender posts every ten seconds.</summary>
    private void RunPlainSender(int node)
    {
        if (PlainPages is null)
        {
            return;
        }
        var plain = _running.TryGetValue(node, out var host) ? host.Plain : null;
        plain?.Observe(host.Sidecar.Analysis.Snapshot);
        if (_now % 10 == 9 && (plain is null || (ReachesAlertmanager(node) && FindFailure(_now / 10) is null)))
        {
            PlainPages.TryAdd(node, []);
            var open = (plain?.Pages ?? []).DistinctBy(page => (page.Key.Kind, page.Key.Subject));
            Notified.Update(PlainPages[node], open.ToDictionary(GetLabels, page => page.Title), _now);
        }

        static string GetLabels(Page page) => $"alertname=Clustermgr{page.Key.Kind} subject={page.Key.Subject}";
    }

    private static Uri GetOwnAccess(int node) => new($"http://10.4.{(node - 1) % 3}.1:9500");

    private ExporterConfig Configure(int node, string secret) =>
        new()
        {
            Paging = new() { SendsAlways = true },
            Clusters =
            [
                new()
                {
                    Name = "prod",
                    Role = new LoneSidecar(),
                    Secret = new(secret),
                    Members = [new($"10.0.0.{node}:9998", new($"http://10.0.0.{node}:9998"))],
                    Access =
                        _traits.Contains("own-access") ? [GetOwnAccess(node)]
                        : _traits.Contains("loopback-access") ? [new("http://127.0.0.1:9500")]
                        : [GetOwnAccess(1), GetOwnAccess(2)],
                },
            ],
        };

    private sealed class WrongClock(TimeProvider right, TimeSpan error) : TimeProvider
    {
        public override long TimestampFrequency => right.TimestampFrequency;

        public override long GetTimestamp() => right.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => right.GetUtcNow() + error;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            right.CreateTimer(callback, state, dueTime, period);
    }
}
