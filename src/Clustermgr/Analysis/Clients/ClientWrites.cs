using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Members;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Clients;

/// <summary>Whether a client that queries a given member would write. The access service queries a random member every
/// three seconds, and writes only if the response has read_only false and writable_space above 0.</summary>
/// <param name="Obstacle">Null if the client would write.</param>
/// <param name="Idcs">The IDCs that lack hosts; empty for other obstacles.</param>
public sealed record ClientWrites(WriteObstacle? Obstacle, ImmutableArray<string> Idcs)
{
    /// <summary>An IDC counts as full if its share of free chunks is below this value.</summary>
    private const double FullBelow = 0.01;

    /// <summary>Once this share of an IDC's disks has expired, almost every volume has an expired disk.</summary>
    private const double ManyExpiredShare = 0.1;

    /// <summary>Whether clients can still write for now, despite the obstacle.</summary>
    public bool IsPending { get; private init; }

    public bool CanWrite => Obstacle is null || IsPending;

    /// <summary>Whether the member rejects clients persistently; null if not known yet. After a hang or a raft
    /// snapshot, a member rejects them only until it has refreshed its disk statistics.</summary>
    public bool? IsLasting { get; private init; }

    /// <summary>Whether there is an obstacle that is unintended, and that no other condition reports.</summary>
    public bool IsFault =>
        Obstacle
            is not (
                null
                or WriteObstacle.ReadOnly
                or WriteObstacle.NoQuorum
                or WriteObstacle.NoVolume
                or WriteObstacle.Uncounted
            );

    /// <summary>Returns null if the member does not respond, or has no disk statistics.</summary>
    internal static ClientWrites? FromMember(DiskAnalysis analysis, MemberHealth member)
    {
        if (
            member.Record is not { Up: true, Reading: { } reading }
            || Decide(analysis, member, reading) is not { } writes
        )
        {
            return null;
        }

        var isCertain =
            reading.Raft is { State: RaftState.Leader } or { Leader: 0 }
            || writes.Obstacle is WriteObstacle.Volumes or WriteObstacle.Removed
            || analysis
                .Services.Hosts.GetUnavailable(ServiceRecord.Blobnode)
                .Any(host => writes.Idcs.Contains(host.Idc))
            || analysis.Snapshot.At - member.Record.NoSpaceSince >= Thresholds.StatisticsRefreshDelay;
        return writes.IsFault && !isCertain && !member.Record.HadSpace
            ? writes
            : writes with
            {
                IsLasting = writes.IsFault && isCertain,
            };
    }

    private static ClientWrites? Decide(DiskAnalysis analysis, MemberHealth member, StatReading reading)
    {
        var space = reading.Blobnodes;
        var hasDisks = space?.Idcs.Any(idc => idc.Available > 0) is true;
        var allowed = reading.ReadOnly is true ? Cannot(WriteObstacle.ReadOnly) : new(null, []);
        return space switch
        {
            // Clients keep querying a removed member, because their list of members is static.
            _ when member.Raft == RaftStanding.Removed => hasDisks && space is { Writable: <= 0 }
                ? Cannot(WriteObstacle.Removed)
                : null,
            // Proxies keep their volumes until the member reports no space. A sidecar skips this case, because the
            // other members may have a leader.
            _ when member.Raft == RaftStanding.Leaderless && analysis.Snapshot.Settings.Role is not LoneSidecar =>
                Cannot(WriteObstacle.NoQuorum) with
                {
                    IsPending = space is { Writable: > 0 },
                },
            { Writable: 0 } when !hasDisks && space.Idcs.Any(idc => idc.Readonly > 0) => Cannot(
                WriteObstacle.ReadOnlyDisks
            ),
            _ when reading.IsUncounted && allowed.CanWrite => Cannot(WriteObstacle.Uncounted),
            // A member that reports no disks was just installed.
            _ when !hasDisks || space?.Writable is null => allowed.CanWrite ? null : allowed,
            { Writable: > 0 } => FindVolumeShortage(analysis, reading) ?? allowed,
            _ when reading.Raft.Leader == 0 => Cannot(WriteObstacle.CutOff),
            _ when analysis.Snapshot.IsReadOnly && !LacksHosts(analysis, space) => allowed,
            _ when !analysis.Snapshot.IsReadOnly && LacksSpace(space) => Cannot(WriteObstacle.Space),
            _ => new(WriteObstacle.Hosts, FindIdcsWithoutHosts(analysis, space)),
        };
    }

    private static ClientWrites? FindVolumeShortage(DiskAnalysis analysis, StatReading own)
    {
        // Use the leader's response: followers keep reporting volumes that the leader can no longer allocate.
        var reading = analysis.Raft.Leader is { Up: true } leader ? leader.Reading : own;
        if (
            reading
            is not { Volumes: { Allocatable: 0 } volumes, Blobnodes.Idcs: var idcs, Raft.State: RaftState.Leader }
        )
        {
            return null;
        }

        var expired = idcs.Where(idc =>
                analysis.CountUnusable(idc) is > 0 and var disks && disks >= idc.Available * ManyExpiredShare
            )
            .ToList();
        if (volumes.Total > 0 && expired.Count > 0)
        {
            return new(WriteObstacle.Volumes, [.. expired.Select(idc => idc.Idc)]);
        }

        // Even if no volume can be allocated, the proxies keep writing to the volumes that are already active.
        return volumes.Active == 0 ? Cannot(WriteObstacle.NoVolume) : null;
    }

    private static ClientWrites Cannot(WriteObstacle obstacle) => new(obstacle, []);

    /// <summary>A cluster that is read-only on purpose needs no space, but needs its hosts. A full cluster reports
    /// no writable space anyway, so the heartbeats decide whether hosts are missing.</summary>
    private static bool LacksHosts(DiskAnalysis analysis, SpaceReading space)
    {
        var expired = analysis
            .Services.Hosts.GetUnavailable(ServiceRecord.Blobnode)
            .Where(host => host.ExpiredSince is not null);
        return space.Idcs.Any(idc => analysis.CountUnusable(idc) > (LacksSpace(space) ? idc.Available / 2 : 0))
            || DiskFacts.AreTooFewLeft(analysis.Snapshot, expired.Select(host => host.Url).ToHashSet());
    }

    private static bool LacksSpace(SpaceReading space) => space.Reserved > 0 || space.Idcs.Any(IsFull);

    private static bool IsFull(IdcReading idc) =>
        idc is { Available: > 0, ChunksFree: { } free, Chunks: { } chunks } && free < chunks * FullBelow;

    /// <summary>The IDCs with expired disks. Without such an IDC, the IDCs with read-only or failed disks.</summary>
    private static ImmutableArray<string> FindIdcsWithoutHosts(DiskAnalysis analysis, SpaceReading space)
    {
        var expired = space.Idcs.Where(idc => analysis.CountUnusable(idc) > 0).ToList();
        var idcs =
            expired.Count > 0
                ? expired
                : [.. space.Idcs.Where(idc => idc.Readonly > 0 || idc.Broken > 0 || idc.Repairing > 0)];
        return [.. idcs.Select(idc => idc.Idc)];
    }
}
