using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;

namespace Clustermgr.Analysis.Paging;

/// <summary>A reason to wake somebody, from the end of its delay until recovery has been seen.</summary>
/// <param name="Advice">The risk, the remediation and the details, without the title.</param>
/// <param name="Conditions">The names of the conditions that must be known before the page can resolve.</param>
public sealed record Page(
    PageKey Key,
    DateTimeOffset Since,
    TimeSpan HoldDown,
    string Title,
    string Advice,
    ImmutableArray<string> Conditions
)
{
    /// <summary>Unused. Version 1.5.0 cannot read a stored page without this field.</summary>
    public Impact Felt { get; } = Impact.None;

    /// <summary>Null unless clients fail, or soon will.</summary>
    public OutageScope? Scope { get; init; }

    /// <summary>The cause of the incident that the page belongs to; null if none is known.</summary>
    public string? Cause { get; init; }

    /// <summary>Whether neither the fault nor its end can be seen.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public bool IsUnknown { get; init; }

    [System.Text.Json.Serialization.JsonIgnore]
    public IEnumerable<RemediationStep> Remediation
    {
        get => field ?? [];
        init;
    }

    [System.Text.Json.Serialization.JsonIgnore]
    public bool IsRecovered => ClearSince is not null;

    /// <summary>Whether this exporter votes for the page. A stored page may have resolved long ago, so it gets no vote
    /// until its fault is seen again. If it is still firing, the rules hold it.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public bool HasVote => WasSeen && !IsUnknown;

    internal bool IsAboutRequests =>
        Conditions.Contains(ConditionKind.WriteRequestsFail.Name)
        || Conditions.Contains(ConditionKind.ReadRequestsFail.Name);

    /// <summary>Whether this process has seen the fault.</summary>
    internal bool WasSeen { get; init; }

    /// <summary>Since when the fault has been gone; null while it lasts.</summary>
    internal DateTimeOffset? ClearSince { get; init; }
}
