namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>Wraps rules and dashboards in Kubernetes manifests. Works on text, so that comments are
/// preserved.</summary>
/// <param name="Namespace">Null to omit the namespace from the manifest.</param>
internal sealed record KubernetesObjects(string? Namespace, ImmutableArray<KeyValuePair<string, string>> Labels)
{
    private const string Name = "app.kubernetes.io/name";
    private const string IsDashboard = "grafana_dashboard";

    public static readonly ImmutableArray<string> BuiltInLabels = [Name, IsDashboard];

    private const string RulesHeader = """
        # Generated from clustermgr.rules.yaml, for the Prometheus operator: clustermgr-exporter rules --format=operator
        # docs/alerting-reference.md says what else the operator needs.

        """;

    /// <summary>Wraps a rules file in a PrometheusRule. Indenting the whole file keeps its YAML block scalars
    /// intact.</summary>
    public string Rule(string rules) =>
        RulesHeader
        + Head("monitoring.coreos.com/v1", "PrometheusRule", "clustermgr")
        + "spec:\n"
        + IndentLines(rules, "  ");

    /// <summary>Wraps a dashboard in a ConfigMap with the label that the sidecar of Grafana's Helm chart
    /// watches.</summary>
    public string Dashboard(string name, string json) =>
        Head("v1", "ConfigMap", $"clustermgr-dashboard-{name}", KeyValuePair.Create(IsDashboard, "1"))
        + $"data:\n  clustermgr-{name}.json: |\n"
        + IndentLines(json, "    ");

    private string Head(
        string version,
        string kind,
        string name,
        params IEnumerable<KeyValuePair<string, string>> extraLabels
    ) =>
        $"apiVersion: {version}\nkind: {kind}\nmetadata:\n  name: {name}\n"
        + (Namespace is null ? "" : $"  namespace: {Namespace}\n")
        + $"  labels:\n    {Name}: clustermgr-exporter\n"
        + string.Concat(extraLabels.Concat(Labels).Select(label => $"    {label.Key}: \"{label.Value}\"\n"));

    private static string IndentLines(string text, string by) =>
        string.Join('\n', text.Split('\n').Select(line => line.Length > 0 ? by + line : ""));
}
