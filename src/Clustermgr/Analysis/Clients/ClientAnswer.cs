using Clustermgr.Formatting;
using Clustermgr.Sources.Canary;

namespace Clustermgr.Analysis.Clients;

/// <summary>Whether clients can write to a cluster, or read from it.</summary>
/// <param name="Obstacle">The most urgent obstacle; null if requests succeed and are not at risk.</param>
/// <param name="Where">The affected members, IDCs or code modes; empty if all are affected.</param>
public sealed record ClientAnswer(ClientCan Answer, WriteObstacle? Obstacle, ImmutableArray<string> Where)
{
    /// <summary>The latest canary attempt; null if the result is inferred from statistics alone.</summary>
    public CanaryAttempt? Tried { get; init; }

    /// <summary>When a canary request last succeeded; null if no request has, or no canary is configured.</summary>
    public DateTimeOffset? LastWorkedAt { get; init; }

    public ImmutableArray<(string Name, string Error)> Failing { get; init; } = [];

    /// <summary>The share of real requests that fail; null if it is not measured.</summary>
    public int? FailedPercent { get; init; }

    /// <summary>Whether the failure is persistent rather than transient; null if not known yet. For example, a member
    /// that was briefly hung rejects clients only until it has refreshed its disk statistics.</summary>
    public bool? IsLasting { get; init; } = false;

    /// <summary>Whether no request fails now, and the answer only waits to see whether failures return.</summary>
    internal bool HasRecovered { get; init; }

    /// <summary>Whether an IDC has no working proxy, although the obstacle is that requests fail elsewhere too.
    /// </summary>
    internal bool LacksProxy { get; init; }

    /// <summary>True for reads without a proxy, which work for the volumes that an access service has cached.</summary>
    internal bool NeedsCache { get; init; }

    /// <inheritdoc cref="Members.MemberHealth.MayBeHung"/>
    internal bool MayBeHung { get; init; }

    /// <summary>Whether requests fail, and the members show no reason.</summary>
    public bool IsUnexplained => Obstacle is WriteObstacle.Canary or WriteObstacle.Requests;

    /// <summary>Whether the cluster takes no writes because all members are read-only, or because it is new.</summary>
    internal bool IsOnPurpose =>
        this is { Answer: ClientCan.No, Obstacle: WriteObstacle.ReadOnly or WriteObstacle.NoVolume };

    public Message Word =>
        Answer switch
        {
            ClientCan.Yes when Obstacle is not null => Messages.AtRisk,
            ClientCan.Sometimes when HasRecovered => Messages.RecoveredForNow,
            ClientCan.Sometimes when NeedsCache && Failing.IsEmpty => Where.IsEmpty
                ? Messages.OnlyCached
                : Messages.OnlyCachedIn(JoinedWhere),
            ClientCan.Sometimes when Obstacle == WriteObstacle.Proxies && !Where.IsEmpty => Messages.NotIn(JoinedWhere),
            ClientCan.Sometimes when Obstacle == WriteObstacle.CodeModes => Messages.NotWith(JoinedWhere),
            ClientCan.Sometimes when IsUnexplained && !Where.IsEmpty => Messages.NotThrough(JoinedWhere),
            ClientCan.Yes => Messages.Yes,
            ClientCan.Sometimes => Messages.OnAndOff,
            ClientCan.No => Messages.No,
            _ => throw new ArgumentOutOfRangeException(nameof(Answer), Answer, null),
        };

    private string Errors =>
        string.Join("; ", Failing.Select(canary => $"requests to {canary.Name} fail ({canary.Error})"));

    /// <summary>The obstacle as text, or the canary errors if no cause is known. Empty without an obstacle.</summary>
    public Message Reason =>
        Conclusion
        ?? this switch
        {
            { HasRecovered: true } => Messages.FailuresReturn,
            // Only writes have failed elsewhere too, so the dead proxies alone put these requests at risk.
            { LacksProxy: true, Failing.IsEmpty: true } => Messages.AllProxiesOffline,
            _ => Message.Verbatim(Errors),
        };

    /// <summary>The obstacle as text; null if there is no obstacle, or only requests show a failure.</summary>
    internal Message? Conclusion =>
        Obstacle switch
        {
            null or WriteObstacle.Canary or WriteObstacle.Requests => null,
            WriteObstacle.NoQuorum => Messages.NoQuorum,
            WriteObstacle.Hangs => Messages.HungMemberBlocks(JoinedWhere),
            WriteObstacle.Vanished when MayBeHung => Messages.HungOrUnreachableMemberBlocks(JoinedWhere),
            WriteObstacle.Vanished => Messages.UnreachableMemberBlocks(JoinedWhere),
            WriteObstacle.CutOff => Messages.Partitioned(JoinedWhere),
            WriteObstacle.Removed => Messages.RemovedProcessRuns(JoinedWhere),
            WriteObstacle.Uncounted => Messages.ReportsNoSpace(JoinedWhere),
            WriteObstacle.Hosts => Where.IsEmpty ? Messages.TooFewFreeHosts : Messages.TooFewLiveHosts(JoinedWhere),
            WriteObstacle.Returning => Messages.HostsCountedSoon,
            WriteObstacle.Space => Messages.DisksFull,
            WriteObstacle.ReadOnlyDisks => Messages.AllDisksReadOnly,
            WriteObstacle.NoVolume => Messages.NoWritableVolume,
            WriteObstacle.Volumes => Messages.NoVolumeWithout(JoinedWhere),
            WriteObstacle.CodeModes => Messages.ProxiesHaveNoVolume,
            WriteObstacle.Proxies => Messages.AllProxiesOffline,
            WriteObstacle.ReadOnly => Where.Length == 1
                ? Messages.IsReadOnly(JoinedWhere)
                : Messages.AreReadOnly(JoinedWhere),
            _ => throw new ArgumentOutOfRangeException(nameof(Obstacle), Obstacle, null),
        };

    private string JoinedWhere => string.Join(", ", Where);

    /// <summary>Example: "no: too few live hosts in z1; requests to access:9500 fail (HTTP 500)".</summary>
    public string Describe() =>
        this switch
        {
            { Obstacle: null } => $"{Word}",
            { Conclusion: null } or { Errors: "" } => $"{Word}: {Reason}",
            _ => $"{Word}: {Conclusion}; {Errors}",
        };
}
