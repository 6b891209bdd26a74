using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Tests.Support;

/// <summary>One simulation of an incident: the cluster, its exporters and a manual clock.</summary>
internal sealed class IncidentRun : IDisposable
{
    /// <summary>promtool's clock starts at the Unix epoch, and rules compare it with the exporter's
    /// timestamps.</summary>
    public static readonly DateTimeOffset StartTime = DateTimeOffset.UnixEpoch;

    /// <summary>Scrapes come this long after a poll starts, so that the members have responded.</summary>
    public static readonly TimeSpan ScrapeOffset = TimeSpan.FromSeconds(2.5);

    private readonly ManualClock _clock;
    private readonly List<AnswerEdit> _edits = [];
    private readonly PriorityQueue<Action, (TimeSpan At, int Order)> _acts = new();

    private IncidentRun(
        AlertIncident incident,
        ExporterPlacement watching,
        string name,
        Func<SimulatorOptions, SimulatorOptions> shape,
        IEnumerable<ExporterConfig> exporters
    )
    {
        _clock = new(StartTime - incident.Start);
        Cluster = new SimulatedCluster(shape(incident.Shape(new SimulatorOptions { FirstLeader = 1 })), _clock);
        _acts.Enqueue(StartExporters, (incident.Start, 0));
        RunTo(TimeSpan.Zero);
        incident.Script(this);

        void StartExporters()
        {
            foreach (var (i, config) in exporters.Index())
            {
                var instance = $"{string.Concat(name.Where(char.IsAsciiLetter))}-exporter-{i + 1}:19998";
                Exporters.Add(
                    new(instance, config, () => Connect(watching, i), _clock)
                    {
                        DecidesTickets = incident.DecidesTickets,
                    }
                );
            }
            Watchers.AddRange(Exporters);
        }
    }

    public SimulatedCluster Cluster { get; }

    /// <summary>All exporters that have been started. Sidecars are in member order.</summary>
    public List<SimulatedExporter> Exporters { get; } = [];

    /// <summary>The exporters that Prometheus scrapes now.</summary>
    public List<SimulatedExporter> Watchers { get; } = [];

    /// <summary>Simulates the incident and returns the series that Prometheus would have scraped.</summary>
    /// <param name="whenWorse">Called with the first exporter's registry whenever the number of active conditions
    /// reaches a new maximum.</param>
    public static InputSeries Play(
        AlertIncident incident,
        ExporterPlacement watching = ExporterPlacement.Central,
        string name = "prod",
        Func<SimulatorOptions, SimulatorOptions>? shape = null,
        Action<TimeSpan, ClusterAnalysis>? watch = null,
        Action<ClusterRegistry>? whenWorse = null
    )
    {
        using var run = new IncidentRun(
            incident,
            watching,
            name,
            shape ?? (options => options),
            IncidentConfigs.Create(incident, watching, name)
        );
        var interval = TimeSpan.FromSeconds(incident.StepSeconds);
        var input = new InputSeries(interval);
        var (worst, length) = (-1, incident.Length - incident.Start);
        for (var at = TimeSpan.Zero; at <= length; at += interval)
        {
            run.RunTo(incident.Start + at + ScrapeOffset);
            if (run.Watchers is [{ Analysis: { } analysis }, ..])
            {
                watch?.Invoke(at, analysis);
                var holding = analysis.Diagnosis.Conditions.Count(condition => condition.State == ConditionState.Yes);
                if (holding > worst)
                {
                    worst = holding;
                    whenWorse?.Invoke(run.Watchers[0].Registry);
                }
            }
            var scraped = run.Watchers.SelectMany(watcher => watcher.Scrape());
            input.Add(
                incident.LabelsClash?.Invoke(at) is true
                    ? scraped.Select(sample =>
                        KeyValuePair.Create(Renamed(sample.Key, incident.ClashingLabel), sample.Value)
                    )
                    : scraped
            );
        }
        foreach (var watcher in run.Watchers)
        {
            watcher.Stop();
        }
        return input;
    }

    /// <summary>Runs a command on the host of the last exporter, with that exporter's configuration. The incident is
    /// simulated anew without exporters, so the command checks the cluster itself, and disturbs no scrape.</summary>
    public static CommandResult RunCommand(AlertIncident incident, TimeSpan at, string commandLine)
    {
        var (index, config) = IncidentConfigs.Create(incident, incident.Watching, "prod").Index().Last();
        using var run = new IncidentRun(incident, incident.Watching, "prod", options => options, exporters: []);
        run.RunTo(at);
        while (run._acts.TryDequeue(out var act, out var due))
        {
            run._clock.Schedule(due.At - at, act);
        }
        return new SiteCommands(config, run._clock, () => run.Connect(incident.Watching, index)).Run(commandLine);
    }

