using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>A fault that pages if it lasts.</summary>
internal sealed record PageCandidate(PageKey Key, PageTrigger Trigger, Condition Condition, Incident? Incident)
{
    /// <summary>The delay of a fault that keeps its page open, but opens none.</summary>
    public static readonly TimeSpan Never = TimeSpan.MaxValue;

    /// <summary>Extends the trigger's delay.</summary>
    public TimeSpan MinDelay { get; init; }

    public OutageScope? Scope { get; init; }

    /// <summary>The impact on clients that the fault is known to have.</summary>
    public Impact Felt { get; init; } = Impact.None;

    /// <summary>Whether clients fail without a cause, and may still be recovering from an open page's fault.</summary>
    public bool IsAftermath { get; init; }
}
