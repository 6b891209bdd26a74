using System.Runtime.CompilerServices;
using Clustermgr.Client;
using Role = Clustermgr.Analysis.Conditions.ConditionRole;
using Scope = Clustermgr.Analysis.Conditions.ConditionScope;

namespace Clustermgr.Analysis.Conditions;

public enum ConditionScope
{
    Cluster,
    Member,
    Peer,
    Idc,
    Host,
    Disk,

    /// <summary>A task switch, or an endpoint that is polled.</summary>
    Task,

    /// <summary>A service or node type in one IDC.</summary>
    Service,
}

/// <summary>The catalog of conditions. Each field has the name of its ticket, or of what triggers its page.</summary>
public sealed class ConditionKind
{
    private static readonly Dictionary<string, ConditionKind> ByName = new(StringComparer.Ordinal);

    // Quorum
    public static readonly ConditionKind ClusterBlind = new(Scope.Cluster) { IsAlwaysExported = true };
    public static readonly ConditionKind QuorumLost = new(Scope.Cluster) { IsAlwaysExported = true };
    public static readonly ConditionKind NoLeader = new(Scope.Cluster) { IsAlwaysExported = true };
    public static readonly ConditionKind NoQuorumMargin = new(Scope.Cluster) { IsAlwaysExported = true };
    public static readonly ConditionKind TwoVoters = new(Scope.Cluster);
    public static readonly ConditionKind TwoLeadersInOneTerm = new(Scope.Cluster) { IsAlwaysExported = true };
    public static readonly ConditionKind LeaderDisagreement = new(Scope.Cluster) { IsAlwaysExported = true };
    public static readonly ConditionKind VoterMismatch = new(Scope.Cluster, Role.Informational)
    {
        IsAlwaysExported = true,
    };
    public static readonly ConditionKind LeaderNotListed = new(Scope.Cluster);
    public static readonly ConditionKind LeaderFlapping = new(Scope.Cluster) { IsDecidedByRule = true };
    public static readonly ConditionKind TermChurn = new(Scope.Cluster) { IsDecidedByRule = true };

    // Members and peers
    public static readonly ConditionKind MemberDown = new(Scope.Member) { IsAlwaysExported = true };
    public static readonly ConditionKind MemberHangs = new(Scope.Member);
    public static readonly ConditionKind MemberForwarding = new(Scope.Member, Role.Informational);
    public static readonly ConditionKind MemberAuthRefused = new(Scope.Member, Role.Informational);
    public static readonly ConditionKind SidecarDown = new(Scope.Member, Role.Informational);
    public static readonly ConditionKind MemberIsolated = new(Scope.Member);
    public static readonly ConditionKind ApplyStalled = new(Scope.Member);
    public static readonly ConditionKind ReadOnlyMember = new(Scope.Member);
    public static readonly ConditionKind MemberDiffers = new(Scope.Member);
    public static readonly ConditionKind TransferStuck = new(Scope.Member);
    public static readonly ConditionKind CommitWentBack = new(Scope.Member) { IsDecidedByRule = true };
    public static readonly ConditionKind HeartbeatsWait = new(Scope.Cluster, Role.Auxiliary);
    public static readonly ConditionKind PeerNotReplicating = new(Scope.Peer);
    public static readonly ConditionKind PeerSnapshot = new(Scope.Peer);
    public static readonly ConditionKind LearnerStuck = new(Scope.Peer, Role.Informational);
    public static readonly ConditionKind PeerAway = new(Scope.Peer, Role.Auxiliary);
    public static readonly ConditionKind PeerLagging = new(Scope.Peer) { IsDecidedByRule = true };

