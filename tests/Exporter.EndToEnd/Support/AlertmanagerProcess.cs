namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A single real Alertmanager with its own folder and port.</summary>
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

    public static async Task<AlertmanagerProcess> StartAsync(string config, CancellationToken ct)
    {
        var folder = new TempFolder();
        folder.Write("alertmanager.yml", config);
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

    /// <summary>Ends it, and starts it again with its data. It stores what it has sent only when it is told to end, and
    /// every quarter of an hour.</summary>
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

    /// <summary>Labels of each firing alert of a name.</summary>
    public Task<ImmutableArray<ImmutableDictionary<string, string>>> LabelsAsync(string alert, CancellationToken ct) =>
        ReadAsync(alert, "labels", ct);

    /// <summary>What each firing alert of a name says by now. A change of it is not notified.</summary>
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
                .Select(one =>
                    one![part]!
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
