using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Paging;
using Clustermgr.Collection;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;

namespace ClustermgrExporter.Polling;

/// <summary>The faults of a cluster that a new process could not find again. Times are wall-clock times.</summary>
/// <param name="FailedAt">When each failed disk was first seen; null if the disks were never listed.</param>
/// <param name="Hangs">How long each disk was hung before it was marked broken.</param>
/// <param name="Requests">The window of requests; null unless many of them have failed.</param>
/// <param name="SavedAt">Rounded down to <see cref="SavedAtStep"/>; null in a file of version 1.5.0.</param>
/// <param name="Retired">The addresses of the polled members that were removed and stopped.</param>
/// <param name="Unread">The requests that fail. Their last attempt is left out, because it changes with each poll.
/// </param>
/// <param name="HeldBack">The disks that are or were held back, and are still read-only; null if there are
/// none.</param>
internal sealed record SavedFaults(
    string Cluster,
    ImmutableArray<SavedDisk> Disks,
    ImmutableDictionary<ulong, DateTimeOffset?>? FailedAt,
    ImmutableDictionary<ulong, TimeSpan> Hangs,
    ImmutableArray<Page> Pages,
    ImmutableArray<PageTimer> Timers,
    ServicePlace[]? Reached = null,
    MemberFault? MemberFault = null,
    SavedRequests[]? Requests = null,
    DateTimeOffset? SavedAt = null,
    OutageSeries[]? Outages = null,
    DateTimeOffset? BlobLostAt = null,
    ImmutableDictionary<string, DateTimeOffset>? HostsDownSince = null,
    string[]? Retired = null,
    UnreadSource[]? Unread = null,
    SavedHeldBack[]? HeldBack = null
)
{
    /// <summary>Older faults may have paged and ended under another version, as after a rollback.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    /// <summary>The file is written whenever its content changes, so its time changes only this often.</summary>
    private static readonly TimeSpan SavedAtStep = TimeSpan.FromMinutes(10);

    /// <summary>A page this young may not have been delivered, and its evidence is still current.</summary>
    private static readonly TimeSpan FreshPage = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(3650);

    /// <summary>Gives the age of a file without <see cref="SavedAt"/>. Such a file was written only when a fault
    /// changed, so its pages may still be open however old it is.</summary>
    [JsonIgnore]
    public DateTimeOffset? FileTime { get; init; }

    /// <summary>False if a value would overflow a calculation, or names nothing.</summary>
    [JsonIgnore]
    public bool IsPlausible =>
        Hangs
            .Values.Concat(Pages.Select(page => page.HoldDown))
            .Concat(Timers.SelectMany(timer => new[] { timer.Age, timer.Away }))
            .Concat(
                (Outages ?? []).SelectMany(series =>
                    new[] { series.Span, series.Downtime, series.LongestOutage, series.LongestPause }
                )
            )
            .All(duration => duration >= TimeSpan.Zero && duration < MaxDuration)
        && Pages.Select(page => page.Key).Concat(Timers.Select(timer => timer.Key)).All(key => Enum.IsDefined(key.Kind))
        && Pages.DistinctBy(page => page.Key).Count() == Pages.Length
        && Pages.All(page => page.Scope is not { } scope || Enum.IsDefined(scope));

    public static SavedFaults From(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        ImmutableArray<SavedDisk> disks =
        [
            .. from host in snapshot.DiskIo.ByHost
            from io in host.Value
            where (io.Damage is not null || DiskHealthRules.IsHung(io)) && !snapshot.Disks.HasLeftService(io.Id)
            select new SavedDisk(
                host.Key,
                io.Id,
                io.ReadAt,
                DiskHealthRules.IsHung(io) ? io.Stalls : [],
                io.Damage
            ).Shift(snapshot.WallClockOffset),
        ];
        var (memory, now) = (analysis.Memory, snapshot.ToWallClock(snapshot.At));
        return new(
            snapshot.Cluster,
            disks,
            snapshot.Disks.KnowsAllFailures
                ? snapshot.Disks.FailedAt.ToImmutableDictionary(
                    disk => disk.Key,
                    disk => snapshot.ToWallClock(disk.Value)
                )
                : null,
            memory.HungDisks.ToImmutableDictionary(hang => hang.Key, hang => hang.Value.LastSeen - hang.Value.Began),
            [.. memory.Paging.Open.Select(page => page with { Since = snapshot.ToWallClock(page.Since) })],
            memory.Paging.Timers,
            [
                .. snapshot
                    .Hosts.All.Where(host => host.Probes.HasAnswered && analysis.Services.IsVerified(host))
                    .Select(host => new ServicePlace(host.Service, host.Idc))
                    .Union(snapshot.ReachedEarlier),
            ],
            memory.MemberFault is { } fault ? fault with { LastSeen = snapshot.ToWallClock(fault.LastSeen) } : null,
            // Explained failures must not page after a restart either.
            SavedRequests.From(
                new(memory.Requests.Samples.RemoveAll(sample => sample.At <= memory.Paging.ExplainedUntil)),
                snapshot.WallClockOffset
            ),
            now.AddTicks(-(now.Ticks % SavedAtStep.Ticks)),
            [
                .. memory.Outages.Values.Select(series =>
                    series with
                    {
                        DownAt = snapshot.ToWallClock(series.DownAt),
                        UpAt = snapshot.ToWallClock(series.UpAt),
                    }
                ),
            ],
            snapshot.ToWallClock(memory.BlobLostAt),
            memory.HostsDownSince.ToImmutableDictionary(host => host.Key, host => snapshot.ToWallClock(host.Value)),
            [.. from member in analysis.Raft.Members where member.IsRetired select member.Record.Address],
            [
                .. from source in snapshot.Reads.Unread
                select source with
                {
                    Since = snapshot.ToWallClock(source.Since),
                    At = null,
                },
            ],
            SavedHeldBack.From(snapshot)
        );
    }

    /// <summary>Adds the faults to the first analysis of a process, whose two clocks still agree.</summary>
    public ClusterAnalysis Restore(ClusterAnalysis start)
    {
        var oldest = start.Snapshot.At - MaxAge - SavedAtStep;
        var isRecent = (SavedAt ?? FileTime) >= oldest;
        return new(
            start.Snapshot with
            {
                Members =
                [
                    .. from member in start.Snapshot.Members
                    select member with
                    {
                        WasRetired = Retired?.Contains(member.Address) is true,
                    },
                ],
                Reads = start.Snapshot.Reads with
                {
                    Unread =
                    [
                        .. from source in Unread ?? []
                        where isRecent && source.Since <= start.Snapshot.At
                        select source with
                        {
                            At = null,
                        },
                    ],
                },
                ReachedEarlier = start.Snapshot.Settings.Probes ? [.. Reached ?? []] : [],
                Disks = FailedAt is null ? DiskRecords.None : DiskRecords.Restore(FailedAt, isRecent),
                DiskIo = Disks
                    .Where(_ => start.Snapshot.Settings.MeasuresDisks)
                    .Aggregate(DiskIoRecords.None, (records, disk) =>
                        records.Adopt(
                            disk.Host,
                            new(disk.Id, disk.ReadAt)
                            {
                                Stalls = isRecent || disk.ReadAt >= oldest ? disk.Stalls : [],
                                Damage = disk.Damage,
                            }
                        )
                    ) with
                {
                    // The first sample of a blobnode shows which disks it still holds back.
                    Untested =
                    [
                        .. from disk in HeldBack ?? []
                        where start.Snapshot.Settings.MeasuresDisks
                        select new DiskReading(disk.Id, disk.Host, disk.Path, disk.Idc, "", Readonly: true),
                    ],
                },
            },
            new()
            {
                Paging = SavedAt < oldest ? PageList.None : new(Pages, [.. Timers.Select(RestartIfOld)]),
                Requests = new([
                    .. from saved in Requests ?? [] where saved.At <= start.Snapshot.At select saved.ToSample(),
                ]),
                BlobLostAt = BlobLostAt > start.Snapshot.At ? start.Snapshot.At : BlobLostAt,
                MemberFault = MemberFault?.LastSeen <= start.Snapshot.At ? MemberFault : null,
                Outages = (Outages ?? [])
                    .Where(series => series.DownAt <= start.Snapshot.At && !(series.UpAt > start.Snapshot.At))
                    .DistinctBy(series => series.Process)
                    .ToImmutableDictionary(series => series.Process),
                HostsDownSince = (HostsDownSince ?? [])
                    .Where(host => isRecent && host.Value <= start.Snapshot.At)
                    .ToImmutableDictionary(),
                // A disk that was hung does not page as broken. An old hang must not hide a new failure.
                HungDisks = Hangs
                    .Where(hang => isRecent || FailedAt?.ContainsKey(hang.Key) is true)
                    .ToImmutableDictionary(
                        hang => hang.Key,
                        hang => (start.Snapshot.At - hang.Value, start.Snapshot.At)
                    ),
            }
        );

        // An old page gets its vote back only when its fault has lasted again in this process.
        PageTimer RestartIfOld(PageTimer timer) =>
            Pages.Any(page => page.Key == timer.Key && (start.Snapshot.At - page.Since).Duration() > FreshPage)
                ? timer with
                {
                    Age = default,
                }
                : timer;
    }
}

