namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A site's path to the pager: any rule engine, and a stock Alertmanager.</summary>
internal sealed class Site : IAsyncDisposable
{
    private readonly Stack<IAsyncDisposable> _started = [];
    private readonly HttpClient _http = new();

    public static string Rules => $"{ProgramUnderTest.Repository}/alerts/clustermgr.rules.yaml";

    public TempFolder Folder { get; } = new();

    public WebhookReceiver Receiver { get; } = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public T Keep<T>(T started)
        where T : IAsyncDisposable
    {
        _started.Push(started);
        return started;
    }

    /// <summary>Returns a scrape job for the exporter.</summary>
    public static string Scrape(string settings, ExporterProcess exporter) =>
        $$"""
            scrape_configs: [{ job_name: clustermgr, scrape_interval: 5s, honor_labels: true, {{settings}}
              static_configs: [{ targets: ['{{exporter.Metrics.Authority}}'] }] }]

            """;

    public async Task<AlertmanagerProcess> StartAlertmanagerAsync(string more = "", string web = "{}") =>
        Keep(
            await AlertmanagerProcess.StartAsync(
                $$"""
                route: { receiver: oncall, group_by: [namespace, alertname], group_wait: 5s, group_interval: 5s }
                receivers: [{ name: oncall, webhook_configs: [{ url: '{{Receiver.Root}}oncall' }] }]
                {{more}}
                """,
                Ct,
                web
            )
        );

    /// <summary>Waits until the receiver "pager" is notified that the alert fires for the cluster.</summary>
    public Task<Notification> WaitForPageAsync(string alert, string cluster) =>
        Eventually.FindAsync(
            AlertChain.Patience,
            $"{alert} of {cluster} reaches the pager",
            _ => Task.FromResult(Receiver.Of(ShippedAlerts.Pager, cluster).FirstOrDefault(sent => sent.Has(alert))),
            () => this,
            Ct
        );

    public Task<(Uri Url, ChildProcess Child)> StartPrometheusAsync(string config, params string[] flags) =>
        StartAsync("prometheus", "--web.listen-address", "-/ready", [$"--config.file={Write(config)}", .. flags]);

    public async Task<(Uri Url, ChildProcess Child)> StartAgentAsync(Uri central, string config)
    {
        var version = (await ExternalTool.RunAsync("prometheus", ["--version"], null, Ct)).Output;
        return await StartPrometheusAsync(
            $"{config}remote_write: [{{ url: '{central}api/v1/write' }}]\n",
            version.Contains("version 2.", StringComparison.Ordinal) ? "--enable-feature=agent" : "--agent",
            $"--storage.agent.path={CreateDirectory()}"
        );
    }

    public async Task<Uri> StartServerAsync(string config) =>
        (
            await StartPrometheusAsync(
                config,
                "--web.enable-remote-write-receiver",
                $"--storage.tsdb.path={CreateDirectory()}"
            )
        ).Url;

    /// <summary>Returns a Prometheus whose past samples are in a block, as at a site. The samples are first written to
    /// another Prometheus, because queries of a month in the head would be much slower.</summary>
    public async Task<(Uri Url, ChildProcess Child)> StartFilledPrometheusAsync(Func<Uri, Task> fill)
    {
        const string Retention = "--storage.tsdb.retention.time=90d";
        var directory = CreateDirectory();
        var (first, _) = await StartPrometheusAsync(
            "{}",
            "--web.enable-remote-write-receiver",
            "--web.enable-admin-api",
            $"--storage.tsdb.path={directory}",
            Retention,
            // Prometheus rejects samples that are older than half of this duration.
            "--storage.tsdb.min-block-duration=90d",
            "--storage.tsdb.max-block-duration=90d"
        );
        await fill(first);
        using var patient = new HttpClient { Timeout = TimeSpan.FromMinutes(10) };
        using var response = await patient.PostAsync(new Uri(first, "api/v1/admin/tsdb/snapshot"), null, Ct);
        response.EnsureSuccessStatusCode();
        var snapshot = Directory.GetDirectories($"{directory}/snapshots").Single();
        return await StartPrometheusAsync("{}", $"--storage.tsdb.path={snapshot}", Retention);
    }

    public async Task<(Uri Url, ChildProcess Child)> StartFilledVictoriaMetricsAsync(Func<Uri, Task> fill)
    {
        string[] flags = [$"-storageDataPath={CreateDirectory()}"];
        var (url, child) = await StartAsync("victoria-metrics", "-httpListenAddr", "health", flags);
        await fill(url);
        return (url, child);
    }

    public async Task<(Uri Store, Uri Engine)> StartVictoriaMetricsAsync(
        string scrape,
        Uri alertmanager,
        params string[] flags
    )
    {
        var (store, _) = await StartAsync(
            "victoria-metrics",
            "-httpListenAddr",
            "health",
            [$"-storageDataPath={CreateDirectory()}", $"-promscrape.config={Write(scrape)}"]
        );
        var url = $"http://{store.Authority}";
        var (engine, _) = await StartAsync(
            "vmalert",
            "-httpListenAddr",
            "health",
            [
                $"-rule={Rules}",
                $"-datasource.url={url}",
                $"-remoteWrite.url={url}",
                $"-notifier.url=http://{alertmanager.Authority}",
                .. flags,
            ]
        );
        return (store, engine);
    }

    public async ValueTask DisposeAsync()
    {
        while (_started.TryPop(out var started))
        {
            await started.DisposeAsync();
        }
        _http.Dispose();
        Receiver.Dispose();
        Folder.Dispose();
    }

    public override string ToString() =>
        string.Join(
            '\n',
            [
                .. Receiver.All,
                .. _started
                    .OfType<ChildProcess>()
                    .Select(child => (object)child.Error[^Math.Min(child.Error.Length, 1500)..]),
            ]
        );

    public string CreateDirectory() => Directory.CreateDirectory($"{Folder.Path}/{Guid.NewGuid()}").FullName;

    private string Write(string config) => Folder.Write($"{Guid.NewGuid()}.yml", config);

    private async Task<(Uri, ChildProcess)> StartAsync(string program, string listen, string health, string[] flags)
    {
        ExternalTool.Require(program);
        var url = new Uri($"http://127.0.0.1:{await FreePorts.FindAsync(1)}/");
        var child = Keep(ChildProcess.Start(program, [$"{listen}={url.Authority}", .. flags]));
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            $"{program} is ready",
            async stop => (await _http.GetStringAsync(new Uri(url, health), stop)).Length > 0,
            () => child,
            Ct
        );
        return (url, child);
    }
}
