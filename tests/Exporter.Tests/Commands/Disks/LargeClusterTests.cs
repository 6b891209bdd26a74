using Clustermgr.Formatting;
using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Commands.Disks;

/// <summary>Commands for one disk or host read only the data that they need, so they also work in large
/// clusters.</summary>
public sealed class LargeClusterTests
{
    /// <summary>A cluster in which a full volume scan takes 20 requests.</summary>
    private static readonly SimulatorOptions ManyVolumes = new()
    {
        BlobnodesPerIdc = 40,
        DisksPerBlobnode = 2,
        Volumes = 4000,
        Fill = 0.1,
    };

    [Theory]
    [InlineData("", "10.1.0.1", false)]
    [InlineData("", "10.1.0.1 10.1.1.1", true)]
    [InlineData("host 41 off", "10.1.0.1", true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "host 41 off; host 42 off; host 43 off; host 44 off; host 45 off; host 46 off; host 47 off; host 48 off; "
            + "host 49 off; host 50 off",
        "10.1.0.1",
        true,
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("disk 81 readonly", "10.1.0.1", false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("disk 1 readonly; disk 2 readonly", "10.1.0.1", false, Traits = [Tier.Name, Tier.Sweeps])]
    public void SimulatedRemovalHasTheSameImpactWithAndWithoutAVolumeScan(string commands, string hosts, bool isHarmful)
    {
        using var cli = new AdminCliFixture(ManyVolumes);
        cli.Break(commands);
        cli.Pass(400);
        var removal = new Removal([.. hosts.Split(' ')], [], []);

        var (quick, scanned) = (Judge(cli, removal, scans: false), Judge(cli, removal, scans: true));

        Assert.Null(quick.Analysis.Snapshot.VolumeScan);
        Assert.Equal((isHarmful, false), (quick.Impact!.IsHarmful, quick.IsImpactUnknown));
        Assert.Equal(scanned.Impact!.Describe(), quick.Impact.Describe());
        Assert.Equal(scanned.Impact.Modes.Sum(mode => mode.Affected), quick.Impact.Modes.Sum(mode => mode.Affected));
    }

    [Theory]
    [InlineData("z0/rack1", 1, "")]
    [InlineData(
        "rack1",
        3,
        "several IDCs have a rack rack1, and all were counted; name one: z0/rack1, z1/rack1, z2/rack1"
    )]
    [InlineData("rack9", 0, "no blobnode is registered in rack rack9, or none can be listed")]
    public void RemovingARackHasTheSameImpactAsRemovingItsBlobnodes(string rack, int idcs, string note)
    {
        using var cli = new AdminCliFixture(new() { BlobnodesPerIdc = 7 });
        string[] hosts =
        [
            .. from idc in Enumerable.Range(0, idcs) from host in (int[])[2, 4, 6] select $"10.1.{idc}.{host}",
        ];

        var report = Judge(cli, Removal.Nothing with { Racks = [rack] }, scans: false);

        Assert.Equal(note, report.Notes.LastOrDefault(""));
        Assert.Equal(Judge(cli, new([.. hosts], [], []), scans: true).Impact?.Modes ?? [], report.Impact!.Modes);
    }

    [Theory]
    [InlineData("disk broken --host=10.1.0.1 --dry-run", 0, "units of volumes will be moved within z0")]
    [InlineData("disk show 100", 1, "volumes would lack a unit, and none would lose data or writes")]
    public void CommandForOneHostOrDiskDoesNotScanAllVolumes(string command, int exit, string said)
    {
        using var cli = new AdminCliFixture(ManyVolumes);
        List<string> requests = [];
        cli.Network = cluster => new RequestRecorder(cluster) { Requests = requests };
        cli.Break("host 1 off");
        cli.Pass(400);

        Assert.Equal(exit, cli.Run(command).Exit);

        Assert.Contains(said, cli.Screen, StringComparison.Ordinal);
        Assert.DoesNotContain(requests, path => path.StartsWith("/volume/list", StringComparison.Ordinal));
    }

    [Fact]
    public void DiskShowDoesNotScanAllVolumesWhileManyHostsAreDown()
    {
        using var cli = new AdminCliFixture(ManyVolumes);
        List<string> requests = [];
        cli.Network = cluster => new RequestRecorder(cluster) { Requests = requests };
        cli.Break(string.Join("; ", Enumerable.Range(1, 11).Select(host => $"host {host} off")));
        cli.Pass(400);

        Assert.Equal(1, cli.Run("disk show 100").Exit);

        Assert.InRange(CountListedVolumes(requests), 0, ManyVolumes.Volumes / 10);
    }

    [Fact]
    public void DiskBrokenReadsOnlyTheDisksVolumesWhileHostsAreUnverified()
    {
        using var cli = new AdminCliFixture(ManyVolumes);
        List<string> requests = [];
        cli.Network = cluster => new RequestRecorder(cluster) { Requests = requests };
        cli.Break("firewall drop; mount 1 off");
        cli.Pass(400);

        cli.Run("disk broken 1 --dry-run");

        Assert.Contains("units of volumes will be moved", cli.Screen, StringComparison.Ordinal);
        Assert.InRange(CountListedVolumes(requests), 1, ManyVolumes.Volumes / 10);
    }

    [Fact]
    public void StatusJsonScansAllVolumesWhenSimulatingARemoval()
    {
        using var cli = new AdminCliFixture(ManyVolumes);

        var report = new StatusCliFixture(cli.Clock)
        {
            Scans = new StatusOptions(Json: true, null, default, null) { SimulatedRemoval = new([], [5], []) }.ScansAll,
        }.Judge(
            _ => new SimulatorHandler([cli.Cluster], cli.Clock),
            StatusCliFixture.Config(cli.Cluster),
            new Removal([], [5], [])
        )[0];

        Assert.Equal(ManyVolumes.Volumes, report.Analysis.Snapshot.VolumeScan?.Volumes);
    }

    [Fact]
    public void ReadOnlyDisksCountAsReadableInARemoval()
    {
        using var cli = new AdminCliFixture(new() { BlobnodesPerIdc = 4, DisksPerBlobnode = 1 });
        cli.Break(string.Join(';', Enumerable.Range(2, 6).Select(disk => $"disk {disk} readonly")));
        cli.Pass(400);

        var impact = Judge(cli, new(["10.1.0.1"], [], []), scans: true).Impact!;

        Assert.Equal((100, 0), (impact.Modes.Single().Affected, impact.Modes.Single().DataLost));
    }

    [Theory]
    [InlineData("10.3.0.1", "proxy 10.3.0.1:9600 runs there too: clients in z0 could neither write nor read", true)]
    [InlineData("10.0.0.1", "member 10.0.0.1:9998 runs there too: others would take over", false)]
    [InlineData("10.0.0.1 10.0.0.2", "member 10.0.0.2:9998 runs there too: the quorum would be lost", true)]
    [InlineData("10.2.0.1", "scheduler 10.2.0.1:9800 runs there too: repairs would stop", true)]
    public void SimulatedRemovalListsOtherProcessesOnTheSameHosts(string machines, string note, bool isHarmful)
    {
        using var cli = new AdminCliFixture(new() { SchedulersRun = true });

        var report = Judge(cli, new([.. machines.Split(' ')], [], []), scans: false);

        Assert.Contains(note, report.Notes);
        Assert.Equal((isHarmful, false), (report.Impact!.IsHarmful, report.IsImpactUnknown));
    }

    [Theory]
    [InlineData(SimulatedDiskStatus.Repaired)]
    [InlineData(SimulatedDiskStatus.Dropped)]
    public void DiskCommandsWorkWithHundredsOfRepairedOrDroppedDisks(SimulatedDiskStatus state)
    {
        using var cli = new AdminCliFixture(
            new()
            {
                BlobnodesPerIdc = 6,
                DisksPerBlobnode = 40,
                Volumes = 5,
            }
        );
        foreach (var disk in Enumerable.Range(1, 720).Where(disk => disk % 4 != 0))
        {
            cli.Cluster.SetDisk((uint)disk, state);
        }

        cli.Pass(400);

        Assert.True(cli.Run("disk readonly on 4 --yes").Exit == 0, cli.Screen);
        cli.Run("disk show 719");
        Assert.Matches($"state +{LabelNames.ToLabel(state)}", cli.Screen);
    }

    [Fact]
    public void DiskShowWatchesAllDisksOfAHost()
    {
        using var cli = new AdminCliFixture(new() { SchedulersRun = true, Volumes = 12 });
        cli.Break("disk 1 broken; disk 2 broken");

        var (exit, output, error) = cli.Run("disk show --host=10.1.0.1 --watch");

        Assert.Contains("2 disks left; disk ", error, StringComparison.Ordinal);
        Assert.StartsWith("prod-z0: 2 of 3 disks of 10.1.0.1 may be pulled", output, StringComparison.Ordinal);
        Assert.Equal(1, exit);
    }

    [Theory]
    [InlineData("disk show")]
    [InlineData("disk show 5 --host=10.1.0.1")]
    public void DiskShowNeedsADiskOrAHost(string command)
    {
        using var cli = new AdminCliFixture();

        Assert.Equal(2, cli.Run(command).Exit);
        Assert.Contains(
            "name either a disk, such as 5, or a blobnode with --host",
            cli.Screen,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void ProgressNeverExceedsItsTotalWhileVolumesAreCreated() =>
        Assert.Equal("46499 of 46499 volumes scanned", StatusScan.DescribeProgress(46499, 44720));

    private static int CountListedVolumes(List<string> requests) =>
        requests
            .Where(path => path.StartsWith("/volume/list", StringComparison.Ordinal))
            .Sum(path => int.Parse(Regex.Match(path, @"count=(\d+)").Groups[1].Value, CultureInfo.InvariantCulture));

    private static StatusReport Judge(AdminCliFixture cli, Removal removal, bool scans) =>
        new StatusCliFixture(cli.Clock) { Scans = scans }.Judge(
            _ => new SimulatorHandler([cli.Cluster], cli.Clock),
            StatusCliFixture.Config(cli.Cluster),
            removal
        )[0];
}
