namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>A rolling restart asks status before each host, while /stat still counts the previous one.</summary>
public sealed class StaleStatisticsTests
{
    [Theory]
    [InlineData("host 1 on", "", ExitCodes.Done)]
    [InlineData("host 1 on", "--exporter=none", ExitCodes.Done)]
    [InlineData("host 1 on; mount 1 off", "--exporter=none", ExitCodes.Findings)]
    [InlineData("", "--exporter=none", ExitCodes.Findings)]
    [InlineData("host 1 on; firewall reject", "", ExitCodes.Findings)]
    [InlineData("host 1 on; mount 1 off", "", ExitCodes.Findings)]
    [InlineData("", "", ExitCodes.Findings)]
    public void ExpiredDisksCountUnlessTheirBlobnodeIsBackWithThem(string recovery, string flag, int expected)
    {
        using var cli = new AdminCliFixture(new() { FirstLeader = 1, RefreshInterval = TimeSpan.FromDays(1) });
        cli.StartExporter();
        cli.Pass(30);
        cli.Break("host 1 off");
        cli.Pass(150);
        cli.Cluster.Update(() => cli.Cluster.State.Raft.Members.ForEach(cli.Cluster.State.Refresh));
        cli.Pass(15);
        cli.Break(recovery);
        cli.Pass(90);

        var (exit, output, _) = cli.Run($"status --without-host=10.1.0.2 --verbose {flag}");

        Assert.True(exit == expected, $"exit code {exit}: {cli.Screen}");
        Assert.Equal(expected != ExitCodes.Done, Regex.IsMatch(output, "no heartbeat|DisksSilent"));
    }
}
