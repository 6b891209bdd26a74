using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace Clustermgr.Sources.Sidecars;

/// <summary>What a sidecar tells the other sidecars of its cluster, and doctor.</summary>
/// <param name="MemberPort">With the sidecar's host, this identifies its member.</param>
/// <param name="Clear">The pages on which the sidecar votes 0.</param>
/// <param name="Sending">The labels of each alert that the sidecar keeps firing in Alertmanager, as one text.</param>
/// <param name="NodeId">Null while the sidecar cannot read its member.</param>
/// <param name="DeliveryFailure">Why no Alertmanager accepts its alerts; null if one does.</param>
/// <param name="PolledAt">When its newest response arrived, by its own clock.</param>
/// <param name="Access">The access services whose requests it measures.</param>
/// <param name="SteadySeconds">For how long it has run without being cut off; null unless it can send alerts.</param>
public sealed record SidecarReport(
    string Cluster,
    int MemberPort,
    IReadOnlyList<PageLabels> Clear,
    IReadOnlyList<string> Sending,
    IReadOnlyList<PeerSummary> Peers,
    string PolledAt,
    IReadOnlyList<string> Access,
    string? NodeId = null,
    string? DeliveryFailure = null,
    string? NameClashFix = null,
    int? SteadySeconds = null
);

public sealed record PageLabels(string Page, string Subject, string Host, string DiskId)
{
    internal static readonly PageLabels QuorumDown = new(LabelNames.ToLabel(PageKind.QuorumDown), "", "", "");
}

/// <param name="Problem">Completes "The sidecar of MEMBER"; null if that sidecar votes and delivers.</param>
public sealed record PeerSummary(string Member, bool Down, string? Problem = null);
