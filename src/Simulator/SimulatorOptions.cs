namespace ClustermgrSimulator;

/// <summary>The initial state of a simulated cluster. The defaults describe a small production cluster.</summary>
public sealed record SimulatorOptions
{
    /// <summary>The random seed. The same seed gives the same responses.</summary>
    public ulong Seed { get; init; } = 1;

    public ServerVersion Version { get; init; } = ServerVersion.Master2025;

    /// <summary>Whether the site defines its code mode itself, with the layout of the built-in one. Only master has
    /// such modes.</summary>
    public bool HasOwnCodeMode { get; init; }

    public uint ClusterId { get; init; } = 1;

    public int Members { get; init; } = 3;

    /// <summary>The HTTP host:port of each member; null for 10.0.0.N:9998. SimulatorServer replaces them with real
    /// ports.</summary>
    public IReadOnlyList<string>? MemberHosts { get; init; }

    /// <summary>The node id of the first leader; null to choose it randomly.</summary>
    public ulong? FirstLeader { get; init; }

    /// <summary>The initial raft term; null to choose it randomly.</summary>
    public ulong? FirstTerm { get; init; }

    /// <summary>The initial raft commit index.</summary>
    public ulong FirstIndex { get; init; } = 48_210;

    /// <summary>The background write load, in raft log entries per second.</summary>
    public double WritesPerSecond { get; init; } = 2;

    public IReadOnlyList<string> Idcs { get; init; } = ["z0", "z1", "z2"];

    /// <summary>A stripe has four units per IDC, so with only four blobnodes, one failed host stops all
    /// writes.</summary>
    public int BlobnodesPerIdc { get; init; } = 5;

    public int DisksPerBlobnode { get; init; } = 3;

    /// <summary>The initial used fraction of each disk, from 0 to 1.</summary>
    public double Fill { get; init; } = 0.34;

    /// <summary>The number of shardnodes in each IDC, with one disk each. Shardnodes exist from v3.6.0
    /// on.</summary>
    public int ShardnodesPerIdc { get; init; }

    public int Volumes { get; init; } = 100;

    /// <summary>Data units of a volume, which has as many parity units: 6 for EC6P6, or 3 for EC3P3.</summary>
    public int DataUnits { get; init; } = 6;

    /// <summary>CubeFS's number for that code mode.</summary>
    internal int CodeMode =>
        HasOwnCodeMode ? 240
        : DataUnits == 3 ? 11
        : 2;

    internal bool Has(Difference difference) => Version >= difference.First && Version <= difference.Last;

    /// <summary>The initial task switches; null to set all switches of the version to "true".</summary>
    public IReadOnlyDictionary<string, string>? Switches { get; init; }

    /// <summary>The service instances; null for two schedulers, a proxy and an access service per IDC, and a blobnode
    /// (and on master a worker) per host.</summary>
    public IReadOnlyList<SimulatedService>? Services { get; init; }

    /// <summary>True if the schedulers respond to requests and repair and drop disks. Otherwise they are registered,
    /// but refuse connections.</summary>
    public bool SchedulersRun { get; init; }

    /// <summary>clustermgr's refresh_interval_s: how often a member recomputes its space statistics.</summary>
    public TimeSpan RefreshInterval { get; init; } = TimeSpan.FromSeconds(300);

    /// <summary>The shared authentication secret; null to disable authentication.</summary>
    public string? Secret { get; init; }

    public Timings Timings { get; init; } = new();
}

/// <summary>One instance of a CubeFS service.</summary>
/// <param name="Name">SCHEDULER, PROXY, ACCESS, BLOBNODE or WORKER.</param>
/// <param name="Host">The instance's URL, including the scheme.</param>
public sealed record SimulatedService(string Name, string Host, string Idc, bool Online = true)
{
    /// <summary>When the instance went offline; null if it is online or was never online.</summary>
    public DateTimeOffset? OfflineSince { get; init; }

    /// <summary>Null if the process has run since long before the simulation.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    public ProcessFault Fault { get; init; }

    public bool IsRegistered { get; init; } = true;
}
