namespace Clustermgr.Admin;

/// <summary>A reason not to send a write.</summary>
/// <param name="Forcible">True when --force overrides the objection. False when the write would have no effect or would
/// do too much damage.</param>
public sealed record Objection(string Text, bool Forcible = false)
{
    /// <summary>Identifies the objection when the cluster is read again: its text, unless that has a figure that
    /// changes all the time.</summary>
    public string Key { get; init; } = Text;
}

public sealed record GuardResult(ImmutableArray<Objection> Objections, ImmutableArray<string> Warnings)
{
    public static readonly GuardResult Allowed = new([], []);

    /// <param name="warning">"" for none.</param>
    public GuardResult WithWarning(string warning) =>
        warning.Length == 0 ? this : this with { Warnings = Warnings.Add(warning) };

    public static GuardResult Refused(string text, bool forcible = false) => new([new Objection(text, forcible)], []);
}

/// <summary>What to send, and how to verify its effect.</summary>
public sealed record Plan
{
    /// <summary>The current state of the cluster, one line each.</summary>
    public required ImmutableArray<string> Facts { get; init; }

    /// <summary>What the write is about, in its present state, which may change while somebody decides; "" for nothing
    /// more.</summary>
    public string Subject { get; init; } = "";

    /// <summary>Sent one after the other; empty if there is nothing to send.</summary>
    public required ImmutableArray<WriteRequest> Writes { get; init; }

    public required GuardResult Guards { get; init; }

    /// <summary>Why nothing has to be sent; null when the write is needed.</summary>
    public string? NoOpReason { get; init; }

    /// <summary>Reads the cluster again and reports whether the result was reached, or how far it is.</summary>
    public required Func<ClusterView, CancellationToken, Task<Observation>> Verify { get; init; }

    /// <summary>What the user has to do next; "" for nothing.</summary>
    public string NextStep { get; init; } = "";

    /// <summary>The verb that shows the result, for example "member list".</summary>
    public required string FollowUpVerb { get; init; }
}

/// <param name="Reached">The cluster shows the result.</param>
/// <param name="Sentence">What the cluster shows, as a sentence without its final full stop.</param>
public sealed record Observation(bool Reached, string Sentence);

/// <summary>Checks a write against a cluster that was just read.</summary>
/// <param name="probe">The switch that was read with a linearizable read, which showed that there is a quorum.</param>
public delegate Task<Plan> Planner(ClusterView view, SwitchReading probe, CancellationToken ct);
