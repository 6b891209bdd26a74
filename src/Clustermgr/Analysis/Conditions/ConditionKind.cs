using System.Runtime.CompilerServices;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using static Clustermgr.Analysis.Conditions.TicketCommand;
using Role = Clustermgr.Analysis.Conditions.ConditionRole;

namespace Clustermgr.Analysis.Conditions;

/// <summary>The catalog of conditions. Each field has the name of its ticket, or of what triggers its page.</summary>
public sealed class ConditionKind
{
    private static readonly Dictionary<string, ConditionKind> ByName = new(StringComparer.Ordinal);

    // Quorum
    public static readonly ConditionKind ClusterBlind = new() { IsAlwaysExported = true };
    public static readonly ConditionKind QuorumLost = new() { IsAlwaysExported = true };
    public static readonly ConditionKind NoLeader = new() { IsAlwaysExported = true };
    public static readonly ConditionKind NoQuorumMargin = new() { IsAlwaysExported = true };
    public static readonly ConditionKind TwoVoters = new(ticket: new("30m"));
    public static readonly ConditionKind TwoLeadersInOneTerm = new() { IsAlwaysExported = true };
    public static readonly ConditionKind LeaderDisagreement = new() { IsAlwaysExported = true };
    public static readonly ConditionKind VoterMismatch = new(Role.Informational, new("30m"))
    {
        IsAlwaysExported = true,
    };
    public static readonly ConditionKind LeaderNotListed = new();
    public static readonly ConditionKind TermChurn = new();

    // Members and peers
    public static readonly ConditionKind MemberDown = new(ticket: new("5m")) { IsAlwaysExported = true };
    public static readonly ConditionKind MemberHangs = new();
    public static readonly ConditionKind MemberForwarding = new(Role.Informational, new("5m"));
    public static readonly ConditionKind MemberAuthRefused = new(Role.Informational, new("5m"));
    public static readonly ConditionKind SidecarDown = new(Role.Informational, new("5m"));
    public static readonly ConditionKind MemberIsolated = new();
    public static readonly ConditionKind ApplyStalled = new();
    public static readonly ConditionKind ReadOnlyMember = new(ticket: new("10m"));
    public static readonly ConditionKind MemberDiffers = new(ticket: new("1h"));
    public static readonly ConditionKind TransferStuck = new();
    public static readonly ConditionKind CommitWentBack = new();
    public static readonly ConditionKind HeartbeatsWait = new(Role.Auxiliary);
    public static readonly ConditionKind PeerNotReplicating = new();
    public static readonly ConditionKind PeerSnapshot = new(ticket: new("10m"));
    public static readonly ConditionKind LearnerStuck = new(Role.Informational);
    public static readonly ConditionKind PeerAway = new(Role.Auxiliary);
    public static readonly ConditionKind PeerLagging = new();

    // Clients and services
    public static readonly ConditionKind ClientsCannotWrite = new(Role.ClientImpact) { IsAlwaysExported = true };
    public static readonly ConditionKind ClientsCannotRead = new(Role.ClientImpact);
    public static readonly ConditionKind WriteRequestsFail = new(Role.ClientImpact) { IsFindingWithoutAlert = true };
    public static readonly ConditionKind ReadRequestsFail = new(Role.ClientImpact) { IsFindingWithoutAlert = true };
    public static readonly ConditionKind ClientTurnedAway = new(Role.Auxiliary) { IsAlwaysExported = true };
    public static readonly ConditionKind MemberUncounted = new() { IsFindingWithoutAlert = true };
    public static readonly ConditionKind ClientRefused = new(Role.Auxiliary);
    public static readonly ConditionKind CanaryCannotWrite = new(Role.Auxiliary);
    public static readonly ConditionKind CanaryProvesNothing = new(Role.Informational, new("5m"));
    public static readonly ConditionKind CanaryPathRefused = new(Role.Informational, new("5m"));
    public static readonly ConditionKind CodeModeNotLoaded = new(Role.Informational, new("15m", Bridges: "2m"));
    public static readonly ConditionKind DeletionsFail = new(ticket: new("5m", Bridges: "3m"));
    public static readonly ConditionKind AccessUnresponsive = new() { IsFindingWithoutAlert = true };
    public static readonly ConditionKind AccessNotMeasured = new(Role.Informational, new("18m", Bridges: "1m"));
    public static readonly ConditionKind ShardRequestsFail = new(ticket: new("5m", Bridges: "2m"));
    public static readonly ConditionKind WritesIncomplete = new(ticket: new("10m"));
    public static readonly ConditionKind ClientsSlow = new(
        ticket: new(
            "10m",
            KeepFiringFor: "2m",
            Threshold: new("seconds", Default: 1, Min: 0.01, Max: 5, "seconds that a write takes")
        )
    );
    public static readonly ConditionKind NoBlobnodeAnswers = new() { IsFindingWithoutAlert = true };
    public static readonly ConditionKind ProxiesDown = new();
    public static readonly ConditionKind ServiceOffline = new();
    public static readonly ConditionKind BlobnodeDown = new(ticket: new("10m", KeepFiringFor: "2m"));

    /// <summary>Needs no delay: the outages have already been watched for 22 minutes.</summary>
    public static readonly ConditionKind ProcessKeepsFailing = new(Role.Informational, new("0s"));
    public static readonly ConditionKind SlowProcess = new(ticket: new("5m", Bridges: "1m"));
    public static readonly ConditionKind ConnectionsBlocked = new(ticket: new("5m", Bridges: "2m"));
    public static readonly ConditionKind StaleData = new(Role.Informational);

