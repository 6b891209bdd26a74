namespace ClustermgrExporter.Commands.Status;

/// <summary>What a running exporter says: the alerts of all its clusters, and its view of those that are asked
/// for.</summary>
/// <param name="List">Without a time when it could not be asked, or evaluates no alerts.</param>
/// <param name="Note">Why the alerts are unknown, as a sentence; null when they are known.</param>
internal sealed record ExporterAlerts(AlertListDocument List, string? Note)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private static readonly AlertListDocument Unknown = new(null, null, []);

    private static readonly ExporterAlerts TooBusy = CreateUnknown(
        "the exporter refuses more requests for now",
        "the exporter refuses more requests for now"
    ) with
    {
        IsRefused = true,
    };

    /// <summary>The <see cref="Note"/> in a few words.</summary>
    public string? Gap { get; init; }

    /// <summary>Whether it knows more, and refuses to say it now: then nobody may call a cluster healthy.</summary>
    public bool IsRefused { get; private init; }

    /// <summary>Those that it watches; null if it did not say.</summary>
    private ImmutableHashSet<string>? Clusters { get; init; }

    /// <summary>By name, those that were asked for and of which it sees all members.</summary>
    public IReadOnlyDictionary<string, WatchedCluster> Reports { get; private init; } =
        ImmutableDictionary<string, WatchedCluster>.Empty;

    /// <summary>URL of its runbooks, before the anchor of an entry; null when none can be opened.</summary>
    public string? Runbooks { get; init; }

    /// <summary>Values of the label severity that wake somebody.</summary>
    public ImmutableArray<string> PageSeverities { get; init; } = [];

    /// <summary>Severities of the alerts of a cluster that fire now, or later. A ticket
    /// about the exporter itself says nothing about the cluster.</summary>
    public IEnumerable<Severity?> GetSeverities(string cluster, bool onlyNow) =>
        List.Of(cluster)
            .Where(alert => alert.FiresAt is null || !onlyNow)
            .Select(alert =>
                IsPage(alert) ? Severity.Page
                : alert.Labels.Any(label => label.Name == "cluster" && label.Value == cluster) ? Severity.Ticket
                : (Severity?)null
            );

    /// <summary>Whether a page of the cluster fires now; null when the exporter did not say.</summary>
    public bool? IsPageFiring(string cluster) =>
        List.At is null ? null : List.Of(cluster).Any(alert => alert.FiresAt is null && IsPage(alert));

    private bool IsPage(AlertDocument alert) =>
        alert.Labels.Any(label => label.Name == "severity" && PageSeverities.Contains(label.Value));

    /// <summary>Returns this for a cluster that the exporter watches, else nothing with a note.</summary>
    public ExporterAlerts ForCluster(string cluster) =>
        List.At is null || (Clusters?.Contains(cluster) ?? IsPageFiring(cluster) is true) ? this
        : Clusters is null ? TooBusy
        : CreateUnknown(
            $"the exporter watches no cluster {Quoted.From(cluster)}; it may have another name there",
            "the exporter does not watch this cluster"
        );

    /// <summary>Asks an exporter. An error becomes the note.</summary>
    /// <param name="pageSeverities">As <see cref="PageSeverities"/>.</param>
    /// <param name="clusters">Those that are to be shown as it sees them.</param>
    /// <exception cref="OperationCanceledException"><paramref name="ct"/> was cancelled.</exception>
    public static async Task<ExporterAlerts> FetchAsync(
        ExporterAddress exporter,
        ImmutableArray<string> pageSeverities,
        IEnumerable<string> clusters,
        CancellationToken ct
    )
    {
        using var client = new ExporterClient(exporter, RequestTimeout);
        ExporterAlerts? alerts = null;
        try
        {
            alerts = Read(await client.GetAlertsAsync(ct)) with
            {
                Runbooks = exporter.Socket is null ? $"{exporter.Url}runbooks#" : null,
                PageSeverities = pageSeverities,
            };
            return await alerts.ReadClustersAsync(client, [.. clusters], ct);
        }
        catch (ExporterException e)
        {
            return alerts ?? (e.Status == HttpStatusCode.TooManyRequests ? TooBusy : CreateUnknown(e.Message));
        }
    }

    /// <summary>Reads all clusters in one request: hundreds of requests would exceed the exporter's rate
    /// limit.</summary>
    /// <param name="wanted">The clusters to show as the exporter sees them.</param>
    internal async Task<ExporterAlerts> ReadClustersAsync(
        ExporterClient client,
        ImmutableArray<string> wanted,
        CancellationToken ct
    )
    {
        var withReports = !wanted.IsEmpty && List.At is not null;
        var list = await client.GetClustersAsync(withReports, ct);
        var watching = this with { Clusters = [.. list.Clusters.Select(cluster => cluster.Name)] };
        var pages = list.Reports?.ToList() ?? [];
        // 1.1.0 reports one cluster at a time.
        foreach (var cluster in withReports && list.Reports is null ? wanted.Intersect(watching.Clusters) : [])
        {
            pages.Add(await client.GetClusterAsync(cluster, ApiEndpoints.Report, ct));
        }
        return watching with
        {
            // A sidecar that polls one member does not see the others.
            Reports = pages
                .Where(page => !page.Facts.Sidecar && page.Report is { } report && wanted.Contains(report.Cluster))
                .Select(page => new WatchedCluster(page, page.Report!, watching))
                .ToImmutableDictionary(cluster => cluster.Cluster, StringComparer.Ordinal),
        };
    }

    private static ExporterAlerts CreateUnknown(string why, string gap = "the exporter does not answer") =>
        new(Unknown, $"pending and firing alerts are not known: {why}") { Gap = gap };

    private static ExporterAlerts Read(AlertListDocument list) =>
        list.At is not null
            ? new(list, null)
            : CreateUnknown(
                "the exporter has just started, or is older than this program",
                "the exporter has not evaluated its alerts"
            );
}
