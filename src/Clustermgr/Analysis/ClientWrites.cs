namespace Clustermgr.Analysis;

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
    /// <param name="leader">Null if none answers here.</param>
    public static ClientWrites? FromMember(ClusterSnapshot snapshot, MemberRecord member, MemberRecord? leader) =>
        Judge(snapshot, member, leader) is not { } writes
            ? null
            : writes with
            {
                IsLasting =
                    !writes.IsFault ? false
                    : member.Reading!.Raft is { State: RaftState.Leader } or { Leader: 0 }
                    || writes.Obstacle is WriteObstacle.Volumes or WriteObstacle.Removed
                    || snapshot.Hosts.GetOut(ServiceRecord.Blobnode).Any(host => writes.Idcs.Contains(host.Idc))
                    || snapshot.At - member.NoSpaceSince >= Thresholds.RefreshesWithin
                        ? true
                    : member.HadSpace ? false
                    : null,
            };

    private static ClientWrites? Judge(ClusterSnapshot snapshot, MemberRecord member, MemberRecord? leader)
    {
        if (member is not { Up: true, Reading: { } reading })
        {
            return null;
        }
        var isAnyAvailable = reading.Blobnodes?.Idcs.Any(idc => idc.Available > 0) is true;
        if (ClusterFacts.IsRemoved(leader, member))
        {
            // Clients go on asking it, since their list of members is static.
            return isAnyAvailable && reading.Blobnodes is { Writable: <= 0 } ? Cannot(WriteObstacle.Removed) : null;
        }
        // Beside one member, the others may well have a leader.
        if (reading.Raft.Leader == 0 && leader is null && !snapshot.Settings.Sidecar)
        {
            return Cannot(WriteObstacle.NoQuorum) with
            {
                // Proxies keep their volumes. Heartbeats of disks are lost, until the member reports no space.
                IsPending = reading.Blobnodes is { Writable: > 0 },
            };
        }
        var allowed = reading.ReadOnly is true ? Cannot(WriteObstacle.ReadOnly) : new(null, []);
        if (reading.Blobnodes is not { Writable: { } writable } space || !isAnyAvailable)
        {
            // A member without disks was just installed, or just fed by a snapshot.
            return reading.Blobnodes is { Writable: 0 } disks
                && !isAnyAvailable
                && disks.Idcs.Any(idc => idc.Readonly > 0)
                    ? Cannot(WriteObstacle.ReadOnlyDisks)
                : allowed.CanWrite ? null
                : allowed;
        }
        if (writable <= 0)
        {
            return reading.Raft.Leader == 0 ? Cannot(WriteObstacle.CutOff)
                : space.Reserved > 0 || space.Idcs.Any(IsFull) ? Cannot(WriteObstacle.Space)
                : new(WriteObstacle.Hosts, FindIdcsWithout(space));
        }
        // Followers go on reporting volumes that the leader can no longer allocate.
        if (
            (leader?.Reading ?? reading)
            is not { Volumes: { Allocatable: 0 } volumes, Blobnodes.Idcs: var idcs, Raft.State: RaftState.Leader }
        )
        {
            return allowed;
        }
        var silent = idcs.Where(idc => idc.Unheard >= idc.Available * ManySilent && idc.Unheard > 0).ToList();
        return volumes.Total > 0 && silent.Count > 0 ? new(WriteObstacle.Volumes, [.. silent.Select(idc => idc.Idc)])
            // The proxies go on with the active ones.
            : volumes.Active == 0 ? Cannot(WriteObstacle.NoVolume)
            : allowed;
    }

    private static ClientWrites Cannot(WriteObstacle obstacle) => new(obstacle, []);

    private static bool IsFull(IdcReading idc) =>
        idc is { Available: > 0, ChunksFree: { } free, Chunks: { } chunks } && free < chunks * FullBelow;

    /// <summary>Those with silent disks, else those with disks that are out of use for another reason.</summary>
    private static ImmutableArray<string> FindIdcsWithout(SpaceReading space)
    {
        var silent = space.Idcs.Where(idc => idc.Unheard > 0).ToList();
        var idcs =
            silent.Count > 0
                ? silent
                : [.. space.Idcs.Where(idc => idc.Readonly > 0 || idc.Broken > 0 || idc.Repairing > 0)];
        return [.. idcs.Select(idc => idc.Idc)];
    }
}