    // Volumes and space
    public static readonly ConditionKind NoAllocatableVolumes = new();
    public static readonly ConditionKind NoIdleVolumes = new(Role.Informational, new("5m"));
    public static readonly ConditionKind NoVolumes = new(ticket: new("30m"));
    public static readonly ConditionKind VolumesStuckUnlocking = new(Role.Informational, new("1h"));
    public static readonly ConditionKind VolumeAtRisk = new();
    public static readonly ConditionKind VolumeOneLossLeft = new(ticket: new("15m", Command: ShowVolumes));
    public static readonly ConditionKind RiskHigh = new(Role.Auxiliary) { IsAlwaysExported = true };
    public static readonly ConditionKind HostShortOfChunks = new(ticket: new("15m", Command: ShowVolumes));
    public static readonly ConditionKind WritableSpaceCritical = new();
    public static readonly ConditionKind WritableSpaceRunway = new();
    public static readonly ConditionKind IdcBottleneck = new();
    public static readonly ConditionKind NoSpareHost = new();

    /// <summary>Supplies the text of NoSpareHost. It can hold for years, so it belongs to no incident.</summary>
    public static readonly ConditionKind HostsNeeded = new(Role.Auxiliary);

    // Disks
    public static readonly ConditionKind DiskBroken = new();
    public static readonly ConditionKind DiskHung = new();
    public static readonly ConditionKind DiskSuspect = new() { IsFindingWithoutAlert = true };
    public static readonly ConditionKind DiskCorrupt = new(ticket: new("0s", KeepFiringFor: "5m", Command: ShowDisk));
    public static readonly ConditionKind DiskUntested = new(ticket: new("2m", Command: ShowDisk));
    public static readonly ConditionKind DiskSlow = new(ticket: new("5m", KeepFiringFor: "5m"));

    /// <summary>Keeps the incident of a failed disk open until the repair has finished.</summary>
    public static readonly ConditionKind DiskRepairing = new() { IsFindingWithoutAlert = true };
    public static readonly ConditionKind DisksSilent = new(ticket: new("1h", KeepFiringFor: "6m"));
    public static readonly ConditionKind DiskNotReplaced = new(Role.Informational, new("3d", Command: ShowDisk));
    public static readonly ConditionKind UnitsLeftBehind = new(ticket: new("15m", Command: ShowDisk));
    public static readonly ConditionKind NoSpareDisk = new(Role.Informational, new("15m"));
    public static readonly ConditionKind RepairHasNoTarget = new();
    public static readonly ConditionKind RepairLacksHost = new();
    public static readonly ConditionKind RepairReserveLow = new(ticket: new("1h"));

    // Tasks
    public static readonly ConditionKind SchedulerLeaderDown = new(ticket: new("2m", KeepFiringFor: "90s"));
    public static readonly ConditionKind SchedulerAuthRefused = new(Role.Informational, new("5m"));
    public static readonly ConditionKind RepairStalled = new();
    public static readonly ConditionKind DropStalled = new();
    public static readonly ConditionKind BlobMayBeLost = new(Role.Informational, new("1m"));
    public static readonly ConditionKind RepairOffWithBrokenDisks = new();
    public static readonly ConditionKind TaskSwitchIneffective = new(
        Role.Informational,
        new("10m", Command: ListTasks)
    );
    public static readonly ConditionKind TaskSwitchUnexpected = new(
        Role.Informational,
        new("15m", Command: SetTaskAsExpected)
    );
    public static readonly ConditionKind TaskSwitchOff = new(Role.Informational, new("24h", Command: EnableTask));

    private ConditionKind(Role role = Role.Symptom, TicketSettings? ticket = null, [CallerMemberName] string alert = "")
    {
        (ShortName, Name, Role, Ticket) = (alert, LabelNames.ToSnakeCase(alert), role, ticket);
        No = new(this, Subject.Cluster, ConditionState.No);
        Unknown = new(this, Subject.Cluster, ConditionState.Unknown);
        ByName.Add(Name, this);
    }

    public static IEnumerable<ConditionKind> All => ByName.Values;

    /// <summary>The name used in metrics and the API, such as quorum_lost.</summary>
    public string Name { get; }

    /// <summary>The name of the field and of the ticket, such as QuorumLost.</summary>
    public string ShortName { get; }

    public Role Role { get; }

    /// <summary>Whether the series is also exported while the condition is false, so that an exporter with a better
    /// view can override the others. Other kinds have no series then.</summary>
    public bool IsAlwaysExported { get; private init; }

    /// <summary>Null if the condition has no ticket, or if a rule in tickets.yaml decides it.</summary>
    public TicketSettings? Ticket { get; }

    /// <summary>Whether a cluster is not healthy while this holds, even if no alert is pending or firing.</summary>
    public bool IsFindingWithoutAlert { get; private init; }

    public Condition No { get; }

    internal Condition Unknown { get; }

    public static ConditionKind? Find(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Returns the site's value of the ticket's threshold, or the default; null without a threshold.</summary>
    public double? GetThreshold(RuleSettings rules) =>
        Ticket?.Threshold is { } threshold ? rules.FindNumber(ShortName, threshold.Name) ?? threshold.Default : null;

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
