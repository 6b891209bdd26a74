using System.Text.Json.Serialization;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;

namespace Clustermgr.Analysis.Paging;

public enum PageState
{
    /// <summary>Neither the fault nor its end can be seen. A page that was restored begins here.</summary>
    Held,
    Firing,

    /// <summary>The fault is not seen now, but is not over, as between two waves of failed requests.</summary>
    Paused,

    /// <summary>The fault is gone, and the hold-down is running.</summary>
    Recovering,
    Resolved,
}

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
    /// <summary>Null unless clients fail, or soon will.</summary>
    public OutageScope? Scope { get; init; }

    /// <summary>The cause of the incident that the page belongs to; null if none is known.</summary>
    public Cause? Cause { get; init; }

    [JsonIgnore]
    public PageState State { get; internal init; }

    /// <summary>Null if this process has never seen the fault.</summary>
    [JsonIgnore]
    public DateTimeOffset? LastSeen { get; internal init; }

    [JsonIgnore]
    public ImmutableArray<RemediationStep> Remediation { get; internal init; } = [];

    /// <summary>The last remediation with a step other than waiting.</summary>
    [JsonIgnore]
    public ImmutableArray<RemediationStep> LastActions { get; internal init; } = [];

    /// <summary>False for a page that was restored or overruled, until its fault has lasted again. A stored page may
    /// have resolved long ago.</summary>
    [JsonIgnore]
    public bool IsProven { get; internal init; }

    /// <summary>Whether this exporter votes for the page. Without a vote, the rules hold a page that is firing.
    /// </summary>
    [JsonIgnore]
    public bool HasVote => IsProven && State != PageState.Held;

    /// <inheritdoc cref="SidecarPages.IsOverruled"/>
    [JsonIgnore]
    public bool IsOverruled { get; internal init; }

    /// <summary>The newest title with the worst impact so far. The last titles of an outage describe its recovery, so
    /// a page resolves under this title.</summary>
    [JsonIgnore]
    public (Impact Impact, string Title)? Worst { get; internal init; }

    /// <summary>The impact when the fault was last seen.</summary>
    [JsonIgnore]
    public Impact Impact { get; internal init; } = Impact.LessRedundancy;

    /// <summary>When the hold-down began; null while the fault may still be there.</summary>
    internal DateTimeOffset? GoneSince { get; init; }

    internal bool Needs(ConditionKind kind) => Conditions.Contains(kind.Name);
}
