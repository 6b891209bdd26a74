using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

public sealed class InitTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void AFollowerWithASecretLeadsToAValidConfigurationOfAllMembers()
    {
        using var cli = new AdminCliFixture(new() { FirstLeader = 1, Secret = "s3cret" });
        Assert.Contains(
            "--secret-file",
            cli.Run($"init 10.0.0.2 --output={_folder.Path}").Output,
            StringComparison.Ordinal
        );
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));

        var (exit, _, _) = cli.Run(
            $"init 10.0.0.2 --output={_folder.Path} --secret-file={_folder.Write("secret", "s3cret")} "
                + "--access=10.4.0.1"
        );

        Assert.True(exit == 0, cli.Screen);
        var config = ConfigLoader.Load($"{_folder.Path}/exporter.yaml", new Dictionary<string, string>()).Config!;
        var cluster = Assert.Single(config.Clusters);
        Assert.Equal(
            ["10.0.0.1:9998", "10.0.0.2:9998", "10.0.0.3:9998"],
            cluster.Members.Select(member => member.Name)
        );
        Assert.Equal(("s3cret", "10.4.0.1:9500"), (cluster.Secret!.Reveal(), cluster.Access[0].Authority));
        Assert.Equal(BuiltInRules.Read(), File.ReadAllText($"{_folder.Path}/{BuiltInRules.File}"));
    }

    [Fact]
    public void MembersOnLoopbackAreNamedAsTheCauseFromAnotherHost()
    {
        using var cli = new AdminCliFixture(new() { FirstLeader = 1 });
        cli.Cluster.State.Raft.Members.ForEach(member => member.RaftHost = $"127.0.0.1:{10109 + member.Id}");

        var (exit, output, _) = cli.Run($"init 10.0.0.1 --output={_folder.Path}");

        Assert.Equal(1, exit);
        Assert.Matches("FAILED +members .*loopback addresses, such as 127.0.0.1", output);
    }

    [Theory]
    [InlineData("scrape-job.yaml", "")]
    [InlineData("values.yaml", "--helm")]
    public void NothingIsWrittenIfAFileExists(string name, string flag)
    {
        using var cli = new AdminCliFixture();
        var file = _folder.Write(name, "mine");

        Assert.Equal(1, cli.Run($"init 10.0.0.1:9998 --output={_folder.Path} {flag}").Exit);

        Assert.Equal([file], Directory.GetFileSystemEntries(_folder.Path));
        Assert.Equal("mine", File.ReadAllText(file));
    }

    /// <summary>An exporter that is started by hand takes the port of the service, and exits with its shell.</summary>
    [Theory]
    [InlineData("/etc/clustermgr-exporter", "systemctl start clustermgr-exporter")]
    [InlineData("/etc/clustermgr-exporter/", "systemctl start clustermgr-exporter")]
    [InlineData("mine", "clustermgr-exporter --config.file=mine/exporter.yaml --storage.path=mine/data")]
    public void FirstStepStartsTheServiceIfTheServiceReadsTheFile(string directory, string command)
    {
        var file = _folder.Write("exporter.yaml", "clusters: [{ name: prod, members: [http://10.0.0.1:9998] }]");
        var cluster = ConfigLoader.Load(file, new Dictionary<string, string>()).Config!.Clusters[0];

        var steps = new SetupFiles(directory, cluster, [], [], IsForHelm: false).DescribeNextSteps();

        Assert.Equal(command, steps.Split('\n')[1].Trim());
    }

    [Fact]
    public void ASecondClusterGetsAnEntryForTheExistingFile()
    {
        using var cli = new AdminCliFixture();
        var init = $"init 10.0.0.1 --output={_folder.Path}";
        var file = $"{_folder.Path}/exporter.yaml";
        Assert.Equal(0, cli.Run(init).Exit);
        Assert.Contains("has this cluster already", cli.Run($"{init} --cluster=z1").Error, StringComparison.Ordinal);
        var first = File.ReadAllText(file).Replace("10.0.0.", "10.9.0.", StringComparison.Ordinal);
        File.WriteAllText(file, first);
        Assert.Contains("--cluster=NAME", cli.Run(init).Error, StringComparison.Ordinal);

        var (exit, output, _) = cli.Run($"{init} --cluster=z1");

        Assert.Equal((1, first), (exit, File.ReadAllText(file)));
        var entry = Regex.Match(output, "(?s)\n\n(  - name.*?\n)\nNext steps").Groups[1].Value;
        File.WriteAllText(file, first.Replace("clusters:\n", $"clusters:\n{entry}", StringComparison.Ordinal));
        Assert.Equal(
            [("z1", "10.0.0.1:9998"), ("blobstore", "10.9.0.1:9998")],
            ConfigLoader
                .Load(file, new Dictionary<string, string>())
                .Config!.Clusters.Select(cluster => (cluster.Name, cluster.Members[0].Name))
        );
    }

    [Theory]
    [InlineData("kill 3", "members +blobstore: cannot read 10.0.0.3:9998")]
    [InlineData("process 1 blocked", "blobnodes +blobstore: cannot reach 10.1.0.1:8889")]
    [InlineData("process ACCESS hung z0", "access +blobstore: 10.4.0.1:9500")]
    public void InitAndDoctorNameWhatCannotBeReached(string fault, string line)
    {
        using var cli = new AdminCliFixture();
        SimulatorCommands.Execute(cli.Cluster, fault);
        cli.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Matches($"FAILED +{line}", cli.Run($"init 10.0.0.1 --access=10.4.0.1 --output={_folder.Path}").Output);
        var (exit, output, _) = cli.Run($"doctor --config.file={_folder.Path}/exporter.yaml --exporter=none");

        Assert.Equal(1, exit);
        Assert.Matches($"FAILED +{line}", output);
    }
}
