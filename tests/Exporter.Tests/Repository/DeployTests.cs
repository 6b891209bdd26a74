namespace ClustermgrExporter.Tests.Repository;

/// <summary>Checks that the program accepts every configuration and command line in deploy/.</summary>
public sealed partial class DeployTests
{
    private const string State = "/var/lib/clustermgr-exporter";

    private static readonly string RepositoryRoot = AlertFiles.InRepository("deploy");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Without a storage directory that its user owns, a container refuses the test page.</summary>
    [Fact]
    public void ContainersKeepTheirStateInADirectoryThatTheImageGivesToTheirUser()
    {
        var compose = Yaml("compose/compose.yaml").Map("services").Map("exporter");

        Assert.Matches(
            @"(?s)mkdir [^\n]* (\S+)/clustermgr-exporter .*--chown=(\S+) /source/\1 /var/lib\n.*USER \2",
            AlertFiles.Text("Dockerfile")
        );
        Assert.Contains($"state:{State}", compose.Words("volumes"));
        Assert.Equal(State, compose.Map("environment").Text("CLUSTERMGR_EXPORTER_STORAGE_PATH"));
        Assert.Matches($"docker run[^`]*:{State} ", AlertFiles.Text("docs/deploy.md"));
        Assert.Contains(
            $"\nVOLUME {StoragePathCheck.Default}\n",
            AlertFiles.Text("Dockerfile"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void NoExampleOfTheChartChangesOrDelaysAnAlert() =>
        Assert.All(
            Directory.GetFiles(
                Path.Combine(GoldenFile.GetRepositoryRoot(), "deploy/helm/clustermgr-exporter/examples")
            ),
            example => Assert.DoesNotMatch(@"\b(set|drop|paging):", File.ReadAllText(example))
        );

    /// <summary>The API server adds both fields, and Argo CD stays out of sync if the manifest lacks them.</summary>
    [Theory]
    [InlineData("kubernetes/central-alerting/statefulset.yaml")]
    [InlineData("helm/clustermgr-exporter/templates/workload.yaml")]
    public void VolumeClaimTemplatesNameTheirApiVersionAndKind(string file) =>
        Assert.Matches(
            @"volumeClaimTemplates:\s+(#.*\s+)?- apiVersion: v1\s+kind: PersistentVolumeClaim\n",
            Text(file)
        );

    [Theory]
    [InlineData("compose/exporter.yaml")]
    [InlineData("kubernetes/central/exporter.yaml")]
    [InlineData("kubernetes/central-alerting/exporter.yaml")]
    [InlineData("kubernetes/sharded/exporter.yaml")]
    public void ShippedConfigurationsLoadWithoutErrorsOrWarnings(string file)
    {
        var loaded = ConfigLoader.Load(Path.Combine(RepositoryRoot, file), new Dictionary<string, string>());
        Assert.Empty(loaded.Errors);
        Assert.Empty(loaded.Warnings);
        Assert.Equal(file.Contains("alerting", StringComparison.Ordinal), loaded.Alerting is not null);
    }

    [Theory]
    [InlineData("kubernetes/central/deployment.yaml")]
    [InlineData("kubernetes/central-alerting/statefulset.yaml")]
    [InlineData("kubernetes/sharded/statefulset.yaml")]
    [InlineData("kubernetes/sidecar/statefulset-patch.yaml")]
    public void PodArgumentsAreValidAndTheEnvironmentIdentifiesTheContainer(string file)
    {
        var container = (YamlMappingNode)Yaml(file).Map("spec").Map("template").Map("spec").List("containers").Single();
        var arguments = container.Words("args").ToList();
        Assert.Contains($"--storage.path={State}", arguments);
        Assert.Equal("", CommandCalls.Complaint(string.Join(' ', arguments)));
        var env = container.List("env").Cast<YamlMappingNode>().ToList();
        Assert.Equal(["POD_NAME", "POD_NAMESPACE", "CONTAINER_NAME"], env.Select(variable => variable.Text("name")));
        Assert.Equal(container.Text("name"), env[^1].Text("value"));
    }

    [Fact]
    public async Task ComposeMountsDirectoriesAndItsConfigurationsAreValid()
    {
        var services = Yaml("compose/compose.yaml").Map("services");
        var exporter = services.Map("exporter");
        Assert.Equal("", CommandCalls.Complaint(string.Join(' ', exporter.Words("command"))));
        foreach (var (_, service) in services.Children)
        {
            foreach (var volume in ((YamlMappingNode)service).Words("volumes").Except([$"state:{State}"]))
            {
                var source = Path.Combine(RepositoryRoot, "compose", volume.Split(':')[0]);
                Assert.True(Directory.Exists(source), source);
                Assert.EndsWith(":ro", volume, StringComparison.Ordinal);
            }
        }
        var prometheus = Path.Combine(RepositoryRoot, "compose/prometheus.yaml");
        var (exit, output) = await ExternalTool.RunAsync("promtool", ["check", "config", prometheus], null, Ct);
        Assert.True(exit == 0, output);
        var alertmanager = Path.Combine(RepositoryRoot, "compose/alertmanager.yaml");
        (exit, output) = await ExternalTool.RunAsync("amtool", ["check-config", alertmanager], null, Ct);
        Assert.True(exit == 0, output);
    }

    [Fact]
    public void ComposePrometheusHasTheIntervalsOfTheExampleAndHonorsLabels()
    {
        var made = Yaml("compose/prometheus.yaml");
        var example = AlertFiles.Yaml("alerts/prometheus.example.yaml");
        foreach (var key in (string[])["scrape_interval", "scrape_timeout", "evaluation_interval"])
        {
            Assert.Equal(example.Map("global").Text(key), made.Map("global").Text(key));
        }
        Assert.Equal("true", ((YamlMappingNode)made.List("scrape_configs").Single()).Text("honor_labels"));
    }

    [Fact]
    public void SystemdUnitAndItsExampleArgumentsAreValidCommandLines()
    {
        var unit = Text("systemd/clustermgr-exporter.service");
        var start = ExecStart().Match(unit).Groups[1].Value;
        Assert.Equal("", CommandCalls.Complaint(start.Replace(" $ARGS", "", StringComparison.Ordinal)));
        var examples = Arguments()
            .Matches(Text("systemd/clustermgr-exporter.default"))
            .Select(match => match.Groups[1].Value);
        Assert.Equal(2, examples.Count());
        Assert.All(examples, example => Assert.Equal("", CommandCalls.Complaint(example)));
    }

    /// <summary>An installed but unconfigured unit must not fail at every boot.</summary>
    [Theory]
    [InlineData("ARGS=", false)]
    [InlineData("ARGS=--web.config.file=/etc/clustermgr-exporter/web.yaml", false)]
    [InlineData("ARGS=--log.level=debug --clustermgr.url=http://a:9998", true)]
    [InlineData("ARGS=--config.file=/srv/exporter.yaml", true)]
    [InlineData("CLUSTERMGR_EXPORTER_CLUSTERMGR_URL=http://a:9998", true)]
    public async Task SystemdUnitIsSkippedWithoutAConfiguration(string set, bool starts)
    {
        var condition = ExecCondition().Match(Text("systemd/clustermgr-exporter.service")).Groups[1].Value;
        var (exit, _) = await ExternalTool.RunAsync("env", ["-i", set, "sh", "-c", condition], null, Ct);
        Assert.Equal(starts, exit == 0);
    }

    [Fact]
    public void DockerfileHasANonRootUserAHealthCheckAndPinnedImages()
    {
        var image = AlertFiles.Text("Dockerfile");
        Assert.Contains("\nUSER 1654:1654\n", image, StringComparison.Ordinal);
        Assert.Contains("\nENV DOTNET_EnableDiagnostics=0\n", image, StringComparison.Ordinal);
        var check = HealthCheck().Match(image).Groups[1].Value;
        Assert.Equal("", CommandCalls.Complaint(check));
        Assert.DoesNotMatch("(?m)^FROM [^ ]+(:latest)?( AS .*)?$(?<!:[0-9].*)", image);
    }

    [Fact]
    public void AllManifestsUseTheSameImageVersion() =>
        Assert.Single(
            Directory
                .EnumerateFiles(RepositoryRoot, "*.yaml", SearchOption.AllDirectories)
                .SelectMany(file => Version().Matches(File.ReadAllText(file)))
                .Select(version => version.Groups[1].Value)
                .Distinct()
        );

    [Fact]
    public void CommandLinesInDeployDocumentAreValid()
    {
        var calls = Markdown
            .Blocks(Documents.Split('\n'))
            .SelectMany(block => block.Text.Replace("\\\n", "", StringComparison.Ordinal).Split('\n'))
            .Where(line => line.StartsWith("clustermgr-exporter ", StringComparison.Ordinal))
            .SelectMany(CommandCalls.In)
            .ToList();
        Assert.True(calls.Count >= 3, $"{calls.Count} calls");
        Assert.All(calls, call => Assert.Equal("", CommandCalls.Complaint(call)));
    }

    [Fact]
    public void RepositoryPathsInDeployDocumentExist()
    {
        var named = Named().Matches(Documents).Select(match => match.Groups[1].Value).ToList();
        Assert.NotEmpty(named);
        Assert.All(named, path => Assert.True(Path.Exists(AlertFiles.InRepository(path)), path));
    }

    private static string Text(string file) => File.ReadAllText(Path.Combine(RepositoryRoot, file));

    private static YamlMappingNode Yaml(string file) => AlertFiles.Parse(Text(file));

    [GeneratedRegex("(?m)^ExecStart=/usr/bin/clustermgr-exporter (.*)$")]
    private static partial Regex ExecStart();

    [GeneratedRegex("(?m)^ExecCondition=[+]/bin/sh -c '(.*)'$")]
    private static partial Regex ExecCondition();

    [GeneratedRegex("(?m)^#?ARGS=\"(.*)\"$")]
    private static partial Regex Arguments();

    [GeneratedRegex("""HEALTHCHECK .* CMD \["/usr/bin/clustermgr-exporter", "(\w+)"\]""")]
    private static partial Regex HealthCheck();

    [GeneratedRegex("""(?:image: .*clustermgr-exporter:|newTag: |appVersion: )([\w.-]+)""")]
    private static partial Regex Version();

    [GeneratedRegex("""(?<![\w/.-])((?:deploy|alerts|dashboards)/[\w/.-]*\w)""")]
    private static partial Regex Named();

    private static string Documents =>
        AlertFiles.Text("docs/deploy.md")
        + AlertFiles.Text("docs/deploy-reference.md")
        + AlertFiles.Text("docs/sidecars.md");
}
