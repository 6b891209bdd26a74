using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Commands.RulesAndDashboards;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The files that init writes.</summary>
internal sealed record SetupFiles(
    string Directory,
    ClusterConfig Cluster,
    List<string> Members,
    List<string> Access,
    bool IsForHelm
)
{
    public const string Data = "data";

    private const string RulesFile = "clustermgr.rules.yaml";

    private const string ScrapeJob = """
        # Add these entries to the two lists in prometheus.yml. Replace localhost if Prometheus runs on another machine.
        rule_files:
          - clustermgr.rules.yaml
        scrape_configs:
          - job_name: clustermgr
            scrape_interval: 15s
            honor_labels: true
            static_configs: [{ targets: ["localhost:19998"] }]

        """;

    /// <summary>The files that the configuration refers to, with their keys in the chart's Secret.</summary>
    private IEnumerable<(string Section, string Key, string File)> Secrets =>
        new (string Section, string Key, string? File)[]
        {
            ("auth", "secret_file", Cluster.Secret?.File),
            ("tls", "ca_file", Cluster.Tls?.CaFile),
        }
            .Where(secret => secret.File is not null)
            .Select(secret => (secret.Section, secret.Key, Path.GetFullPath(secret.File!)));

    /// <summary>The file that lists the clusters.</summary>
    public string ConfigPath => Path.Combine(Directory, IsForHelm ? "values.yaml" : "exporter.yaml");

    public IEnumerable<(string Name, string Text)> Render() =>
        IsForHelm
            ?
            [
                (
                    "values.yaml",
                    Join([
                        "image: { repository: registry.example.com/clustermgr-exporter }",
                        "commonLabels: { release: kube-prometheus-stack } "
                            + "# the name of your kube-prometheus-stack release",
                        "externalUrl: \"\" # where browsers reach the exporter; links in alerts lead there",
                        "serviceMonitor: { enabled: true }",
                        "prometheusRule: { enabled: true }",
                        "dashboards: { enabled: true }",
                        .. Secrets.Take(1).Select(_ => "existingSecret: clustermgr-secrets"),
                        "config:",
                        .. RenderCluster().Select(line => $"  {line}"),
                    ])
                ),
            ]
            :
            [
                ("exporter.yaml", Join([.. RenderCluster()])),
                ("scrape-job.yaml", ScrapeJob),
                (RulesFile, BuiltInRules.Read()),
                .. DashboardsCommand
                    .Names.Select(name => $"dashboards/{name}.json")
                    .Select(file => (file, EmbeddedFile.Read(file, typeof(SetupFiles)))),
            ];

    public string DescribeNextSteps()
    {
        var secrets = string.Concat(
            Secrets.Select(secret => $" --from-file={secret.Key}={ShellText.Quote(secret.File)}")
        );
        string[] steps = IsForHelm
            ?
            [
                $"Set image, commonLabels and externalUrl in {Locate("values.yaml")}.",
                .. Secrets
                    .Take(1)
                    .Select(_ =>
                        "Create the namespace monitoring unless it exists, and store the secret:\n"
                        + $"kubectl create secret generic clustermgr-secrets -n monitoring{secrets}"
                    ),
                "Add the route to your pager (alertmanagerConfig), as \"Helm\" in docs/deploy.md shows.",
                "Install the chart, which prints how to check it:\nhelm install clustermgr-exporter "
                    + $"deploy/helm/clustermgr-exporter -n monitoring -f {Locate("values.yaml")}",
            ]
            :
            [
                Path.GetFullPath(ConfigPath) == SourceFlags.DefaultFile
                    ? "Start the service:\nsystemctl start clustermgr-exporter"
                    : $"Start the exporter:\nclustermgr-exporter --config.file={Locate("exporter.yaml")} "
                        + $"--storage.path={Locate(Data)}",
                $"Add {Locate("scrape-job.yaml")} to prometheus.yml, copy the rules next to it, and reload:\n"
                    + $"cp {Locate(RulesFile)} /etc/prometheus/ && systemctl reload prometheus",
                $"Check the setup, and send the test page that it offers:\nclustermgr-exporter doctor --config.file={Locate("exporter.yaml")} "
                    + "--prometheus=http://localhost:9090",
                $"If you use Grafana, import the files in {Locate("dashboards")}.",
            ];
        return $"{Number(steps)}\n\nOne exporter watches many clusters. If you run one already, skip these steps: "
            + $"add the entry under \"clusters:\" in {ShellText.Quote(ConfigPath)} to its configuration, "
            + "and reload it.";
    }

    /// <summary>Says how to add the cluster to a configuration that exists.</summary>
    public string DescribeAddition()
    {
        var file = ShellText.Quote(ConfigPath);
        var entry = RenderCluster().Skip(1).Select(line => IsForHelm ? $"  {line}" : line);
        string[] steps = IsForHelm
            ?
            [
                .. Secrets.Select(secret =>
                    $"Make sure that the key {secret.Key} of your Secret has the content of {secret.File}."
                ),
                "Upgrade the release:\nhelm upgrade clustermgr-exporter "
                    + $"deploy/helm/clustermgr-exporter -n monitoring -f {file}",
            ]
            :
            [
                "Restart the exporter, or send it SIGHUP. Prometheus needs no change.",
                $"Check the setup:\nclustermgr-exporter doctor --config.file={file} "
                    + "--prometheus=http://localhost:9090",
            ];
        return $"To watch {Cluster.Name} too, insert these lines below \"clusters:\" in {file}:\n\n"
            + $"{Join(entry)}\nNext steps:\n{Number(steps)}";
    }

    private static string Number(string[] steps) =>
        string.Join('\n', steps.Select((step, index) => $"{index + 1}. {step.ReplaceLineEndings("\n     ")}"));

    private string Locate(string file) => ShellText.Quote(Path.Combine(Directory, file));

    private IEnumerable<string> RenderCluster() =>
        [
            "clusters:",
            $"  - name: {Quote(Cluster.Name)}",
            "    members:",
            .. Members.Select(member => $"      - {Quote(member)}"),
            Access.Count > 0
                ? $"    access: [{string.Join(", ", Access.Select(Quote))}]"
                : "    # access: [http://ACCESS:9500] # shows the errors of clients",
            .. from secret in Secrets
            let file = IsForHelm ? $"secrets/{secret.Key}" : secret.File
            select $"    {secret.Section}: {{ {secret.Key}: {Quote(file)} }}",
        ];

    /// <summary>In the single quotes of YAML, a line break would become a space.</summary>
    private static string Quote(string text) => Quoted.From(text, int.MaxValue);

    private static string Join(IEnumerable<string> lines) => string.Join('\n', lines) + "\n";
}