    /// <summary>Schedules an action at a time given as minutes and seconds, such as "2:00".</summary>
    public void At(string time, Action act) => _acts.Enqueue(act, (Time(time), _acts.Count));

    /// <summary>Modifies a member's /stat responses during a period. A null member means all members.</summary>
    public void Stat(string from, string to, ulong? member, Action<JsonNode> change) =>
        Edit(from, to, member, "/stat", change);

    /// <summary>Delays all /stat responses, which the simulator otherwise sends before any other read starts.</summary>
    public void DelayStat(TimeSpan latency) =>
        _edits.Add(new(null, "/stat", _ => { }) { Pause = () => Task.Delay(latency, _clock) });

    /// <summary>Modifies the scheduler's /stats responses during a period.</summary>
    public void Scheduler(string from, string to, Action<JsonNode> change) => Edit(from, to, null, "/stats", change);

    /// <summary>Makes requests with this path prefix fail with the status code during a period.</summary>
    public void Fail(string from, string to, string path, HttpStatusCode status, ulong? member = null) =>
        Edit(from, to, member, path, _ => { }, status);

    /// <summary>Simulates a member certificate that expires the given number of days after the incident
    /// starts.</summary>
    public void Certificate(string from, string to, ulong? member, double days, double lifetime = 365) =>
        Edit(
            from,
            to,
            member,
            "/stat",
            _ => { },
            certificate: new(StartTime.AddDays(days), TimeSpan.FromDays(lifetime))
        );

    /// <summary>Simulates an access service certificate that expires the given number of days after the incident
    /// starts.</summary>
    public void AccessCertificate(string from, string to, double days, double lifetime = 365) =>
        Edit(
            from,
            to,
            null,
            "/putat",
            _ => { },
            certificate: new(StartTime.AddDays(days), TimeSpan.FromDays(lifetime))
        );

    public void Dispose() => Cluster.Dispose();

    /// <summary>Parses a time such as "2:00" (minutes and seconds) or "7:30:00" (with hours).</summary>
    public static TimeSpan Time(string text) =>
        text.Split(':')
            .Aggregate(TimeSpan.Zero, (sum, part) =>
                (sum * 60) + TimeSpan.FromSeconds(double.Parse(part, System.Globalization.CultureInfo.InvariantCulture))
            );

    /// <summary>Simulates a scrape without honor_labels: the target's label wins, and the sample's label gets the
    /// prefix "exported_".</summary>
    private static string Renamed(string series, string label) =>
        series
            .Replace($"{{{label}=", $"{{exported_{label}=", StringComparison.Ordinal)
            .Replace($",{label}=", $",exported_{label}=", StringComparison.Ordinal)
            .Replace("{", $"{{{label}=\"fleet\",", StringComparison.Ordinal);

    private void Edit(
        string from,
        string to,
        ulong? member,
        string path,
        Action<JsonNode> change,
        HttpStatusCode? status = null,
        CertificateValidity? certificate = null
    )
    {
        var edit = new AnswerEdit(member is null ? null : $"10.0.0.{member}:9998", path, change, status)
        {
            Certificate = certificate,
        };
        At(from, () => _edits.Add(edit));
        At(to, () => _edits.Remove(edit));
    }

    private EditedMembers Connect(ExporterPlacement watching, int exporter) =>
        new(
            new SidecarHandler(Cluster, _clock, watching == ExporterPlacement.Sidecars ? (ulong)exporter + 1 : null)
            {
                FindReport = FindReport,
            },
            _edits
        );

    private SidecarReport? FindReport(int node) =>
        Watchers.Find(watcher => watcher.Registry.Sidecar?.Cluster.OwnMember?.Name == $"10.0.0.{node}:9998")
            is { } found
            ? ExporterDocument.CreateReport(found.Registry, found.Alerting)
            : null;

    private void RunTo(TimeSpan time)
    {
        while (_acts.TryPeek(out var act, out var due) && due.At <= time)
        {
            _acts.Dequeue();
            Advance(due.At);
            act();
        }
        Advance(time);
    }

    private void Advance(TimeSpan to)
    {
        var by = Cluster.StartedAt + to - _clock.GetUtcNow();
        if (by > TimeSpan.Zero)
        {
            _clock.Advance(by);
        }
    }
}
