using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Sources;

namespace Clustermgr.Analysis;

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
        if (IsBlobLost(last, next))
        {
            _memory = _memory with { BlobLostAt = next.At };
        }

        var isPartitioned = next.AreAllMembersDown && IsExporterPartitioned();
        return new(next, isPartitioned ? _memory with { Leading = null, IsExporterPartitioned = true } : _memory);
    }

    /// <summary>Whether the schedulers have just reported a lost blob. While volumes are at risk, a repair can lack
    /// shards that will return. While a blobnode is away, its downloads fail like those of corrupt shards.</summary>
    private static bool IsBlobLost(ClusterAnalysis last, ClusterSnapshot next) =>
        next.Scheduler.Errors is { } errors
        && !ReferenceEquals(errors, last.Snapshot.Scheduler.Errors)
        && (errors.HasNewLostBlob || (errors.HasNewUnrecovered && !last.Services.IsBlobnodeAway))
        && !last.Diagnosis.Holds(ConditionKind.VolumeAtRisk);

    private static ClusterMemory Remember(ClusterAnalysis last) =>
        new()
        {
            WasPolled = last.Snapshot.PolledOnce,
            Partitioned = last.Raft.Partitioned,
            MemberFault = last.Raft.MemberFault,
            MemberHostLastDownAt = last.Raft.HostLastDownAt,
            ExpiredDisks = last.Storage.RememberExpiry(),
            StatisticsTerm = last.Snapshot.LastStatistics?.Raft.Term,
            HungDisks = last.Storage.FindHungDisks(new PageFeedback(last.Paging).IsPagedAsHung),
            Leading = LeadingIncident.Remember(last.Diagnosis, last.Incidents),
            Requests = last.Clients.Requests.Window,
            Verdicts = last.Clients.Requests.Verdicts,
            TotalRequests = last.Clients.Requests.Total,
            TotalDeletions = last.Clients.Requests.Deletions,
            Latency = last.Clients.Requests.Latency,
            IsAnyVolumeUnreadable = last.Volumes.Risk.Worst?.Left < 0,
            BlobLostAt = last.Memory.BlobLostAt,
            Paging = last.Paging,
            Outages = last.Diagnosis.Outages,
            HostsDownSince = HostOutages.Advance(last.Services),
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
