namespace Clustermgr.Admin;

/// <param name="Forcible">True if --force overrides the objection. False if the write would be ineffective or too
/// damaging.</param>
public sealed record Objection(string Text, bool Forcible = false)
{
    /// <summary>Identifies the objection across polls. Set this if the text contains a number that keeps
    /// changing.</summary>
    public string Key { get; init; } = Text;
}

public sealed record GuardResult(ImmutableArray<Objection> Objections, ImmutableArray<string> Warnings)
{
    public static readonly GuardResult Allowed = new([], []);

    public GuardResult WithWarning(string warning) =>
        warning.Length == 0 ? this : this with { Warnings = Warnings.Add(warning) };

    public static GuardResult Refused(string text, bool forcible = false) => new([new Objection(text, forcible)], []);
}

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

/// <param name="Sentence">A description of the observed state, without a final period.</param>
public sealed record Observation(bool Reached, string Sentence);

/// <summary>Plans a write and checks it against a cluster that was just polled.</summary>
/// <param name="probe">The task switch whose linearizable read verified the quorum.</param>
public delegate Task<Plan> Planner(ClusterView view, SwitchReading probe, CancellationToken ct);
