using Clustermgr.Analysis.Conditions;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Tells which causes can be diagnoses of the same fault, as a hung member and later a dead one are.</summary>
public static class FaultAreas
{
    /// <summary>A cause is in the first area of which it explains a condition.</summary>
    private static readonly ConditionKind[][] Areas =
    [
        [ConditionKind.MemberDown, ConditionKind.ClusterBlind],
        [
            ConditionKind.BlobnodeDown,
            ConditionKind.ServiceOffline,
            ConditionKind.ConnectionsBlocked,
            ConditionKind.SlowProcess,
        ],
        [
            ConditionKind.DiskBroken,
            ConditionKind.DiskHung,
            ConditionKind.DiskSlow,
            ConditionKind.DiskCorrupt,
            ConditionKind.DropStalled,
            ConditionKind.ShardRequestsFail,
        ],
    ];

    /// <summary>Whether the cause says only that clients fail or recover, which any fault can lead to.</summary>
    public static bool IsSymptom(string cause) =>
        cause is "cause_unknown" or "no_volumes" or "clients_hurt" or "hosts_return";

    public static bool CanFailClients(string cause) =>
        IsSymptom(cause) || Causes.All.Any(row => row.Name == cause && !row.Obstacles.IsEmpty);

    public static bool IsAboutDisks(string cause) => Find(cause) == ConditionKind.DiskBroken.Name;

    public static bool IsAboutProcesses(string cause) => Find(cause) == ConditionKind.BlobnodeDown.Name;

    /// <summary>Returns a value that is equal for causes of the same area.</summary>
    public static string Find(string cause)
    {
        var explained = Causes.All.Where(row => row.Name == cause).SelectMany(row => row.Explains);
        return Array.Find(Areas, area => explained.Intersect(area).Any())?[0].Name ?? cause;
    }
}
