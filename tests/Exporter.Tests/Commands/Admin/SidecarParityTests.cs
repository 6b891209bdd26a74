namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>A command behaves the same whether it gets the URL of one member or the URLs of all members.</summary>
public sealed class SidecarParityTests
{
    private static readonly string[] Commands =
    [
        "leader transfer --peer=2 --yes",
        "leader transfer --peer=3 --yes",
        "member remove --peer=2 --dry-run",
        "member remove --peer=3 --dry-run",
        "member add --peer=9 --host=10.0.0.9:10110 --node-host=10.0.0.9:9998 --dry-run",
        "task disable balance --yes",
    ];

    [Theory]
    [InlineData("", 0)]
    [InlineData("kill 3", 2, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("kill 3", 60, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("hang 3", 60, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("vanish 3", 60, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("isolate 3", 60, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("fault 3 garbage", 2, Traits = [Tier.Name, Tier.Sweeps])]
    public void GuardsGiveTheSameResultWithOneMemberUrlAsWithAll(string fault, double secondsAgo) =>
        Assert.All(Commands, command =>
        {
            var expected = Run(null, command);
            Assert.Equal(expected, Run(1, command));
            Assert.Equal(expected, Run(2, command));

            string Run(ulong? local, string line)
            {
                using var cli = new AdminCliFixture { LocalMember = local };
                cli.Break(fault);
                cli.Pass(secondsAgo);
                var (exit, _, error) = cli.Run(line);
                return $"exit {exit}, {cli.Cluster.WritesReceived} writes\n{error}";
            }
        });

    [Theory]
    [InlineData("kill 2", "disk list")]
    [InlineData("kill 2", "task list", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("kill 2", "leader show", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "kill 2",
        "member add --peer=9 --host=10.0.0.9:10110 --node-host=10.0.0.9:9998 --learner --yes",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("isolate 2", "task disable balance --yes", Traits = [Tier.Name, Tier.Sweeps])]
    public void CommandGetsTheOtherMembersFromTheSidecarWhenTheLocalMemberIsDown(string fault, string command)
    {
        using var cli = new AdminCliFixture { LocalMember = 2 };
        cli.StartExporter();
        cli.Break(fault);
        cli.Pass(60);

        Assert.NotEqual(ExitCodes.Done, cli.Run($"{command} --exporter=none").Exit);
        Assert.True(cli.Run(command).Exit == ExitCodes.Done, cli.Screen);
    }
}
