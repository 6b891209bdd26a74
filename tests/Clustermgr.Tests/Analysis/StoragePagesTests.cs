using Clustermgr.Configuration;

namespace Clustermgr.Tests.Analysis;

/// <summary>Which disks, hosts and repairs page, and when. <see cref="PagedCluster"/> explains the scripts.</summary>
public sealed class StoragePagesTests
{
    private const string ThreeRepairs = "repairing=001 repairing=101 repairing=201";

    [Theory]
    [InlineData("30 broken=121, 90", "0 +DiskBroken disk 121, 90 -DiskBroken disk 121")]
    [InlineData("30 repairing=121", "0 +DiskBroken disk 121")]
    [InlineData("30 broken=121 broken=131", "0 +DiskBroken disk 121, 0 +DiskBroken disk 131")]
    [InlineData("30 shardnode=121", "0 +DiskBroken shardnode disk 121")]
    [InlineData("90 hung=121, 120", "30 +DiskHung disk 121, 150 -DiskHung disk 121")]
    [InlineData("60 hung=121 hung=131", "30 +DiskHung disk 121, 30 +DiskHung disk 131")]
    // A hung disk that is then marked broken has paged already.
    [InlineData("90 hung=121, 120 broken=121", "30 +DiskHung disk 121, 150 -DiskHung disk 121")]
    public void EachFailedDiskPagesOnce(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("30 broken=12", "0 +DiskBroken disks of 10.1.1.2:8889")]
    [InlineData("60 hung=12", "30 +DiskHung disks of 10.1.1.2:8889")]
    [InlineData("90 down=10 down=11", "75 +HostsDown z1/r0 (Cluster)")]
    [InlineData("90 down=0 down=1", "75 +HostsDown z0 (Cluster), 75 +HostsDown z1 (Cluster)")]
    [InlineData("90 expired=1", "75 +HostsDown z1 (Cluster)")]
    [InlineData("90 down=10 down=12", "75 +HostsDown 10.1.1.0:8889 (Cluster), 75 +HostsDown 10.1.1.2:8889 (Cluster)")]
    public void OnlyAWholeHostRackOrIdcSharesAPage(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("30 broken=12, 30 broken=121", "0 +DiskBroken disks of 10.1.1.2:8889")]
    [InlineData("90 down=1, 90 down=10 down=11, 75", "75 +HostsDown z1 (Cluster), 240 -HostsDown z1")]
    public void APartialRecoveryOpensNoNewPage(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("435 down=10", "")]
    [InlineData(
        "435 down=00 down=10",
        "420 +HostsDown 10.1.0.0:8889 (Cluster), 420 +HostsDown 10.1.1.0:8889 (Cluster)"
    )]
    [InlineData("780 down=10 no-lists", "765 +HostsDown 10.1.1.0:8889 (Cluster)")]
    [InlineData(
        "615 broken=001 broken=101",
        "0 +DiskBroken disk 1, 0 +DiskBroken disk 101, 600 +DataAtRisk disks of several IDCs"
    )]
    [InlineData("615 broken=001 repairing=101", "0 +DiskBroken disk 1, 0 +DiskBroken disk 101")]
    [InlineData("615 broken=101 broken=111", "0 +DiskBroken disk 101, 0 +DiskBroken disk 111")]
    public void LostDisksPageByTheirNumberUnlessTheRiskIsKnownToBeLow(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData($"420 {ThreeRepairs} lost=2", "")]
    [InlineData($"420 {ThreeRepairs} lost=3", "300 Firing")]
    [InlineData($"420 {ThreeRepairs} lost=4", "300 Firing")]
    [InlineData($"420 {ThreeRepairs} lost=3, 420 {ThreeRepairs}", "300 Firing, 420 Held")]
    public void AVolumeWithoutParityPagesAndIsHeldWhileItsUnitsAreNotCounted(string script, string states) =>
        Assert.Equal(
            states,
            PagedCluster
                .Play(script)
                .Trace(paging => paging.Open.FirstOrDefault(page => page.Key.Kind == PageKind.DataAtRisk)?.State)
        );

    [Fact]
    public void ThePageAboutVolumesEndsWhenTheyHaveParityAgain() =>
        Assert.EndsWith(
            "300 +DataAtRisk volumes, 480 -DataAtRisk volumes",
            PagedCluster.Play($"420 {ThreeRepairs} lost=3, 420 {ThreeRepairs} lost=2").Timeline,
            StringComparison.Ordinal
        );

    [Fact]
    public void HostsWhoseHeartbeatsAMemberMayHaveLostDoNotPage() =>
        Assert.Equal("75 +MemberFault c (Cluster)", PagedCluster.Play("120 expired=1 off=3").Timeline);

    [Theory]
    [InlineData("915 broken=121 no-repair", "0 +DiskBroken disk 121, 900 +RepairBlocked disk_repair")]
    [InlineData("135 broken=121 no-scheduler", "0 +DiskBroken disk 121, 120 +RepairBlocked scheduler")]
    [InlineData("135 repairing=121 no-scheduler", "0 +DiskBroken disk 121, 120 +RepairBlocked scheduler")]
    [InlineData("135 no-scheduler", "")]
    public void ABlockedRepairPagesOnlyWhileADiskWaits(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("930 repairing=121 EC6P6 not-moving", true)]
    [InlineData("930 repairing=121 EC6P6 moving", false)]
    [InlineData("60 repairing=121 EC6P6 moving, 1440 repairing=121 EC6P6 not-moving", false)]
    [InlineData("60 repairing=121 EC6P6 moving, 1530 repairing=121 EC6P6 not-moving", true)]
    [InlineData("930 repairing=121 not-moving", false)]
    public void ARepairWithoutASpareHostPagesUnlessItMovesUnits(string script, bool pages) =>
        Assert.Equal(pages, PagedCluster.Play(script).Timeline.Contains("+RepairBlocked z1", StringComparison.Ordinal));

