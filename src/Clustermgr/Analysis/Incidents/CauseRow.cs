using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>A row of <see cref="Causes"/>: how a cause is found, and what it explains. A cause can have several
/// rows.</summary>
internal sealed record CauseRow(
    Cause Cause,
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

    /// <summary>Whether a blobnode, proxy, scheduler or access service may fail to start.</summary>
    public bool MayLackQuorum { get; init; }

    public bool IsRecovery { get; init; }

    /// <summary>Whether direct probes detect this cause, independently of the clustermgr members.</summary>
    public bool IsProbed { get; init; }

    /// <summary>Whether incidents of this cause report the risk of data loss, as host and disk failures do.</summary>
    public bool StatesRisk =>
        Explains.Contains(ConditionKind.VolumeOneLossLeft) && !Explains.Contains(ConditionKind.ClusterBlind);

    public bool CanFailReads => Explains.Contains(ConditionKind.ReadRequestsFail);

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
