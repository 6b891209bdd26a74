using System.Text.Json.Serialization;

namespace ClustermgrExporter.Web.Api;

/// <param name="history">The cluster's samples and events; null to omit them from the JSON document.</param>
internal sealed class ClusterWithHistory(ClusterPage page, ClusterHistory? history, string runbooks)
    : ClusterDetail(page, runbooks)
{
    [JsonPropertyOrder(2)]
    public HistoryDocument? History =>
        history is null ? null : new(StepSeconds: 60, history.Samples().Select(sample => new SampleDocument(sample)));

    [JsonPropertyOrder(2)]
    public IEnumerable<EventDocument>? Events => history?.Events().Reverse().Select(entry => new EventDocument(entry));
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

internal sealed class EventDocument(ClusterEvent entry)
{
    public string Id => JsonText.FormatId(entry.Id);
    public string At => JsonText.FormatTime(entry.At);
    public string Cluster => entry.Cluster;
    public string Kind => entry.Change.Kind;
    public string Subject => entry.Change.Subject;
    public bool Bad => entry.Change.Bad;
    public string Sentence => entry.Change.Sentence;
}
