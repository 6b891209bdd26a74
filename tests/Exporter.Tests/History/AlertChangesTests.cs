using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.History;

public sealed class AlertChangesTests
{
    [Fact]
    public void AlertIsReportedWhenItFiresAndWhenItResolves()
    {
        var firing = new Alert("MemberDown", Severity.Ticket, "", "A member is down.");
        var pending = new AlertList([firing with { FiresAt = DateTimeOffset.UnixEpoch }], "");
        var fires = new AlertList([firing], "");
        Assert.Empty(AlertChanges.Between(AlertList.None, pending));
        Assert.Equal(
            ("finding", "MemberDown", true, "A member is down."),
            Describe(Assert.Single(AlertChanges.Between(pending, fires)))
        );
        Assert.Empty(AlertChanges.Between(fires, fires));
        Assert.Equal(
            ("finding", "MemberDown", false, "MemberDown resolved"),
            Describe(Assert.Single(AlertChanges.Between(fires, AlertList.None)))
        );

        static (string, string, bool, string) Describe(ClusterChange change) =>
            (change.Kind, change.Subject, change.Bad, change.Sentence);
    }

    /// <summary>The analysis reports when its pages open and resolve.</summary>
    [Theory]
    [InlineData("DiskBroken", 0)]
    [InlineData("BlobsLost", 1)]
    public void OnlyAPageThatARuleDecidesIsReportedAsAnAlert(string name, int changes) =>
        Assert.Equal(
            changes,
            AlertChanges.Between(AlertList.None, new([new(name, Severity.Page, "", "")], "")).Count()
        );

    [Fact]
    public void AlertThatNoOtherEventCoversIsReportedWhileStillPending()
    {
        var pending = new Alert("IdcBottleneck", Severity.Ticket, "z1", "z1 is full.")
        {
            FiresAt = DateTimeOffset.UnixEpoch,
        };
        var firing = pending with { FiresAt = null };

        Assert.Single(AlertChanges.Between(AlertList.None, new AlertList([pending], "")));
        Assert.Empty(AlertChanges.Between(new AlertList([pending], ""), new AlertList([firing], "")));
    }
}
