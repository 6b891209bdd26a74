namespace Clustermgr.Analysis.Incidents;

/// <param name="Name">The name used in metrics and the API.</param>
internal sealed record Cause(
    string Name,
    Func<ConditionAnalysis, IEnumerable<Fault>> Find,
    ImmutableArray<ConditionKind> Explains
)
{
    /// <summary>The impact to report as long as no client requests fail.</summary>
    public required Impact Impact { get; init; }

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

    public ImmutableArray<WriteObstacle> Obstacles { get; init; } = [];

    /// <summary>An action that would make the incident worse, phrased to follow "Do not"; null if none.</summary>
    public Message? Never { get; init; }

    public required Message FixedWhen { get; init; }

    /// <summary>The page that the cause's symptoms take; null if they page as if they had no cause.</summary>
    public PageKind? Page { get; init; }

    /// <summary>Whether a single proxy, access service or member fails clients, while the cluster works.</summary>
    public bool IsLocal { get; init; }

    public bool IsRecovery { get; init; }

    /// <summary>Whether direct probes detect this cause, independently of the clustermgr members.</summary>
    public bool IsProbed { get; init; }

    /// <summary>Whether incidents of this cause report the risk of data loss, as host and disk failures do.</summary>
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

/// <param name="What">A clause for the incident title, such as "cm-1 is hung".</param>
internal sealed record Fault(Message What, params ImmutableArray<RemediationStep> Remediation)
{
    /// <summary>The affected members. The fault explains no conditions of other members. Empty means all.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>The affected IDCs. The fault explains no conditions of other IDCs. Empty means all.</summary>
    public ImmutableArray<string> Idcs { get; init; } = [];

    public ImmutableArray<HostState> Hosts { get; init; } = [];

    /// <summary>A further filter that excludes conditions of unrelated peers, tasks or services.</summary>
    public Func<Condition, bool> CanCause { get; init; } = _ => true;

    /// <summary>Ever shorter forms of <see cref="What"/>, for a title that would be too long.</summary>
    public ImmutableArray<Message> Shorter { get; init; } = [];

    /// <summary>A sentence that qualifies the diagnosis, such as the age of its evidence.</summary>
    public Message? Caveat { get; init; }

    /// <summary>For a fault of several disks or hosts, returns the fault of one of them; otherwise null.</summary>
    public Func<Subject, Fault?> Narrow { get; init; } = _ => null;
}
