using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Metrics.Classic;

/// <summary>What the program knows of the frozen classic pages, which have one alert for each symptom.</summary>
internal static class ClassicPages
{
    /// <summary>The recorded series from which the compact rules take over open pages.</summary>
    public const string Vote = "cluster_page:clustermgr_page:min";

    /// <summary>Whether the rule shows that its file has the classic pages.</summary>
    public static bool IsOwnAlert(Rule rule) => rule.Name == "ClustermgrQuorumLost";

    /// <summary>Whether the rule records a condition that no ticket reads.</summary>
    public static bool IsOwnRecord(Rule rule) =>
        rule.Labels.Any(label =>
            label
                is {
                    Key: "condition",
                    Value: not ("quorum_lost" or "peer_away" or "member_unwatched" or "voter_mismatch")
                }
        );
}
