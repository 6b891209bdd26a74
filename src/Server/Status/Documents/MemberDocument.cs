using Clustermgr.Analysis;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

internal sealed class MemberDocument(ClusterAnalysis analysis, int index)
{
    private ClusterSnapshot Snapshot => analysis.Snapshot;
    private MemberRecord Member => Snapshot.Members[index];
    private RaftReading? Raft => Member.Reading?.Raft;

    public string Name => Member.Name;
    public string Address => Member.Address;
    public bool? Up => Member.Outcome is null ? null : Member.Up;
    public string? Outcome => Member.Outcome is { } outcome ? LabelNames.ToLabel(outcome) : null;
    public string Detail => Member.Detail;
    public string? Since => JsonText.FormatTime(Snapshot.ToWallClock(Member.Since));
    public string? LastAnswer => JsonText.FormatTime(Snapshot.ToWallClock(Member.LastAnswer));
    public string? NodeId => JsonText.FormatId(Member.NodeId);
    public string? State => Raft is { } raft ? LabelNames.ToLabel(raft.State) : null;
    public string? LeaderNodeId => JsonText.FormatId(Raft?.Leader);
    public string? Term => JsonText.FormatId(Raft?.Term);
    public string? Commit => JsonText.FormatId(Raft?.Commit);
    public string? Applied => JsonText.FormatId(Raft?.Applied);

    public ulong? UnappliedEntries =>
        Raft is { Commit: { } commit, Applied: { } applied } ? commit - Math.Min(commit, applied) : null;

    public ulong? LagEntries => analysis.Raft.GetLag(Member);
    public bool? ReadOnly => Member.Reading?.ReadOnly;
    public bool? SafeToRestart => analysis.Raft.SafeToRestart[index];
    public bool? ClientsCanWrite => analysis.Clients.ShownByMember.ElementAtOrDefault(index)?.CanWrite;
    public long LeaderChanges => Member.LeaderChanges;
    public string? CertificateExpiresAt => JsonText.FormatTime(Member.Reading?.Certificate?.ExpiresAt);
}
