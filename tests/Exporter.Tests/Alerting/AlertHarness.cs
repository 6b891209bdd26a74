using ClustermgrExporter.Alerting.PromQl;

namespace ClustermgrExporter.Tests.Alerting;

/// <summary>Evaluates a rule of the test for one cluster, in steps of ten seconds, and records the alerts that are
/// sent.</summary>
internal sealed class AlertHarness : IDisposable
{
    public const string Rule = """
        groups:
        - name: test
          interval: 10s
          rules:
          - alert: ClustermgrDown
            expr: max by (cluster, member) (last_over_time(up[1m])) == 0
            for: 30s
            labels: { severity: page }
            annotations:
              summary: '{{ $labels.member }} of {{ $labels.cluster }} is down, {{ $externalLabels.site }}'
        """;

    public static readonly DateTimeOffset Start = new(2026, 11, 30, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Of the Alertmanager.</summary>
    private const string Name = "http://alertmanager:9093/";

    private readonly AlertRules _rules;
    private readonly SampleTimes _times = new();
    private readonly ClusterRuleEvaluator _cluster;
    private readonly AlertDispatcher _sending = new();
    private readonly StorageDirectory? _storage;
    private readonly AlertStateFile? _file;
    private int _ticks = -1;

    /// <param name="folder">Folder of the state file; null for none.</param>
    /// <param name="told">Receives the alerts.</param>
    /// <param name="wall">Wall-clock time at which the program starts.</param>
    public AlertHarness(ReceivedAlerts told, DateTimeOffset wall, string? folder = null, string rules = Rule)
    {
        Told = told;
        told.Forget([]);
        Wall = wall;
        _rules = AlertRules.Parse(rules, "test");
        _cluster = new ClusterRuleEvaluator(_rules, _times, null);
        if (folder is null)
        {
            return;
        }
        _file = new(_storage = new(folder, told.Log));
        if (_file.Load(wall) is { } saved)
        {
            told.Forget([.. saved.GetDelivered(Name, Config)]);
            saved.Restore(_rules, _times, _ => _cluster, 10, -10, wall);
        }
    }

    public ReceivedAlerts Told { get; }

    /// <summary>Wall-clock time, which a test may change.</summary>
    public DateTimeOffset Wall { get; set; }

    /// <summary>Lines of the page, in addition to the series that says whether the member is up.</summary>
    public string Lines { get; set; } = "";

    public AlertingConfig Config { get; set; } =
        new()
        {
            Alertmanagers = [],
            ExternalLabels = ImmutableSortedDictionary<string, string>.Empty.Add("site", "eu1"),
        };

    public IReadOnlyCollection<ActiveAlert> Active => _cluster.Active;

    /// <summary>What pages show.</summary>
    public ImmutableArray<Alert> Shown { get; private set; } = [];

    /// <summary>Advances by ten seconds.</summary>
    /// <param name="up">Whether the page says that the member is up; null if the page has no data.</param>
    /// <param name="sends">False while Prometheus scrapes.</param>
    public void Tick(bool? up, bool sends = true)
    {
        var now = ++_ticks * 10.0;
        Wall += TimeSpan.FromSeconds(10);
        var sample = _times.Add(now, _rules.MaxLookbackSeconds);
        if (up is { } known)
        {
            var lines = $"up{{cluster=\"a\",member=\"m\"}} {(known ? 1 : 0)}\n{Lines}";
            _cluster.AddLines(lines, sample);
        }
        var at = _cluster.CreateInstant(sample, Wall);
        _cluster.Evaluate(at, isComplete: up is not null);
        _sending.SetScraped(sends ? null : now);
        _cluster.Site = AlertSite.Create(Config, new("http://exporter:19998/"));
        Shown = _cluster.GetResult(_cluster.Active, at, Wall).Alerts;
        Told.Receive(
            [
                .. _sending.GetMessages(
                    _cluster,
                    at,
                    sends,
                    _file is { IsWritable: true },
                    withWatchdog: true,
                    Wall,
                    Config
                ),
            ],
            now,
            Wall
        );
        if (_file is not null)
        {
            _file.Save([_cluster], [.. Told.Firing.Select(alert => SentAlert.Create(Name, alert))], sends, now, Wall);
            _file.Written.GetAwaiter().GetResult();
        }
    }

    /// <summary>Ends like a killed process: nothing more is written, and the folder is released.</summary>
    public void Kill() => _storage?.Dispose();

    public void Dispose() => Kill();

    public void Ticks(int count, bool? up, bool sends = true)
    {
        for (var i = 0; i < count; i++)
        {
            Tick(up, sends);
        }
    }
}

/// <summary>Records what an Alertmanager receives that always answers.</summary>
internal sealed class ReceivedAlerts
{
    private DeliveredAlerts _told = new();
    private ImmutableArray<AlertMessage> _restored = [];

    public ILogger Log { get; init; } = new LoggerConfiguration().CreateLogger();

    public List<(DateTimeOffset At, AlertMessage Message)> All { get; } = [];

    /// <summary>What it holds for firing, or was not told to be over.</summary>
    public IEnumerable<AlertMessage> Firing => _told.Firing;

    /// <summary>The sender has restarted.</summary>
    /// <param name="told">What it remembers.</param>
    public void Forget(ImmutableArray<AlertMessage> told) => (_told, _restored) = (new(), told);

    public void Receive(IReadOnlyList<AlertMessage> alerts, double now, DateTimeOffset at)
    {
        var firing = new FiringAlerts(alerts.ToDictionary(alert => alert.Key), now, at);
        _told.Restore(_restored, firing);
        _restored = [];
        _told.Update(firing);
        var due = _told.GetDue().ToList();
        All.AddRange(due.Select(alert => (at, alert)));
        _told.Add(due, now, isAccepted: true);
    }
}
