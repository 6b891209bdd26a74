using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Members;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about volumes: whether any can be allocated, and how close data is to being
/// lost.</summary>
internal static class VolumeConditions
{
    public static IEnumerable<Condition> Find(ClientAnalysis analysis, VolumeAnalysis volumes) =>
        [
            FindNoAllocatableVolumes(analysis.Raft),
            FindNoVolumes(analysis.Storage.Statistics),
            FindVolumesUnlocking(analysis.Storage),
            FindHostsShortOfChunks(analysis.Snapshot.HostChunks),
            FindVolumesNearLoss(volumes, ConditionKind.VolumeAtRisk, left => left <= 0),
            FindVolumesNearLoss(volumes, ConditionKind.VolumeOneLossLeft, left => left == 1),
            FindHighRisk(analysis, volumes),
        ];

    /// <summary>Whether the unavailable disks justify a page. An unknown risk does too, unless a faulty member is the
    /// reason why it is unknown.</summary>
    private static Condition FindHighRisk(ClientAnalysis analysis, VolumeAnalysis volumes)
    {
        var (snapshot, risk) = (analysis.Snapshot, volumes.Risk);
        var areWritesThreatened =
            analysis.ForAlerts.Writes
                is { Obstacle: WriteObstacle.Hosts or WriteObstacle.CodeModes }
                    or { Obstacle: WriteObstacle.Volumes, Answer: not ClientCan.Yes }
            || (
                risk.Disks.Count > 0
                && DiskFacts.GetSpareHosts(analysis.Storage).Any(idc => idc.Hosts < 0)
                // Full hosts threaten no writes where nobody writes.
                && (
                    !snapshot.IsReadOnly || DiskFacts.AreTooFewLeft(snapshot, analysis.Services.Hosts.UnusableBlobnodes)
                )
            );
        var isHidden = snapshot.LinearizableReadUp is not true || analysis.Raft.AreHeartbeatsUnreliable(snapshot.At);
        return ConditionKind.RiskHigh.Decide(
            risk.IsHigh || areWritesThreatened || (risk.UnknownReason is not null && !isHidden),
            isKnown: risk.UnknownReason is null
        );
    }

    /// <summary>If only the worst-case estimate is near data loss, the condition is unknown and does not
    /// page.</summary>
    /// <param name="isNear">Selects volumes by the number of units that they can still lose.</param>
    private static Condition FindVolumesNearLoss(VolumeAnalysis volumes, ConditionKind kind, Func<int, bool> isNear)
    {
        var risk = volumes.Risk;
        var near = risk
            .Losses.Where(loss => isNear(loss.Left) && isNear(loss.BestLeft))
            .Select(loss => (loss.Mode.Name, Left: loss.BestLeft))
            .ToList();
        // Fall back to the volume scan: its health scores include disks that the exporter cannot identify.
        if (near.Count == 0 && risk.UnknownReason is not null && volumes.Snapshot.VolumeScan is { } scan)
        {
            near =
            [
                .. scan
                    .Counts.Keys.Where(damage => damage.DataLeft is { } left && isNear(left))
                    .Select(damage => (damage.ModeName, damage.DataLeft!.Value)),
            ];
        }

        return kind.Decide(
            near.Count > 0,
            isKnown: risk.UnknownReason is null && !risk.Losses.Any(loss => loss.IsWorstCase && loss.Left <= 1),
            () =>
                [
                    .. near.Distinct().OrderBy(loss => (loss.Left, loss.Name)).Select(Describe),
                    "Units on unavailable or corrupt disks count as lost.",
                ]
        );

        static string Describe((string Mode, int Left) loss) =>
            loss.Left switch
            {
                < 0 => $"Volumes of {loss.Mode} may have lost data already.",
                0 => $"Volumes of {loss.Mode} have no parity left.",
                _ => $"Volumes of {loss.Mode} can lose only one more unit.",
            };
    }

    /// <summary>Uses only a responding leader: the last statistics of a lost leader show a cluster going
    /// down.</summary>
    private static Condition FindNoAllocatableVolumes(MemberAnalysis analysis)
    {
        const string Consequence =
            "Writes fail with error 917 once the volumes that the proxies hold are full or have expired disks.";
        var kind = ConditionKind.NoAllocatableVolumes;
        var (modes, stock) = (analysis.Snapshot.CodeModes, analysis.Snapshot.VolumeStock);
        var volumes = analysis.Leader is { Up: true, Reading: { } leader } ? leader.Volumes : null;
        return volumes switch
        {
            // clustermgr's count of allocatable volumes includes disabled code modes, which cannot be allocated.
            { Allocatable: > 0 }
                when modes.HasDisabled
                    && stock is { IsWhole: true, WasNoneLeft: false }
                    && !stock.HasAllocatable(modes) => kind.Yes(
                $"No volume of {string.Join(", ", modes.Known.Select(mode => mode.Name))} can be allocated, "
                    + "although clustermgr reports allocatable volumes.",
                Consequence
            ),
            { Allocatable: 0, Total: > 0 } => kind.Yes(
                $"None of {volumes.Total} volumes can be allocated.",
                Consequence
            ),
            { Allocatable: not null, Total: not null } when stock?.IsUndecided(modes) is not true => kind.No,
            _ => kind.Unknown,
        };
    }

    private static Condition FindNoVolumes(StatReading? statistics)
    {
        var disks = statistics?.Blobnodes?.Idcs.Sum(idc => (double)(idc.Available ?? 0));
        return ConditionKind.NoVolumes.Decide(
            statistics?.Volumes?.Total is { } volumes ? volumes == 0 && disks > 0 : null,
            () =>
                [
                    $"{disks} blobnode disks are available, but there is no volume: nothing can be stored.",
                    "Creating volumes failed, or its code modes need more disks, hosts or IDCs than there are.",
                ]
        );
    }

    private static Condition FindVolumesUnlocking(DiskAnalysis analysis) =>
        ConditionKind.VolumesStuckUnlocking.Decide(
            analysis.Statistics?.Volumes?.Unlocking is { } unlocking ? unlocking > 0 : null,
            () =>
                [
                    "Volumes are in the unlocking state.",
                    .. analysis.Snapshot.Disks.Disks.Any(disk => disk.IsUnderWay)
                        ? (Sentence[])["A repair or drop is moving units, which locks their volumes. Leave them alone."]
                        : analysis
                            .Snapshot.UnlockingVolumes.Take(Finding.MaxNames)
                            .Select(volume =>
                                (Sentence)(
                                    $"Volume {volume} may be freed as the runbook says, if all its disks are "
                                    + "healthy, and no task is moving its units."
                                )
                            ),
                ]
        );

    private static Condition FindHostsShortOfChunks(HostChunks? chunks) =>
        ConditionKind.HostShortOfChunks.Decide(chunks?.Median is null ? null : !chunks.Sparse.IsEmpty, () =>
            [
                "For their size, these hosts have less than a tenth of the free chunks of the median host: "
                    + string.Join(
                        ", ",
                        chunks!.Sparse.Take(Finding.MaxNames).Select(host => $"{host.Host} in {host.Idc}")
                    )
                    + (chunks.Sparse.Length > Finding.MaxNames ? ", …." : "."),
                "New volumes are placed only on the others; if too few are left, none can be created.",
            ]
        );
}
