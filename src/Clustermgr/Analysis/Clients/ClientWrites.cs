namespace Clustermgr.Analysis.Clients;

/// <summary>Why a client that asks a member does not write, the most urgent first.</summary>
public enum WriteObstacle
{
    /// <summary>No member leads.</summary>
    NoQuorum,

    /// <summary>A member hangs, and live hosts, whose heartbeats it keeps, are taken for dead.</summary>
    Hangs,

    /// <summary>The machine of a member has vanished, and live hosts whose heartbeats wait for it are taken for dead.
    /// </summary>
    Vanished,

    /// <summary>The member is cut off from the others, and expects no disk to be live.</summary>
    CutOff,

    /// <summary>The member was removed from the cluster, and its process goes on. It hears no heartbeats, and expects
    /// no disk to be live.</summary>
    Removed,

    /// <summary>An IDC has fewer live hosts than a stripe has units there.</summary>
    Hosts,

    /// <summary>All hosts are live again, and members compute their space every five minutes.</summary>
    Returning,

    /// <summary>The disks are full.</summary>
    Space,

    ReadOnlyDisks,

    /// <summary>No volume can be allocated, and those that the proxies hold have expired disks.</summary>
    Volumes,

    /// <summary>There is none, or all are locked.</summary>
    NoVolume,

    /// <summary>The proxies hold no volume of a code mode that they held some of, and get none.</summary>
    CodeModes,

    /// <summary>A canary cannot write, and nothing else is known to be wrong.</summary>
    Canary,

    /// <summary>All proxies of an IDC are offline: its clients can neither write nor read, whichever member they ask.
    /// </summary>
    Proxies,

    /// <summary>read_only is true, as somebody wanted.</summary>
    ReadOnly,
}

/// <summary>What a client would do that asks one member. The access service asks a random member every three seconds,
/// and writes to the cluster only if that answer has read_only false and writable_space above 0.</summary>
/// <param name="Obstacle">Null if it would write.</param>
/// <param name="Idcs">Where the hosts are missing; empty for other obstacles.</param>
public sealed record ClientWrites(WriteObstacle? Obstacle, ImmutableArray<string> Idcs)
{
    /// <summary>With a larger share of free chunks in each IDC, it is hosts that are missing, not space.</summary>
    private const double FullBelow = 0.01;

    /// <summary>From this share of silent disks, hardly any volume has only live ones.</summary>
    private const double ManySilent = 0.1;

    /// <summary>Whether clients go on for now.</summary>
    public bool IsPending { get; private init; }

    public bool CanWrite => Obstacle is null || IsPending;

    /// <summary>Whether the member turns clients away for long. One that was hung, or fed by a snapshot, does so until
    /// it has read the disks again. Null if that is not known yet.</summary>
    public bool? IsLasting { get; private init; }

    /// <summary>Whether nobody wanted it, and no other condition tells it.</summary>
    public bool IsFault =>
        Obstacle is not (null or WriteObstacle.ReadOnly or WriteObstacle.NoQuorum or WriteObstacle.NoVolume);

    /// <summary>Returns null where it is unknown: the member does not answer, or has no figures of disks.</summary>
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
            || analysis.Hosts.GetOut(ServiceRecord.Blobnode).Any(host => writes.Idcs.Contains(host.Idc))
            || analysis.Snapshot.At - member.Record.NoSpaceSince >= Thresholds.RefreshesWithin;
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
            // Clients keep querying a removed member: their list of members is static.
            _ when member.Raft == RaftStanding.Removed => hasDisks && space is { Writable: <= 0 }
                ? Cannot(WriteObstacle.Removed)
                : null,
            // Proxies keep their volumes until the member reports no space. A sidecar's peers may well have a leader.
            _ when member.Raft == RaftStanding.Leaderless && !analysis.Snapshot.Settings.Sidecar => Cannot(
                WriteObstacle.NoQuorum
            ) with
            {
                IsPending = space is { Writable: > 0 },
            },
            { Writable: 0 } when !hasDisks && space.Idcs.Any(idc => idc.Readonly > 0) => Cannot(
                WriteObstacle.ReadOnlyDisks
            ),
            // A member without disks was just installed, or just restored from a snapshot.
            _ when !hasDisks || space?.Writable is null => allowed.CanWrite ? null : allowed,
            { Writable: > 0 } => FindVolumeShortage(analysis, reading) ?? allowed,
            _ when reading.Raft.Leader == 0 => Cannot(WriteObstacle.CutOff),
            _ when space.Reserved > 0 || space.Idcs.Any(IsFull) => Cannot(WriteObstacle.Space),
            _ => new(WriteObstacle.Hosts, FindIdcsWithoutHosts(analysis, space)),
        };
    }

    private static ClientWrites? FindVolumeShortage(DiskAnalysis analysis, StatReading own)
    {
        // Followers keep reporting volumes that the leader can no longer allocate.
        var reading = analysis.Leader is { Up: true } leader ? leader.Reading : own;
        if (
            reading
            is not { Volumes: { Allocatable: 0 } volumes, Blobnodes.Idcs: var idcs, Raft.State: RaftState.Leader }
        )
        {
            return null;
        }

        var silent = idcs.Where(idc =>
                analysis.CountUnheard(idc) is > 0 and var disks && disks >= idc.Available * ManySilent
            )
            .ToList();
        if (volumes.Total > 0 && silent.Count > 0)
        {
            return new(WriteObstacle.Volumes, [.. silent.Select(idc => idc.Idc)]);
        }

        // The proxies keep writing to the active volumes.
        return volumes.Active == 0 ? Cannot(WriteObstacle.NoVolume) : null;
    }

    private static ClientWrites Cannot(WriteObstacle obstacle) => new(obstacle, []);

    private static bool IsFull(IdcReading idc) =>
        idc is { Available: > 0, ChunksFree: { } free, Chunks: { } chunks } && free < chunks * FullBelow;

    /// <summary>Those with silent disks, else those with disks that are out of use for another reason.</summary>
    private static ImmutableArray<string> FindIdcsWithoutHosts(DiskAnalysis analysis, SpaceReading space)
    {
        var silent = space.Idcs.Where(idc => analysis.CountUnheard(idc) > 0).ToList();
        var idcs =
            silent.Count > 0
                ? silent
                : [.. space.Idcs.Where(idc => idc.Readonly > 0 || idc.Broken > 0 || idc.Repairing > 0)];
        return [.. idcs.Select(idc => idc.Idc)];
    }
}
