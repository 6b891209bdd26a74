using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <param name="What">A clause for the incident title, such as "cm-1 is hung".</param>
internal sealed record Fault(Message What, params ImmutableArray<RemediationStep> Remediation)
{
    /// <summary>The affected members. The fault explains no conditions of other members. Empty means all.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>The affected IDCs. The fault explains no conditions of other IDCs. Empty means all.</summary>
    public ImmutableArray<string> Idcs { get; init; } = [];

    public ImmutableArray<HostState> Hosts { get; init; } = [];

    /// <summary>When each process that the fault names went out of service; empty for other faults.</summary>
    public ImmutableArray<DateTimeOffset> DownSince { get; init; } = [];

    /// <summary>A further filter that excludes conditions of unrelated peers, tasks or services.</summary>
    public Func<Condition, bool> CanCause { get; init; } = _ => true;

    /// <summary>Ever shorter forms of <see cref="What"/>, for a title that would be too long.</summary>
    public ImmutableArray<Message> Shorter { get; init; } = [];

    /// <summary>Replaces <see cref="CauseRow.Never"/>; null to keep it.</summary>
    public Message? Never { get; init; }

    /// <summary>Replaces <see cref="CauseRow.FixedWhen"/>; null to keep it.</summary>
    public Message? FixedWhen { get; init; }

    public bool IsOver { get; init; }

    /// <summary>A sentence that qualifies the diagnosis, such as the age of its evidence.</summary>
    public Message? Caveat { get; init; }

    /// <summary>For a fault of several disks or hosts, returns the fault of one of them; otherwise null.</summary>
    public Func<Subject, Fault?> Narrow { get; init; } = _ => null;
}
