using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Recognizes a site that still has the classic rules of 1.12.0. Its Alertmanager may route only
/// severity="page", so the site must not get our rules without a word.</summary>
internal static class ClassicRules
{
    public const string UpgradeStep =
        "route severity=\"critical\" to your pager, then follow \"From the classic rules\" in upgrading.md";

    /// <summary>Pages that only the classic rules have.</summary>
    public static readonly ImmutableArray<string> Pages =
    [
        "ClustermgrClusterBlind",
        "ClustermgrQuorumLost",
        "ClustermgrNoLeader",
        "ClustermgrMemberHangs",
        "ClustermgrClientsCannotWrite",
        "ClustermgrOutage",
    ];

    /// <summary>A site may have added an alert of its own with such a name to our rules.</summary>
    public static bool Recognize(IReadOnlyCollection<string> alerts) =>
        alerts.Any(Pages.Contains) && !alerts.Any(name => name is "ClustermgrQuorumDown" or "ClustermgrMemberFault");

    /// <summary>Checks the profile of a key or a flag. The manual of 1.12.0 told every site to write compact.</summary>
    public static string CheckProfile(string name, out string error)
    {
        error = name switch
        {
            "compact" => "",
            "classic" => $"selects the classic rules, which are gone; {UpgradeStep}",
            _ => $"is {Quoted.From(name)}; remove it",
        };
        return name;
    }
}
