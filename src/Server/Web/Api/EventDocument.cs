using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Api;

internal sealed class EventDocument(ClusterEvent entry)
{
    public string Id => JsonText.FormatId(entry.Id);
    public string At => JsonText.FormatTime(entry.At);
    public string Cluster => entry.Cluster;
    public string Kind => entry.Change.Kind;
    public string Subject => entry.Change.Subject;
    public bool Bad => entry.Change.Bad;
    public string Sentence => entry.Change.Sentence;

    /// <summary>The change lies between this time and <see cref="At"/>; null if the exporter saw it.</summary>
    public string? After =>
        entry.Change.After > DateTimeOffset.UnixEpoch ? JsonText.FormatTime(entry.Change.After) : null;
}