    // Clients and services
    public static readonly ConditionKind ClientsCannotWrite = new(Scope.Cluster, Role.ClientImpact)
    {
        IsAlwaysExported = true,
    };
    public static readonly ConditionKind ClientsCannotRead = new(Scope.Cluster, Role.ClientImpact);
    public static readonly ConditionKind WriteRequestsFail = new(Scope.Cluster, Role.ClientImpact) { HasAlert = false };
    public static readonly ConditionKind ReadRequestsFail = new(Scope.Cluster, Role.ClientImpact) { HasAlert = false };
    public static readonly ConditionKind ClientTurnedAway = new(Scope.Member, Role.Auxiliary)
    {
        IsAlwaysExported = true,
    };
    public static readonly ConditionKind MemberUncounted = new(Scope.Member) { HasAlert = false };
    public static readonly ConditionKind ClientRefused = new(Scope.Member, Role.Auxiliary);
    public static readonly ConditionKind CanaryCannotWrite = new(Scope.Cluster, Role.Auxiliary);
    public static readonly ConditionKind CanaryProvesNothing = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind CanaryPathRefused = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind CodeModeNotLoaded = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind DeletionsFail = new(Scope.Cluster);
    public static readonly ConditionKind AccessUnresponsive = new(Scope.Cluster) { HasAlert = false };
    public static readonly ConditionKind AccessNotMeasured = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind ShardRequestsFail = new(Scope.Host);
    public static readonly ConditionKind WritesIncomplete = new(Scope.Host);
    public static readonly ConditionKind NoBlobnodeAnswers = new(Scope.Cluster) { HasAlert = false };
    public static readonly ConditionKind ProxiesDown = new(Scope.Idc);
    public static readonly ConditionKind ServiceOffline = new(Scope.Service);
    public static readonly ConditionKind BlobnodeDown = new(Scope.Host);
    public static readonly ConditionKind ProcessKeepsFailing = new(Scope.Host, Role.Informational);
    public static readonly ConditionKind SlowProcess = new(Scope.Task);
    public static readonly ConditionKind ConnectionsBlocked = new(Scope.Cluster);
    public static readonly ConditionKind StaleData = new(Scope.Task, Role.Informational);

    // Volumes and space
    public static readonly ConditionKind NoAllocatableVolumes = new(Scope.Cluster);
    public static readonly ConditionKind NoIdleVolumes = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind NoVolumes = new(Scope.Cluster);
    public static readonly ConditionKind VolumesStuckUnlocking = new(Scope.Cluster);
    public static readonly ConditionKind VolumeAtRisk = new(Scope.Cluster);
    public static readonly ConditionKind VolumeOneLossLeft = new(Scope.Cluster);
    public static readonly ConditionKind RiskHigh = new(Scope.Cluster, Role.Auxiliary) { IsAlwaysExported = true };
    public static readonly ConditionKind HostShortOfChunks = new(Scope.Cluster);
    public static readonly ConditionKind WritableSpaceCritical = new(Scope.Cluster) { IsDecidedByRule = true };
    public static readonly ConditionKind WritableSpaceRunway = new(Scope.Cluster) { IsDecidedByRule = true };
    public static readonly ConditionKind IdcBottleneck = new(Scope.Idc) { IsDecidedByRule = true };
    public static readonly ConditionKind NoSpareHost = new(Scope.Idc) { IsDecidedByRule = true };

    /// <summary>Supplies the text of NoSpareHost. It can hold for years, so it belongs to no incident.</summary>
    public static readonly ConditionKind HostsNeeded = new(Scope.Idc, Role.Auxiliary);

    // Disks
    public static readonly ConditionKind DiskBroken = new(Scope.Cluster);
    public static readonly ConditionKind DiskHung = new(Scope.Cluster);
    public static readonly ConditionKind DiskSuspect = new(Scope.Cluster) { HasAlert = false };
    public static readonly ConditionKind DiskCorrupt = new(Scope.Disk);
    public static readonly ConditionKind DiskSlow = new(Scope.Disk);

