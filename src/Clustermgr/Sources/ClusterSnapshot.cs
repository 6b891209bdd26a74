using System.Text.Json.Serialization;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Canary;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Sidecars;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Sources;

/// <summary>The raw responses from one cluster's servers, with their times and without conclusions. The update methods
/// under Sources derive the next snapshot from a response.</summary>
[JsonConverter(typeof(NeverSerialized))]
public sealed record ClusterSnapshot
{
    /// <summary>An access service splits an object into blobs of this size, by default.</summary>
    private const int BlobBytes = 4 << 20;

    /// <summary>The records below that can go stale, or depend on the configuration. The lists of abnormal disks
    /// follow <see cref="HostChunks"/>, because they are rebuilt from it.</summary>
    internal static readonly ImmutableArray<RecordUpdates> Records =
    [
        RecordUpdates.Of<MemberRecord>(),
        RecordUpdates.Of<SidecarRecord>(),
        RecordUpdates.Of<SwitchRecord>(),
        RecordUpdates.Of<ReadLog>(),
        RecordUpdates.Of<HostChunks>(),
        RecordUpdates.Of<VolumeScan>(),
        RecordUpdates.Of<DiskRecords>(),
        RecordUpdates.Of<ServiceRecords>(),
        RecordUpdates.Of<SchedulerRecord>(),
        RecordUpdates.Of<HostRecords>(),
        RecordUpdates.Of<AccessRecords>(),
        RecordUpdates.Of<DiskIoRecords>(),
        RecordUpdates.Of<LostUnits>(),
        RecordUpdates.Of<CanaryRecord>(),
    ];

    public required string Cluster { get; init; }

    /// <summary>When the newest response was applied. All times in a snapshot use a monotonic clock.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>When this process began to poll the cluster.</summary>
    public DateTimeOffset BeganAt { get; init; }

    /// <summary>Wall-clock time minus monotonic time.</summary>
    public TimeSpan WallClockOffset { get; init; }

    public DateTimeOffset WallClockAt => ToWallClock(At);

    /// <summary>Converts monotonic time to wall-clock time, for display only.</summary>
    public DateTimeOffset ToWallClock(DateTimeOffset at) => at + WallClockOffset;

    public DateTimeOffset? ToWallClock(DateTimeOffset? at) => at + WallClockOffset;

    public required AnalysisSettings Settings { get; init; }

    public TestPage? TestPage { get; init; }

    public required ImmutableArray<MemberRecord> Members { get; init; }

    /// <summary>The task switches, in the order of <see cref="TaskSwitches.Keys"/>.</summary>
    public required ImmutableArray<SwitchRecord> Switches { get; init; }

    /// <summary>Whether the last round of linearizable reads reached a quorum; null if that is unknown.</summary>
    public bool? LinearizableReadUp { get; init; }

    public DateTimeOffset? LinearizableReadAt { get; init; }

    public ReadLog Reads { get; init; } = ReadLog.None;

    public DiskRecords Disks { get; init; } = DiskRecords.None;

    public DiskIoRecords DiskIo { get; init; } = DiskIoRecords.None;

    public ServiceRecords Services { get; init; } = ServiceRecords.None;

    public SchedulerRecord Scheduler { get; init; } = SchedulerRecord.None;

    /// <summary>The cluster ID, taken from the registered services; null until a service was listed.</summary>
    public ulong? ClusterId { get; init; }

    public ImmutableArray<CanaryRecord> Canaries { get; init; } = [];

    /// <summary>Null if the canaries are inconclusive.</summary>
    public bool? DoCanaryDeletionsFail =>
        Canaries.Any(canary => canary.Delete is { IsFailing: true, Last.IsAnswered: true }) ? true
        : Canaries.Any(canary => canary.Delete.IsFailing is false) ? false
        : null;

    /// <summary>The results of all conclusive canaries. A canary that has not run yet has one empty entry.</summary>
    public IEnumerable<CanaryTries> CanaryTries =>
        Canaries
            .Where(canary => canary.InconclusiveReason.Length == 0)
            .SelectMany(canary => canary.Tries.IsEmpty ? [new(canary.Access, null)] : canary.Tries);

