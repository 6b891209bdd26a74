using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Commands.Disks;

public sealed class DiskCommandTests
{
    private static readonly SimulatorOptions Small = new()
    {
        FirstLeader = 1,
        BlobnodesPerIdc = 4,
        DisksPerBlobnode = 1,
        Volumes = 10,
        RefreshInterval = TimeSpan.FromSeconds(10),
    };

    [Fact]
    public void DiskListShowsUsageAndAbnormalStatesAsATree()
    {
        using var acted = new AdminCliFixture(Small);
        acted.Break("disk 2 broken");
        acted.Cluster.KillBlobnode(acted.Cluster.Blobnodes[4]);
        acted.Cluster.SetDiskUse(3, 0.9);
        acted.Pass(60);

        var (exit, output, error) = acted.Run("disk list --idc=z0 --idc=z1 --sort=used");

        Assert.Equal((AdminResult.Done, ""), (exit, error));
        GoldenFile.AssertMatches("tests/Exporter.Tests/Golden/disk-list.txt", output);
    }

    [Fact]
    public void DiskListShowsOnlyHostsByDefaultWhenThereAreManyDisks()
    {
        using var acted = new AdminCliFixture(Small with { BlobnodesPerIdc = 25, DisksPerBlobnode = 4 });

        var (_, hosts, _) = acted.Run("disk list");
        var (_, disks, _) = acted.Run("disk list --disks");
        var (_, oneHost, _) = acted.Run("disk list --host=10.1.0.1");

        Assert.Contains(
            "300 disks; --disks, --idc, --host or --state shows individual disks",
            hosts,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("/data/disk0", hosts, StringComparison.Ordinal);
        Assert.Equal(300, Regex.Count(disks, " /data/disk"));
        Assert.Equal(4, Regex.Count(oneHost, " /data/disk"));
    }

    [Fact]
    public void DiskListShowsTheSameStatisticsForADiskWhenFilteredByHost()
    {
        using var acted = new AdminCliFixture(Small);
        acted.Cluster.SetDiskUse(1, 0.9);
        acted.Pass(60);

        var all = acted.Run("disk list --disks").Output;
        var oneHost = acted.Run("disk list --host=10.1.0.1").Output;

        Assert.Equal(GetStatistics(all), GetStatistics(oneHost));

        static string GetStatistics(string output) =>
            string.Join(
                ' ',
                output
                    .Split('\n')
                    .First(line => line.Contains(" 1 /data/", default))
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            );
    }

    [Theory]
    [InlineData("", "no: 10 volumes would lack a unit, and none would lose data or writes; drop it first")]
    [InlineData("disk 1 broken", "no: its repair has not finished")]
    [InlineData("disk 1 dropping", "no: its units are still being moved")]
    [InlineData(
        "disk 5 broken; disk 6 broken; disk 7 broken; disk 8 broken; disk 9 broken; disk 10 broken",
        "no: 10 volumes would lose data"
    )]
    public void DiskShowStartsWithWhetherTheDiskMayBePulled(string broken, string answer)
    {
        using var acted = new AdminCliFixture(Small);
        acted.Break(broken);
        acted.Pass(60);

        var (exit, output, error) = acted.Run("disk show 1");

        // The nonzero exit code lets a script run "disk show 1 && remove-the-disk" safely.
        Assert.Equal((ExitCodes.Findings, ""), (exit, error));
        Assert.StartsWith($"prod-z0: disk 1\n  may be pulled  {answer}\n", output, StringComparison.Ordinal);
    }

    /// <summary>The disk's data is intact, so the remediation is to start the host.</summary>
    [Fact]
    public void DiskShowRecommendsStartingTheHostWhenTheHeartbeatHasExpired()
    {
        using var acted = new AdminCliFixture(Small);
        acted.Cluster.KillBlobnode(acted.Cluster.Blobnodes[0]);
        acted.Pass(900);

        var (exit, output, _) = acted.Run("disk show 1");

        Assert.Equal(ExitCodes.Findings, exit);
        Assert.Contains("; its heartbeat has expired: start its host\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public void EmptyDiskMayNotBePulledWhileItAcceptsNewUnits()
    {
        using var acted = new AdminCliFixture(Small with { Volumes = 0 });

        var (exit, output, _) = acted.Run("disk show 1");

        Assert.Equal(ExitCodes.Findings, exit);
        Assert.Contains(
            "may be pulled  no: no unit of any volume is on it, and new ones may be placed there",
            output,
            default
        );
    }

    /// <summary>clustermgr keeps dropped disks registered forever.</summary>
    [Fact]
    public void DiskListIncludesEveryDiskWhenHundredsAreDropped()
    {
        using var acted = new AdminCliFixture(Small with { BlobnodesPerIdc = 50, DisksPerBlobnode = 4 });
        foreach (var disk in acted.Cluster.DiskIds.Take(510))
        {
            acted.Cluster.SetDisk(disk, SimulatedDiskStatus.Dropped);
        }
        acted.Pass(60);

        var listed = acted.Run("disk list -o json");

        Assert.All(acted.Cluster.DiskIds, disk =>
            Assert.Contains($"\"id\": \"{disk}\",", listed.Output, StringComparison.Ordinal)
        );
        Assert.Equal("", listed.Error);
    }

    [Fact]
    public void ARepairedDiskMayBePulled()
    {
        using var acted = new AdminCliFixture(
            Small with
            {
                BlobnodesPerIdc = 5,
                SchedulersRun = true,
                Timings = new() { RepairJob = TimeSpan.FromSeconds(1) },
            }
        );
        acted.Break("disk 1 broken");
        acted.Pass(120);

        var (exit, output, _) = acted.Run("disk show 1 -o json");

        var answer = JsonNode.Parse(output)!;
        Assert.Equal(ExitCodes.Done, exit);
        Assert.Equal(
            ("repaired", 0, true),
            ((string)answer["disk"]!["state"]!, (int)answer["units"]!, (bool)answer["mayBePulled"]!)
        );
        // Without this step, the blobnode may exit at startup or register the empty mount point as a new disk.
        Assert.EndsWith(
            "before the blobnode starts again, take /data/disk0 out of disks in its file, or put a new disk there",
            (string)answer["reason"]!,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void DiskMayNotBePulledAfterItWasReplaced()
    {
        using var acted = new AdminCliFixture(Small);
        acted.Cluster.SetDisk(1, SimulatedDiskStatus.Repaired);
        var newer = acted.Cluster.ReplaceDisk(1);

        var (exit, output, _) = acted.Run("disk show 1");

        Assert.Equal(ExitCodes.Findings, exit);
        Assert.Contains($"no: replaced by disk {newer}, which is there now: do not pull it\n", output, default);
    }

    [Fact]
    public void DroppedDiskMayNotBePulledWhileItHoldsUnits()
    {
        using var acted = new AdminCliFixture(Small with { BlobnodesPerIdc = 5 });
        acted.Cluster.SetDisk(1, SimulatedDiskStatus.Dropped);
        acted.Cluster.PlaceUnit(1);

        var (exit, output, _) = acted.Run("disk show 1");

        Assert.Equal(ExitCodes.Findings, exit);
        Assert.Contains("no: volumes still have units on it, and no task is moving them\n", output, default);
    }

    [Theory]
    [InlineData("disk show 99", "prod-z0 has no disk 99; disk list shows all\n")]
    [InlineData("disk show sda", "\"sda\" is not a disk id; write a number, such as 5\n")]
    [InlineData("disk list --state=brokn", "--state is \"brokn\"; did you mean \"broken\"?\n")]
    public void UnknownDiskOrStateFailsWithAHint(string command, string expected)
    {
        using var acted = new AdminCliFixture(Small);

        Assert.Equal((AdminResult.Undetermined, "", expected), acted.Run(command));
    }

    [Theory]
    [InlineData("http://blobnode-7", "blobnode-7", true)]
    [InlineData("http://blobnode-7:8889", "blobnode-7", true)]
    [InlineData("http://blobnode-7:8889", "blobnode-7:8889", true)]
    [InlineData("http://blobnode-71:8889", "blobnode-7", false)]
    public void HostFilterMatchesWithOrWithoutAPort(string url, string asked, bool found)
    {
        var disk = new ListedDisk(new(1, url, "/data", "z0", "", Readonly: false), DiskState.Normal, IsExpired: false);
        var options = new DiskListOptions([], [asked], [], null, ShowsDisks: false);

        Assert.Equal(found, options.Select(new([disk], new HostChunks(default, default))).Length == 1);
    }
}
