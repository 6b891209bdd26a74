namespace ClustermgrExporter.Tests.Commands.Disks;

public sealed class DiskHealthCommandTests : IDisposable
{
    private readonly AdminCliFixture _cli = new(
        new()
        {
            FirstLeader = 1,
            Volumes = 10,
            SchedulersRun = true,
        }
    );

    public void Dispose() => _cli.Dispose();

    [Theory]
    [InlineData("hung", false)]
    [InlineData("hung", true)]
    [InlineData("slow", false)]
    [InlineData("slow", true)]
    [InlineData("corrupt", false)]
    [InlineData("corrupt", true)]
    public void DiskListSelectsDisksByHealthWithOrWithoutAnExporter(string fault, bool hasExporter)
    {
        _cli.Break($"io 5 {fault}; io 9 busy");
        Watch(hasExporter);

        var (exit, output, _) = _cli.Run($"disk list --state={fault} -o json");

        Assert.Equal(ExitCodes.Done, exit);
        var disk = Assert.Single(JsonNode.Parse(output)!["disks"]!.AsArray())!;
        Assert.Equal(("5", "normal", fault), ((string?)disk["id"], (string?)disk["state"], (string?)disk["health"]));
    }

    [Fact]
    public void DiskShowComparesTheLatencyWithThatOfThePeers()
    {
        _cli.Break("io 5 slow");

        Watch(hasExporter: true);

        var (_, output, _) = _cli.Run("disk show 5");

        Assert.Contains(
            "slow: 300 ms for each operation; the median of its peers is 8 ms",
            output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void DiskBrokenAcceptsAHungDiskWithoutForceWhileAnotherIdcIsRepairing()
    {
        _cli.Break("repair stalled; disk 40 broken; io 5 hung");

        var (exit, output, error) = _cli.Run("disk broken 5 --yes");

        Assert.True(exit == ExitCodes.Done, output + error);
        Assert.Contains("watching it for up to 30 s", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("switch disk_repair false", "disk_repair is disabled")]
    [InlineData("host 5 off", "z0 has no free chunk")]
    public void DiskBrokenAcceptsAHungDiskAndWarnsIfItsRepairHasToWait(string obstacle, string warning)
    {
        _cli.Break($"{obstacle}; io 5 hung");
        _cli.Pass(90);

        var (exit, output, error) = _cli.Run("disk broken 5 --yes");

        Assert.True(exit == ExitCodes.Done, output + error);
        Assert.Contains($"the repair will wait: {warning}", output + error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("busy", "broken")]
    [InlineData("slow", "broken")]
    [InlineData("hung", "drop")]
    public void DiskBrokenRefusesAWorkingDiskAndDiskDropRefusesAHungDisk(string fault, string verb)
    {
        _cli.Break($"disk 5 readonly; io 5 {fault}");

        var (exit, _, _) = _cli.Run($"disk {verb} 5 --yes");

        Assert.Equal((ExitCodes.Findings, 0), (exit, _cli.Cluster.WritesReceived));
    }

    [Theory]
    [InlineData("disk list")]
    [InlineData("disk show 5")]
    [InlineData("disk broken 5 --force --dry-run")]
    [InlineData("disk drop 30 --dry-run")]
    public void ACommandThatNeedsNoProofDoesNotWaitForAHungDisk(string command)
    {
        _cli.Break("io 5 hung");
        var began = _cli.Cluster.Age;

        var (_, output, error) = _cli.Run(command);

        Assert.InRange((_cli.Cluster.Age - began).TotalSeconds, 0, 5);
        Assert.Contains("suspect", output + error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("disk show", false, "would lose data")]
    [InlineData("disk show", true, "would lose data")]
    [InlineData("disk broken --force --yes", false, "lost for good")]
    [InlineData("disk broken --force --yes", true, "lost for good")]
    public void CorruptDisksCountAsLostWhenAnotherDiskIsRemoved(string command, bool onlyExporterKnows, string warning)
    {
        var disks = _cli.Cluster.GetDisksOfVolume(1);
        _cli.Break(string.Join("; ", disks.Take(6).Select(disk => $"inspect {disk} bad 50000")));
        Watch(onlyExporterKnows);
        if (onlyExporterKnows)
        {
            _cli.Break(string.Join("; ", disks.Take(6).Select(disk => $"inspect {disk} reset")));
        }

        var (_, output, error) = _cli.Run($"{command} {disks[6]}");

        Assert.Contains(warning, output + error, StringComparison.Ordinal);
        Assert.Equal(0, _cli.Cluster.WritesReceived);
    }

    private void Watch(bool hasExporter)
    {
        if (hasExporter)
        {
            _cli.StartExporter();
        }
        _cli.Run("member list");
        _cli.Pass(200);
    }
}
