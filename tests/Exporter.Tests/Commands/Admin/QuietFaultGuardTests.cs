namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Commands that would make a quiet fault worse are refused, and their harmless twins are not.</summary>
public sealed class QuietFaultGuardTests : IDisposable
{
    private const string Host = "http://10.1.0.1:8889";

    private readonly AdminCliFixture _cli = new(new() { FirstLeader = 1, SchedulersRun = true });

    public void Dispose() => _cli.Dispose();

    [Fact]
    public void TheDisksOfABlobnodeThatHasMovedAreNotSetBroken()
    {
        _cli.Cluster.MoveBlobnodeUnnoticed(Host, "http://10.1.0.99:8889");
        _cli.Pass(180);

        var (exit, _, _) = _cli.Run($"disk broken --host={Host} --dry-run");

        Assert.NotEqual(0, exit);
        Assert.Contains("the blobnode runs at http://10.1.0.99:8889 now", _cli.Screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("host 1 off", $"disk broken --host={Host} --dry-run", true)]
    [InlineData("mount 1 empty", "disk broken 1 --dry-run", true)]
    [InlineData("mount 1 empty", "disk broken 2 --dry-run", false)]
    public void OnlyDisksThatAreGoneAreSetBroken(string fault, string command, bool isAccepted)
    {
        _cli.Break(fault);
        _cli.Pass(420);

        Assert.True(isAccepted == (_cli.Run(command).Exit == 0), _cli.Screen);
    }

    [Theory]
    [InlineData("lack 1 5", "leader transfer --peer=2", true)]
    [InlineData("lack 1 5", "member remove --peer=2", false)]
    [InlineData("lack 1 5; lack 3 5", "leader transfer --peer=3", false)]
    [InlineData("lack 1 5; lack 3 5", "member remove --peer=3", true)]
    [InlineData("lack 1 5; kill 3", "member remove --peer=3", true)]
    [InlineData("lack 3 5", "leader transfer --peer=3", false)]
    [InlineData("lack 3 5", "member remove --peer=3", true)]
    public void CompleteMembersMayLeadAndAreKept(string faults, string command, bool isAccepted)
    {
        Do(faults);
        _cli.Pass(40);

        Assert.True(isAccepted == (_cli.Run($"{command} --dry-run").Exit == 0), _cli.Screen);
    }

    [Fact]
    public void DiskShowSaysThatADropWaitsForAnActiveVolume()
    {
        _cli.Break("repair held; disk 5 dropping");
        _cli.Pass(60);

        Assert.Contains(
            "waits for 1 active volume, which is harmless",
            _cli.Run("disk show 5").Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("repair stalled; disk 20 dropping", Host, 0)]
    [InlineData("disk 20 readonly", Host, 0)]
    [InlineData("repair stalled; disk 20 dropping; host 8 off", Host, 1)]
    [InlineData("process 3 lossy", Host, 1)]
    [InlineData("process 3 lossy; access punishing on", Host, 1)]
    [InlineData("process 3 lossy; access punishing on", "http://10.1.0.3:8889", 0)]
    [InlineData("blobs 256 missing 0.2", Host, 0)]
    public void AHostIsCalledSafeToStopOnlyIfWritesWouldGoOn(string faults, string host, int exit)
    {
        Do(faults);
        _cli.Pass(420);

        Assert.Equal(exit, CheckWithout(host));
    }

    [Fact]
    public void AHostThatHasJustRestartedExplainsTheRepairsOfARollingRestart()
    {
        Do("host 3 off; host 3 on; blobs 1 missing 80");
        _cli.Pass(30);

        Assert.Equal(0, CheckWithout(Host));
    }

    private int CheckWithout(string host)
    {
        Do("traffic 10");
        var cluster = StatusCliFixture.Config(_cli.Cluster) with { Access = [.. _cli.Cluster.GetAccessServices()] };
        var report = new StatusCliFixture(_cli.Clock).Judge(
            _ => new SimulatorHandler([_cli.Cluster], _cli.Clock),
            cluster,
            new Removal([host], [], [])
        )[0];
        return new ExitRule(Severity.Ticket).GetCode(report.CheckIncompleteWrites());
    }

    private void Do(string commands) =>
        Array.ForEach(commands.Split("; "), command => IncidentSteps.Do(_cli.Cluster, command.Split(' ')));
}
