namespace ClustermgrExporter.Tests.Configuration;

public sealed class ExampleFileTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    internal static readonly string Example = File.ReadAllText(Locate());

    private static readonly Dictionary<string, string> Environment = new() { ["CLUSTERMGR_SECRET"] = "s" };

    private static string Complete =>
        Regex.Replace(
            Example,
            @"^#(?=alerting:|links:|rules:|paging:|- name:| {2,}(?:- )?\w+:)",
            "",
            RegexOptions.Multiline
        );

    private static string Locate()
    {
        var directory = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(directory.FullName, "exporter.example.yaml")))
        {
            directory = directory.Parent!;
        }
        return Path.Combine(directory.FullName, "exporter.example.yaml");
    }

    [Fact]
    public void ExampleConfigLoadsWithoutErrorsOrWarnings()
    {
        var result = ConfigLoader.Load(Locate(), new Dictionary<string, string>());
        Assert.Empty(result.Errors);
        Assert.Empty(result.Warnings);
        var cluster = Assert.Single(result.Config!.Clusters);
        Assert.Empty(cluster.Labels);
        Assert.Empty(cluster.Tasks);
    }

    [Fact]
    public void ExampleConfigUsesTheDefaultValues()
    {
        var withDefaults = Regex.Replace(Example, @"(?m)^#(?=\w+: \d)", "");
        var config = ConfigLoader.Parse(withDefaults, "exporter.example.yaml", folder.Root, Environment).Config!;
        var defaults = new ExporterConfig { Clusters = config.Clusters };
        Assert.Equal(defaults, config);
    }

    [Fact]
    public void ExampleConfigIsValidWithAllOptionalKeysUncommented()
    {
        Directory.CreateDirectory(folder.PathOf("secrets"));
        Directory.CreateDirectory(folder.PathOf("tls"));
        folder.Write("secrets/clustermgr", "s");
        folder.Write("secrets/alertmanager", "s");
        folder.Write("secrets/access", "s");
        folder.Write("secrets/proxy", "s");
        folder.Write("secrets/scheduler", "s");
        folder.Write("tls/ca.pem", File.ReadAllText(folder.PathOf("client.pem")));
        folder.Write("tls/client.pem", File.ReadAllText(folder.PathOf("client.pem")));
        folder.Write("tls/client.key", File.ReadAllText(folder.PathOf("client.key")));
        var result = ConfigLoader.Parse(Complete, "exporter.example.yaml", folder.Root, Environment);
        Assert.Empty(result.Errors);
        Assert.Empty(result.Warnings);
        Assert.All(result.Config!.Clusters, cluster => Assert.Equal("s", cluster.Secret!.Reveal()));
        Assert.Equal("clustermgr.example.com", result.Config.Clusters[1].Tls!.ServerName);
    }

    [Fact]
    public void ExampleConfigMentionsEveryKey() =>
        Assert.All(
            [
                .. KnownKeys.Root,
                .. KnownKeys.Links,
                .. KnownKeys.Clusters,
                .. KnownKeys.Members,
                .. KnownKeys.Auth,
                .. TaskSwitches.Settable,
                .. KnownKeys.Tls,
                .. KnownKeys.Alerting,
                .. KnownKeys.Alertmanagers,
                .. KnownKeys.Canary,
            ],
            key => Assert.Matches($@"(?m)(^[# -]*| ){key}:", Complete)
        );
}
