using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Evaluates a test rule for one cluster in steps of ten seconds, and records the alerts that are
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

    private const string AlertmanagerUrl = "http://alertmanager:9093/";

    private readonly AlertRules _rules;
    private readonly SampleTimes _times = new();
    private readonly ClusterRuleEvaluator _cluster;
    private readonly AlertDispatcher _sending = new();
    private readonly StorageDirectory? _storage;
    private readonly AlertStateFile? _file;
    private int _ticks = -1;

    /// <param name="folder">Directory of the state file. If null, no state is saved.</param>
    /// <param name="received">Receives the alerts.</param>
    /// <param name="wall">Wall-clock time at which the exporter starts.</param>
    public AlertHarness(SendLog received, DateTimeOffset wall, string? folder = null, string rules = Rule)
    {
        Told = received;
        received.Forget([]);
        Wall = wall;
        _rules = AlertRules.Parse(rules, "test");
        _cluster = new ClusterRuleEvaluator(_rules, _times, null);
        if (folder is null)
        {
            return;
        }
        _file = new(_storage = new(folder, received.Log));
        if (_file.Load(wall) is { } saved)
        {
            received.Forget([.. saved.GetDelivered(AlertmanagerUrl, Config)]);
            saved.Restore(_rules, _times, _ => _cluster, 10, -10, wall);
        }
    }

    public SendLog Told { get; }

    /// <summary>Wall-clock time, which a test may change.</summary>
    public DateTimeOffset Wall { get; set; }

    /// <summary>Extra lines of /metrics to evaluate, in addition to the "up" series.</summary>
    public string Lines { get; set; } = "";

    public AlertingConfig Config { get; set; } =
        new()
        {
            Alertmanagers = [],
            ExternalLabels = ImmutableSortedDictionary<string, string>.Empty.Add("site", "eu1"),
        };

    public IReadOnlyCollection<ActiveAlert> Active => _cluster.Active;

    /// <summary>The alerts that the status page would show.</summary>
    public ImmutableArray<Alert> Shown { get; private set; } = [];

    /// <summary>Advances the clock by ten seconds and evaluates the rules.</summary>
    /// <param name="up">Value of the member's "up" series. If null, there are no samples.</param>
    /// <param name="sends">False while Prometheus scrapes the exporter, which then sends no alerts itself.</param>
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
        _cluster.Site = SiteGlobals.Create(Config, new("http://exporter:19998/"));
        Shown = _cluster.Listing.GetResult(_cluster.Active, at, Wall).Alerts;
        Told.Send(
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
            _file.Save(
                [_cluster],
                [.. Told.Firing.Select(alert => SentAlert.Create(AlertmanagerUrl, alert))],
                sends,
                now,
                Wall
            );
            _file.Written.GetAwaiter().GetResult();
        }
    }

    /// <summary>Simulates a killed process: releases the state directory without writing anything.</summary>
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
