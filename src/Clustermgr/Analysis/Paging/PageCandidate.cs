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
    /// <summary>The reasons why the fault waits, beside the delay of its trigger.</summary>
    public ImmutableArray<PageHold> Holds { get; private init; } = [];

    public bool IsAboutReads { get; init; }

    /// <summary>Whether <see cref="Sentences"/> are the page's whole text. The incident then supplies only the
    /// cause.</summary>
    public bool IgnoresIncidentText { get; init; }

    public Subject Subject { get; init; } = Subject.Cluster;

    /// <summary>The details. If no cause is known, the first sentence is the title.</summary>
    public ImmutableArray<Sentence> Sentences { get; init; } = [];

    /// <summary>Set for a crash loop that fails clients. The outages of the loop add up toward the delay.</summary>
    public OutageSeries? Loop { get; init; }

    public OutageScope? Scope { get; init; }

    /// <summary>The holds that the evidence has already outlasted.</summary>
    private ImmutableArray<PageHold> Outlasted { get; init; } = [];

    /// <summary>Adds a hold, unless the evidence has outlasted it.</summary>
    public PageCandidate HeldBy(PageHold hold, bool when = true) =>
        when && !Outlasted.Contains(hold) ? this with { Holds = Holds.Add(hold) } : this;

    /// <summary>Exempts the fault from a hold that later stages may add. Requests that come in batches need this,
    /// because they are seen too briefly to fill a timer.</summary>
    public PageCandidate Outlasting(PageHold hold, bool when) =>
        when ? this with { Outlasted = Outlasted.Add(hold) } : this;

    public PageCandidate WithSentences(params IEnumerable<string> sentences) =>
        this with
        {
            Sentences = [.. sentences],
        };
}
