using System.Text.Json.Serialization;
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
        history?.EventsAndChanges().Reverse().Take(ClusterHistory.MaxEvents).Select(entry => new EventDocument(entry));
}
