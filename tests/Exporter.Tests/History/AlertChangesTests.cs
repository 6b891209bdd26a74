using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.History;

public sealed class AlertChangesTests
{
    [Fact]
    public void AlertIsReportedWhenItFiresAndWhenItResolves()
    {
        var firing = new Alert("DiskBroken", Severity.Page, "", "A disk is broken.");
        var pending = new AlertList([firing with { FiresAt = DateTimeOffset.UnixEpoch }], "");
        var fires = new AlertList([firing], "");
        Assert.Empty(AlertChanges.Between(AlertList.None, pending));
        Assert.Equal(
            ("finding", "DiskBroken", true, "A disk is broken."),
            Describe(Assert.Single(AlertChanges.Between(pending, fires)))
        );
        Assert.Empty(AlertChanges.Between(fires, fires));
        Assert.Equal(
            ("finding", "DiskBroken", false, "DiskBroken resolved"),
            Describe(Assert.Single(AlertChanges.Between(fires, AlertList.None)))
        );

        static (string, string, bool, string) Describe(ClusterChange change) =>
            (change.Kind, change.Subject, change.Bad, change.Sentence);
    }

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
