namespace ClustermgrExporter.Tests.Commands;

/// <summary>A flag has the same meaning before and after the command name.</summary>
public sealed class FlagOrderTests : IDisposable
{
    private readonly AdminCliFixture _acted = new();
    private readonly ConfigFolder _folder = new();

    public FlagOrderTests()
    {
        // Only the staging cluster exists in the simulated network.
        Write("staging.yaml", "10.0.0.");
        Write("production.yaml", "10.9.9.");
        _acted.Set("CLUSTERMGR_EXPORTER_CONFIG_FILE", _folder.PathOf("production.yaml"));

        void Write(string file, string subnet) =>
            _folder.Write(
                file,
                $"clusters:\n- name: blobstore\n  members: [http://{subnet}1:9998, http://{subnet}2:9998]\n"
            );
    }

    private string Staging => $"--config.file={_folder.PathOf("staging.yaml")}";

    public void Dispose()
    {
        _folder.Dispose();
        _acted.Dispose();
    }

    [Theory]
    [InlineData("FLAG task disable volume_inspect --cluster=blobstore --yes")]
    [InlineData("task FLAG disable volume_inspect --cluster=blobstore --yes")]
    [InlineData("--cluster blobstore --yes FLAG task disable volume_inspect")]
    [InlineData("task disable volume_inspect --cluster=blobstore --yes FLAG")]
    public void ConfigFileFlagSelectsTheTargetClusterInAnyPosition(string call)
    {
        var (exit, output, error) = _acted.Run(call.Replace("FLAG", Staging, StringComparison.Ordinal));

        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.Contains("POST http://10.0.0.1:9998/config/set", output, StringComparison.Ordinal);
        Assert.Equal("false", _acted.Stored("volume_inspect"));
    }

    [Fact]
    public void UrlFlagBeforeTheCommandOverridesTheEnvironment()
    {
        var (exit, output, _) = _acted.Run(
            "--clustermgr.url=http://10.0.0.1:9998 --clustermgr.url http://10.0.0.2:9998 task disable balance --yes"
        );

        Assert.Equal(AdminResult.Done, exit);
        Assert.Contains("addresses from --clustermgr.url\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public void PlanShowsTheSourceOfTheMemberAddresses()
    {
        Assert.Contains(
            $"addresses from {_folder.PathOf("staging.yaml")} (--config.file)\n",
            _acted.Run($"task disable balance --dry-run {Staging}").Output,
            StringComparison.Ordinal
        );
        _acted.Set("CLUSTERMGR_EXPORTER_CONFIG_FILE", _folder.PathOf("staging.yaml"));
        Assert.Contains(
            $"addresses from {_folder.PathOf("staging.yaml")} (CLUSTERMGR_EXPORTER_CONFIG_FILE)\n",
            _acted.Run("task disable balance --dry-run").Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("--log.level=debug task disable balance")]
    [InlineData("--log.level debug task list")]
    [InlineData("--web.listen-address=:1 status")]
    [InlineData("--shard=0 leader show")]
    public void UnsupportedFlagBeforeTheCommandIsAParseError(string call) =>
        Assert.NotEmpty(
            CommandLine.Parse(CommandLine.Create(() => throw new InvalidOperationException()), call.Split(' ')).Errors
        );

    [Theory]
    [InlineData("--config.file=other.yaml task disable balance --yes FLAG", "--config.file")]
    [InlineData("task disable balance --yes --cluster=a --cluster=b FLAG", "--cluster")]
    [InlineData("member remove --peer=3 --peer=2 --yes FLAG", "--peer")]
    public void WriteIsRefusedWhenAFlagHasTwoDifferentValues(string call, string flag)
    {
        var (exit, _, error) = _acted.Run(call.Replace("FLAG", Staging, StringComparison.Ordinal));

        Assert.Equal(AdminResult.Undetermined, exit);
        Assert.StartsWith($"{flag} is given with two different values; keep one\n", error, StringComparison.Ordinal);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void WriteAcceptsAFlagRepeatedWithTheSameValue() =>
        Assert.Equal(AdminResult.Done, _acted.Run($"{Staging} task disable balance --yes {Staging}").Exit);

    [Fact]
    public void ReadCommandUsesTheLastValueOfARepeatedFlag() =>
        Assert.Contains(
            "node 1 (10.0.0.1:9998) leads",
            _acted.Run($"--config.file=other.yaml leader show {Staging}").Output,
            StringComparison.Ordinal
        );
}
