namespace Clustermgr.Analysis.Conditions;

/// <summary>A condition that held in an earlier round of polls.</summary>
/// <param name="Began">When it was first seen, without a break since.</param>
/// <param name="At">When it was last known to hold.</param>
public sealed record PastCondition(Condition Condition, DateTimeOffset Began, DateTimeOffset At);

/// <summary>Owns the transition times of one cluster's conditions. The answers of a poll arrive together, and deciding
/// costs more than everything else that an answer causes, so conditions are recorded once per round.</summary>
internal sealed class ConditionTracker
{
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    private DateTimeOffset _roundBegan;
    private ImmutableArray<PastCondition> _history = [];

    /// <summary>Analyses a snapshot. If it begins a new round, the last analysis of the previous one is
    /// recorded.</summary>
    public ClusterAnalysis Advance(ClusterAnalysis last, ClusterSnapshot next)
    {
        if ((next.At - _roundBegan).Duration() >= Round)
        {
            // First, so that a bug which throws for one snapshot does not keep all later ones out.
            _roundBegan = next.At;
            Record(last);
        }
        return ClusterAnalysis.FromSnapshot(next, _history);
    }

    private void Record(ClusterAnalysis last)
    {
        if (!last.Conditions.IsEmpty)
        {
            _history =
            [
                .. last.NoLongerKnown,
                .. last.Holding.Select(one => new PastCondition(one, last.GetBegin(one), last.Snapshot.At)),
            ];
        }
    }
}
