namespace Clustermgr.Analysis.Incidents;

/// <summary>A row of <see cref="Causes"/>: what can be broken, and which conditions follow from it.</summary>
/// <param name="Name">As in the series and the API.</param>
/// <param name="Find">What is broken in this way.</param>
/// <param name="Explains">The conditions that can follow from it.</param>
internal sealed record Cause(
    string Name,
    Func<ConditionAnalysis, IEnumerable<Fault>> Find,
    ImmutableArray<ConditionKind> Explains
)
{
    /// <summary>While clients feel nothing of it.</summary>
    public required Impact Impact { get; init; }

    /// <summary>The same in words.</summary>
    public Message ImpactText
    {
        get =>
            field
            ?? Impact switch
            {
                Impact.SomeClients => Messages.SomeClientsAffected,
                Impact.ClientsSoon => Messages.WritesAtRisk,
                Impact.LessRedundancy => Messages.Degraded,
                _ => Messages.NoImpactYet,
            };
        init;
    }

    /// <summary>Why writes fail because of it.</summary>
    public ImmutableArray<WriteObstacle> Obstacles { get; init; } = [];

    /// <summary>What would make it worse, after the words "do not"; null for nothing.</summary>
    public Message? Never { get; init; }

    public required Message FixedWhen { get; init; }

    /// <summary>Whether it is the aftermath of an earlier incident.</summary>
    public bool IsRecovery { get; init; }

    /// <summary>Whether a probe shows it, whatever the members do.</summary>
    public bool IsProbed { get; init; }

    /// <summary>Whether it is about hosts or disks.</summary>
    public bool StatesRisk =>
        Explains.Contains(ConditionKind.VolumeOneLossLeft) && !Explains.Contains(ConditionKind.ClusterBlind);

    public bool IsExplained(Fault fault, Condition condition) =>
        Explains.Contains(condition.Kind)
        && (
            condition.Subject.Member.Length == 0
            || fault.Members.IsEmpty
            || fault.Members.Contains(condition.Subject.Member)
        )
        && (condition.Subject.Idc.Length == 0 || fault.Idcs.IsEmpty || fault.Idcs.Contains(condition.Subject.Idc))
        && fault.CanCause(condition);
}

/// <summary>Something that is broken.</summary>
/// <param name="What">A clause that follows a colon: "cm-1 hangs".</param>
/// <param name="Remediation">What to do, one after the other.</param>
internal sealed record Fault(Message What, params ImmutableArray<RemediationStep> Remediation)
{
    /// <summary>The members that it is about: conditions of others do not follow from it. Empty for all.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>Likewise.</summary>
    public ImmutableArray<string> Idcs { get; init; } = [];

    /// <summary>False for a condition about another peer, task or service.</summary>
    public Func<Condition, bool> CanCause { get; init; } = _ => true;
}
