using Clustermgr.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The alerts of all clusters of a running exporter, and its reports on the requested clusters.</summary>
/// <param name="List">The alerts. The timestamp is null if the query failed or no rules were evaluated yet.</param>
/// <param name="Note">A sentence on why the alerts are unknown; null if they are known.</param>
internal sealed record ExporterAlerts(AlertListDocument List, string? Note)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private static readonly AlertListDocument Unknown = new(null, null, []);

    private static readonly ExporterAlerts TooBusy = CreateUnknown(
        "the exporter is rate-limiting requests",
        "the exporter is rate-limiting requests"
    ) with
    {
        IsRefused = true,
    };

    /// <summary>A short form of <see cref="Note"/> for the verdict line.</summary>
    public string? Gap { get; init; }

    /// <summary>Whether the exporter rate-limited the query. Alerts may be firing, so no cluster may be reported as
    /// healthy.</summary>
    public bool IsRefused { get; private init; }

    /// <summary>The names of the clusters that the exporter polls; null if that request failed.</summary>
    private ImmutableHashSet<string>? Clusters { get; init; }

    /// <summary>The exporter's reports by cluster name, for the requested clusters whose members it polls
    /// completely.</summary>
    public IReadOnlyDictionary<string, WatchedCluster> Reports { get; private init; } =
        ImmutableDictionary<string, WatchedCluster>.Empty;

    /// <summary>The URL of the exporter's runbook page, ending in '#'; null if a browser cannot reach the
    /// exporter.</summary>
    public string? Runbooks { get; init; }

    /// <summary>A ticket about the exporter itself does not count for a cluster.</summary>
    public AlertCounts Count(string cluster) =>
        AlertCounts.Of(
            from alert in List.Of(cluster)
            where alert.Page || alert.Labels.Contains(new("cluster", cluster))
            select (alert.Page, alert.FiresAt is null)
        );

    public bool? IsPageFiring(string cluster) => List.At is null ? null : Count(cluster).FiringPages > 0;

    /// <summary>Returns these alerts if the exporter polls the cluster, otherwise an empty result with an
    /// explanation.</summary>
    public ExporterAlerts ForCluster(string cluster) =>
        List.At is null || (Clusters?.Contains(cluster) ?? IsPageFiring(cluster) is true) ? this
        : Clusters is null ? TooBusy
        : CreateUnknown(
            $"the exporter watches no cluster {Quoted.From(cluster)}; it may have another name there",
            "the exporter does not watch this cluster"
        );

    /// <summary>Queries the exporter. A failure is returned in <see cref="Note"/> instead of being thrown.</summary>
    /// <param name="clusters">The clusters for which to fetch the exporter's report too.</param>
    public static async Task<ExporterAlerts> FetchAsync(
        ExporterAddress exporter,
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
            };
            return await alerts.ReadClustersAsync(client, [.. clusters], ct);
        }
        catch (ExporterException e)
        {
            return alerts
                ?? e.Status switch
                {
                    null => CreateUnknown(e.Message, "the exporter does not answer"),
                    HttpStatusCode.TooManyRequests => TooBusy,
                    HttpStatusCode.Unauthorized => CreateUnknown(e.Message, "the exporter requires a valid login"),
                    _ => CreateUnknown(e.Message, $"the exporter answers with HTTP {(int)e.Status}"),
                };
        }
    }

    /// <summary>Fetches the reports of all clusters in one request: hundreds of requests would exceed the exporter's
    /// rate limit.</summary>
    internal async Task<ExporterAlerts> ReadClustersAsync(
        ExporterClient client,
        ImmutableArray<string> wanted,
        CancellationToken ct
    )
    {
        var withReports = !wanted.IsEmpty && List.At is not null;
        var list = await client.GetClustersAsync(withReports, ct);
        var watching = this with { Clusters = [.. list.Clusters.Select(cluster => cluster.Name)] };
        return watching with
        {
            // Skip the reports of sidecars that poll only their own member.
            Reports = (list.Reports ?? [])
                .Where(page => !page.Facts.Sidecar && page.Report is { } report && wanted.Contains(report.Cluster))
                .Select(page => new WatchedCluster(page, page.Report!, watching))
                .ToImmutableDictionary(cluster => cluster.Cluster, StringComparer.Ordinal),
        };
    }

    /// <summary>Fetches reports without knowing any member.</summary>
    /// <param name="names">Empty for all clusters of the exporter.</param>
    public static async Task<IClusterReport[]> FetchReportsAsync(
        ExporterAddress exporter,
        ImmutableArray<string> names,
        CancellationToken ct
    )
    {
        using var client = new ExporterClient(exporter, RequestTimeout);
        names = names.IsEmpty
            ? [.. (await client.GetClustersAsync(withReports: false, ct)).Clusters.Select(cluster => cluster.Name)]
            : names;
        var alerts = await FetchAsync(exporter, names, ct);
        return names.IsEmpty
            ? throw new ExporterException("the exporter watches no cluster")
            :
            [
                .. names.Select(name =>
                    alerts.Reports.GetValueOrDefault(name)
                    ?? throw new ExporterException(
                        alerts.ForCluster(name).Note
                            ?? $"the exporter sees only one member of {name}; give --clustermgr.url"
                    )
                ),
            ];
    }

    private static ExporterAlerts CreateUnknown(string why, string gap) =>
        new(Unknown, $"pending and firing alerts are not known: {why}") { Gap = gap };

    private static ExporterAlerts Read(AlertListDocument list) =>
        list.At is not null
            ? new(list, null)
            : CreateUnknown("the exporter has just started", "the exporter has not evaluated its alerts");
}
