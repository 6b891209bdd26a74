namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A real Alertmanager process, not clustered, with its own data directory and port.</summary>
internal sealed partial class AlertmanagerProcess : IAsyncDisposable
{
    public const string Program = "prometheus-alertmanager";

    private readonly TempFolder _folder;
    private readonly HttpClient _http;

    private AlertmanagerProcess(TempFolder folder, ChildProcess child, Uri url)
    {
        _folder = folder;
        Child = child;
        Url = url;
        _http = new HttpClient { BaseAddress = url, Timeout = ExporterProcess.Patience };
    }

    public ChildProcess Child { get; private set; }

    public Uri Url { get; }

    public static async Task<AlertmanagerProcess> StartAsync(
        string config,
        CancellationToken ct,
        string webConfig = "{}"
    )
    {
        var folder = new TempFolder();
        folder.Write("alertmanager.yml", config);
        folder.Write("web.yml", webConfig);
        try
        {
            var (child, url) = await LaunchAsync(folder, port: 0, ct);
            return new AlertmanagerProcess(folder, child, url);
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Restarts Alertmanager with its data. Uses SIGTERM, because Alertmanager saves its notification log only
    /// on graceful shutdown and every 15 minutes.</summary>
    public async Task RestartAsync(CancellationToken ct)
    {
        Child.Signal(PosixSignal.SIGTERM);
        await Child.EndAsync(ExporterProcess.Patience, ct);
        await Child.DisposeAsync();
        (Child, _) = await LaunchAsync(_folder, Url.Port, ct);
    }

    private static async Task<(ChildProcess Child, Uri Url)> LaunchAsync(
        TempFolder folder,
        int port,
        CancellationToken ct
    )
    {
        var child = ChildProcess.Start(
            Program,
            [
                $"--config.file={Path.Combine(folder.Path, "alertmanager.yml")}",
                $"--storage.path={Path.Combine(folder.Path, "data")}",
                $"--web.config.file={Path.Combine(folder.Path, "web.yml")}",
                $"--web.listen-address=127.0.0.1:{port}",
                "--cluster.listen-address=",
            ]
        );
        try
        {
            var address = await Eventually.FindAsync(
                ExporterProcess.Patience,
                "Alertmanager listens",
                _ =>
                    Task.FromResult(
                        Listening().Match(child.Error) is { Success: true } said ? said.Groups[1].Value
                        : child.Ended ? throw new InvalidOperationException($"it ended: {child}")
                        : null
                    ),
                () => child,
                ct
            );
            return (child, new Uri($"http://{address}"));
        }
        catch
        {
            await child.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the labels of each firing alert with the given name.</summary>
    public Task<ImmutableArray<ImmutableDictionary<string, string>>> LabelsAsync(string alert, CancellationToken ct) =>
        ReadAsync(alert, "labels", ct);

    /// <summary>Returns the current annotations of each firing alert with the given name. Alertmanager sends no
    /// notification when only annotations change.</summary>
    public Task<ImmutableArray<ImmutableDictionary<string, string>>> AnnotationsAsync(
        string alert,
        CancellationToken ct
    ) => ReadAsync(alert, "annotations", ct);

    private async Task<ImmutableArray<ImmutableDictionary<string, string>>> ReadAsync(
        string alert,
        string part,
        CancellationToken ct
    ) =>
        [
            .. JsonNode
                .Parse(await _http.GetStringAsync($"/api/v2/alerts?active=true&filter=alertname=%22{alert}%22", ct))!
                .AsArray()
                .Select(entry =>
                    entry![part]!
                        .AsObject()
                        .ToImmutableDictionary(label => label.Key, label => label.Value!.GetValue<string>())
                ),
        ];

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Child.DisposeAsync();
        _folder.Dispose();
    }

    [GeneratedRegex(@"msg=""Listening on"" address=(\S+)")]
    private static partial Regex Listening();
}
