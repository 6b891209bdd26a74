using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ClustermgrExporter.Alerting;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Web.Api;

/// <summary>
/// The JSON of the API and of the command line, in one dialect: camelCase; what is not known is there and null; ids,
/// terms and indexes are strings, since a number of JavaScript would lose the digits beyond 2^53; times are UTC to the
/// millisecond.
/// </summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Serialization,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase
)]
[JsonSerializable(typeof(ClusterListDocument))]
[JsonSerializable(typeof(ClusterPageDocument))]
[JsonSerializable(typeof(EventListDocument))]
[JsonSerializable(typeof(AlertListDocument))]
[JsonSerializable(typeof(ErrorDocument))]
[JsonSerializable(typeof(SdTarget[]))]
internal sealed partial class ApiJsonContext : JsonSerializerContext;

/// <summary>/api/v1/clusters.</summary>
/// <param name="At">Time of the newest answer of all clusters; null if there is none.</param>
/// <param name="Reports">What status shows of each; null unless it is asked for.</param>
internal sealed record ClusterListDocument(
    string? At,
    string Version,
    string TelemetryPath,
    double PollIntervalSeconds,
    ImmutableArray<ClusterListEntry> Clusters,
    IEnumerable<ClusterReportDocument>? Reports
);

/// <summary>One cluster as status shows it.</summary>
internal sealed record ClusterReportDocument(ClusterWithHistory Cluster, ReportDocument Report);

/// <summary>/api/v1/clusters/NAME.</summary>
/// <param name="Report">What status shows; null unless it is asked for.</param>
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
    long? BadShards
)
{
    /// <returns>Null unless the disks are listed and measured.</returns>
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
                measured.BadShards
            )
            : null;
}

/// <summary>/api/v1/events, the newest first.</summary>
internal sealed record EventListDocument(string? At, ImmutableArray<EventDocument> Events);

/// <summary>/api/v1/alerts.</summary>
/// <param name="At">Time of the evaluation; null before the first.</param>
/// <param name="Sends">Null if alerting is off.</param>
internal sealed record AlertListDocument(string? At, bool? Sends, ImmutableArray<AlertDocument> Alerts)
{
    /// <summary>The alerts of one cluster, and those of the exporter itself.</summary>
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
    /// <summary>Sends an answer that must not be cached. A client that has the ETag sends it by itself.</summary>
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
