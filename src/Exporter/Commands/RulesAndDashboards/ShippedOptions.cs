using ClustermgrExporter.Alerting.Rules.Editing;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>The user's customizations that apply to both rules and dashboards.</summary>
/// <param name="Kubernetes">How to wrap the output in Kubernetes manifests; null for plain files.</param>
/// <param name="Severities">Maps built-in severity names to the user's names.</param>
internal sealed record ShippedOptions(
    KubernetesObjects? Kubernetes,
    SelectorText? Selector,
    ImmutableDictionary<string, string> Severities
)
{
    public string Rename(string severity) => Severities.GetValueOrDefault(severity, severity);

    /// <summary>Renames a severity of the shipped rules or dashboards.</summary>
    public string RenameShipped(string severity) => Severities.GetValueOrDefault(GetRole(severity), severity);

    /// <summary>The flag --severity takes the roles page and ticket, or their shipped severities.</summary>
    public static string GetRole(string severity) =>
        severity switch
        {
            "critical" => "page",
            "warning" => "ticket",
            _ => severity,
        };
}
