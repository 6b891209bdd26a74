using ClustermgrExporter.History;
using ClustermgrExporter.Status.Documents;
using ClustermgrSimulator.Access;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Plays faults, and notes for each second what the simulator did and what the exporter showed.</summary>
internal sealed partial class MeasuredRun : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly DateTimeOffset _start;
    private readonly ILookup<int, string[]> _steps;
    private readonly HashSet<string> _refusedDisks = [];

    /// <param name="steps">Such as "60 kill 2 3; 180 start 2 3".</param>
    public MeasuredRun(
        string steps,
        SimulatorOptions? options = null,
        RuleSettings? rules = null,
        bool hasCanary = false
    )
    {
        _steps = steps
            .Split("; ")
            .Select(step => step.Split(' '))
            .ToLookup(words => int.Parse(words[0], CultureInfo.InvariantCulture), words => words[1..]);
        _start = _clock.GetUtcNow();
        Cluster = new((options ?? new()) with { FirstLeader = 1 }, _clock);
        IncidentSteps.Do(Cluster, ["traffic", "100"]);
        IncidentSteps.Do(Cluster, ["busy", "on"]);
        var access = Cluster.State.Services.Where(service => service.Name == "ACCESS");
        var cluster = StatusCliFixture.Config(Cluster) with
        {
            Access = [.. access.Select(one => new Uri(one.Host))],
            Canary = hasCanary ? new() { Access = [new(Cluster.GetAccessServices()[0])] } : null,
        };
        var config = new ExporterConfig { Clusters = [cluster], RuleSettings = rules ?? RuleSettings.Default };
        Exporter = new(config, Cluster, _clock, folder: null);
    }

    public SimulatedCluster Cluster { get; }

    public ExploredExporter Exporter { get; }

    public List<Second> Seconds { get; } = [];

    public IEnumerable<IncidentRecord> Incidents =>
        Exporter.Registry.Incidents.AddTimelines(Exporter.Registry.Incidents.List()).OrderBy(one => one.Begin);

    public MeasuredRun PlayUntil(int end)
    {
        while (Seconds.Count <= end)
        {
            var sent = Cluster.SendClientRequests();
            foreach (var words in _steps[Seconds.Count].Where(IsAccepted))
            {
                IncidentSteps.Do(Cluster, words);
            }
            Seconds.Add(new(sent, FindTrueSeries(), Seconds.Count % 5 == 4 ? Look() : null));
            _clock.Advance(TimeSpan.FromSeconds(1));
            Exporter.Settle();
        }
        Assert.Empty(Exporter.Errors);
        return this;
    }

    public IEnumerable<string[]> GetSteps(int from, int to) =>
        _steps.Where(due => due.Key >= from && due.Key <= to).SelectMany(due => due);

    public double ToSeconds(DateTimeOffset at) => (at - _start).TotalSeconds;

    public void Dispose()
    {
        Exporter.Dispose();
        Cluster.Dispose();
    }

    [GeneratedRegex("""^clustermgr_(\w+){cluster="[^"]+",?(.*)} (\S+)$""", RegexOptions.Multiline)]
    private static partial Regex SeriesLine();

    /// <summary>Without a quorum, clustermgr refuses to change a disk. It refuses the later changes too, because they
    /// skip a state.</summary>
    private bool IsAccepted(string[] step)
    {
        if (step is not ["disk", var id, ..])
        {
            return true;
        }
        if (Cluster.State.Raft.ServingLeader is null)
        {
            _refusedDisks.Add(id);
        }
        return !_refusedDisks.Contains(id);
    }

    private Dictionary<(string Name, string Labels), double> FindTrueSeries() =>
        TrueSeries
            .All.SelectMany(
                series => series.GetValues(Cluster.State),
                (series, one) => ((series.Name, one.Labels), one.Value)
            )
            .ToDictionary();

    private Shown Look() =>
        new(
            SeriesLine()
                .Matches(Exporter.Metrics)
                .ToDictionary(
                    line => (line.Groups[1].Value, line.Groups[2].Value.Replace("\"", "", StringComparison.Ordinal)),
                    line => double.Parse(line.Groups[3].Value, CultureInfo.InvariantCulture)
                ),
            new(Exporter.Analysis.Clients.Requests),
            [
                .. Exporter.Analysis.Incidents.Select(incident => incident.Title),
                .. Exporter
                    .Analysis.Paging.Open.Where(page => page.State == PageState.Firing)
                    .Select(page => page.Title),
            ]
        );

    /// <param name="Shown">Null between two looks.</param>
    internal sealed record Second(
        SentRequests Sent,
        Dictionary<(string Name, string Labels), double> True,
        Shown? Shown
    );

    internal sealed record Shown(
        Dictionary<(string Name, string Labels), double> Series,
        RequestsDocument Requests,
        ImmutableArray<string> Titles
    );
}
