namespace Clustermgr.Sources;

/// <summary>What the servers of one cluster have answered, and when. It holds no conclusions. Each directory of Sources
/// creates the next snapshot from a response.</summary>
public sealed record ClusterSnapshot
{
    public required string Cluster { get; init; }

    /// <summary>When the newest answer was folded in. Like all instants here, on a monotonic clock.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The offset of the wall clock from the clock of these instants.</summary>
    public TimeSpan WallClockOffset { get; init; }

    public DateTimeOffset WallClockAt => ToWallClock(At);

    /// <summary>Converts an instant to the wall clock, for display only.</summary>
    public DateTimeOffset ToWallClock(DateTimeOffset at) => at + WallClockOffset;

    /// <inheritdoc cref="ToWallClock(DateTimeOffset)"/>
    public DateTimeOffset? ToWallClock(DateTimeOffset? at) => at + WallClockOffset;

    public required AnalysisSettings Settings { get; init; }

    /// <summary>In configured order.</summary>
    public required ImmutableArray<MemberRecord> Members { get; init; }

    /// <summary>One per key that is read, in the order of <see cref="TaskSwitches.Keys"/>.</summary>
    public required ImmutableArray<SwitchRecord> Switches { get; init; }

    /// <summary>The result of the last conclusive linearizable read: true when it reached a quorum, false when it did
    /// not.</summary>
    public bool? LinearizableReadUp { get; init; }

    /// <summary>When that read ended.</summary>
    public DateTimeOffset? LinearizableReadAt { get; init; }

    /// <summary>True once a round of switch reads has ended, successful or not.</summary>
    public bool SwitchesAttempted { get; init; }

    /// <summary>True once a round of disk lists has ended, successful or not.</summary>
    public bool DisksAttempted { get; init; }

    /// <summary>True once a round of service lists has ended, successful or not.</summary>
    public bool ServicesAttempted { get; init; }

    public DiskRecords Disks { get; init; } = DiskRecords.None;

    public DiskIoRecords DiskIo { get; init; } = DiskIoRecords.None;

    public ServiceRecords Services { get; init; } = ServiceRecords.None;

    public SchedulerRecord Scheduler { get; init; } = SchedulerRecord.None;

    /// <summary>The id with which services register; null before they were listed.</summary>
    public ulong? ClusterId { get; init; }

    /// <summary>One for each access service that a canary tries.</summary>
    public ImmutableArray<CanaryRecord> Canaries { get; init; } = [];

    /// <summary>Whether canaries show that the proxies cannot store deletions; null if they do not tell.</summary>
    public bool? IsKafkaAway =>
        Canaries.Any(canary => canary.Delete is { IsFailing: true, Last.IsAnswered: true }) ? true
        : Canaries.Any(canary => canary.Delete.IsFailing is false) ? false
        : null;

    /// <summary>Of those that prove something; an empty one before the first.</summary>
    public IEnumerable<CanaryTries> CanaryTries =>
        Canaries
            .Where(canary => canary.Flaw.Length == 0)
            .SelectMany(canary => canary.Tries.IsEmpty ? [new(canary.Access, null)] : canary.Tries);

    public HostRecords Hosts { get; init; } = HostRecords.None;

    /// <summary>Null while /stat tells enough.</summary>
    public VolumeStock? VolumeStock { get; init; }

    public LostUnits LostUnits { get; init; } = LostUnits.None;

    /// <summary>The last complete volume scan; null before the first and once it is stale.</summary>
    public VolumeScan? VolumeScan { get; init; }

    /// <summary>Free chunks by host; null before the first listing of all normal disks, and once it is stale.</summary>
    public HostChunks? HostChunks { get; init; }

    /// <summary>Their ids are numbers of their own: a blobnode's disk may have the same.</summary>
    public ImmutableArray<DiskReading> BrokenShardnodeDisks { get; init; } = [];

    /// <summary>Ids of volumes that are being unlocked, at most <see cref="Thresholds.MaxUnlockingVolumes"/>.</summary>
    public ImmutableArray<ulong> UnlockingVolumes { get; init; } = [];

    public CodeModePolicies CodeModes { get; init; } = CodeModePolicies.None;

    /// <summary>The enabled one with the most units; null until the code modes were read.</summary>
    public CodeMode? WidestCodeMode => CodeModes.Widest;

    /// <summary>The last answer of a leader: its figures of disks and volumes.</summary>
    public StatReading? LastFigures { get; init; }

