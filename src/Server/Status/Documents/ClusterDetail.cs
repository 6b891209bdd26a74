using System.Text.Json.Serialization;
using Clustermgr.Analysis.Disks;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;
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
    public double? DaysUntilFull { get; } = status.SpaceLasts?.Days;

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

/// <summary>The disks whose state is not normal, such as broken or repairing disks.</summary>
internal sealed class AbnormalDisksDocument(ClusterSnapshot snapshot)
{
    public string? ReadAt => JsonText.FormatTime(snapshot.ToWallClock(snapshot.Disks.ReadAt));
    public bool Truncated => snapshot.Disks.Truncated;
    public IEnumerable<DiskDocument> Rows => snapshot.Disks.Disks.Select(record => new DiskDocument(snapshot, record));
}

internal sealed class ServiceDocument(ClusterSnapshot snapshot, ServiceCount count)
{
    public string Service => count.Service;
    public string Idc => count.Idc;
    public long Online => count.Online;
    public long Offline => count.Offline;
    public IEnumerable<string> OfflineHosts => snapshot.Services.GetOfflineHosts(count);
    public IEnumerable<long> OfflineSeconds =>
        snapshot.Services.GetOffline(count).Select(host => (long)(snapshot.At - host.Since).TotalSeconds);
}
