namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>The alerting pipeline behind an exporter: Prometheus with the shipped rules, Alertmanager with the shipped
/// routes, and a webhook receiver.</summary>
internal sealed class AlertChain : IAsyncDisposable
{
    public const string Pages = "pages";
    public const string Tickets = "tickets";
    public const string Watchdog = "watchdog";

    /// <summary>The timeout for waiting on an alert or a notification, long enough for a busy machine.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private const int ComplaintsShown = 5;
    private const int ComplaintLength = 600;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly TempFolder _folder = new();
    private readonly DateTimeOffset _started = TimeProvider.System.GetUtcNow();
    private WebhookReceiver? _receiver;
    private AlertmanagerProcess? _alertmanager;
    private PrometheusProcess? _prometheus;

    private AlertChain() { }

    /// <summary>Whether Prometheus and Alertmanager are installed; if not, <see cref="Need"/> skips the test.</summary>
    public static bool CanRun => ExternalTool.AreInstalled("prometheus", AlertmanagerProcess.Program);

    public WebhookReceiver Receiver => _receiver!;

    public PrometheusProcess Prometheus => _prometheus!;

    public AlertmanagerProcess Alertmanager => _alertmanager!;

    public static void Need()
    {
        ExternalTool.Require("prometheus");
        ExternalTool.Require(AlertmanagerProcess.Program);
    }

    /// <param name="rules">The text of the Prometheus rule file. Default: the shipped rules.</param>
    /// <param name="routes">Transforms the text of the shipped Alertmanager configuration.</param>
    public static async Task<AlertChain> StartAsync(
        IEnumerable<Uri> exporters,
        CancellationToken ct,
        string? rules = null,
        Func<string, string>? routes = null
    )
    {
        var chain = new AlertChain();
        try
        {
            chain._receiver = new WebhookReceiver();
            var shipped = ShippedAlerts.Alertmanager(chain.Receiver.Root);
            chain._alertmanager = await AlertmanagerProcess.StartAsync(routes?.Invoke(shipped) ?? shipped, ct);
            var file = chain._folder.Write("rules.yaml", rules ?? ShippedAlerts.Rules);
            chain._prometheus = await PrometheusProcess.StartAsync(
                port => ShippedAlerts.Prometheus(exporters, chain._alertmanager.Url, port, file),
                ct
            );
            return chain;
        }
        catch
        {
            await chain.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until a PromQL query returns at least one series.</summary>
    private Task WaitForSeriesAsync(string expression, CancellationToken ct) =>
        Eventually.HoldsAsync(
            Patience,
            expression,
            async stop => (await Prometheus.QueryAsync(expression, stop)).Count > 0,
            () => this,
            ct,
            PollInterval
        );

    /// <summary>Waits until Prometheus reports the given number of clusters with a leader and a fault tolerance of one
    /// member.</summary>
    public Task WaitUntilHealthyAsync(int clusters, CancellationToken ct) =>
        WaitForSeriesAsync(
            "count(max by (cluster) (clustermgr_raft_state{state=\"leader\"}) == 1 "
                + $"and on (cluster) clustermgr_cluster_quorum_margin == 1) == {clusters}",
            ct
        );

    /// <summary>Waits until an alert has been firing for the given time, according to Prometheus' ALERTS
    /// series.</summary>
    public Task FiresForAsync(string alert, string cluster, TimeSpan time, CancellationToken ct) =>
        Eventually.HoldsAsync(
            Patience,
            $"{alert} of {cluster} fires for {time.TotalSeconds} s",
            async stop =>
                await Prometheus.ValueAsync(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"ALERTS{{alertname=\"Clustermgr{alert}\",alertstate=\"firing\",cluster=\"{cluster}\"}} and "
                            + $"ALERTS{{alertname=\"Clustermgr{alert}\",alertstate=\"firing\","
                            + $"cluster=\"{cluster}\"}} offset {time.TotalSeconds:0}s"
                    ),
                    stop
                )
                    is not null,
            () => this,
            ct,
            PollInterval
        );

    private Task<Notification> FirstAsync(string what, Func<Notification, bool> meant, CancellationToken ct) =>
        Eventually.FindAsync(Patience, what, _ => Task.FromResult(Receiver.All.FirstOrDefault(meant)), () => this, ct);

    /// <summary>Waits for the first firing notification about the cluster to the pages receiver.</summary>
    public Task<Notification> PageAsync(string cluster, CancellationToken ct) =>
        FirstAsync(
            $"a page of {cluster}",
            notification => notification is { Receiver: Pages, Firing: true } && notification.Cluster == cluster,
            ct
        );

    /// <summary>Waits for the notification that all paging alerts of the cluster have resolved.</summary>
    public Task<Notification> ResolvedAsync(string cluster, CancellationToken ct) =>
        FirstAsync(
            $"the end of the page of {cluster}",
            notification => notification is { Receiver: Pages, Firing: false } && notification.Cluster == cluster,
            ct
        );

    /// <summary>Returns a timeline of the cluster's alerts: when each was pending or firing, in seconds after the
    /// fault.</summary>
    public async Task<string> GetTimelineAsync(string cluster, DateTimeOffset fault, CancellationToken ct)
    {
        var query = Uri.EscapeDataString($"ALERTS{{cluster=\"{cluster}\"}}");
        var answer = await Prometheus.GetAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"/api/v1/query_range?query={query}&start={_started.ToUnixTimeSeconds()}&end={TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()}&step=5"
            ),
            ct
        );
        return string.Join(
            ", ",
            answer["data"]!["result"]!
                .AsArray()
                .Select(series =>
                {
                    double At(JsonNode? sample) =>
                        sample![0]!.GetValue<double>() - (fault.ToUnixTimeMilliseconds() / 1000.0);
                    var samples = series!["values"]!.AsArray();
                    return (
                        From: At(samples[0]),
                        Text: string.Create(
                            CultureInfo.InvariantCulture,
                            $"{AlertNames.Short(series["metric"]!["alertname"]!.GetValue<string>())} "
                                + $"{series["metric"]!["alertstate"]} {At(samples[0]):0}..{At(samples[^1]):0} s"
                        )
                    );
                })
                .OrderBy(entry => entry.From)
                .Select(entry => entry.Text)
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_prometheus is not null)
        {
            await _prometheus.DisposeAsync();
        }
        if (_alertmanager is not null)
        {
            await _alertmanager.DisposeAsync();
        }
        _receiver?.Dispose();
        _folder.Dispose();
    }

    /// <summary>Truncates a log line for the message of a failed test.</summary>
    private static string Shortened(string line) => line[..Math.Min(line.Length, ComplaintLength)];

    public override string ToString() =>
        $"{string.Join('\n', Receiver.All)}\n"
        + $"{string.Join('\n', Prometheus.Complaints.TakeLast(ComplaintsShown).Select(Shortened))}\n"
        + _alertmanager!.Child.Error;
}
