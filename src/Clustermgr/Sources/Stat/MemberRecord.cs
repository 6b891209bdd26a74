using Clustermgr.Client;

namespace Clustermgr.Sources.Stat;

/// <summary>The last response of one member to /stat, and what the earlier polls have shown of it.</summary>
public sealed record MemberRecord : ISourceRecord
{
    public required string Name { get; init; }

    /// <summary>The host:port of the member's URL, for comparison with leader_host.</summary>
    public required string Address { get; init; }

    public Outcome? Outcome { get; init; }

    public string Detail { get; init; } = "";

    public string Reason { get; init; } = "";

    public AddressHint? AddressHint { get; init; }

    public int ConsecutiveOutcomes { get; init; }

    /// <summary>The outcome that was last logged. A change from one kind of failure to another is logged only after
    /// several polls, so that a flapping member does not flood the log.</summary>
    public Outcome? ReportedOutcome { get; init; }

    public int ConsecutiveFailures { get; init; }

    /// <summary>Whether the member is hung or unreachable; null while it responds or refuses connections. A hung member
    /// stays hung when its listen backlog fills up and connections time out.</summary>
    public Unresponsiveness? Unresponsiveness { get; init; }

    public Latency Latency { get; init; }

    /// <summary>When the member's process last responded, even with an error; null if it never did.</summary>
    public DateTimeOffset? LastRespondedAt { get; init; }

    /// <summary>Whether an earlier process of the exporter knew that the member was removed and stopped.</summary>
    public bool WasRetired { get; init; }

    /// <summary>When the member last changed between up and down; null before the first poll.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>False while <see cref="Since"/> is only the time of the first poll.</summary>
    public bool HasChanged { get; init; }

    /// <summary>When the member last refused a connection, as it does while it restarts; null if it never
    /// has.</summary>
    public DateTimeOffset? RefusedAt { get; init; }

    /// <summary>The member's own latest response; null before the first and once it is stale.</summary>
    public StatReading? Reading { get; init; }

    /// <summary>The last response if it was forwarded from another member; otherwise null.</summary>
    public StatReading? Forwarded { get; init; }

    public DateTimeOffset RequestedAt { get; init; }

    public ulong Term { get; init; }

    /// <summary>When the member first reported this term. Null if the term dates from the first poll, so that startup
    /// is not mistaken for an election.</summary>
    public DateTimeOffset? TermSince { get; init; }

    /// <summary>The node ID in the member's last response that was not forwarded.</summary>
    public ulong? NodeId { get; init; }

    /// <summary>True once <see cref="NodeId"/> was seen in a response that cannot have been forwarded.</summary>
    public bool IsNodeIdProven { get; init; }

    /// <summary>The node ID of the last leader that the member reported; kept while it reports none.</summary>
    public ulong? LastLeader { get; init; }

    public string? LastLeaderHost { get; init; }

    public long LeaderChanges { get; init; }

    /// <summary>When the member began to report no writable space; null while it reports some.</summary>
    public DateTimeOffset? NoSpaceSince { get; init; }

    public bool HadSpace { get; init; }

    /// <summary>Whether the last response said read-only, however old it is.</summary>
    public bool WasReadOnly { get; init; }

    public VolumeCount? VolumeCount { get; init; }

    /// <summary>Kept for the comparison with members that have not responded in this round yet.</summary>
    public VolumeCount? PreviousVolumeCount { get; init; }

    /// <summary>When the applied index stopped advancing despite a backlog; null while there is no backlog.</summary>
    public DateTimeOffset? NotAppliedSince { get; init; }

    /// <summary>Whether the member was seen to apply entries, or to have no backlog, since it began to
    /// respond.</summary>
    public bool HasApplied { get; init; }

    /// <summary>The request counters, indexed by <see cref="Endpoint"/>.</summary>
    public required ImmutableArray<EndpointTally> Tallies { get; init; }

    public bool Up => Outcome == Client.Outcome.Ok;

    /// <summary>Whether the member refuses connections or times out, so that starting it may help.</summary>
    public bool NeedsStart => Outcome is Client.Outcome.Refused or Client.Outcome.Timeout;

    public DateTimeOffset? LastAnswer => Tallies[(int)Endpoint.Stat].LastSuccess;

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial)
    {
        var known = snapshot.Members.ToDictionary(member => (member.Name, member.Address));
        return snapshot with
        {
            Members =
            [
                .. initial.Members.Select(member => known.GetValueOrDefault((member.Name, member.Address), member)),
            ],
        };
    }
}
