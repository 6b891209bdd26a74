using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;

namespace Clustermgr.Analysis.Conditions;

/// <summary>The one case in which a lack of idle volumes does not page: a host is stopped, as for maintenance, and
/// clients are seen to write. The delays of the pages begin when that ends.</summary>
internal static class IdleVolumeShortage
{
    private static readonly ConditionKind[] Paging =
    [
        ConditionKind.NoAllocatableVolumes,
        ConditionKind.ClientsCannotWrite,
        ConditionKind.ClientTurnedAway,
        ConditionKind.ClientRefused,
    ];

    /// <summary>Replaces the conditions that would page with the ticket NoIdleVolumes, if the lack is
    /// harmless.</summary>
    public static ImmutableArray<Condition> Excuse(
        ImmutableArray<Condition> conditions,
        ClientAnalysis clients,
        VolumeAnalysis volumes
    ) =>
        conditions.Any(condition => condition.Kind == ConditionKind.NoAllocatableVolumes && condition.Holds)
        && IsHostAway(clients)
        && DoWritesSucceed(clients)
        && !DiskFacts.FindFullIdcs(clients.Storage).Any()
        && !volumes.Risk.IsHigh
            ?
            [
                .. conditions.Select(condition =>
                    Paging.Contains(condition.Kind) ? condition.Kind.No with { Subject = condition.Subject } : condition
                ),
                ConditionKind.NoIdleVolumes.Yes(
                    "Writes are at risk: no volume can be allocated.",
                    "Clients still write to the volumes that the proxies hold, until those are full."
                ),
            ]
            : conditions.Add(ConditionKind.NoIdleVolumes.No);

    /// <summary>clustermgr takes up to five minutes to count a host that has returned.</summary>
    private static bool IsHostAway(ClientAnalysis clients) =>
        clients.Services.FindFailedBlobnodes().Any() || clients.ForAlerts.Writes?.Obstacle == WriteObstacle.Returning;

    /// <summary>The successes of a shared access service may be another cluster's, and say nothing about an exhausted
    /// code mode.</summary>
    private static bool DoWritesSucceed(ClientAnalysis clients) =>
        clients.ForAlerts.Writes
            is { Answer: ClientCan.Yes, Obstacle: null or WriteObstacle.Volumes or WriteObstacle.Returning }
        && clients.Requests.Writes.IsFresh
        && clients.Requests.Measured.Any(access => clients.Requests.GetVerdicts(access).Writes.IsFresh)
        && clients.WritesByMember.All(writes => writes?.Obstacle is null or WriteObstacle.Volumes)
        && clients.Snapshot.VolumeStock?.FindExhausted(clients.Snapshot.CodeModes) is null or [];
}
