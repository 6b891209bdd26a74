namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>One monitoring setup for NightTests: the exporters of a cluster, and their alerting pipeline.</summary>
internal sealed class NightWatch : IAsyncDisposable
{
    private readonly string _name;
    private readonly string _cluster;
    private readonly TempFolder _folder = new();
    private readonly List<Func<CancellationToken, Task<ExporterProcess>>> _starts = [];
    private readonly List<ExporterProcess> _exporters = [];
    private WebhookReceiver? _receiver;
    private AlertmanagerProcess? _alertmanager;

    private NightWatch(string name, string cluster)
    {
        _name = name;
        _cluster = cluster;
    }

    /// <summary>The Prometheus pipeline; null if the exporters send alerts directly to Alertmanager.</summary>
    public AlertChain? Chain { get; private set; }

    public AlertmanagerProcess Alertmanager => Chain?.Alertmanager ?? _alertmanager!;

    public string Logs => string.Join('\n', _exporters.Select(exporter => exporter.Child.Error));

    public IReadOnlyList<Notification> Pages => (Chain?.Receiver ?? _receiver!).Of(AlertChain.Pages, _cluster);

    public static async Task<NightWatch> StartCentralAsync(LocalCluster cluster, string name, CancellationToken ct)
    {
        var watch = new NightWatch("central", name);
        var port = await FreePorts.FindAsync(1);
        string[] flags = [.. cluster.Flags, $"--clustermgr.cluster={name}"];
        watch._starts.Add(stop => ExporterProcess.StartAsync(flags, stop, port: port));
        await watch.StartExportersAsync(ct);
        watch.Chain = await AlertChain.StartAsync(watch._exporters.Select(exporter => exporter.Metrics), ct);
        return watch;
    }

    /// <summary>Starts one sidecar per member, each configured with only its own member, and a Prometheus that scrapes
    /// them.</summary>
    public static async Task<NightWatch> StartSidecarsAsync(LocalCluster cluster, string name, CancellationToken ct)
    {
        var watch = new NightWatch("beside the members", name);
        await watch.StartSidecarExportersAsync(cluster, alerting: "", ct);
        watch.Chain = await AlertChain.StartAsync(watch._exporters.Select(exporter => exporter.Metrics), ct);
        return watch;
    }

    /// <summary>Starts one sidecar per member. The sidecars send alerts directly to Alertmanager.</summary>
    public static async Task<NightWatch> StartDirectAsync(LocalCluster cluster, string name, CancellationToken ct)
    {
        var watch = new NightWatch("beside the members without Prometheus", name) { _receiver = new() };
        watch._alertmanager = await AlertmanagerProcess.StartAsync(
            ShippedAlerts.Alertmanager(watch._receiver.Root),
            ct
        );
        var alerting = $"alerting: {{ alertmanagers: [{{ url: {watch._alertmanager.Url} }}], when: always }}";
        await watch.StartSidecarExportersAsync(cluster, alerting, ct);
        return watch;
    }

    public async Task WaitUntilHealthyAsync(CancellationToken ct)
    {
        foreach (var exporter in _exporters)
        {
            await Eventually.HoldsAsync(
                AlertChain.Patience,
                "it sees a spare member",
                async stop =>
                    (int?)
                        JsonNode.Parse(await exporter.TextAsync($"/api/v1/clusters/{_cluster}", stop))!["cluster"]![
                            "margin"
                        ] == 1,
                () => exporter.Child,
                ct
            );
        }
        if (Chain is not null)
        {
            await Chain.WaitUntilHealthyAsync(1, ct);
        }
    }

    public async Task RestartAsync(RestartedProgram program, CancellationToken ct)
    {
        switch (program)
        {
            case RestartedProgram.Prometheus when Chain is not null:
                await Chain.Prometheus.RestartAsync(ct);
                break;
            case RestartedProgram.Alertmanager:
                await Alertmanager.RestartAsync(ct);
                break;
            default:
                await EndExportersAsync();
                await StartExportersAsync(ct);
                break;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await EndExportersAsync();
        if (Chain is not null)
        {
            await Chain.DisposeAsync();
        }
        if (_alertmanager is not null)
        {
            await _alertmanager.DisposeAsync();
        }
        _receiver?.Dispose();
        _folder.Dispose();
    }

    public override string ToString() => _name;

    private async Task StartSidecarExportersAsync(LocalCluster cluster, string alerting, CancellationToken ct)
    {
        var port = await FreePorts.FindAsync(1);
        foreach (var member in cluster.Members)
        {
            var host = IPEndPoint.Parse(member).Address;
            var file = _folder.Write(
                $"{host}.yaml",
                $"clusters: [{{ name: {_cluster}, beside: {{ name: '{member}', url: http://{member} }} }}]\n{alerting}"
            );
            var storage = Directory.CreateDirectory(Path.Combine(_folder.Path, $"{host}")).FullName;
            string[] flags = [$"--config.file={file}", $"--storage.path={storage}"];
            _starts.Add(stop => ExporterProcess.StartAsync(flags, stop, port: port, host: $"{host}"));
        }
        await StartExportersAsync(ct);
    }

    private async Task StartExportersAsync(CancellationToken ct) =>
        _exporters.AddRange(await Task.WhenAll(_starts.Select(start => start(ct))));

    private async Task EndExportersAsync()
    {
        // Clear the list first: after a failure, a second disposal would hide the first exception.
        var ending = _exporters.ConvertAll(exporter => exporter.DisposeAsync().AsTask());
        _exporters.Clear();
        await Task.WhenAll(ending);
    }
}