    /// <summary>Keeps the incident of a failed disk open until the repair has finished.</summary>
    public static readonly ConditionKind DiskRepairing = new(Scope.Cluster) { HasAlert = false };
    public static readonly ConditionKind DisksSilent = new(Scope.Service);
    public static readonly ConditionKind DiskNotReplaced = new(Scope.Disk, Role.Informational);
    public static readonly ConditionKind UnitsLeftBehind = new(Scope.Disk);
    public static readonly ConditionKind NoSpareDisk = new(Scope.Idc, Role.Informational);
    public static readonly ConditionKind RepairHasNoTarget = new(Scope.Idc);
    public static readonly ConditionKind RepairLacksHost = new(Scope.Idc);
    public static readonly ConditionKind RepairReserveLow = new(Scope.Idc);
    public static readonly ConditionKind BrokenInTwoIdcs = new(Scope.Cluster) { IsDecidedByRule = true };
    public static readonly ConditionKind ExpiredSurge = new(Scope.Cluster) { IsDecidedByRule = true };

    // Tasks
    public static readonly ConditionKind SchedulerLeaderDown = new(Scope.Cluster);
    public static readonly ConditionKind SchedulerAuthRefused = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind RepairStalled = new(Scope.Cluster);
    public static readonly ConditionKind DropStalled = new(Scope.Cluster);
    public static readonly ConditionKind BlobMayBeLost = new(Scope.Cluster, Role.Informational);
    public static readonly ConditionKind RepairOffWithBrokenDisks = new(Scope.Task);
    public static readonly ConditionKind TaskSwitchIneffective = new(Scope.Task, Role.Informational);
    public static readonly ConditionKind TaskSwitchUnexpected = new(Scope.Task, Role.Informational);
    public static readonly ConditionKind TaskSwitchOff = new(Scope.Task, Role.Informational);

    private ConditionKind(Scope scope, Role role = Role.Symptom, [CallerMemberName] string alert = "")
    {
        (Name, Scope, Role) = (LabelNames.ToSnakeCase(alert), scope, role);
        No = new(this, Subject.Cluster, ConditionState.No);
        Unknown = new(this, Subject.Cluster, ConditionState.Unknown);
        ByName.Add(Name, this);
    }

    public static IEnumerable<ConditionKind> All => ByName.Values;

    /// <summary>The name used in metrics and the API, such as quorum_lost.</summary>
    public string Name { get; }

    public Scope Scope { get; }

    public Role Role { get; }

    /// <summary>Whether the series is also exported while the condition is false, so that an exporter with a better
    /// view can override the others. Other kinds have no series then.</summary>
    public bool IsAlwaysExported { get; private init; }

    /// <summary>Whether an alerting rule evaluates the condition instead of this analysis.</summary>
    public bool IsDecidedByRule { get; private init; }

    /// <summary>False for a condition that opens an incident but has no alerting rule.</summary>
    public bool HasAlert { get; private init; } = true;

    public Condition No { get; }

    internal Condition Unknown { get; }

    public static ConditionKind? Find(string name) => ByName.GetValueOrDefault(name);

    internal Condition Yes(params IEnumerable<Sentence> sentences) =>
        new(this, Subject.Cluster, ConditionState.Yes) { Sentences = [.. sentences] };

    internal Condition Decide(bool? holds, Func<IEnumerable<Sentence>>? describe = null) =>
        holds switch
        {
            true => Yes(describe?.Invoke() ?? []),
            false => No,
            null => Unknown,
        };

    /// <summary>True if a problem was found; otherwise false if the data is complete, and unknown if not.</summary>
    internal Condition Decide(bool isFound, bool isKnown, Func<IEnumerable<Sentence>>? describe = null) =>
        isFound || isKnown ? Decide(isFound, describe) : Unknown;

    /// <summary>Returns one true condition per finding. Without findings, returns a single cluster-wide condition that
    /// is false, or unknown if <paramref name="isKnown"/> is false.</summary>
    internal IEnumerable<Condition> DecideEach(bool isKnown, IEnumerable<Finding> findings) =>
        findings
            .Select(finding => Yes(finding.Sentences) with { Subject = finding.Subject })
            .DefaultIfEmpty(isKnown ? No : Unknown);

    public override string ToString() => Name;
}