    public AccessRecords Access { get; init; } = AccessRecords.None;

    /// <summary>Whether any access service has recently counted many failed writes.</summary>
    public bool HasFailedWrites =>
        Access.All.Any(access =>
            access.Window.GetRecent(traffic => traffic.Writes, At).Fails(Settings.Paging.FailingShare)
        );

    public HostRecords Hosts { get; init; } = HostRecords.None;

    /// <summary>Null while the volume counts in /stat are enough to know that clients can allocate volumes.</summary>
    public VolumeStock? VolumeStock { get; init; }

    public LostUnits LostUnits { get; init; } = LostUnits.None;

    /// <summary>The last complete volume scan; null before the first and once it is stale.</summary>
    public VolumeScan? VolumeScan { get; init; }

    /// <summary>Free chunks by host; null before the first listing of all normal disks, and once it is stale.</summary>
    public HostChunks? HostChunks { get; init; }

    /// <summary>The normal disks that take no writes; empty until the normal disks are listed.</summary>
    public IEnumerable<(HostSpace Host, DiskChunks Disk)> ReadOnlyDisks => HostChunks?.FindReadOnly(Disks) ?? [];

    /// <summary>The last listing, however old: its chunk counts go stale, but the paths and racks do not.</summary>
    public HostChunks? LastHostChunks { get; init; }

    /// <summary>By the counters of the blobnodes; null if none has been read twice. An access service counts requests,
    /// and a large one has hundreds of blobs.</summary>
    public double? StoredBlobsPerSecond => SumBlobs((activity, mode) => activity.Shards.Peak / mode.Units);

    /// <summary>The same without repairs, drops and balancing, where a blobnode tells them apart. It counts bytes for
    /// that, so a small blob is a fraction of one.</summary>
    public double? ClientBlobsPerSecond =>
        SumBlobs(
            (activity, mode) =>
                (activity.ClientBytes?.Peak * mode.DataShare / BlobBytes) ?? activity.Shards.Peak / mode.Units
        );

    /// <summary>The blobs of the interval before the newest one, on the blobnodes to which clients wrote
    /// then.</summary>
    public double? EarlierBlobsPerSecond =>
        SumBlobs((activity, mode) => activity.ClientBytes?.Previous is 0 ? 0 : activity.Shards.Previous / mode.Units);

    private double? SumBlobs(Func<BlobnodeActivity, CodeMode, double?> blobs) =>
        WidestCodeMode is { } mode && DiskIo.Shards.Values.Any(host => host.Activity?.Shards.Last is not null)
            ? DiskIo.Shards.Values.Sum(host => host.Activity is { } activity ? blobs(activity, mode) : null)
            : null;

    public ShardnodeDisks ShardnodeDisks { get; init; } = ShardnodeDisks.Unread;

    /// <summary>The IDs of volumes being unlocked, at most <see cref="Thresholds.MaxUnlockingVolumes"/>.</summary>
    public ImmutableArray<ulong> UnlockingVolumes { get; init; } = [];

    public CodeModePolicies CodeModes { get; init; } = CodeModePolicies.None;

    /// <summary>The enabled code mode with the most units; null if that is unknown.</summary>
    public CodeMode? WidestCodeMode => CodeModes.Widest;

    /// <summary>The last /stat response from a leader, kept for its disk and volume statistics.</summary>
    public StatReading? LastStatistics { get; init; }

    public DateTimeOffset LastStatisticsAt { get; init; }

    /// <summary>The leader's last statistics, which stay available during an election; null once stale.</summary>
    public StatReading? RecentStatistics =>
        At - LastStatisticsAt < Thresholds.StatisticsStaleAfter ? LastStatistics : null;

    /// <summary>The voters in the last leader's peer list. Still valid without a leader, since only a leader can change
    /// the membership.</summary>
    public VoterList? LastVoters { get; init; }