    public DateTimeOffset LastFiguresAt { get; init; }

    /// <summary><see cref="LastFigures"/> until they are stale; they outlive an election.</summary>
    public StatReading? RecentFigures => At - LastFiguresAt < Thresholds.FiguresLast ? LastFigures : null;

    /// <summary>The voters according to the newest leader's list; kept while no leader answers, since only a leader can
    /// change them.</summary>
    public VoterList? LastVoters { get; init; }

    /// <summary>Node id of the leader that members last named in the highest term: 0 none, null before any answered.
    /// </summary>
    public ulong? LastNamedLeader { get; init; }

    /// <summary>Null before any member answered.</summary>
    public TermObservation? HighestTermSeen { get; init; }

    /// <summary>True once every member has answered or failed once.</summary>
    public bool PolledOnce => Members.All(member => member.Outcome is not null);

    public static ClusterSnapshot CreateInitial(
        string cluster,
        IEnumerable<(string Name, string Address)> members,
        IReadOnlyDictionary<string, bool> expected,
        AnalysisSettings settings,
        DateTimeOffset at
    ) =>
        new()
        {
            Cluster = cluster,
            At = at,
            Settings = settings,
            Members =
            [
                .. members.Select(member => new MemberRecord
                {
                    Name = member.Name,
                    Address = member.Address,
                    Tallies = [.. LabelNames.MemberEndpoints.Select(_ => EndpointTally.Zero)],
                }),
            ],
            Switches =
            [
                .. TaskSwitches.Keys.Select(key => new SwitchRecord(
                    key,
                    null,
                    null,
                    expected.TryGetValue(key, out var enabled) ? enabled : null
                )),
            ],
        };

    /// <summary>By the names of a leader and of a member, while it is in doubt whether they are of one
    /// cluster.</summary>
    public ImmutableDictionary<(string Leader, string Member), CommitComparison> Commits { get; init; } =
        ImmutableDictionary<(string Leader, string Member), CommitComparison>.Empty;

    /// <summary>Peers that the leader's list has called inactive without interruption, by node id.</summary>
    public ImmutableDictionary<ulong, Inactivity> Inactive { get; init; } =
        ImmutableDictionary<ulong, Inactivity>.Empty;

    /// <summary>Whether every member was asked, and none answers. The exporter itself may be partitioned.</summary>
    public bool IsBlind => Members.All(member => member is { Outcome: not null, Up: false });

    /// <summary>Whether the exporter's own host may be partitioned from the cluster: no packet comes from so many
    /// members that the others are no majority.</summary>
    public bool MayBePartitioned =>
        Members.Count(member => member.Unresponsiveness != Unresponsiveness.Unreachable) * 2 <= Members.Length;
}

/// <summary>The settings that the judgement needs.</summary>
/// <param name="Sidecar">One URL given by flag: the other members are unknown by design.</param>
/// <param name="StaleAfter">Number of failed polls in a row after which a member's series are dropped.</param>
/// <param name="TaskInterval">Read interval of the switches; they are stale after <paramref name="StaleAfter"/> such
/// intervals.</param>
/// <param name="DiskInterval">Read interval of the disks that are not normal; stale likewise.</param>
/// <param name="ServiceInterval">Read interval of the services; stale likewise.</param>
public sealed record AnalysisSettings(
    bool Sidecar,
    int StaleAfter,
    TimeSpan TaskInterval,
    TimeSpan DiskInterval,
    TimeSpan ServiceInterval
)
{
    /// <summary>Read interval of the scheduler; stale likewise. Zero when no scheduler is asked.</summary>
    public TimeSpan SchedulerInterval { get; init; }

    /// <summary>Whether processes are probed.</summary>
    public bool Probes { get; init; }

    public bool MeasuresDisks { get; init; }

    /// <summary>Interval of volume scans; stale likewise. Zero when volumes are not scanned.</summary>
    public TimeSpan VolumeScanInterval { get; init; }

    /// <inheritdoc cref="Configuration.ClusterConfig.Beside"/>
    public string? Beside { get; init; }

    /// <inheritdoc cref="Configuration.ClusterConfig.UnfoundMembers"/>
    public string UnfoundMembers { get; init; } = "";

    /// <inheritdoc cref="Configuration.ClusterConfig.CommandFlags"/>
    public string CommandFlags { get; init; } = "";

    /// <summary>Labels that the operator gave the cluster.</summary>
    public ImmutableSortedDictionary<string, string> Labels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
}
