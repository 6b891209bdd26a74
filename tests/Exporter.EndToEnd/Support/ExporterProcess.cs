namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A running exporter process that listens on its own port.</summary>
internal sealed partial class ExporterProcess : IAsyncDisposable
{
    /// <summary>The timeout for normally quick operations of the exporter, long enough for a busy machine.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    private readonly HttpClient _http;

    private ExporterProcess(ChildProcess child, Uri metrics)
    {
        Child = child;
        Metrics = metrics;
        _http = new HttpClient { BaseAddress = metrics, Timeout = Patience };
    }

    public ChildProcess Child { get; }

    public Uri Metrics { get; }

    public Uri Root => new(Metrics, "/");

    /// <summary>Starts the exporter and waits until it listens. It may not have polled yet.</summary>
    /// <param name="port">The port to listen on; 0 for any free port.</param>
    public static async Task<ExporterProcess> StartAsync(
        IEnumerable<string> arguments,
        CancellationToken ct,
        IEnumerable<KeyValuePair<string, string>>? environment = null,
        int port = 0,
        string host = "127.0.0.1"
    )
    {
        return await ServingAsync(
            ProgramUnderTest.Start([.. arguments, $"--web.listen-address={host}:{port}"], environment),
            ct
        );
    }

    /// <summary>Starts the exporter with a limit on open file descriptors.</summary>
    public static Task<ExporterProcess> StartLimitedAsync(
        int descriptors,
        IEnumerable<string> arguments,
        CancellationToken ct
    ) =>
        ServingAsync(
            ProgramUnderTest.StartLimited(descriptors, [.. arguments, "--web.listen-address=127.0.0.1:0"]),
            ct
        );

    /// <summary>Waits until a started exporter listens.</summary>
    public static async Task<ExporterProcess> ServingAsync(ChildProcess child, CancellationToken ct)
    {
        try
        {
            // The serve command logs its address to stderr; the demo command prints it to stdout.
            var url = await Eventually.FindAsync(
                Patience,
                "it says where it serves",
                _ =>
                    Task.FromResult(
                        Serving().Match(child.Error) is { Success: true } logged ? logged.Groups[1].Value
                        : Printed().Match(child.Output) is { Success: true } printed ? printed.Groups[1].Value
                        : child.Ended ? throw new InvalidOperationException($"it ended during startup: {child}")
                        : null
                    ),
                () => child,
                ct
            );
            return new ExporterProcess(child, new Uri(url));
        }
        catch
        {
            await child.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a command of the exporter to completion, and returns its exit code and output.</summary>
    public static async Task<(int Exit, string Output, string Error)> RunAsync(
        IEnumerable<string> arguments,
        CancellationToken ct,
        IEnumerable<KeyValuePair<string, string>>? environment = null
    )
    {
        await using var child = ProgramUnderTest.Start(arguments, environment);
        var exit = await child.EndAsync(Patience, ct);
        return (exit, child.Output, child.Error);
    }

    public Task<HttpResponseMessage> GetAsync(string path, CancellationToken ct) => _http.GetAsync(path, ct);

    public Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, CancellationToken ct) =>
        _http.SendAsync(new HttpRequestMessage(method, path), ct);

    public Task<string> TextAsync(string path, CancellationToken ct) => _http.GetStringAsync(path, ct);

    /// <summary>Scrapes /metrics and parses the response strictly.</summary>
    public async Task<ScrapedMetrics> ScrapeAsync(CancellationToken ct) =>
        ExpositionParser.Parse(await _http.GetByteArrayAsync(Metrics, ct), MetricsFormat.Text004);

    /// <summary>Scrapes repeatedly until the metrics satisfy the condition, for at most
    /// <paramref name="bound"/>.</summary>
    public async Task<ScrapedMetrics> ScrapeUntilAsync(
        string what,
        Func<ScrapedMetrics, bool> holds,
        CancellationToken ct,
        TimeSpan? bound = null
    )
    {
        ScrapedMetrics? last = null;
        return await Eventually.FindAsync(
            bound ?? Patience,
            what,
            async stop =>
            {
                last = await ScrapeAsync(stop);
                return holds(last) ? last : null;
            },
            () =>
                $"{string.Join('\n', last?.All("clustermgr_up").Select(up => $"{string.Join(',', up.Pairs)} {up.Text}") ?? [])}\n{Child}",
            ct
        );
    }

    /// <summary>Repeats init until it succeeds, because a busy cluster can miss its fixed timeout.</summary>
    public static Task InitAsync(string members, string output, CancellationToken ct)
    {
        (int Exit, string, string) last = default;
        return Eventually.HoldsAsync(
            AlertChain.Patience,
            "init succeeds",
            async stop => (last = await RunAsync(["init", members, $"--output={output}"], stop)).Exit == 0,
            () => last,
            ct
        );
    }

    /// <summary>Waits until /-/ready succeeds, which means that the first poll of every member has finished or
    /// failed.</summary>
    public Task ReadyAsync(CancellationToken ct) =>
        Eventually.HoldsAsync(
            Patience,
            "it is ready",
            async stop =>
            {
                using var answer = await GetAsync("/-/ready", stop);
                return answer.IsSuccessStatusCode;
            },
            () => Child,
            ct
        );

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Child.DisposeAsync();
    }

    [GeneratedRegex(@"serving .*(?: url=|""url"":"")(https?://[^\s""]+)")]
    private static partial Regex Serving();

    [GeneratedRegex(@"^metrics +(https?://\S+)$", RegexOptions.Multiline)]
    private static partial Regex Printed();
}
