using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Web.Api;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>A simulated cluster with traffic, and an exporter that keeps its history.</summary>
public abstract class ReportedSite : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory();
    private string _folder;

    private protected ReportedSite()
    {
        Cluster = new(new() { FirstLeader = 1, SchedulersRun = true }, Clock);
        var access = Cluster.State.Services.Where(service => service.Name == "ACCESS");
        Config = new()
        {
            Clusters =
            [
                StatusCliFixture.Config(Cluster) with
                {
                    Access = [.. access.Select(service => new Uri(service.Host))],
                },
            ],
        };
        _folder = _root.CreateSubdirectory("state").FullName;
        IncidentSteps.Do(Cluster, ["traffic", "20"]);
        Exporter = Start();
        Run(60);
    }

    private protected ManualClock Clock { get; } = new();

    private protected SimulatedCluster Cluster { get; }

    private protected ExporterConfig Config { get; set; }

    private protected ExploredExporter Exporter { get; private set; }

    /// <summary>Requests for this path are answered with 500.</summary>
    private protected string? FailingPath { get; set; }

    private protected IEnumerable<string> Changes =>
        Report(TimeSpan.FromDays(30))
            .Clusters[0]
            .Period.Changes.Reverse()
            .Select(change => $"{change.Subject} {change.Sentence}".Trim());

    /// <summary>Oldest first.</summary>
    private protected List<IncidentRecord> Recorded =>
        [.. Exporter.Registry.Incidents.AddTimelines(Exporter.Registry.Incidents.List()).Reverse()];

    public void Dispose()
    {
        Exporter.Dispose();
        Cluster.Dispose();
        _root.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected FleetReport Report(TimeSpan span) =>
        new PeriodEndpoints(Exporter.Registry, Clock).CreateReport(null, span);

    private protected string Markdown(TimeSpan span) => ReportText.ToMarkdown(Report(span), Language.English);

    /// <summary>Reloads the cluster out of the configuration, and back in.</summary>
    private protected void Leave(int seconds, string meanwhile)
    {
        Exporter.Reload(new() { Clusters = [] });
        Play(meanwhile, seconds);
        Exporter.Reload(Config);
        Run(60);
    }

    private ExploredExporter Start() =>
        new(
            Config,
            Cluster,
            Clock,
            _folder,
            moreFiles: (storage, registry) =>
                [
                    new HistoryFiles(storage, registry.Incidents, Clock, Serilog.Core.Logger.None),
                    new ChangeFile(storage, registry, Clock),
                ],
            network: (
                () => new Refusing(this) { InnerHandler = new SimulatorHandler([Cluster], Clock) },
                () => throw new InvalidOperationException("nothing is sent")
            )
        );

    /// <param name="isKilled">True to start from the files as they were before the shutdown.</param>
    private protected void Restart(int downSeconds, string meanwhile = "latency 8", bool isKilled = false)
    {
        if (isKilled)
        {
            var copy = _root.CreateSubdirectory("killed").FullName;
            Array.ForEach(Directory.GetFiles(_folder, "*.json*"), file =>
                File.Copy(file, Path.Combine(copy, Path.GetFileName(file)))
            );
            _folder = copy;
        }
        Exporter.Dispose();
        Do(meanwhile);
        Clock.Advance(TimeSpan.FromSeconds(downSeconds));
        Exporter = Start();
        Run(60);
    }

    private protected void Play(string steps, int seconds)
    {
        Do(steps);
        Run(seconds);
    }

    private void Do(string steps)
    {
        Cluster.SendClientRequests();
        Array.ForEach(steps.Split("; "), step => IncidentSteps.Do(Cluster, step.Split(' ')));
    }

    private protected void Run(int seconds)
    {
        for (var second = 0; second < seconds; second += 5)
        {
            Clock.Advance(TimeSpan.FromSeconds(5));
            Exporter.Settle();
        }
        Assert.Empty(Exporter.Errors);
    }

    private sealed class Refusing(ReportedSite site) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) =>
            request.RequestUri!.AbsolutePath == site.FailingPath
                ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.InternalServerError))
                : base.SendAsync(request, cancellationToken);
    }
}