    /// <summary>The node ID of the leader that members last reported in the highest term: 0 if they reported no leader,
    /// null before the first response.</summary>
    public ulong? LastNamedLeader { get; init; }

    public TermObservation? HighestTermSeen { get; init; }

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
            BeganAt = at,
            Settings = settings,
            Members =
            [
                .. members.Select(member => new MemberRecord
                {
                    Name = member.Name,
                    Address = member.Address,
                    Tallies = [.. PollLabels.MemberEndpoints.Select(_ => EndpointTally.Zero)],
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

    /// <summary>Commit index comparisons that test whether a leader and a member belong to the same cluster.</summary>
    public ImmutableDictionary<(string Leader, string Member), CommitComparison> Commits { get; init; } = [];

    /// <summary>The peers that the leader currently reports as inactive, by node ID.</summary>
    public ImmutableDictionary<ulong, Inactivity> Inactive { get; init; } = [];

    /// <summary>Where the probes of an earlier process were answered, until that service is listed. Without this, an
    /// IDC that is down at startup looks like a firewall.</summary>
    public ImmutableArray<ServicePlace> ReachedEarlier { get; init; } = [];

    /// <summary>In a one-off check, the numbers of expired disks that a running exporter reports.</summary>
    public ImmutableDictionary<(string Type, string Idc), long> ExpiredByExporter { get; init; } = [];

    /// <summary>True if the last poll of every member failed. The exporter itself may be partitioned.</summary>
    public bool AreAllMembersDown => Members.All(member => member is { Outcome: not null, Up: false });

    /// <summary>Whether the cluster takes no writes on purpose. A member that restarts keeps its last word for an
    /// hour.</summary>
    public bool IsReadOnly =>
        Settings.Role is not LoneSidecar
        && Members.RemoveAll(member => !(At - member.LastAnswer < TimeSpan.FromHours(1))) is [_, ..] answered
        && answered.All(member => member.WasReadOnly);

    /// <summary>The sidecars of the other members; empty in a central exporter.</summary>
    public ImmutableArray<SidecarRecord> Sidecars { get; init; } = [];

    /// <summary>False if the hosts of at least half of the voters are unreachable. Either those hosts are down, or the
    /// exporter's own host is partitioned.</summary>
    public bool ReachesMajority
    {
        get
        {
            var unreachable = Members.Count(member => IsUnreachable(member) && MayVote(member));
            return unreachable == 0 || unreachable * 2 < Members.Count(MayVote);
        }
    }

    /// <summary>The name of the member that a sidecar runs beside; null for a central exporter.</summary>
    public string? OwnMember =>
        Settings.Role switch
        {
            LoneSidecar => Members[0].Name,
            SidecarWithPeers sidecar => sidecar.OwnMember,
            _ => null,
        };

    /// <summary>True for a sidecar that reaches no majority, and has no proof of a quorum. It pages QuorumDown.
    /// </summary>
    public bool IsCutOff =>
        Settings.Role is SidecarWithPeers
        && !ReachesMajority
        && LinearizableReadUp is not true
        && !Sidecars.Any(peer => peer.Report?.Clear.Contains(PageLabels.QuorumDown) is true);

    /// <summary>Whether a value was not read again within StaleAfter of its intervals.</summary>
    internal bool IsStale(DateTimeOffset? readAt, TimeSpan interval) => readAt < At - (Settings.StaleAfter * interval);

    /// <summary>A member that has hung still counts as hung when its host becomes unreachable.</summary>
    private bool IsUnreachable(MemberRecord member) =>
        member.Unresponsiveness == Unresponsiveness.Unreachable
        || (member.Unresponsiveness == Unresponsiveness.Hangs && FindSidecar(member)?.State == SidecarState.Gone);

    private bool MayVote(MemberRecord member) =>
        (member.NodeId ?? FindSidecar(member)?.Node) is not { } node || LastVoters?.Voters.Contains(node) is not false;

    private SidecarRecord? FindSidecar(MemberRecord member) =>
        Sidecars.FirstOrDefault(sidecar => sidecar.Member == member.Name);
}
