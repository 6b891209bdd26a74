using Clustermgr.Configuration;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;

namespace Clustermgr.Collection;

/// <summary>The stages of a one-off check. The reads of a stage run concurrently, and depend on earlier
/// stages.</summary>
public enum CheckStage
{
    Lists,
    Processes,
    Units,
}

/// <summary>How the last poll of a source went.</summary>
/// <param name="EarlyPolls">The number of early polls since the last regular one.</param>
public readonly record struct LastPoll(bool HasSucceeded, int EarlyPolls);

/// <summary>The table of what is read from a cluster, in the order in which an exporter starts the polls. No poll waits
/// for another. /stat is no row: it is read first, and shows which member to query for the rest.</summary>
public sealed class Source
{
    private static readonly List<Source> Declared = [];

    public static readonly Source Switches = new("switches")
    {
        Interval = config => config.TaskInterval,
        Poll = (schedule, ct) => schedule.Cluster.Switches.CollectAsync(ct),
        IsDue = (schedule, last) =>
            schedule.IsQuorumInDoubt || !last.HasSucceeded || schedule.Cluster.Switches.HasUnconfirmed,
        Stage = CheckStage.Lists,
        ReadOnce = (reader, ct) => reader.Cluster.Switches.CollectAsync(ct),
    };

    /// <summary>The disks that are not normal. A one-off check lists the normal disks right after them.</summary>
    public static readonly Source Disks = new("disks")
    {
        Interval = config => config.DiskInterval,
        Poll = (schedule, ct) => schedule.ListDisksAsync(ct),
        IsDue = (schedule, last) =>
            (!schedule.IsQuorumInDoubt && schedule.AreDisksDue()) || schedule.ShouldCatchUp(last),
        Stage = CheckStage.Lists,
        ReadOnce = async (reader, ct) =>
            await reader.Cluster.Disks.CollectAsync(ct)
            & await reader.Cluster.NormalDisks.CollectAsync(isUrgent: true, ct),
    };

    /// <summary>The commands about disks read this once, together with the disks in all other states.</summary>
    public static readonly Source NormalDisks = new("normal disks")
    {
        Interval = _ => HostChunks.ScanInterval,
        Poll = (schedule, ct) => schedule.Cluster.NormalDisks.CollectAsync(isUrgent: false, ct),
        IsDue = (schedule, last) =>
            (!schedule.IsQuorumInDoubt && schedule.Cluster.NormalDisks.IsDue) || schedule.ShouldCatchUp(last),
        Stage = null,
        ReadOnce = (reader, ct) => reader.ListAllDisksAsync(ct),
    };

    public static readonly Source Services = new("services")
    {
        Interval = config => config.ServiceInterval,
        Poll = (schedule, ct) => schedule.Cluster.Services.CollectAsync(ct),
        IsDue = When(schedule => schedule.AreHeartbeatsDue()),
        Stage = CheckStage.Lists,
        ReadOnce = (reader, ct) => reader.Cluster.Services.CollectAsync(ct),
    };

    public static readonly Source Schedulers = new("the scheduler")
    {
        IsEnabled = cluster => cluster.Schedulers is not null,
        Interval = config => config.SchedulerInterval,
        Poll = (schedule, ct) => schedule.Cluster.Schedulers!.CollectAsync(ct),
        IsDue = (schedule, last) =>
            last.HasSucceeded
                ? schedule.Cluster.Schedulers!.HasAnyChanged
                : schedule.Cluster.State.Snapshot.Services.Services.ContainsKey(ServiceRecord.Scheduler),
        Stage = CheckStage.Processes,
        ReadOnce = (reader, ct) => reader.Cluster.Schedulers!.CollectAsync(ct),
        IsProbe = true,
        StartsFirst = true,
    };

    public static readonly Source Hosts = new("hosts")
    {
        IsEnabled = cluster => cluster.Probes is not null,
        Interval = config => config.PollInterval,
        Poll = (schedule, ct) => schedule.ProbeHostsAsync(ct),
        IsDue = (_, _) => true,
        Stage = CheckStage.Processes,
        ReadOnce = (reader, ct) => CompleteAsync(reader.Cluster.Probes!.SweepAsync(ct)),
        IsProbe = true,
    };

    /// <summary>A one-off check reads the disks' counters last, outside its deadline.</summary>
    public static readonly Source DiskIo = new("disk counters")
    {
        IsEnabled = cluster => cluster.DiskIo is not null,
        Interval = config => config.PollInterval,
        Poll = (schedule, ct) => schedule.MeasureDisksAsync(ct),
        IsDue = (_, _) => true,
        Stage = null,
        ReadOnce = (reader, ct) =>
            CompleteAsync(
                reader.Cluster.DiskIo!.MeasureAsync(reader.MeasureFor, reader.NeedsProof, reader.Progress, ct)
            ),
    };

