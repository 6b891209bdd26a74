namespace Clustermgr.Analysis;

/// <summary>Everything that the analysis remembers from one round of polls to the next.</summary>
public sealed record ClusterMemory
{
    public static readonly ClusterMemory None = new();

    /// <summary>Whether every member had been polled. A fault found before that has an unknown start time.</summary>
    public bool WasPolled { get; init; }

    /// <summary>Whether most clusters of this exporter stopped responding together with this one.</summary>
    public bool IsExporterPartitioned { get; init; }

    public ImmutableArray<string> Partitioned { get; init; } = [];

    public MemberFault? MemberFault { get; init; }

    /// <summary>The number of expired disks by node type and IDC, where failed hosts do not explain them all.</summary>
    public ImmutableDictionary<(string Type, string Idc), long> ExpiredDisks { get; init; } = [];

    /// <summary>Disks that were hung recently, or were hung until they were marked broken, by disk id.</summary>
    public ImmutableDictionary<ulong, (DateTimeOffset Began, DateTimeOffset LastSeen)> HungDisks { get; init; } = [];

    /// <summary>Since when the members' responses show that clients are rejected, or are about to be.</summary>
    public DateTimeOffset? RejectingSince { get; init; }

    public PageList Paging { get; init; } = PageList.None;

    public (int? Writes, int? Reads) FailedPercent { get; init; }

    public PastIncident? Leading { get; init; }

    /// <summary>The conditions that were true in the last round, or have been unknown since they were true.</summary>
    public ImmutableArray<PastCondition> Conditions { get; init; } = [];
}

/// <summary>Carries <see cref="ClusterMemory"/> from one analysis to the next. A full analysis is expensive, and the
/// responses of a poll arrive together, so the memory is updated once per round, not once per response.</summary>
internal sealed class ClusterTracker(ClusterMemory memory)
{
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    private DateTimeOffset _roundBegan;
    private ClusterMemory _memory = memory;

    public Func<bool> IsExporterPartitioned { get; set; } = () => false;

    public ClusterAnalysis Advance(ClusterAnalysis last, ClusterSnapshot next)
    {
        if ((next.At - _roundBegan).Duration() >= Round)
        {
            // Set the time first, so that an exception for one snapshot does not block all later snapshots.
            _roundBegan = next.At;
            _memory = Remember(last);
        }

        var isPartitioned = next.AreAllMembersDown && IsExporterPartitioned();
        return new(next, isPartitioned ? _memory with { Leading = null, IsExporterPartitioned = true } : _memory);
    }

    private static ClusterMemory Remember(ClusterAnalysis last) =>
        new()
        {
            WasPolled = last.Snapshot.PolledOnce,
            Partitioned = last.Raft.Partitioned,
            MemberFault = last.Raft.MemberFault,
            ExpiredDisks = last.Storage.FindUnexplainedExpiry(),
            HungDisks = last.Storage.FindHungDisks(),
            Leading = LeadingIncident.Remember(last.Diagnosis, last.Incidents),
            FailedPercent = (last.Clients.Writes?.FailedPercent, last.Clients.Reads?.FailedPercent),
            Paging = last.Paging,
            RejectingSince = last.Clients.RejectingSince,
            Conditions = last.Diagnosis.Conditions.IsEmpty
                ? last.Memory.Conditions
                :
                [
                    .. last.Diagnosis.NoLongerKnown,
                    .. last.Diagnosis.Holding.Select(condition => new PastCondition(
                        condition,
                        last.Diagnosis.GetBegin(condition),
                        last.Snapshot.At
                    )),
                ],
        };
}
