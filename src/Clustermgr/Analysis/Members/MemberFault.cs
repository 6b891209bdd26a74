using Clustermgr.Sources;

namespace Clustermgr.Analysis.Members;

/// <summary>A period in which members may have lost or blocked heartbeats.</summary>
/// <param name="ExpiredBefore">The URLs of the hosts whose heartbeats have been expired since before the fault; null
/// if the fault already existed at the first poll.</param>
public sealed record MemberFault(DateTimeOffset LastSeen, ImmutableArray<string>? ExpiredBefore)
{
    /// <summary>Whether the members' disk statistics may still show the effects of the fault.</summary>
    public bool MayShowInStatistics(DateTimeOffset now) => now - LastSeen < Thresholds.StatisticsRefreshDelay;
}