    public static readonly Source Access = new("access services")
    {
        IsEnabled = cluster => cluster.Access is not null,
        Interval = _ => AccessCollector.Interval,
        Poll = (schedule, ct) => schedule.Cluster.Access!.CollectAsync(ct),
        Stage = CheckStage.Processes,
        ReadOnce = (reader, ct) => CompleteAsync(reader.Cluster.Access!.MeasureAsync(ct)),
        IsProbe = true,
        StartsFirst = true,
    };

    /// <summary>The volumes that can be allocated.</summary>
    public static readonly Source VolumeStock = new("volumes")
    {
        Interval = _ => TimeSpan.FromMinutes(5),
        Poll = (schedule, ct) => schedule.Cluster.Volumes.CollectStockAsync(ct),
        IsDue = When(schedule => schedule.IsStockDue()),
        Stage = CheckStage.Processes,
        ReadOnce = (reader, ct) => reader.Cluster.Volumes.CollectStockAsync(ct),
    };

    /// <summary>The command status has a scan of its own, which also simulates a removal.</summary>
    public static readonly Source VolumeScan = new("all volumes")
    {
        IsEnabled = cluster => cluster.State.Snapshot.Settings.VolumeScanInterval > TimeSpan.Zero,
        Interval = config => config.VolumeScanInterval,
        Poll = (schedule, ct) => schedule.Cluster.Volumes.CollectAsync(ct),
        IsDue = (schedule, _) => schedule.IsScanDue(),
        Stage = null,
        ReadOnce = (reader, ct) => reader.Cluster.Volumes.CollectAsync(ct),
    };

    /// <summary>The first page about a disk must name the disk, the risk and the switch. So the poll reads all three
    /// as soon as another poll has found a failure.</summary>
    public static readonly Source LostUnits = new("lost units")
    {
        Interval = config => config.DiskInterval,
        Delay = TimeSpan.FromMilliseconds(250),
        Poll = (schedule, ct) => schedule.FollowUpDisksAsync(ct),
        IsDue = When(schedule => schedule.IsFollowUpDue()),
        Stage = CheckStage.Units,
        ReadOnce = (reader, ct) => reader.Cluster.LostUnits.CollectAsync(ct),
    };

    private Source(string name)
    {
        Name = name;
        Declared.Add(this);
    }

    public static IReadOnlyList<Source> All => Declared;

    /// <summary>The name by which a one-off check reports that the read took too long.</summary>
    public string Name { get; }

    /// <summary>False if the configuration turns the source off. Neither of its reads runs then.</summary>
    public Func<ClusterCollector, bool> IsEnabled { get; init; } = _ => true;

    public required Func<ExporterConfig, TimeSpan> Interval { get; init; }

    /// <summary>How long after each tick the poll starts, so that it sees the responses of the other polls.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The read of an exporter. Returns true if everything was read.</summary>
    public required Func<ReadSchedule, CancellationToken, Task<bool>> Poll { get; init; }

    /// <summary>Whether to poll before the interval is over.</summary>
    public Func<ReadSchedule, LastPoll, bool> IsDue { get; init; } = (_, _) => false;

    /// <summary>Null if the source is read once only by the commands that name it.</summary>
    public required CheckStage? Stage { get; init; }

    /// <summary>The read of a command. Returns true if everything was read.</summary>
    public required Func<OneOffReader, CancellationToken, Task<bool>> ReadOnce { get; init; }

    /// <summary>Whether the source queries processes other than the members. A process that does not answer is a
    /// finding, or stays unverified behind a firewall. A one-off check does not count that as a failed read.</summary>
    public bool IsProbe { get; init; }

    /// <summary>Whether the read starts before the others of its stage, whose probes of all hosts would delay
    /// it.</summary>
    public bool StartsFirst { get; init; }

    /// <summary>The sources of a one-off check, stage by stage.</summary>
    public static IEnumerable<IReadOnlyList<Source>> GetStages() =>
        from source in All
        where source.Stage is not null
        orderby source.Stage, source.StartsFirst descending
        group source by source.Stage into stage
        select stage.ToList();

    /// <summary>Polls early if the last poll has succeeded and is outdated, or has failed for lack of a
    /// quorum.</summary>
    private static Func<ReadSchedule, LastPoll, bool> When(Func<ReadSchedule, bool> isOutdated) =>
        (schedule, last) =>
            last.HasSucceeded ? !schedule.IsQuorumInDoubt && isOutdated(schedule) : schedule.ShouldCatchUp(last);

    private static async Task<bool> CompleteAsync(Task read)
    {
        await read;
        return true;
    }
}
