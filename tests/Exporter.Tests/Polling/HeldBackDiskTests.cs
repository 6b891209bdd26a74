namespace ClustermgrExporter.Tests.Polling;

/// <summary>While three hosts have broken disks, a blobnode of master only makes a failing disk read-only.</summary>
public sealed class HeldBackDiskTests : SimulatedPolling
{
    private static readonly SimulatorOptions Master = new() { Version = ServerVersion.Master, BlobnodesPerIdc = 6 };

    /// <summary>The disks of the first volume. The first three are broken.</summary>
    private uint[] _disks = [];

    private IEnumerable<Page> DiskPages => Analysis.Paging.Open.Where(page => page.Key.Kind == PageKind.DiskBroken);

    [Fact]
    public void HeldBackDisksPageAndCountAsLost()
    {
        BreakThree();

        Play($"io {_disks[3]} failing; io {_disks[4]} failing; io {_disks[5]} failing", seconds: 120);

        Assert.Equal(_disks[..6].Select(disk => $"{disk}").Order(), DiskPages.Select(page => page.Key.Disk).Order());
        Assert.Equal((0, false), (Risk.Worst?.Left, Risk.IsBound));
        var page = DiskPages.Single(page => page.Key.Disk == $"{_disks[3]}");
        Assert.Contains("is held back", page.Title, StringComparison.Ordinal);
        Assert.Contains("when other repairs have finished", page.Advice, StringComparison.Ordinal);
        Assert.DoesNotContain("disk broken " + _disks[3], page.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void ReadOnlyAndDroppingDisksOfOtherHostsServeTheirUnits()
    {
        BreakThree();

        Play($"disk {_disks[4]} readonly; disk {_disks[5]} dropping; io {_disks[3]} failing", seconds: 120);

        Assert.Equal(_disks[..4].Select(disk => (ulong)disk).Order(), Risk.Disks.Keys.Order());
        Assert.Equal(4, DiskPages.Count());
    }

    [Fact]
    public void AHostIsNamedIfItHasMoreReadOnlyDisksAndEachFurtherFailurePages()
    {
        BreakThree();
        var others = GetNeighbors(_disks[3]);

        Play($"disk {others[0]} readonly; io {_disks[3]} failing", seconds: 120);

        var page = Assert.Single(DiskPages, page => page.Key.Disk.Length == 0);
        Assert.Contains(
            $"{new Uri(page.Key.Host).Authority} holds back failing disks: 1",
            page.Title,
            StringComparison.Ordinal
        );
        Assert.True(Risk.IsBound);
        Assert.InRange(Risk.Worst!.Left, 0, 2);
        Assert.Equal(
            DiskHealth.Unmeasured,
            Analysis.Storage.Health.Measure(page.Key.Host, new(_disks[3], "", 0, 0)).Health
        );

        Play($"io {others[1]} failing", seconds: 120);

        Assert.Equal(2, DiskPages.Count(page => page.Key.Disk.Length == 0));
    }

    [Fact]
    public void EveryDiskOfTheHostIsSuspectedIfTooFewAreReadOnly()
    {
        BreakThree();
        Cluster.SetDiskReadonly(_disks[3], value: false);

        Play($"io {_disks[3]} failing", seconds: 20);
        Cluster.SetDiskReadonly(_disks[3], value: false);
        Polled.Run(35);

        Assert.All(GetNeighbors(_disks[3]).Append(_disks[3]), disk => Assert.Contains(disk, Risk.Disks.Keys));
    }

    [Fact]
    public void AVolumeLosesNoMoreUnitsOnAHostThanItHasFailingDisks()
    {
        BreakThree();
        var others = GetNeighbors(_disks[3]);
        Play($"disk {others[0]} readonly; disk {others[1]} readonly; io {_disks[3]} failing", seconds: 60);
        var host = Analysis.Snapshot.HostChunks!.FindHost(_disks[3])!;

        var damage = Analysis.Volumes.Evaluate(
            new(1, 2, 0) { Units = [.. others[..2].Append(_disks[3]).Select(disk => new VolumeUnit(disk, host))] }
        );

        Assert.Equal(1, damage.Lost);
    }

    [Fact]
    public void TheSamePageStaysOpenWhenTheDiskIsMarkedBroken()
    {
        BreakThree();
        Play($"io {_disks[3]} failing", seconds: 120);
        var before = DiskPages.Single(page => page.Key.Disk == $"{_disks[3]}").Since;

        Play($"disk {_disks[0]} repaired", seconds: 200);

        var page = Assert.Single(DiskPages, page =>
            page.Key.Host == Analysis.Snapshot.Disks.All.Single(record => record.Disk.Id == _disks[3]).Disk.Host
        );
        Assert.Equal(before, page.Since);
        Assert.Contains("is broken", page.Title, StringComparison.Ordinal);
    }

    [Fact]
    public void TheGuardsCountHeldBackDisksAsLostButNotAsDead()
    {
        using var admin = new AdminCliFixture(Master with { FirstLeader = 1 });
        var disks = admin.Cluster.GetDisksOfVolume(1);
        admin.Break(
            string.Join(';', disks.Take(6).Select((disk, i) => i < 3 ? $"disk {disk} broken" : $"io {disk} failing"))
        );
        admin.Pass(30);

        var seventh = admin.Run($"disk broken {disks[6]} --force --yes");
        Assert.NotEqual(0, seventh.Exit);
        Assert.Contains("--lose-volumes=1", admin.Screen, StringComparison.Ordinal);

        var heldBack = admin.Run($"disk broken {disks[3]} --yes");
        Assert.NotEqual(0, heldBack.Exit);
        Assert.Contains("let the other repairs finish", admin.Screen, StringComparison.Ordinal);
    }

    [Fact]
    public void DisksCanBeListedBeforeTheStatisticsKnowThatManyAreBroken()
    {
        using var admin = new AdminCliFixture(Master with { FirstLeader = 1, DisksPerBlobnode = 1 });
        admin.Break("disk 1 broken; disk 2 broken; disk 7 broken");

        admin.Run("disk show 9");

        Assert.Contains("may be pulled", admin.Screen, StringComparison.Ordinal);
    }

    [Theory, InlineData("writable"), InlineData("broken"), InlineData("dropped")]
    public void ADiskThatItsRestartedBlobnodeHasForgottenStaysLostUntilItIsDecided(string end)
    {
        BreakThree();
        Play($"io {_disks[3]} failing", seconds: 60);

        Restart(Cluster, Analysis.Snapshot.HostChunks!.FindHost(_disks[3])!);
        Polled.Run(120);

        Assert.Contains(_disks[3], Risk.Disks.Keys);
        Assert.DoesNotContain(DiskPages, page => page.Key.Disk == $"{_disks[3]}");
        Assert.Contains(
            "then mark the disk broken, or make it writable",
            Analysis.Describe(Assert.Single(Analysis.Diagnosis.FindHolding(ConditionKind.DiskUntested))),
            StringComparison.Ordinal
        );

        Cluster.SetDiskReadonly(_disks[3], value: end != "writable");
        Play($"disk {_disks[3]} {(end == "writable" ? "normal" : end)}", seconds: 70);

        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskUntested));
        Assert.Equal(end == "broken", Risk.Disks.ContainsKey(_disks[3]));
    }

