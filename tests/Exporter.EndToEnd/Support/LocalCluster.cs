namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A simulated cluster that runs in the test process and listens on real sockets for the exporter's
/// polls.</summary>
internal sealed class LocalCluster : IAsyncDisposable
{
    private readonly SimulatorServer _server;

    private LocalCluster(SimulatedCluster cluster, SimulatorServer server)
    {
        Simulated = cluster;
        _server = server;
    }

    public SimulatedCluster Simulated { get; }

    /// <summary>The host:port of each member, ordered by node ID.</summary>
    public ImmutableArray<string> Members =>
        [.. _server.GetUrls(Simulated).OrderBy(url => url.Key).Select(url => url.Value.Authority)];

    public IEnumerable<string> Flags => Members.Select(member => $"--clustermgr.url=http://{member}");

    /// <summary>A configuration file with this cluster, under the name that the flags give it.</summary>
    public string Config =>
        $"clusters: [{{ name: clustermgr, members: ['http://{string.Join("', 'http://", Members)}'] }}]\n";

    public static LocalCluster Start(SimulatorOptions? options = null)
    {
        var cluster = new SimulatedCluster(options ?? new SimulatorOptions(), TimeProvider.System);
        return new LocalCluster(cluster, SimulatorServer.Start([cluster], IPAddress.Loopback, TimeProvider.System));
    }

    /// <summary>Starts a cluster whose members use the same port on different loopback addresses, as if on separate
    /// hosts.</summary>
    public static async Task<LocalCluster> StartOnHostsAsync(SimulatorOptions options)
    {
        var cluster = new SimulatedCluster(options, TimeProvider.System);
        var port = await FreePorts.FindAsync(1);
        return new LocalCluster(
            cluster,
            SimulatorServer.Start([cluster], IPAddress.Loopback, TimeProvider.System, port, onHosts: true)
        );
    }

    public string Label(ulong node) => Members[(int)node - 1];

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        Simulated.Dispose();
    }
}
