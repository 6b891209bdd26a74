using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ClustermgrExporter.Web.Api;

/// <summary>The JSON conventions of the API and the command line: names are camelCase, unknown values are null, and
/// times are UTC with milliseconds. IDs, terms and indexes are strings, because JavaScript rounds numbers above
/// 2^53.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Serialization,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase
)]
[JsonSerializable(typeof(ClusterListDocument))]
[JsonSerializable(typeof(ClusterPageDocument))]
[JsonSerializable(typeof(EventListDocument))]
[JsonSerializable(typeof(AlertListDocument))]
[JsonSerializable(typeof(ExporterDocument))]
[JsonSerializable(typeof(ErrorDocument))]
[JsonSerializable(typeof(SdTarget[]))]
internal sealed partial class ApiJsonContext : JsonSerializerContext;

/// <param name="At">The time of the newest poll of any cluster; null if there is no cluster.</param>
/// <param name="Reports">The reports for the <c>status</c> command; null unless requested.</param>
internal sealed record ClusterListDocument(
    string? At,
    string Version,
    string TelemetryPath,
    double PollIntervalSeconds,
    ImmutableArray<ClusterListEntry> Clusters,
    IEnumerable<ClusterReportDocument>? Reports
);

internal sealed record ClusterReportDocument(ClusterWithHistory Cluster, ReportDocument Report);

/// <param name="Report">The report for the <c>status</c> command; null unless requested.</param>
internal sealed record ClusterPageDocument(
    string At,
    double PollIntervalSeconds,
    ClusterWithHistory Cluster,
    ReportDocument? Report = null,
    IEnumerable<DiskHealthDocument>? Disks = null
);

internal sealed record DiskHealthDocument(
    string Id,
    string Health,
    double? LatencySeconds,
    double? PeerLatencySeconds,
    long? BadShards,
    uint[]? DamagedVolumes = null
)
{
    /// <returns>The health of each disk; null until the disks have been listed and measured.</returns>
    public static IEnumerable<DiskHealthDocument>? List(DiskAnalysis analysis) =>
        analysis.Snapshot is { HostChunks: { } chunks, DiskIo.BeganAt: not null }
            ? from host in chunks.Hosts.Values
            from disk in host.Listed
            let measured = analysis.Health.Measure(host.Host, disk)
            orderby disk.Id
            select new DiskHealthDocument(
                JsonText.FormatId(disk.Id),
                LabelNames.ToLabel(measured.Health),
                measured.LatencySeconds,
                measured.PeerLatencySeconds,
                measured.BadShards,
                measured.DamagedVolumes?.Order().ToArray() ?? []
            )
            : null;
}

internal sealed record EventListDocument(string? At, ImmutableArray<EventDocument> Events);

/// <param name="At">The time of the last rule evaluation; null before the first.</param>
/// <param name="Sends">Whether this exporter currently sends alerts; null if alerting is not configured.</param>
internal sealed record AlertListDocument(string? At, bool? Sends, ImmutableArray<AlertDocument> Alerts)
{
    /// <summary>Returns the alerts of one cluster, plus the alerts about the exporter itself.</summary>
    public IEnumerable<AlertDocument> Of(string cluster) =>
        Alerts.Where(alert =>
            alert.Labels.All(label => label.Name != "cluster")
            || alert.Labels.Any(label =>
                label.Name == "cluster" && (label.Value == cluster || label.Value == DirectRules.AllClusters)
            )
        );

    public static AlertListDocument Create(AlertingView? view) =>
        view is null
            ? new(null, null, [])
            : new(JsonText.FormatTime(view.At), view.Sends, [.. view.Alerts.Select(AlertDocument.Create)]);
}

internal sealed record AlertDocument(
    string Name,
    string State,
    ImmutableArray<LabelDocument> Labels,
    string Since,
    string? FiresAt
)
{
    public static AlertDocument Create(Alert alert) =>
        new(
            alert.Name,
            alert.FiresAt is null ? "firing" : "pending",
            [.. alert.Labels.Select(label => new LabelDocument(label.Key, label.Value))],
            JsonText.FormatTime(alert.Since!.Value),
            JsonText.FormatTime(alert.FiresAt)
        );
}

internal sealed record LabelDocument(string Name, string Value);

internal sealed record ErrorDocument(string Error);

internal static class ApiDocument
{
    /// <summary>Writes an uncacheable JSON response. Clients can still send its ETag explicitly to get a 304.</summary>
    public static Task WriteAsync<T>(
        HttpContext context,
        T document,
        JsonTypeInfo<T> type,
        int status = StatusCodes.Status200OK
    ) =>
        new StaticResponse("application/json; charset=utf-8", JsonSerializer.SerializeToUtf8Bytes(document, type))
        {
            Status = status,
            CacheControl = "no-store",
        }.WriteAsync(context);

    public static Task WriteErrorAsync(HttpContext context, int status, string sentence) =>
        WriteAsync(context, new ErrorDocument(sentence), ApiJsonContext.Default.ErrorDocument, status);
}
