using ClustermgrExporter.Web;
using ManualClock = ClustermgrSimulator.ManualClock;

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Serves the pages of an exporter that polls a simulated cluster without sockets, so its blobnodes can have
/// any address. Time passes only when the test plays it.</summary>
internal sealed class SteppedSite : IAsyncDisposable
{
    // A page compares its data with the Date header, which has the real time.
    private readonly ManualClock _clock = new(TimeProvider.System.GetUtcNow());
    private readonly ExploredExporter _exporter;
    private ExporterServer _server = null!;

    private SteppedSite(string address, SimulatorOptions options, string[] names)
    {
        Cluster = new(options with { FirstLeader = 1 }, _clock);
        var blobnodes = Cluster.Blobnodes.Select(url => new Uri(url)).ToList();
        foreach (var (id, url) in Cluster.GetServices().Where(service => blobnodes.Contains(service.Value)))
        {
            Cluster.SetHost(id, address.Replace("N", $"{blobnodes.IndexOf(url) + 1}", StringComparison.Ordinal));
        }
        _exporter = new(
            new() { Clusters = [.. names.Select(name => StatusCliFixture.Config(Cluster, name))] },
            Cluster,
            _clock,
            folder: null
        );
    }

    public SimulatedCluster Cluster { get; }

    public Uri Root => _server.Url;

    /// <param name="address">The host and port of each blobnode, with N for its number.</param>
    /// <param name="isListed">Watches the cluster under a second name too, so that the first page is a list.</param>
    public static async Task<SteppedSite> StartAsync(string address, SimulatorOptions options, bool isListed = false)
    {
        var site = new SteppedSite(address, options, isListed ? ["prod", "twin"] : ["prod"]);
        site.Play(60);
        site._server = await StatusSite.ServeAsync(site._exporter.Registry, site._clock);
        return site;
    }

    /// <summary>Runs simulator commands, and lets the time pass.</summary>
    public void Play(int seconds, params string[] commands)
    {
        Assert.All(commands, command =>
            Assert.StartsWith("done", SimulatorCommands.Execute(Cluster, command), StringComparison.Ordinal)
        );
        for (var second = 0; second < seconds; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            _exporter.Settle();
        }
        Assert.Empty(_exporter.Errors);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _exporter.Dispose();
        Cluster.Dispose();
    }
}
