namespace Clustermgr.Sources.Stat;

public sealed record MemberRecord
{
    /// <summary>The member label.</summary>
    public required string Name { get; init; }

    /// <summary>host:port of its URL, to compare with leader_host.</summary>
    public required string Address { get; init; }

    /// <summary>Outcome of the last /stat; null before the first.</summary>
    public Outcome? Outcome { get; init; }

    /// <summary>What went wrong when <see cref="Outcome"/> is not Ok.</summary>
    public string Detail { get; init; } = "";

    /// <inheritdoc cref="Answer{T}.Reason"/>
    public string Reason { get; init; } = "";

    public int ConsecutiveOutcomes { get; init; }

    /// <summary>The outcome that was last reported in the log. Another failure outcome is reported only after several
    /// polls, so that a member that alternates between refusing and hanging is not reported at every poll.</summary>
    public Outcome? ReportedOutcome { get; init; }

    /// <summary>Number of failed /stat requests in a row.</summary>
    public int ConsecutiveFailures { get; init; }

    /// <summary>What its silence shows; null while it answers or refuses. One that hangs accepts no connection any more
    /// once too many wait.</summary>
    public Unresponsiveness? Unresponsiveness { get; init; }

    /// <summary>Of its answers to /stat.</summary>
    public Latency Latency { get; init; }

    /// <summary>When its process last answered, if only with an error; null if it never did.</summary>
    public DateTimeOffset? RanAt { get; init; }

    /// <summary>Since when it has been up, or down, without a break; null before the first poll.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The newest answer of the member itself; null before the first and once it is stale.</summary>
    public StatReading? Reading { get; init; }

    /// <summary>The last answer, if it was another member's.</summary>
    public StatReading? Forwarded { get; init; }

    /// <summary>When the request for <see cref="Reading"/> was sent.</summary>
    public DateTimeOffset RequestedAt { get; init; }

    /// <summary>The term of its last answer.</summary>
    public ulong Term { get; init; }

    /// <summary>When it first answered with <see cref="Term"/>; null if it did when the members were polled for the
    /// first time: differing terms are no election then.</summary>
    public DateTimeOffset? TermSince { get; init; }

    /// <summary>Node id from the member's last own answer.</summary>
    public ulong? NodeId { get; init; }

    /// <summary>True when <see cref="NodeId"/> cannot come from another member's forwarded answer.</summary>
    public bool IsNodeIdProven { get; init; }

    /// <summary>The last leader that it named, ignoring 0.</summary>
    public ulong? LastLeader { get; init; }

    public long LeaderChanges { get; init; }

    /// <summary>Since when it has reported no writable space; null while it reports some.</summary>
    public DateTimeOffset? NoSpaceSince { get; init; }

    /// <summary>Whether it has ever reported some.</summary>
    public bool HadSpace { get; init; }

    /// <summary>Since when it has applied nothing although entries are committed; null while none wait.</summary>
    public DateTimeOffset? NotAppliedSince { get; init; }

    /// <summary>Whether it was seen to apply entries, or to have none waiting, since it began to answer.</summary>
    public bool HasApplied { get; init; }

    /// <summary>Indexed by <see cref="Endpoint"/>.</summary>
    public required ImmutableArray<EndpointTally> Tallies { get; init; }

    public bool Up => Outcome == Client.Outcome.Ok;

    /// <summary>Whether nothing responds at the address, so that starting the member helps.</summary>
    public bool NeedsStart => Outcome is Client.Outcome.Refused or Client.Outcome.Timeout;

    /// <summary>When the member last answered /stat itself.</summary>
    public DateTimeOffset? LastAnswer => Tallies[(int)Endpoint.Stat].LastSuccess;
}

/// <summary>Request counters of one endpoint of one member.</summary>
/// <param name="Polls">Requests by <see cref="Outcome"/>, since start.</param>
/// <param name="Took">Duration of the last request; null before the first.</param>
/// <param name="LastSuccess">When the member last answered it itself.</param>
public sealed record EndpointTally(ImmutableArray<long> Polls, TimeSpan? Took, DateTimeOffset? LastSuccess)
{
    /// <summary>How the last request ended; null before the first.</summary>
    public Outcome? Outcome { get; init; }

    /// <summary>When the last request ended.</summary>
    public DateTimeOffset? At { get; init; }

    public static readonly EndpointTally Zero = new([.. new long[LabelNames.Outcomes.Length]], null, null);
}

/// <summary>An unbroken run of readings of one leader that call a peer inactive.</summary>
/// <param name="Before">Whether the peer was active before it; null if that is not known.</param>
public readonly record struct Inactivity(DateTimeOffset Since, DateTimeOffset Latest, int Readings, bool? Before)
{
    /// <summary>Null while the run is too short to count, and nothing is known of the time before it.</summary>
    public bool? IsActive =>
        Readings >= Thresholds.InactiveReadings && Latest - Since >= Thresholds.InactiveAfter ? false : Before;
}

/// <summary>The highest term that fresh answers name.</summary>
/// <param name="Since">When it was first seen; null when it was seen while the members were polled for the first time:
/// differing terms are not an election then.</param>
public sealed record TermObservation(ulong Term, DateTimeOffset? Since);

/// <summary>Voters and learners, according to the leader of <paramref name="Term"/>.</summary>
public sealed record VoterList(ulong Term, ImmutableArray<ulong> Voters, ImmutableArray<ulong> Learners);