internal sealed record SavedDisk(
    string Host,
    ulong Id,
    DateTimeOffset ReadAt,
    ImmutableArray<IoStall> Stalls,
    DiskDamage? Damage
)
{
    public SavedDisk Shift(TimeSpan offset) =>
        this with
        {
            ReadAt = ReadAt + offset,
            Stalls = [.. Stalls.Select(stall => stall with { Since = stall.Since + offset })],
            Damage = Damage is null ? null : Damage with { ReportedAt = Damage.ReportedAt + offset },
        };
}

internal sealed record SavedHeldBack(string Host, ulong Id, string Path, string Idc)
{
    public static SavedHeldBack[]? From(ClusterSnapshot snapshot) =>
        snapshot
            .DiskIo.HeldBack.Values.SelectMany(held => held.Identified)
            .Concat(snapshot.DiskIo.Untested)
            .Where(disk => !snapshot.Disks.HasLeftService(disk.Id))
            .Select(disk => new SavedHeldBack(disk.Host, disk.Id, disk.Path, disk.Idc))
            .OrderBy(disk => disk.Id)
            .ToArray()
            is [_, ..] disks
            ? disks
            : null;
}

internal sealed record SavedRequests(DateTimeOffset At, long Writes, long FailedWrites, long Reads, long FailedReads)
{
    /// <summary>A large cluster always has a few failures, which must not cause a write every ten seconds.</summary>
    private const double MinShare = 0.01;

    public static SavedRequests[]? From(TrafficWindow window, TimeSpan offset) =>
        Traffic.Sum(window.Samples.Select(sample => sample.Traffic))
            is { Writes.FailedShare: >= MinShare }
                or { Reads.FailedShare: >= MinShare }
            ?
            [
                .. from sample in window.Samples
                let traffic = sample.Traffic
                select new SavedRequests(
                    sample.At + offset,
                    traffic.Writes.Succeeded,
                    traffic.Writes.Failed,
                    traffic.Reads.Succeeded,
                    traffic.Reads.Failed
                ),
            ]
            : null;

    public TrafficSample ToSample() =>
        new(At, AccessCollector.Interval, new(new(Writes, FailedWrites), new(Reads, FailedReads), 0));
}
