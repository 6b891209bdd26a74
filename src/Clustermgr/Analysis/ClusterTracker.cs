namespace Clustermgr.Analysis;

/// <summary>Everything that the analysis remembers from one round of polls to the next.</summary>
public sealed record ClusterMemory
{
    public static readonly ClusterMemory None = new();

    /// <summary>Whether every member had been polled. A fault that is found before may be of any age.</summary>
    public bool WasPolled { get; init; }

    /// <summary>Names of the members that were partitioned from the leader.</summary>
    public ImmutableArray<string> Partitioned { get; init; } = [];

    public MemberFault? MemberFault { get; init; }

    /// <summary>By node type and IDC, the disks with an expired heartbeat, where failed hosts did not explain all of
    /// them.</summary>
    public ImmutableDictionary<(string Type, string Idc), long> ExpiredDisks { get; init; } = [];

    /// <summary>By id, the disks that were hung lately, or until they were marked broken.</summary>
    public ImmutableDictionary<ulong, (DateTimeOffset Began, DateTimeOffset LastSeen)> HungDisks { get; init; } = [];

    /// <summary>Since when the members' responses show that clients are rejected, or are about to be.</summary>
    public DateTimeOffset? RejectingSince { get; init; }

    public PastIncident? Leading { get; init; }

    /// <summary>The conditions that held, or that have been unknown since they held.</summary>
    public ImmutableArray<PastCondition> Conditions { get; init; } = [];
}

/// <summary>Carries <see cref="ClusterMemory"/> from one analysis to the next. The responses of a poll arrive together,
/// and a whole analysis costs more than everything else that a response causes, so the memory advances once per
/// round.</summary>
internal sealed class ClusterTracker(ClusterMemory memory)
{
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    private DateTimeOffset _roundBegan;
    private ClusterMemory _memory = memory;

    public ClusterAnalysis Advance(ClusterAnalysis last, ClusterSnapshot next)
    {
        if ((next.At - _roundBegan).Duration() >= Round)
        {
            // Set first, so that a bug that throws for one snapshot does not block all later ones.
            _roundBegan = next.At;
            _memory = Remember(last);
        }

        return new() { Snapshot = next, Memory = _memory };
    }

    private static ClusterMemory Remember(ClusterAnalysis last) =>
        new()
        {
            WasPolled = last.Snapshot.PolledOnce,
            Partitioned = last.Partitioned,
            MemberFault = last.MemberFault,
            ExpiredDisks = last.FindUnexplainedExpiry(),
            HungDisks = last.FindHungDisks(),
            Leading = LeadingIncident.Remember(last),
            RejectingSince = last.RejectingSince,
            Conditions = last.Conditions.IsEmpty
                ? last.Memory.Conditions
                :
                [
                    .. last.NoLongerKnown,
                    .. last.Holding.Select(condition => new PastCondition(
                        condition,
                        last.GetBegin(condition),
                        last.Snapshot.At
                    )),
                ],
        };
}
