namespace Clustermgr.Admin;

/// <summary>The write requests of an admin command, with the guard results and the means to verify the
/// effect.</summary>
public sealed record Plan
{
    public required ImmutableArray<string> Facts { get; init; }

    /// <summary>An extra line about the write's target, which may change without a new confirmation; "" to omit
    /// it.</summary>
    public string Subject { get; init; } = "";

    /// <summary>The requests, which are sent in order. Empty if there is nothing to send.</summary>
    public required ImmutableArray<WriteRequest> Writes { get; init; }

    public required GuardResult Guards { get; init; }

    /// <summary>The reason why no write is needed; null if a write is needed.</summary>
    public string? NoOpReason { get; init; }

    /// <summary>Polls the cluster again and reports whether the write has taken effect.</summary>
    public required Func<ClusterView, CancellationToken, Task<Observation>> Verify { get; init; }

    /// <summary>The instruction that is printed after a successful write; "" to print nothing.</summary>
    public string NextStep { get; init; } = "";

    /// <summary>The subcommand with which the user can check the result, such as "member list".</summary>
    public required string FollowUpCommand { get; init; }
}
