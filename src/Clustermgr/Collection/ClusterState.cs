using Clustermgr.Analysis;
using Clustermgr.Sources;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>The current state of one cluster. Updates are serialized, and each produces a new analysis.</summary>
public sealed class ClusterState(ClusterAnalysis start, SteadyClock clock, AnalysisObserver? analysisObserver = null)
{
    private readonly Lock _applying = new();
    private readonly ClusterTracker _tracker = new(start.Memory);
    private volatile ClusterAnalysis _analysis = start;

    public ClusterSnapshot Snapshot => _analysis.Snapshot;

    public ClusterAnalysis Analysis => _analysis;

    /// <summary>Sets the check whether most clusters became unreachable together, as in a local network
    /// fault.</summary>
    public void UsePartitionCheck(Func<bool> check) => _tracker.IsExporterPartitioned = check;

    public void Apply(Func<ClusterSnapshot, ClusterSnapshot> answer)
    {
        lock (_applying)
        {
            var before = _analysis;
            var snapshot = answer(before.Snapshot);
            var after = _tracker.Advance(
                before,
                snapshot with
                {
                    // A slow result can carry a time that is older than what was applied meanwhile.
                    At = snapshot.At > before.Snapshot.At ? snapshot.At : before.Snapshot.At,
                    WallClockOffset = clock.WallClockOffset,
                }
            );
            _analysis = after;
            analysisObserver?.Invoke(before, after);
        }
    }
}
