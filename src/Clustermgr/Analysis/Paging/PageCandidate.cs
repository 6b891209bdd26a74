using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>A fault that pages if it lasts.</summary>
/// <param name="Needs">The conditions that must be known before the page can resolve.</param>
internal sealed record PageCandidate(
    PageKey Key,
    PageTrigger Trigger,
    Incident? Incident,
    params ImmutableArray<ConditionKind> Needs
)
{
    /// <summary>False for a fault that keeps its page open, but opens none.</summary>
    public bool MayOpen { get; init; } = true;

    public bool IsAboutReads { get; init; }

    /// <summary>Whether the incident lends the page its cause, but not its words.</summary>
    public bool HasOwnWords { get; init; }

    /// <summary>Whether the evidence itself shows that the fault is steady. Batches of requests need this: they
    /// are seen too briefly to fill a timer.</summary>
    public bool IsSettled { get; init; }

    /// <summary>Whether requests have failed for so long that no cause may postpone their page any further.</summary>
    public bool IsOverdue { get; init; }

    public Subject Subject { get; init; } = Subject.Cluster;

    /// <summary>The details. If no cause is known, the first sentence is the title.</summary>
    public ImmutableArray<Sentence> Sentences { get; init; } = [];

    /// <summary>Extends the trigger's delay.</summary>
    public TimeSpan MinDelay { get; init; }

    /// <summary>Set for a crash loop that fails clients. Its outages add up toward the delay.</summary>
    public OutageSeries? Loop { get; init; }

    public OutageScope? Scope { get; init; }

    public PageCandidate Waiting(TimeSpan delay) => delay > MinDelay ? this with { MinDelay = delay } : this;

    public PageCandidate Saying(params IEnumerable<string> sentences) => this with { Sentences = [.. sentences] };
}
