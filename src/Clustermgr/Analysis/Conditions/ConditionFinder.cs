namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides each condition once: for alerts, pages, API and command line.</summary>
public static class ConditionFinder
{
    /// <summary>False before every member was polled, and it is known which peers are active: partial data looks like a
    /// fault.</summary>
    public static bool CanFind(ClusterAnalysis analysis) =>
        analysis.Snapshot.PolledOnce && !analysis.Peers.Any(peer => peer is { Active: null, Row.Active: false });

    /// <summary>None while they are unknown: rules keep the last values for a minute.</summary>
    internal static ImmutableArray<Condition> Find(ClusterAnalysis analysis)
    {
        if (!CanFind(analysis))
        {
            return [];
        }
        // Disks, hosts and tasks look the same from every side of a split network.
        var whole = analysis.Whole ?? analysis;
        return
        [
            .. QuorumConditions.Find(analysis),
            .. MemberConditions.Find(analysis),
            .. StorageConditions.FindClientsTurnedAway(analysis),
            .. StorageConditions.Find(whole),
            .. RiskConditions.Find(whole),
            .. HostConditions.Find(whole),
            .. DiskConditions.Find(whole),
            .. TaskConditions.Find(whole),
        ];
    }
}

internal static class ConditionText
{
    /// <summary>How many hosts or volumes a text names.</summary>
    public const int MaxNames = 5;

    /// <summary>"a hangs. b hangs. "</summary>
    public static string Each(IEnumerable<string> names, string what) =>
        string.Concat(names.Select(name => $"{name} {what}. "));
}
