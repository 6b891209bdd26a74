using System.Text.Json.Serialization;
using Clustermgr.Analysis.Disks;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

internal class ClusterDetail(ClusterStatus status, string runbooks) : ClusterSummary(status, int.MaxValue, runbooks)
{
    private ClusterSnapshot Snapshot => Analysis.Snapshot;

    [JsonPropertyOrder(1)]
    public bool? LinearizableReadUp => Snapshot.LinearizableReadUp;

    [JsonPropertyOrder(1)]
    public int? Voters => Analysis.Raft.Voters;

    [JsonPropertyOrder(1)]
    public int? Quorum => Analysis.Raft.Quorum;

    [JsonPropertyOrder(1)]
    public int? Leaders => Analysis.Raft.Leaders;

    [JsonPropertyOrder(1)]
    public int? MemberCount => Analysis.Raft.MemberCount;

    [JsonPropertyOrder(1)]
    public IEnumerable<MemberDocument> MemberList =>
        Snapshot
            .Members.Select((_, index) => new MemberDocument(Analysis, index))
            .OrderBy(member => member.Name != Beside);

    [JsonPropertyOrder(1)]
    public IEnumerable<PeerDocument> Peers => Analysis.Raft.Peers.Select(peer => new PeerDocument(peer));

    [JsonPropertyOrder(1)]
    public IEnumerable<NodeTypeDocument> NodeTypes =>
        DiskFacts
            .NodeTypes(Analysis.Storage.LeaderStat)
            .Select(node => new NodeTypeDocument(Analysis.Storage, node.Type, node.Space));

    /// <summary>By the forecast of space; null without one.</summary>
    [JsonPropertyOrder(1)]
    public double? DaysUntilFull { get; } = status.Evaluated?.SpaceLasts?.Days;

    [JsonPropertyOrder(1)]
    public AbnormalDisksDocument Disks => new(Snapshot);

    [JsonPropertyOrder(1)]
    public VolumeReading? Volumes => Analysis.Raft.Leader?.Reading?.Volumes;

    [JsonPropertyOrder(1)]
    public IEnumerable<SwitchDocument> Switches =>
        Snapshot.Switches.Select(entry => new SwitchDocument(Snapshot, entry));

    [JsonPropertyOrder(1)]
    public IEnumerable<ServiceDocument> Services =>
        Snapshot.Services.Counts.Select(count => new ServiceDocument(Snapshot, count));

    [JsonPropertyOrder(1)]
    public SchedulerDocument Scheduler => new(Analysis);

    [JsonPropertyOrder(1)]
    public RiskDocument Risk => new(Analysis.Volumes.Risk);

    [JsonPropertyOrder(1)]
    public VolumeScanDocument? VolumeScan => Snapshot.VolumeScan is { } scan ? new(Snapshot, scan) : null;

    [JsonPropertyOrder(1)]
    public HostChunksDocument? HostChunks =>
        Snapshot.HostChunks is { Median: { } median } chunks ? new(Snapshot, chunks, median) : null;
}
