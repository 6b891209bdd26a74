using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands;

public sealed class ClusterFlagsTests : IDisposable
{
    private readonly ConfigFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void AllClustersAreSelectedUnlessTheClusterFlagNamesOne()
    {
        var file = Clusters("prod-z0", "prod-z1");
        Assert.Equal(["prod-z0", "prod-z1"], Names(Load([file])));
        Assert.Equal(["prod-z1"], Names(Load([file, "--cluster=prod-z1"])));
        Assert.Equal(["prod-z0"], Names(Load([file], ("CLUSTERMGR_EXPORTER_CLUSTER", "prod-z0"))));
        Assert.Equal(
            ["prod"],
            Names(Load(["--clustermgr.url=http://a:9998", "--clustermgr.cluster=prod", "--cluster=prod"]))
        );
    }

    [Fact]
    public void RepeatedClusterFlagSelectsSeveralOnlyWhenTheCommandSupportsIt()
    {
        string[] both = [Clusters("a", "b", "c"), "--cluster=c", "--cluster=a"];
        Assert.Equal(["a", "c"], Names(Load(new ClusterFlags(takesSeveral: true), both)));
        Assert.Equal(["a"], Names(Load(both)));
    }

    [Theory]
    [InlineData("prod-zo", "--cluster \"prod-zo\" is not a configured cluster; did you mean \"prod-z0\"?")]
    [InlineData("test", "--cluster \"test\" is not a configured cluster; known: prod-z0, prod-z1")]
    [InlineData("\u001b[2J", "--cluster \"\\u001b[2J\" is not a configured cluster; known: prod-z0, prod-z1")]
    public void UnknownClusterErrorSuggestsTheClosestNameOrListsAll(string name, string expected) =>
        Refused(expected, Load([Clusters("prod-z0", "prod-z1"), $"--cluster={name}"]));

    [Fact]
    public void UnknownClusterErrorListsAtMostTwentyNames()
    {
        var names = Enumerable.Range(1, 30).Select(i => $"c{i:00}").ToArray();
        Refused(
            $"--cluster \"elsewhere\" is not a configured cluster; known: {string.Join(", ", names[..20])} and "
                + $"10 more",
            Load([Clusters(names), "--cluster=elsewhere"])
        );
    }

    [Fact]
    public void MissingClusterErrorMentionsConfigFileAndUrlFlags() =>
        Refused(
            "no cluster is configured; give --config.file=FILE unless the file is /etc/clustermgr-exporter/exporter.yaml, "
                + "or --clustermgr.url=http://10.0.0.1:9998 for each member of one cluster",
            Load([])
        );

    [Fact]
    public void ConfigFileWithoutClustersIsAnError()
    {
        _folder.Write("none.yaml", "cluster_files: [site-*.yaml]\n");
        var file = _folder.PathOf("none.yaml");
        Refused($"no cluster is configured: {file} has none yet", Load([$"--config.file={file}"]));
    }

    [Fact]
    public void InvalidConfigFileIsRejectedWithAllItsErrors()
    {
        _folder.Write("bad.yaml", "timeout: 3\nclusters:\n- name: a\n  members: [http://h]\n");
        var file = _folder.PathOf("bad.yaml");
        var loaded = Load([$"--config.file={file}"]);
        Assert.Null(loaded.Config);
        Assert.Equal(3, loaded.Errors.Length);
        Assert.Equal($"{file} cannot be used; no request was sent", loaded.Errors[2]);
    }

    [Fact]
    public void LongTimeoutCausesNoWarningForOneOffCommands()
    {
        Assert.Empty(Load(["--clustermgr.url=http://a:9998", "--clustermgr.timeout=12s"]).Warnings);
        _folder.Write("slow.yaml", "timeout: 12s\nclusters:\n- name: a\n  members: [http://h:9998]\n");
        Assert.Empty(Load([$"--config.file={_folder.PathOf("slow.yaml")}"]).Warnings);
        Assert.Contains(
            "CLUSTERMGR_EXPORTER_CLUSTR",
            Assert.Single(Load(["--clustermgr.url=http://a:9998"], ("CLUSTERMGR_EXPORTER_CLUSTR", "a")).Warnings),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void DefaultConfigFileIsUsedOnlyWhenNoFileOrUrlIsGiven()
    {
        var file = Clusters("prod-z0")["--config.file=".Length..];
        var flags = new SourceFlags();
        var command = new RootCommand();
        Array.ForEach([.. flags.All], command.Add);

        Assert.Equal(file, Read([])?.File);
        Assert.Equal("other.yaml", Read(["--config.file=other.yaml"])?.File);
        var withUrl = Values(["--clustermgr.url=http://a:9998"]);
        Assert.Null(flags.Read(withUrl, file)?.File);
        Assert.Equal(
            [$"{file} is ignored, since --clustermgr.url is given; remove that to use the file"],
            withUrl.Warnings
        );
        Assert.Null(new SourceFlags().Read(Values([]), _folder.PathOf("absent.yaml")));

        ConfigSource? Read(string[] args) => flags.Read(Values(args), file);
        FlagValues Values(string[] args) => new(command.Parse(args), new Dictionary<string, string>());
    }

    /// <summary>JSON output disables the confirmation prompt, so a variable set for read commands must not affect write
    /// commands.</summary>
    [Fact]
    public void WriteCommandsIgnoreTheOutputEnvironmentVariable()
    {
        var flags = new WriteFlags();
        var command = new RootCommand();
        Array.ForEach([.. flags.All], command.Add);
        var environment = new Dictionary<string, string> { ["CLUSTERMGR_EXPORTER_OUTPUT"] = "json" };

        var values = new FlagValues(command.Parse([]), environment);
        Assert.False(flags.Json(values));
        Assert.Empty(values.Errors);
        Assert.True(flags.Json(new FlagValues(command.Parse(["-o", "json", "--yes"]), environment)));
    }

    private static void Refused(string expected, ConfigResult loaded)
    {
        Assert.Null(loaded.Config);
        Assert.Equal([expected], loaded.Errors);
    }

    private static IEnumerable<string> Names(ConfigResult loaded)
    {
        Assert.Empty(loaded.Errors);
        return loaded.Config!.Clusters.Select(cluster => cluster.Name);
    }

    private string Clusters(params string[] names)
    {
        _folder.Write(
            "exporter.yaml",
            $"clusters:\n{string.Concat(names.Select(name => $"- name: {name}\n  members: [http://{name}:9998]\n"))}"
        );
        return $"--config.file={_folder.PathOf("exporter.yaml")}";
    }

    private static ConfigResult Load(string[] args, params (string Name, string Value)[] environment) =>
        Load(new ClusterFlags(), args, environment);

    private static ConfigResult Load(
        ClusterFlags flags,
        string[] args,
        params (string Name, string Value)[] environment
    )
    {
        var status = new CliCommand("status", "", [.. flags.All], (_, _) => _ => Task.FromResult(0));
        var parse = new RootCommand { status }.Parse(["status", .. args]);
        Assert.Empty(parse.Errors);
        return flags.Load(
            new(parse, environment.ToDictionary(variable => variable.Name, variable => variable.Value), "node-7")
        );
    }
}
