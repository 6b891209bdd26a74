using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web.Hosts;

/// <summary>A process of the cluster, with its disks in all states.</summary>
/// <param name="Service">As CubeFS names it, such as BLOBNODE.</param>
internal sealed record ShownHost(DiskAnalysis Analysis, string Service, string Url, string Idc)
{
    public const string Member = "CLUSTERMGR";

    /// <summary>Null unless it is a blobnode with a disk in service.</summary>
    public HostSpace? Space => Analysis.Snapshot.HostChunks?.Hosts.GetValueOrDefault(Url);

    /// <summary>The address without its port, which names all processes of the machine.</summary>
    public string Machine =>
        RemovalImpact.NormalizeHost(Url) is var address
        && address.LastIndexOf(':') is > 0 and var colon
        && !address.EndsWith(']')
            ? address[..colon]
            : address;

    public IEnumerable<ShownDisk> Disks
    {
        get
        {
            var records = Analysis.Snapshot.Disks.ByHost[Url].ToDictionary(record => record.Disk.Id);
            foreach (var disk in Space?.Listed ?? [])
            {
                yield return new(Analysis, Url, records.Remove(disk.Id, out var record) ? record : null, disk);
            }
            foreach (var record in records.Values)
            {
                yield return new(Analysis, Url, record, null);
            }
        }
    }

    /// <summary>Lists the blobnodes that have disks, then the other registered processes, then the members.</summary>
    public static IEnumerable<ShownHost> List(DiskAnalysis analysis) =>
        ListBlobnodes(analysis)
            .Concat(
                analysis.Snapshot.Hosts.All.Select(host => new ShownHost(analysis, host.Service, host.Url, host.Idc))
            )
            .Concat(analysis.Snapshot.Members.Select(member => new ShownHost(analysis, Member, member.Name, "")))
            .DistinctBy(host => (host.Service, host.Url));

    public static IEnumerable<ShownHost> ListBlobnodes(DiskAnalysis analysis) =>
        (analysis.Snapshot.HostChunks?.Hosts.Values ?? [])
            .Select(host => (host.Host, host.Idc))
            .Concat(analysis.Snapshot.Disks.All.Select(record => (record.Disk.Host, record.Disk.Idc)))
            .DistinctBy(host => host.Host)
            .Select(host => new ShownHost(analysis, ServiceRecord.Blobnode, host.Host, host.Idc));

    /// <summary>Describes the process and its worst disk; null if neither is known.</summary>
    public (Message Words, bool IsOdd)? DescribeState()
    {
        if (Service == Member)
        {
            var isUp = Analysis.Snapshot.Members.Any(member => member.Name == Url && member.Up);
            return (isUp ? Message.ForState("running") : UiMessages.MemberDoesNotAnswer, !isUp);
        }
        var liveness = Analysis.Services.Hosts.Find(Url)?.Liveness;
        var process = liveness is { } known ? LivenessText.Describe(known) : null;
        var faults = Disks.Select(disk => disk.FindFault()).OfType<(int Rank, Message Words)>().ToList();
        if (faults.Count == 0)
        {
            return process is null ? null : (process, liveness != Liveness.Healthy);
        }
        var worst = UiMessages.WorstDiskIs(faults.MinBy(fault => fault.Rank).Words);
        return (liveness is null or Liveness.Healthy ? worst : Messages.List(process!, worst), true);
    }
}
