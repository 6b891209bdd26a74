using System.Text.Json.Nodes;

namespace ClustermgrExporter.Commands.Status;

/// <summary>What a running exporter says: the alerts of all its clusters, and its view of those that are asked
/// for.</summary>
/// <param name="List">Without a time when it could not be asked, or evaluates no alerts.</param>
/// <param name="Note">Why the alerts are unknown, as a sentence; null when they are known.</param>
internal sealed record ExporterAlerts(AlertListDocument List, string? Note)
{
    private const int MaxBytes = 256 << 20;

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
        using var http = exporter.Connect(RequestTimeout, MaxBytes);
        ExporterAlerts? read = null;
        try
        {
            using var answer = await http.GetAsync(ApiEndpoints.Alerts.TrimStart('/'), ct);
            if (answer.StatusCode == HttpStatusCode.TooManyRequests)
            {
                return TooBusy;
            }
            if (answer.StatusCode != HttpStatusCode.OK)
            {
                return CreateUnknown(
                    answer.StatusCode != HttpStatusCode.Unauthorized ? $"it answers with HTTP {(int)answer.StatusCode}"
                    : exporter.Login is null
                        ? "it requires a password; give --exporter.username and --exporter.password-file"
                    : "it refuses the login"
                );
            }
            var alerts = Read(await answer.Content.ReadAsByteArrayAsync(ct)) with
            {
                Runbooks = exporter.Socket is null ? $"{exporter.Url}runbooks#" : null,
                PageSeverities = pageSeverities,
            };
            read = alerts;
            return await alerts.ReadClustersAsync(http, [.. clusters], ct);
        }
        catch (Exception e) when (exporter.DescribeFailure(e, RequestTimeout, "--exporter.ca-file") is { } reason)
        {
            return read ?? CreateUnknown($"no answer from {exporter.Url}: {reason}");
        }
        catch (Exception e)
            when (e is JsonException or InvalidOperationException or KeyNotFoundException or FormatException)
        {
            return CreateUnknown($"what answers at {exporter.Url} is not an exporter, or has another version");
        }
    }

    /// <summary>Reads its view of all clusters at once: of hundreds, a limit of its requests would refuse
    /// some.</summary>
    /// <param name="asked">Those that are to be shown as it sees them.</param>
    internal async Task<ExporterAlerts> ReadClustersAsync(
        HttpClient http,
        ImmutableArray<string> asked,
        CancellationToken ct
    )
    {
        var query = asked.IsEmpty || List.At is null ? "" : $"?{ApiEndpoints.Report}";
        var answer = JsonNode.Parse(
            await http.GetByteArrayAsync($"{ApiEndpoints.Clusters.TrimStart('/')}{query}", ct)
        )!;
        var watching = this with { Clusters = [.. answer["clusters"]!.AsArray().Select(one => (string)one!["name"]!)] };
        var pages = answer["reports"]?.AsArray().ToList() ?? [];
        // 1.1.0 has a report of one cluster at a time.
        foreach (
            var cluster in asked.Where(name =>
                answer["reports"] is null && query.Length > 0 && watching.Clusters.Contains(name)
            )
        )
        {
            using var one = await http.GetAsync(
                $"{ApiEndpoints.Clusters.TrimStart('/')}/{Uri.EscapeDataString(cluster)}{query}",
                ct
            );
            if (!one.IsSuccessStatusCode)
            {
                break;
            }
            pages.Add(JsonNode.Parse(await one.Content.ReadAsByteArrayAsync(ct)));
        }
        return watching with
        {
            Reports = ReadReports(pages, watching)
                .Where(one => asked.Contains(one.Cluster))
                .ToImmutableDictionary(one => one.Cluster, StringComparer.Ordinal),
        };
    }

    /// <summary>A sidecar that polls one member does not see the others.</summary>
    private static IEnumerable<WatchedCluster> ReadReports(List<JsonNode?> pages, ExporterAlerts alerts) =>
        from page in pages
        let facts = page["cluster"]!.AsObject()
        where !(bool)facts["sidecar"]! && page["report"] is not null
        select new WatchedCluster(
            facts,
            page["report"]!.Deserialize(CommandJsonContext.Default.ReportDocument)!,
            alerts
        );

    private static ExporterAlerts CreateUnknown(string why, string gap = "the exporter does not answer") =>
        new(Unknown, $"pending and firing alerts are not known: {why}") { Gap = gap };

    private static ExporterAlerts Read(byte[] body) =>
        JsonSerializer.Deserialize(body, CommandJsonContext.Default.AlertListDocument) is { At: not null } list
            ? new(list, null)
            : CreateUnknown(
                "the exporter has just started, or is older than this program",
                "the exporter has not evaluated its alerts"
            );
}
