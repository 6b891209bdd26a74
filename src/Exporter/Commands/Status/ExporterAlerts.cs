using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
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

    /// <summary>A short form of <see cref="Note"/> for the verdict line.</summary>
    public string? Gap { get; init; }

    /// <summary>Whether the exporter runs, and has not answered in full. Alerts may be firing, so no cluster may be
    /// reported as healthy.</summary>
    public bool IsRefused { get; private init; }

    /// <summary>The requested clusters that the exporter polls, by name.</summary>
    private ImmutableDictionary<string, ApiClusterResponse> Clusters { get; init; } = [];

    /// <summary>Why the request for the clusters failed; null if it succeeded.</summary>
    private ExporterAlerts? Failure { get; init; }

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

    public ExporterAlerts WithoutTestPages() =>
        this with
        {
            List = List with
            {
                Alerts = List.Alerts.RemoveAll(alert => alert.Labels.Contains(new("page", TestPage.Name))),
            },
        };

    public bool Polls(ClusterConfig cluster) => Clusters.GetValueOrDefault(cluster.Name)?.Facts.Polls(cluster) is true;

    public bool WatchesAll(ClusterConfig cluster) =>
        Clusters.GetValueOrDefault(cluster.Name)?.Facts.WatchesAll(cluster) is true;

    /// <summary>Null for a sidecar that polls only its own member.</summary>
    public WatchedCluster? FindReport(string cluster) =>
        Clusters.GetValueOrDefault(cluster) is { Facts.PollsOneMember: false, Report: { } report } page
            ? new(page, report, this)
            : null;

    /// <summary>Returns these alerts if the exporter polls the cluster, otherwise an empty result with an
    /// explanation.</summary>
    public ExporterAlerts ForCluster(string cluster) =>
        List.At is null || (Failure is null ? Clusters.ContainsKey(cluster) : IsPageFiring(cluster) is true)
            ? this
            : Failure
                ?? CreateUnknown(
                    $"the exporter watches no cluster {Quoted.From(cluster)}; it may have another name there",
                    "the exporter does not watch this cluster"
                );

    /// <summary>Queries the exporter. A failure is returned in <see cref="Note"/> instead of being thrown.</summary>
    /// <param name="clusters">The clusters for which to fetch the exporter's report too.</param>
    public static async Task<ExporterAlerts> FetchAsync(
        ExporterAddress exporter,
        IEnumerable<string> clusters,
        CancellationToken ct,
        HttpMessageHandler? transport = null
    )
    {
        using var client = new ExporterClient(exporter, RequestTimeout, transport);
        ExporterAlerts? alerts = null;
        try
        {
            alerts = Read(await client.GetAlertsAsync(ct)) with
            {
                Runbooks = exporter.Socket is null ? $"{exporter.Url}runbooks#" : null,
            };
            var pages = alerts.List.At is null ? [] : await client.GetReportsAsync([.. clusters], ct);
            return alerts with { Clusters = pages.ToImmutableDictionary(page => page.Report!.Cluster) };
        }
        catch (ExporterException e)
        {
            var failure = CreateUnknown(
                e.Message,
                e.Status switch
                {
                    null => "the exporter does not answer",
                    HttpStatusCode.TooManyRequests => "the exporter is rate-limiting requests",
                    HttpStatusCode.Unauthorized => "the exporter requires a valid login",
                    _ => $"the exporter answers with HTTP {(int)e.Status}",
                }
            ) with
            {
                IsRefused = alerts is not null || e.Status == HttpStatusCode.TooManyRequests,
            };
            return alerts is null ? failure : alerts with { Failure = failure };
        }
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
                    alerts.FindReport(name)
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
