using ClustermgrSimulator.Faults;

namespace ClustermgrExporter.Tests.Commands.Disks;

/// <summary>Tests the commands that change a disk's state. Each IDC has five hosts with two disks each: IDC z0 has
/// disks 1 to 10, and host 10.1.0.1 has disks 1 and 2.</summary>
public class DiskWriteTests : IDisposable
{
    private static readonly SimulatorOptions Roomy = new()
    {
        FirstLeader = 1,
        FirstTerm = 7,
        WritesPerSecond = 0,
        BlobnodesPerIdc = 5,
        DisksPerBlobnode = 2,
        Volumes = 10,
        SchedulersRun = true,
        RefreshInterval = TimeSpan.FromSeconds(10),
    };

    private AdminCliFixture _acted;

    public DiskWriteTests()
        : this(null) { }

    protected DiskWriteTests(ulong? localMember) => _acted = new(Roomy) { LocalMember = localMember };

    public void Dispose()
    {
        _acted.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void DiskBrokenSendsOneRequestPerDiskOfADeadHostAndAllAreRepaired()
    {
        _acted.Break("host 1 off");
        _acted.Pass(90);

        var output = Succeed("disk broken --host=10.1.0.1 --yes");

        Assert.Contains(
            """
            to be sent, each once:
              POST http://10.0.0.1:9998/disk/set
              {"disk_id":1,"status":2}
              {"disk_id":2,"status":2}
            sent {"disk_id":1,"status":2}: 200
            sent {"disk_id":2,"status":2}: 200
            done: disks 1, 2 are broken
            next: pull no disk before it is empty; one is emptied at a time: clustermgr-exporter disk show --host=10.1.0.1:8889 --watch --
            """,
            output,
            StringComparison.Ordinal
        );
        Assert.Contains("may be pulled  yes", Succeed("disk show 1 --watch"), StringComparison.Ordinal);
        Assert.Contains("may be pulled  yes", Succeed("disk show 2 --watch"), StringComparison.Ordinal);
        Assert.Contains(
            "nothing to send: disk",
            Succeed("disk broken --host=10.1.0.1 --yes --force"),
            StringComparison.Ordinal
        );
        Assert.Equal(2, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void DiskShowWatchReportsProgressUntilADroppedDiskMayBePulled()
    {
        Use(Roomy with { Volumes = 30 });
        Succeed("disk readonly on 3 --yes");
        Assert.Contains("done: disk 3 is dropping\n", Succeed("disk drop 3 --yes"), StringComparison.Ordinal);

        var (exit, output, error) = _acted.Run("disk show 3 --watch");

        Assert.Equal(ExitCodes.Done, exit);
        Assert.Matches(@"^\[\.{20}\] 0 moved, \d+ units left; ", error);
        Assert.Matches(@"\n\[#+\.+\] [1-9] moved, \d+ units? left; ", error);
        Assert.Matches(@"\n\[#{20}\] \d+ moved, 0 units left\n$", error);
        Assert.Contains("take /data/disk0 out of disks in its file", output, StringComparison.Ordinal);
    }

    [Fact]
    public void DiskShowReportsRepairAndThenReplacementOfABrokenDisk()
    {
        Succeed("disk broken 3 --force --yes");
        Assert.Contains("put a new disk there", Succeed("disk show 3 --watch"), StringComparison.Ordinal);
        _acted.Pass(10);

        var newer = _acted.Cluster.ReplaceDisk(3);

        var (exit, output, _) = _acted.Run("disk show 3 --watch");
        Assert.Equal(ExitCodes.Findings, exit);
        Assert.Contains($"replaced by disk {newer}, which is there now", output, StringComparison.Ordinal);
    }

    [Fact]
    public void DiskReadonlyTogglesAllDisksOfAHost()
    {
        Assert.Contains(
            "done: disks 1, 2 are readonly\n",
            Succeed("disk readonly on --host=10.1.0.1:8889 --yes"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "done: disks 1, 2 are normal\n",
            Succeed("disk readonly off --host=http://10.1.0.1:8889 --yes"),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", "broken 1", "http://10.1.0.1:8889 answers: only a disk that has expired, fails or is hung")]
    [InlineData(
        "host 1 off; switch disk_repair Enable",
        "broken 1",
        "disk_repair is ineffective, so nothing would be moved"
    )]
    [InlineData("host 1 off; switch disk_repair false; disk 11 broken", "broken 1", "disks are broken in z1 too")]
    [InlineData("host 1 off; host 2 off", "broken 1", "z0 has no free chunk for ")]
    [InlineData(
        "firewall reject; host 1 off; isolate 3",
        "broken 1",
        "http://10.1.0.1:8889 may be running: 10.0.0.3:9998 "
    )]
    [InlineData(
        "firewall reject; host 1 off; vanish 3",
        "broken 1",
        "http://10.1.0.1:8889 may be running: 10.0.0.3:9998 "
    )]
    [InlineData(
        "firewall reject; host 1 off; fault 3 garbage",
        "broken 1",
        "http://10.1.0.1:8889 may be running: 10.0.0.3:9998 "
    )]
    [InlineData(
        "disk 1 readonly; switch disk_drop false",
        "drop 1",
        "disk_drop is disabled, so nothing would be moved"
    )]
    [InlineData("disk 1 readonly; host 1 off", "drop 1", "http://10.1.0.1:8889 has an expired heartbeat: start it")]
    [InlineData("disk 1 readonly; host 2 off; host 3 off", "drop 1", "z0 has no free chunk for ")]
    [InlineData(
        "host 2 off",
        "readonly on --host=10.1.0.1",
        "z0 would keep 3 writable hosts, and EC6P6 needs 4: all writes would stop"
    )]
    public void RiskyDiskCommandIsRefusedUnlessForced(string broken, string verb, string why)
    {
        _acted.Break(broken);
        _acted.Pass(90);

        AssertRefused($"disk {verb} --yes", why);

        Succeed($"disk {verb} --yes --force");
        Assert.Contains($"forced: {why}", _acted.Screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "broken 99", "no blobnode has disk 99")]
    [InlineData("", "drop --host=10.1.0.9", "no blobnode has the address 10.1.0.9")]
    [InlineData(
        "",
        "drop 1",
        "disk 1 is not read-only, as clustermgr requires; first run clustermgr-exporter disk readonly on 1 --"
    )]
    [InlineData("disk 1 dropping", "readonly off 1", "disk 1 is dropping, which cannot be undone")]
    [InlineData("disk 1 dropping", "broken 1", "disk 1 is dropping, which cannot be undone")]
    [InlineData("", "broken 1 --node-type=shardnode", "this fits blobnode http://10.1.0.1:8889 and no shardnode")]
    public void InvalidDiskCommandIsRefusedEvenWithForce(string broken, string verb, string why)
    {
        _acted.Break(broken);
        AssertRefused($"disk {verb} --yes --force", why);
    }

    [Fact]
    public void DiskBrokenThatLosesDataRequiresForceAndEveryVolumeInLoseVolumes()
    {
        _acted.Break("host z1 off; host 11 off; host 12 off; host 1 off");
        _acted.Pass(90);
        AssertRefused("disk broken --host=10.1.0.1 --yes --force", "too few units would be left to read ");
        var named = Regex.Match(_acted.Screen, @"--lose-volumes=(\d+)[\d,]+");

        AssertRefused($"disk broken --host=10.1.0.1 --yes --force --lose-volumes={named.Groups[1]}", "too few units");
        AssertRefused($"disk broken --host=10.1.0.1 --yes {named}", "the data of ");
        Succeed($"disk broken --host=10.1.0.1 --yes --force {named}");
    }

    [Theory]
    [InlineData("reject", "may be running: 10.0.0.3:9998 is not responding")]
    [InlineData("off", "answers: ")]
    public void DiskBrokenIsRefusedWhenAHungMemberBlocksTheHeartbeatsOfAHealthyHost(string firewall, string why)
    {
        _acted.Break($"firewall {firewall}; hang 3");
        _acted.Pass(90);
        var host = Regex.Match(Succeed("disk list --state=silent"), @"10\.1\.\d\.\d:8889").Value;

        AssertRefused($"disk broken --host={host} --yes", $"http://{host} {why}");
    }

    [Fact]
    public void DiskBrokenAcceptsAnUnmountedDiskButRefusesDisksOfAHungBlobnode()
    {
        _acted.Break("mount 1 off");
        _acted.Pass(90);
        AssertRefused("disk broken 2 --yes", "http://10.1.0.1:8889 answers: ");
        Succeed("disk broken 1 --dry-run");

        _acted.Break("process 2 hung");
        _acted.Pass(90);
        AssertRefused("disk broken 3 --yes", "http://10.1.0.2:8889 is hung: restart it");
    }

    [Fact]
    public void DiskBrokenAcceptsADeadHostWhileAMemberHasCrashed()
    {
        _acted.Break("firewall reject; host 1 off; kill 3");
        _acted.Pass(90);

        Succeed("disk broken --host=10.1.0.1 --yes");
    }

    [Fact]
    public void DiskBrokenIsRefusedWhenAVoterWithAnUnknownAddressMayBlockHeartbeats()
    {
        _acted.Cluster.AddMember(4, "10.0.0.4:7000", "10.0.0.3:10111", learner: false);
        _acted.Break("firewall reject; start 4; host 1 off");
        _acted.Pass(90);

        AssertRefused("disk broken 1 --yes", "http://10.1.0.1:8889 may be running: the HTTP address of node 4 ");
    }

    [Fact]
    public void UnitsOnUnmountedDisksOfLiveHostsCountAsLost()
    {
        var disks = _acted.Cluster.GetDisksOfVolume(1);
        _acted.Break(string.Join("; ", disks.Skip(1).Take(6).Select(disk => $"mount {disk} off")));
        _acted.Break($"host {(disks[0] + 1) / 2} off");
        _acted.Pass(90);

        AssertRefused($"disk broken {disks[0]} --yes --force", "too few units would be left to read ");
    }

    /// <summary>The free chunks would be enough for any one of the three disks, but not for all of them.</summary>
    [Theory]
    [InlineData("dropping")]
    [InlineData("broken")]
    public void DiskDropReservesFreeChunksForUnitsAlreadyWaitingToMove(string state)
    {
        Use(Roomy with { BlobnodesPerIdc = 10, Volumes = 100, SchedulersRun = false });
        for (uint disk = 1; disk <= 20; disk++)
        {
            _acted.Cluster.SetDiskUse(disk, 1 - (2.0 / 512));
        }

        _acted.Break("disk 1 readonly");
        Succeed("disk drop 1 --dry-run");
        _acted.Break($"disk 9 {state}; disk 15 {state}");

        AssertRefused("disk drop 1 --yes", "z0 has 34 free chunks for ");
    }

    [Fact]
    public void DiskReadonlyDoesNotCountFullHostsAsWritable()
    {
        Use(Roomy with { BlobnodesPerIdc = 10 });
        for (uint disk = 9; disk <= 20; disk++)
        {
            _acted.Cluster.SetDiskUse(disk, 1);
        }

        AssertRefused("disk readonly on --host=10.1.0.1 --yes", "z0 would keep 3 writable hosts, and EC6P6 needs 4");
    }

    [Fact]
    public void DiskBrokenWarnsThatTheDowntimeIsUnknownWithoutAnExporter()
    {
        _acted.Break("host 1 off");
        _acted.Pass(74);

        Succeed("disk broken --host=10.1.0.1 --dry-run");

        Assert.Contains(
            "warning: it is unknown how long http://10.1.0.1:8889 has been down",
            _acted.Screen,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(74, "warning: the heartbeat of http://10.1.0.1:8889 has been expired for at least ")]
    [InlineData(1020, "\nthe heartbeat of http://10.1.0.1:8889 has been expired for at least 16m")]
    public void DiskBrokenWarnsWhenTheHeartbeatExpiredOnlyRecently(int seconds, string expected)
    {
        _acted.StartExporter();
        _acted.Pass(5);
        _acted.Break("host 1 off");
        _acted.Pass(seconds);

        Succeed("disk broken --host=10.1.0.1 --yes");

        Assert.Contains(expected, _acted.Screen, StringComparison.Ordinal);
    }

    /// <summary>clustermgr counts units on read-only disks as missing, although they are still readable.</summary>
    [Fact]
    public void DiskBrokenDoesNotCountUnitsOnReadOnlyDisksAsLost()
    {
        _acted.Break(
            $"host 1 off; {string.Join("; ", Enumerable.Range(11, 20).Select(disk => $"disk {disk} readonly"))}"
        );
        _acted.Pass(90);

        Succeed("disk broken --host=10.1.0.1 --yes");
    }

    [Theory]
    [InlineData("broken 1", "blobnodes and shardnodes number their disks separately")]
    [InlineData("broken --host=10.4.0.1", "this fits shardnode http://10.4.0.1:9100 and no blobnode")]
    [InlineData(
        "broken --host=10.1.0.1 --node-type=shardnode",
        "this fits blobnode http://10.1.0.1:8889 and no shardnode"
    )]
    [InlineData("drop --host=10.4.0.1", "http://10.4.0.1:9100 is a shardnode")]
    public void DiskCommandsRefuseAnAmbiguousOrWrongNodeType(string verb, string why)
    {
        Use(Roomy with { ShardnodesPerIdc = 1 });
        AssertRefused($"disk {verb} --yes --force", why);
    }

    [Fact]
    public void DiskBrokenUsesTheShardnodeEndpointForAShardnodeDisk()
    {
        Use(Roomy with { ShardnodesPerIdc = 1 });
        AssertRefused("disk broken 1 --node-type=shardnode --yes", "shardnode http://10.4.0.1:9100 may answer");

        var output = Succeed("disk broken 1 --node-type=shardnode --yes --force");

        Assert.Contains("POST http://10.0.0.1:9998/shardnode/disk/set\n", output, StringComparison.Ordinal);
        Assert.Contains("state          normal", _acted.Run("disk show 1").Output, StringComparison.Ordinal);
    }

    [Fact]
    public void AnExpiredShardnodeDiskDoesNotLetAnotherOneBeSetBroken()
    {
        Use(Roomy with { ShardnodesPerIdc = 2 });
        var expiry = new AnswerEdit(null, "/stat", stat =>
        {
            if (stat is JsonObject)
            {
                stat["shard_node_space_stat"]!["disk_stat_infos"]!
                    .AsArray()
                    .ToList()
                    .ForEach(idc => idc!["expired"] = 1);
            }
        });
        _acted.Network = cluster => new EditedMembers(cluster, [expiry]);

        AssertRefused("disk broken 2 --node-type=shardnode --yes", "shardnode http://10.4.0.2:9100 may answer");
    }

    [Fact]
    public void RemainingRequestsAreNotSentAfterOneFails()
    {
        Use(Roomy with { DisksPerBlobnode = 3 });
        _acted.BeforeSending = () =>
            _acted.Cluster.SetFaults(
                1,
                new() { Writes = _acted.Cluster.WritesReceived == 0 ? WriteFault.None : WriteFault.CutBefore }
            );

        var (exit, _, error) = _acted.Run("disk readonly on --host=10.1.0.1 --yes --wait=2s");

        Assert.Equal((AdminResult.Unseen, 2), (exit, _acted.Cluster.WritesReceived));
        Assert.Contains(
            "not sent: the other 1 request\nnot seen within 2s: disks 2, 3 are not readonly\n",
            error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void DiskBrokenIsRefusedWhenTheHostRecoversDuringConfirmation()
    {
        _acted.Break("host 1 off");
        _acted.Pass(90);
        _acted.Typed = "y";
        _acted.DuringPrompt = () =>
        {
            _acted.Break("host 1 on");
            _acted.Pass(60);
        };

        AssertRefused("disk broken --host=10.1.0.1", "http://10.1.0.1:8889 answers");
    }

    [Theory]
    [InlineData("disk broken", "name either one disk")]
    [InlineData("disk drop 1 --host=10.1.0.1", "name either one disk")]
    [InlineData("disk readonly on sdb", "\"sdb\" is not a disk id")]
    [InlineData("disk broken 1 --lose-volumes=all", "--lose-volumes: \"all\" is not a volume id")]
    public void InvalidDiskArgumentsExitWithAUsageError(string line, string why)
    {
        var (exit, _, error) = _acted.Run(line);

        Assert.Equal(ExitCodes.Usage, exit);
        Assert.StartsWith(why, error, StringComparison.Ordinal);
    }

    private void Use(SimulatorOptions options)
    {
        _acted.Dispose();
        _acted = new(options) { LocalMember = _acted.LocalMember };
    }

    private string Succeed(string line)
    {
        var (exit, output, _) = _acted.Run(line);
        Assert.True(exit == AdminResult.Done, _acted.Screen);
        return output;
    }

    private void AssertRefused(string line, string why)
    {
        var (exit, _, error) = _acted.Run(line);
        Assert.True(error.Contains($"refused: {why}", StringComparison.Ordinal), _acted.Screen);
        Assert.Equal((AdminResult.Refused, 0), (exit, _acted.Cluster.WritesReceived));
    }
}
