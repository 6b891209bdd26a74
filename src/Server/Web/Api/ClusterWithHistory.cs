using System.Text.Json.Serialization;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Api;

/// <param name="history">The cluster's samples and events; null to omit them from the JSON document.</param>
internal sealed class ClusterWithHistory(ClusterStatus status, ClusterHistory? history, string runbooks)
    : ClusterDetail(status, runbooks)
{
    [JsonPropertyOrder(2)]
    public HistoryDocument? History =>
        history is null ? null : new(StepSeconds: 60, history.Samples().Select(sample => new SampleDocument(sample)));

    [JsonPropertyOrder(2)]
    public IEnumerable<EventDocument>? Events =>
        history?.EventsAndChanges().Reverse().Take(ClusterLog.MaxRecent).Select(entry => new EventDocument(entry));
}

/// <summary>The per-minute samples of the last hours, oldest first.</summary>
internal sealed record HistoryDocument(int StepSeconds, IEnumerable<SampleDocument> Points);

internal sealed class SampleDocument(Sample sample)
{
    public string At => JsonText.FormatTime(sample.At);
    public string? Term => JsonText.FormatId(sample.Term);
    public ulong? LagEntries => sample.LagEntries;
    public long? TotalBytes => sample.TotalBytes;
    public long? WritableBytes => sample.WritableBytes;
}
