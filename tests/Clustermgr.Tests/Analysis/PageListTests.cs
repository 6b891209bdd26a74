using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>What the next round reads from the open and the resolved pages.</summary>
public sealed class PageListTests
{
    [Theory]
    [InlineData(PageKind.DiskHung, null, 60)]
    [InlineData(PageKind.DiskHung, 40, 60)]
    [InlineData(PageKind.DiskHung, 52, 65)]
    [InlineData(PageKind.DiskHung, 240, 300)]
    [InlineData(PageKind.DiskHung, 480, 600)]
    [InlineData(PageKind.DiskHung, 481, 60)]
    [InlineData(PageKind.QuorumDown, 300, 375)]
    [InlineData(PageKind.QuorumDown, 301, 60)]
    public void AFaultThatReturnsSoonMustStayAwayAQuarterLongerThanItsPause(PageKind kind, int? pause, int holdDown) =>
        Assert.Equal(
            TimeSpan.FromSeconds(holdDown),
            HoldDowns.Extend(Create(new(kind)), pause * TimeSpan.FromSeconds(1)).HoldDown
        );

    [Theory]
    [InlineData(660, true)]
    [InlineData(661, false)]
    public void AResolvedPageIsRememberedForTheLongestHoldDownOfAnotherExporter(int seconds, bool isRemembered) =>
        Assert.Equal(
            isRemembered,
            HoldDowns.IsRemembered(Create(new(PageKind.DiskHung)) with { GoneSince = Start }, Start.AddSeconds(seconds))
        );

    [Theory]
    [InlineData(PageKind.DiskHung, "7", true)]
    [InlineData(PageKind.DiskHung, "8", false)]
    [InlineData(PageKind.DiskHung, "", true)]
    [InlineData(PageKind.DiskBroken, "7", false)]
    public void ADiskIsPagedAsHungByItsOwnPageOrThatOfSeveralDisks(PageKind kind, string disk, bool isPaged) =>
        Assert.Equal(
            isPaged,
            new PageFeedback(new([Create(PageKey.Parse(kind, "", disk: disk))], [])).IsPagedAsHung(7)
        );

    [Fact]
    public void HostsOfEndedHangsAreThoseOfRecoveringAndResolvedPages()
    {
        var list = new PageList([Hang("firing", null), Hang("recovering", Start)], [])
        {
            Resolved =
            [
                Hang("resolved", Start),
                Create(PageKey.Parse(PageKind.HostsDown, "", host: "down")) with
                {
                    GoneSince = Start,
                },
            ],
        };

        Assert.Equal(["recovering", "resolved"], new PageFeedback(list).HostsOfEndedHangs);

        static Page Hang(string host, DateTimeOffset? goneSince) =>
            Create(PageKey.Parse(PageKind.DiskHung, "", host: host)) with
            {
                GoneSince = goneSince,
            };
    }

    [Fact]
    public void FailedRequestsAreExplainedUntilHalfAMinuteAfterTheLastOutage()
    {
        var outage = Create(new(PageKind.HostsDown)) with
        {
            Scope = OutageScope.Cluster,
            GoneSince = Start.AddSeconds(10),
        };
        var other = Create(new(PageKind.DiskBroken)) with { GoneSince = Start.AddSeconds(20) };

        Assert.Equal(Start.AddSeconds(40), new PageList([outage, other], []) { LastOutageEnd = Start }.ExplainedUntil);
    }

    private static Page Create(PageKey key) => new(key, Start, TimeSpan.FromMinutes(1), "", "", []);
}
