using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A simulated Prometheus that scrapes one sidecar per member and evaluates the shipped rules.</summary>
internal sealed class ExploredPrometheus(SimulatedCluster cluster, ManualClock clock) : IDisposable
{
    /// <summary>The scrape interval, in seconds.</summary>
    public const double Interval = 15;

    /// <summary>The seconds for which the rule ClustermgrTicket bridges the absence of a ticket.</summary>
    public const double TicketLookback = 180;

    private readonly ClusterRuleEvaluator _evaluator = new(Matrix.Rules, new SampleTimes(), null);
    private readonly Dictionary<string, (string Metric, LabelSet Labels)> _series = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SimulatedExporter> _exporters = new(StringComparer.Ordinal);
    private double _next;

    /// <summary>The severity of each firing alert, keyed by name and subject.</summary>
    public Dictionary<string, string> Firing { get; private set; } = [];

    public IEnumerable<string> Errors => _evaluator.Failures.Select(failure => $"{failure.Key}: {failure.Value}");

    /// <summary>Starts a sidecar for each new member, and stops the sidecars of removed members.</summary>
    public void Watch(ExporterConfig config)
    {
        var watched = config.Clusters.Single();
        foreach (var gone in _exporters.Keys.Except(watched.Members.Select(member => member.Name)).ToList())
        {
            _exporters[gone].Stop();
            _exporters.Remove(gone);
        }
        foreach (var member in watched.Members.Where(member => !_exporters.ContainsKey(member.Name)))
        {
            var beside = ulong.Parse(member.Url.Host.Split('.')[3], CultureInfo.InvariantCulture);
            _exporters[member.Name] = new(
                $"{new Uri($"http://{member.Name}").Host}:19998",
                config with
                {
                    Clusters = [watched with { Members = [member], Role = new LoneSidecar() }],
                },
                () => new SidecarHandler(cluster, clock, beside),
                clock
            )
            {
                DecidesTickets = true,
            };
        }
    }

    /// <summary>Scrapes the sidecars and evaluates the rules if the scrape interval has elapsed.</summary>
    public void Advance()
    {
        var now = cluster.Age.TotalSeconds;
        if (now < _next)
        {
            return;
        }
        _next = now + Interval;
        var sample = _evaluator.Store.Times.Add(now, Matrix.Rules.MaxLookbackSeconds);
        foreach (var (text, value) in _exporters.Values.SelectMany(exporter => exporter.Scrape()))
        {
            if (!_series.TryGetValue(text, out var series))
            {
                var (metric, labels) = SampleLine.ParseSeries(text);
                _series[text] = series = (metric, _evaluator.InternLabels(labels));
            }
            _evaluator.Store.Add(series.Metric, series.Labels, sample, SampleLine.ParseValue(value));
        }
        var at = _evaluator.CreateInstant(sample, clock.GetUtcNow());
        _evaluator.Evaluate(at, isComplete: true);
        Firing = _evaluator
            .Listing.GetAlerts(_evaluator.Active, at, clock.GetUtcNow())
            .Where(alert => alert.FiresAt is null)
            .ToDictionary(ExploredExporter.GetName, alert => alert.Labels["severity"]);
    }

    public void Dispose()
    {
        foreach (var exporter in _exporters.Values)
        {
            exporter.Stop();
        }
    }
}