    [Fact]
    public void AnUnidentifiedDiskIsForgottenWithItsBlobnodesRestart()
    {
        BreakThree();
        Play($"disk {GetNeighbors(_disks[3])[0]} readonly; io {_disks[3]} failing", seconds: 60);

        Restart(Cluster, Analysis.Snapshot.HostChunks!.FindHost(_disks[3])!);
        Polled.Run(60);

        Assert.Equal(_disks[..3].Select(disk => (ulong)disk).Order(), Risk.Disks.Keys.Order());
    }

    [Fact]
    public void AHeldBackDiskIsRememberedIfTheExporterRestartsTogetherWithItsBlobnode()
    {
        BreakThree();
        Play($"io {_disks[3]} failing", seconds: 60);

        var saved = JsonSerializer.Serialize(new(1, [SavedFaults.From(Analysis)]), FaultJson.Default.FaultDocument);
        var restored = JsonSerializer
            .Deserialize(saved, FaultJson.Default.FaultDocument)!
            .Clusters[0]
            .Restore(new(Analysis.Snapshot with { DiskIo = DiskIoRecords.None }));

        Assert.Equal(
            $"{_disks[3]}",
            Assert.Single(restored.Diagnosis.FindHolding(ConditionKind.DiskUntested)).Subject.Disk
        );
    }

    [Fact]
    public void DiskBrokenAcceptsADiskThatOnlyTheExporterRemembersAsFailed()
    {
        using var admin = new AdminCliFixture(Master with { FirstLeader = 1 });
        var disks = admin.Cluster.GetDisksOfVolume(1);
        admin.StartExporter();
        admin.Break(
            string.Join(';', disks.Take(4).Select((disk, i) => i < 3 ? $"disk {disk} broken" : $"io {disk} failing"))
        );
        admin.Pass(70);
        Restart(admin.Cluster, admin.Exporter!.Analysis.Snapshot.HostChunks!.FindHost(disks[3])!);
        admin.Pass(40);

        Assert.True(admin.Run($"disk broken {disks[3]} --yes").Exit == 0, admin.Screen);
    }

    private static void Restart(SimulatedCluster cluster, string blobnode)
    {
        cluster.KillBlobnode(blobnode);
        cluster.StartBlobnode(blobnode);
    }

    private void BreakThree()
    {
        Start(Master);
        _disks = [.. Cluster.GetDisksOfVolume(1)];
        Play(string.Join(';', _disks[..3].Select(disk => $"disk {disk} broken")), seconds: 0);
    }

    private uint[] GetNeighbors(uint disk)
    {
        var disks = Analysis.Snapshot.HostChunks!;
        return [.. disks.GetDisks(disks.FindHost(disk)!).Select(other => (uint)other.Id).Where(other => other != disk)];
    }
}
