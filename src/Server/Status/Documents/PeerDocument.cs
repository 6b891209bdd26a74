using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

internal sealed class PeerDocument(PeerView peer)
{
    public string Id => JsonText.FormatId(peer.Row.Id);
    public string Host => peer.Row.Host;
    public bool IsLeader => peer.IsLeader;
    public string State => LabelNames.ToLabel(peer.Row.State);
    public string? Match => JsonText.FormatId(peer.Row.Match);
    public ulong? LagEntries => peer.LagEntries;
    public bool? Active => peer.Active;
    public bool? Learner => peer.Row.Learner;
    public bool? Paused => peer.Row.Paused;
    public string? PendingSnapshot => JsonText.FormatId(peer.Row.PendingSnapshot);
}
