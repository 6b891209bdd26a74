using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

/// <summary>Who leads, which the health of each member depends on.</summary>
public sealed record LeaderView(ClusterSnapshot Snapshot, ClusterMemory Memory, MemberRecord? Leader)
{
    /// <summary>The leader's node id as the responding members report it in the highest term: 0 for no leader, null if
    /// no member responds. Followers keep reporting a dead leader for 10 to 20 s.</summary>
    public ulong? ReportedLeader { get; } = Leadership.FindNamedLeaders(Snapshot)?.FirstOrDefault();
}