    [Theory]
    [InlineData(
        "30 held-back=12, 90",
        "0 +DiskBroken failing disk 1 of 10.1.1.2:8889, 90 -DiskBroken failing disk 1 of 10.1.1.2:8889"
    )]
    [InlineData(
        "30 held-back=12, 30 held-back=12 held-back=13",
        "0 +DiskBroken failing disk 1 of 10.1.1.2:8889, 30 +DiskBroken failing disk 1 of 10.1.1.3:8889"
    )]
    public void ADiskThatItsBlobnodeHoldsBackPagesUnderItsHost(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("30 already repairing=121 stored", "")]
    [InlineData("30 already repairing=121", "-180 +DiskBroken disk 121")]
    [InlineData("30 already broken=121 stored", "-180 +DiskBroken disk 121")]
    public void ANewProcessDoesNotPageForARepairThatAnEarlierOneHasSeen(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Fact]
    public void ExpiredShardnodeDisksPageUnderTheirOwnName() =>
        Assert.Equal("420 +HostsDown shardnodes of z1 (Cluster)", PagedCluster.Play("435 expired-shardnodes").Timeline);

    [Fact]
    public void ABrokenDiskPagesByItsCountWhenTheListsCannotBeRead()
    {
        var page = Assert.Single(PagedCluster.Play("600 no-lists broken=121").Analysis.Paging.Open);

        Assert.Equal(PageKey.Parse(PageKind.DiskBroken, "blobnode disks"), page.Key);
        Assert.Equal("1 blobnode disk is broken in z1", page.Title);
        Assert.Equal("Check that the repair begins, and do not pull a disk before it has ended.", page.Advice);
    }

    [Theory]
    [InlineData("30 broken=121 broken=131", "Degraded: disk 121 is broken: /data1 on 10.1.1.2:8889", false)]
    [InlineData("60 hung=12", "Writes at risk: all disks of 10.1.1.2:8889 are hung", true)]
    [InlineData("90 down=10 down=12", "No client can write: blobnode 10.1.1.0:8889 is down", false)]
    [InlineData("30 shardnode=121", "Shardnode disk 121 has failed: /data1 on http://10.1.1.2:8889", false)]
    public void APageNamesOnlyItsOwnDisksOrHosts(string script, string title, bool countsDisks)
    {
        var page = PagedCluster.Play(script).Analysis.Paging.Open[0];

        Assert.Equal(title, page.Title);
        Assert.Equal(countsDisks, page.Advice.Contains("disks of this host are affected", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(
        "30 broken=121 broken=131, 30 broken=131, 120",
        "0 +DiskBroken disk 121, 0 +DiskBroken disk 131, 120 -DiskBroken disk 121, 120 -DiskBroken disk 131"
    )]
    [InlineData(
        "30 broken=121, 30 hung=131, 30 hung=131, 120",
        "0 +DiskBroken disk 121, 60 +DiskHung disk 131, 90 -DiskBroken disk 121, 150 -DiskHung disk 131"
    )]
    public void PagesOfOneKindResolveTogether(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("30 broken=121, 30 broken=12", "0 +DiskBroken disk 121, 30 +DiskBroken disks of 10.1.1.2:8889")]
    [InlineData("90 down=10 down=11, 90 down=1", "75 +HostsDown z1/r0 (Cluster), 165 +HostsDown z1 (Cluster)")]
    public void AFaultThatSpreadsPagesAgain(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData(
        "300 expired=10 down=11 down=12 off=3",
        "75 +MemberFault c (Cluster), 165 +HostsDown 10.1.1.1:8889 (Cluster), "
            + "165 +HostsDown 10.1.1.2:8889 (Cluster)"
    )]
    [InlineData(
        "120 expired=1 off=3, 150 expired=1",
        "75 +MemberFault c (Cluster), 240 -MemberFault c, 255 +HostsDown z1 (Cluster)"
    )]
    public void AnUnreachableMemberExcusesOnlyTheHostsThatStillRun(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("450 no-lists broken=121", "435 1 blobnode disk is broken in z1")]
    [InlineData("450 no-lists repairing=121", "435 1 blobnode disk is in repair in z1")]
    public void DisksPageByTheirCountAfterOneMoreTryToListThem(string script, string titles) =>
        Assert.Equal(titles, PagedCluster.Play(script).Trace(paging => paging.Open.FirstOrDefault()?.Title));

    [Fact]
    public void DisksThatHavePagedAsHungDoNotPageAgainByTheirNumber() =>
        Assert.DoesNotContain(
            "DataAtRisk",
            PagedCluster.Play("60 hung=001 hung=101, 630 broken=001 broken=101").Timeline,
            StringComparison.Ordinal
        );

    [Fact]
    public void SubjectsBeyondTwentyShareAPageAndHideNoOtherKind()
    {
        var open = PagedCluster.Play("60 shardnode hung=121").Analysis.Paging.Open;

        Assert.Equal(21, open.Count(page => page.Key.Kind == PageKind.DiskBroken));
        Assert.Contains(PageKey.Parse(PageKind.DiskBroken, "others"), open.Select(page => page.Key));
        Assert.Contains(open, page => page.Key is { Kind: PageKind.DiskHung, Disk: "121" });
    }
}
