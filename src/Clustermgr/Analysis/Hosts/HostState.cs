using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Hosts;

/// <summary>A blobnode, proxy or scheduler with its liveness. Conditions, causes and safety checks use this state
/// instead of raw heartbeats and probes.</summary>
public sealed record HostState : HostRecord
{
    public HostState(HostRecord host, Liveness liveness)
        : base(host) => Liveness = liveness;

    public Liveness Liveness { get; init; }

    /// <summary>Normal disks that the running blobnode has not loaded.</summary>
    public ImmutableArray<DiskChunks> LostDisks { get; init; } = [];

    /// <summary>A disk that the blobnode has loaded, and that clustermgr has refused. clustermgr rejects every
    /// heartbeat that contains it, so all disks of the host expire.</summary>
    public LoadedDisk? UnregisteredDisk { get; init; }
}
