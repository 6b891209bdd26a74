using Clustermgr.Configuration;

namespace Clustermgr.Sources.Sidecars;

public enum SidecarState
{
    NeverSeen,
    Voting,

    /// <summary>An exporter answers, but needs a login, or watches another cluster.</summary>
    WithoutVote,

    /// <summary>The same report keeps arriving, as from a sidecar that has stopped polling.</summary>
    Stalled,
    Gone,
}

/// <summary>What a sidecar knows of the sidecar of another member.</summary>
/// <param name="LastReport">Kept while that sidecar does not answer, because it may still send those alerts.</param>
public sealed record SidecarRecord(string Member, ulong Node, SidecarState State, SidecarReport? LastReport = null)
    : ISourceRecord
{
    /// <summary>A vote outlasts this many unanswered requests, so that one lost packet lets no page through.</summary>
    private const int MaxMisses = 2;

    public static readonly TimeSpan QueryInterval = TimeSpan.FromSeconds(5);

    /// <summary>A vote outlasts equal reports for this long, or for two polls if that is longer.</summary>
    private static readonly TimeSpan MaxUnchanged = TimeSpan.FromSeconds(30);

    private int Misses { get; init; }

    private int Repeats { get; init; }

    /// <summary>Null unless that sidecar is voting.</summary>
    public SidecarReport? Report => State == SidecarState.Voting ? LastReport : null;

    public bool IsDown =>
        State is SidecarState.Gone or SidecarState.Stalled
        || Report is { DeliveryFailure: not null } or { NodeId: null };

    /// <inheritdoc cref="PeerSummary.Problem"/>
    public string? Problem =>
        this switch
        {
            { State: SidecarState.NeverSeen } => "has never answered",
            { State: SidecarState.WithoutVote } => "needs a login or a certificate, or has another cluster",
            { State: SidecarState.Stalled } => "keeps answering with an old report",
            { State: SidecarState.Gone } => "does not answer",
            { Report.DeliveryFailure: { } failure } => $"cannot deliver alerts: {failure}",
            { Report.NodeId: null } => "cannot read its member",
            _ => null,
        };

    /// <param name="report">Null if the answer has no report for this cluster.</param>
    public SidecarRecord AddAnswer(SidecarReport? report, TimeSpan pollInterval)
    {
        // The clocks of two hosts can differ, so only a change of the time shows that a report is fresh.
        var repeats = report?.PolledAt == LastReport?.PolledAt ? Repeats + 1 : 0;
        var unchanged = repeats * QueryInterval;
        var state =
            report is null ? SidecarState.WithoutVote
            : unchanged > MaxUnchanged && unchanged > 2 * pollInterval ? SidecarState.Stalled
            : SidecarState.Voting;
        return new(Member, Node, state, report) { Repeats = repeats };
    }

    public SidecarRecord AddMiss() =>
        State is SidecarState.NeverSeen or SidecarState.Gone ? this
        : Misses < MaxMisses ? this with { Misses = Misses + 1 }
        : this with { State = SidecarState.Gone };

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot.Settings.Role is SidecarWithPeers ? snapshot : snapshot with { Sidecars = [] };
}
