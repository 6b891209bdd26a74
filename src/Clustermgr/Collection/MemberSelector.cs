using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Collection;

/// <summary>Decides in which order responding members are queried. Any member can serve a linearizable read, at the
/// cost of one round trip to a quorum.</summary>
public static class MemberSelector
{
    /// <summary>Concurrent linearizable reads per member: two, so that one hung read does not block the rest.</summary>
    public const int ParallelReads = 2;

    private const int Leader = 0;
    private const int Following = 1;

    /// <summary>The rank of a member that does not report the current leader.</summary>
    private const int Partitioned = 2;

    /// <summary>Returns member indexes: the leader (where reads are cheapest), its followers, then the rest.</summary>
    public static IEnumerable<int> LeaderFirst(ClusterAnalysis analysis) =>
        Enumerable
            .Range(0, analysis.Snapshot.Members.Length)
            .Where(i => analysis.Snapshot.Members[i].Up)
            .OrderBy(i => Rank(analysis, i));

    /// <summary>Returns member indexes with the leader last, to keep long scans off the leader.</summary>
    public static IEnumerable<int> LeaderLast(ClusterAnalysis analysis) =>
        LeaderFirst(analysis).OrderBy(i => Rank(analysis, i) == Leader);

    /// <summary>Returns the index of the best member not queried yet; null if none is left.</summary>
    public static int? SelectNext(ClusterAnalysis analysis, Func<int, bool> wasQueried) =>
        LeaderFirst(analysis).Where(i => !wasQueried(i)).Select(i => (int?)i).FirstOrDefault();

    /// <summary>Whether trying another member is pointless. Errors 907 (no leader) and 908 (no quorum) are final unless
    /// they come from a partitioned member.</summary>
    public static bool IsFinal(ClusterAnalysis analysis, int member, Outcome outcome) =>
        outcome == Outcome.Ok
        || (outcome is Outcome.ReadIndex or Outcome.NoLeader && Rank(analysis, member) < Partitioned);

    private static int Rank(ClusterAnalysis analysis, int member)
    {
        var record = analysis.Snapshot.Members[member];
        return ReferenceEquals(record, Leadership.FindLeader(analysis.Snapshot)) ? Leader
            : Leadership.NamesCurrentLeader(analysis.Snapshot, record) ? Following
            : Partitioned;
    }
}
