using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;

namespace ClustermgrExporter.Status.Verdicts;

/// <param name="IsByLastHour">True at the growth of the last hour, false at that of the busiest recent day.</param>
internal sealed record SpaceForecast(double Seconds, bool IsByLastHour)
{
    public double? Days => double.IsFinite(Seconds) ? Math.Round(Seconds / 86_400, 1) : null;

    public bool IsOverAYear => !(Days < 365);

    /// <summary>Whether the disks are why no space is writable; null if some is, or that is unknown. clustermgr also
    /// reports none while an IDC has too few hosts.</summary>
    public static bool? IsFull(ClusterAnalysis analysis) =>
        analysis.Storage.LeaderStat?.Blobnodes is not { Writable: 0, Total: > 0 }
            ? null
            : analysis.Clients.WritesByMember.Any(writes => writes?.Obstacle == WriteObstacle.Space)
                || (
                    analysis.Snapshot.IsReadOnly && DiskFacts.Sum(analysis.Storage, analysis.Storage.CountExpired) == 0
                );
}
