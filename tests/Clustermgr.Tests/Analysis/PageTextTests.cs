namespace Clustermgr.Tests.Analysis;

/// <summary>What an open page says while its fault changes. <see cref="PagedCluster"/> explains the scripts.</summary>
public sealed class PageTextTests
{
    private const string Peak = "90 some-writes, 30 writes, 60 some-writes";
    private const string WithACause = "90 writes, 60 writes down=1, 60 writes";

    [Fact]
    public void TheImpactFollowsTheFault() =>
        Assert.Equal("60 SomeClients, 105 AllClients, 120 SomeClients", Trace(Peak, page => page.Impact));

    [Fact]
    public void APageKeepsItsWorstTitleForItsEnd() =>
        Assert.Equal(
            "60 30% of writes fail: no cause was found, 90 48% of writes fail: no cause was found, "
                + "105 No client can write: no cause was found",
            Trace(Peak, page => page.Worst?.Title)
        );

    [Fact]
    public void APageAboutRequestsBorrowsTheWordsOfItsCause() =>
        Assert.Equal(
            "45 No client can write: no cause was found, 90 No client can write: all blobnodes in z1 are down, "
                + "165 No client can write: no cause was found",
            Trace(WithACause, page => page.Title)
        );

    [Fact]
    public void APageRemembersWhatWasToDoWhileItSaysToWait() =>
        Assert.Equal(
            "45 FindCause FindCause, 90 StartBlobnodes StartBlobnodes, 150 Wait StartBlobnodes, "
                + "165 FindCause FindCause",
            Trace(WithACause, page => $"{page.Remediation[0].Action} {page.LastActions[0].Action}")
        );

    [Fact]
    public void AHungDiskIsAnOutageOnlyWhileRequestsFail() =>
        Assert.Equal(
            "30 none, 60 Disk, 135 none",
            Trace("90 hung=121 some-writes, 60 hung=121", page => page.Scope?.ToString() ?? "none")
        );

    [Fact]
    public void EachDeadAccessServiceIsNamedInItsOwnPage() =>
        Assert.Equal(
            [
                "No client can write or read: access access0:9500 is not responding",
                "No client can write or read: access access1:9500 is not responding",
            ],
            PagedCluster.Play("90 dead", accessServices: 2).Analysis.Paging.Open.Select(page => page.Title)
        );

    [Fact]
    public void AFlappingLeaderHasItsOwnWords()
    {
        var script = string.Concat(Enumerable.Repeat("30 election, 60, ", 4)) + "15 election";

        var page = Assert.Single(PagedCluster.Play(script).Analysis.Paging.Open);

        Assert.Equal("The cluster keeps losing its leader", page.Title);
        Assert.Equal("Check the load, the disks and the logs of the members.", page.Advice);
    }

    private static string Trace(string script, Func<Page, object?> select) =>
        PagedCluster.Play(script, accessServices: 2).Trace(paging => paging.Open is [var page] ? select(page) : null);
}
