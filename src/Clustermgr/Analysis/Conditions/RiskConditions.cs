namespace Clustermgr.Analysis.Conditions;

/// <summary>What follows from the <see cref="VolumeRisk"/>.</summary>
internal static class RiskConditions
{
    public static IEnumerable<Condition> Find(ClusterAnalysis analysis) =>
        [
            FindVolumesNearLoss(analysis, ConditionKind.VolumeAtRisk, left => left <= 0),
            FindVolumesNearLoss(analysis, ConditionKind.VolumeOneLossLeft, left => left == 1),
            FindHighRisk(analysis),
        ];

    /// <summary>Whether unavailable disks are worth a page. An unknown risk is, unless a member's fault hides
    /// it.</summary>
    private static Condition FindHighRisk(ClusterAnalysis analysis)
    {
        var (snapshot, risk) = (analysis.Snapshot, analysis.Risk);
        var areWritesThreatened =
            analysis.Writes?.Obstacle is WriteObstacle.Hosts or WriteObstacle.Volumes or WriteObstacle.CodeModes
            || (risk.Disks.Count > 0 && ClusterFacts.GetSpareHosts(analysis).Any(idc => idc.Hosts < 0));
        var isHidden = snapshot.LinearizableReadUp is not true || snapshot.AreHeartbeatsDistorted(snapshot.At);
        return ConditionKind.RiskHigh.Decide(
            risk.IsHigh || areWritesThreatened ? true
                : risk.Doubt is not null && isHidden ? null
                : risk.Doubt is not null,
            () => ""
        );
    }

    /// <param name="isNear">Whether it is about volumes that can lose this many units more.</param>
    private static Condition FindVolumesNearLoss(ClusterAnalysis analysis, ConditionKind kind, Func<int, bool> isNear)
    {
        var risk = analysis.Risk;
        var near = risk.Losses.RemoveAll(loss => !isNear(loss.Left));
        // The health scores of a scan also count disks that cannot be identified.
        if (near.IsEmpty && risk.Doubt is not null && analysis.Snapshot.VolumeScan is { } scan)
        {
            near = [.. scan.Losses.Where(loss => isNear(loss.Left))];
        }
        return kind.Decide(
            !near.IsEmpty ? true
                : risk.Doubt is null ? false
                : null,
            () => Describe(near)
        );
    }

    private static string Describe(ImmutableArray<VolumeLoss> near) =>
        string.Concat(
            near.OrderBy(loss => loss.Left)
                .Select(loss =>
                    $"Volumes of {loss.Mode.Name} "
                    + loss.Left switch
                    {
                        < 0 => "may have lost data already. ",
                        0 => $"{(loss.IsBound ? "may " : "")}have no parity left. ",
                        _ => $"{(loss.IsBound ? "may be able to" : "can")} lose only one more unit. ",
                    }
                )
                .Distinct()
        ) + "Units on unavailable disks count as lost; with local parity this is the worst case.";
}
