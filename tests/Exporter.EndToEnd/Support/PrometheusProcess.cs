namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A real Prometheus process with its own data directory and port.</summary>
internal sealed partial class PrometheusProcess : IAsyncDisposable
{
    private readonly TempFolder _folder;
    private readonly HttpClient _http;

    private readonly int _port;

    private PrometheusProcess(TempFolder folder, ChildProcess child, int port)
    {
        _folder = folder;
        _port = port;
        Child = child;
        _http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}"), Timeout = ExporterProcess.Patience };
    }

    public Uri Url => _http.BaseAddress!;

    /// <summary>The directory of prometheus.yml.</summary>
    public string Folder => _folder.Path;

    public ChildProcess Child { get; private set; }

    /// <summary>The warnings and errors in the Prometheus log.</summary>
    public IEnumerable<string> Complaints =>
        Child
            .Error.Split('\n')
            .Where(line =>
                line.Contains("level=", StringComparison.Ordinal)
                && !line.Contains("level=info", StringComparison.Ordinal)
                && !line.Contains("level=debug", StringComparison.Ordinal)
            );

    /// <summary>Log lines of scrapes that failed for any reason except a timeout.</summary>
    public IEnumerable<string> RefusedScrapes =>
        Child
            .Error.Split('\n')
            .Where(line =>
                (
                    line.Contains("msg=\"Scrape failed\"", StringComparison.Ordinal)
                    || line.Contains("msg=\"Append failed\"", StringComparison.Ordinal)
                ) && !line.Contains("context deadline exceeded", StringComparison.Ordinal)
            );

    /// <summary>Starts a Prometheus that scrapes itself and the targets every three seconds, with a three-second
    /// timeout.</summary>
    /// <param name="targets">The job name and metrics URL of each target.</param>
    public static Task<PrometheusProcess> StartAsync(
        IEnumerable<(string Job, Uri Url)> targets,
        CancellationToken ct
    ) =>
        StartAsync(
            port =>
                $"global: {{ scrape_interval: 3s, scrape_timeout: 3s }}\nscrape_configs:\n- {{ job_name: itself, "
                + $"static_configs: [{{ targets: ['127.0.0.1:{port}'] }}] }}\n"
                + string.Concat(
                    targets.Select(target =>
                        $"- {{ job_name: {target.Job}, metrics_path: {target.Url.AbsolutePath}, static_configs: [{{ "
                        + $"targets: ['{target.Url.Authority}'] }}] }}\n"
                    )
                ),
            ct
        );

    /// <param name="config">Creates the text of prometheus.yml from the port on which Prometheus will listen.</param>
    public static async Task<PrometheusProcess> StartAsync(
        Func<int, string> config,
        CancellationToken ct,
        string webConfig = "{}"
    )
    {
        ExternalTool.Require("prometheus");
        var folder = new TempFolder();
        // Prometheus scrapes itself, so its port must be chosen before the configuration is written.
        var port = FreePort();
        folder.Write("prometheus.yml", config(port));
        folder.Write("web.yml", webConfig);
        try
        {
            return new PrometheusProcess(folder, await LaunchAsync(folder, port, ct), port);
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Kills Prometheus, and starts it again with the same data directory.</summary>
    public async Task RestartAsync(CancellationToken ct)
    {
        await Child.DisposeAsync();
        Child = await LaunchAsync(_folder, _port, ct);
    }

    private static async Task<ChildProcess> LaunchAsync(TempFolder folder, int port, CancellationToken ct)
    {
        var child = ChildProcess.Start(
            "prometheus",
            [
                $"--config.file={Path.Combine(folder.Path, "prometheus.yml")}",
                "--log.level=debug",
                // docs/alerting-reference.md recommends this grace period.
                "--rules.alert.for-grace-period=1m",
                $"--storage.tsdb.path={Path.Combine(folder.Path, "data")}",
                $"--web.config.file={Path.Combine(folder.Path, "web.yml")}",
                "--web.enable-remote-write-receiver",
                $"--web.listen-address=127.0.0.1:{port}",
            ]
        );
        try
        {
            await Eventually.HoldsAsync(
                ExporterProcess.Patience,
                "Prometheus is ready",
                async stop =>
                {
                    if (Ready().IsMatch(child.Error))
                    {
                        return true;
                    }
                    if (!child.Ended)
                    {
                        return false;
                    }
                    await child.EndAsync(ExporterProcess.Patience, stop); // collects the remaining output
                    throw new InvalidOperationException($"it ended: {child}");
                },
                () => child,
                ct
            );
            return child;
        }
        catch
        {
            await child.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs an instant query, and returns the labels and value of each series.</summary>
    public async Task<IReadOnlyList<(JsonObject Labels, double Value)>> QueryAsync(
        string expression,
        CancellationToken ct
    )
    {
        var answer = JsonNode.Parse(
            await _http.GetStringAsync($"/api/v1/query?query={Uri.EscapeDataString(expression)}", ct)
        )!;
        return
        [
            .. answer["data"]!["result"]!
                .AsArray()
                .Select(element =>
                    (
                        element!["metric"]!.AsObject(),
                        double.Parse(element["value"]![1]!.GetValue<string>(), CultureInfo.InvariantCulture)
                    )
                ),
        ];
    }

    /// <summary>Runs an instant query and returns its value; null unless the result has exactly one series.</summary>
    public async Task<double?> ValueAsync(string expression, CancellationToken ct) =>
        await QueryAsync(expression, ct) is [var (_, value)] ? value : null;

    public async Task<JsonNode> GetAsync(string path, CancellationToken ct) =>
        JsonNode.Parse(await _http.GetStringAsync(path, ct))!;

    public Task<string> TextAsync(string path, CancellationToken ct) => _http.GetStringAsync(path, ct);

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Child.DisposeAsync();
        _folder.Dispose();
    }

    private static int FreePort()
    {
        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        listener.Start();
        return ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
    }

    [GeneratedRegex("Server is ready to receive web requests")]
    private static partial Regex Ready();
}
