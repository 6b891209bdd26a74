using ClustermgrExporter.Formatting;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Web;

/// <summary>A page outlasts its fault by minutes. Meanwhile, it must hide no fault that is still there.</summary>
public sealed class RecoveredOrderTests
{
    [Fact]
    public async Task APageThatOnlyWaitsToResolveSortsAfterALiveFaultAndDoesNotHideIt()
    {
        var (recovered, mixed, live) = (
            await PlayAsync("true", hasOldPage: true),
            await PlayAsync("Enable", hasOldPage: true),
            await PlayAsync("Enable", hasOldPage: false)
        );

        Assert.Equal((1, 1, 0), (recovered.Counts.FiringPages, mixed.Counts.FiringPages, live.Counts.FiringPages));
        Assert.Equal(
            [StatusLevel.Good, StatusLevel.Ticket, StatusLevel.Ticket],
            ((ClusterStatus[])[recovered, mixed, live]).Select(VerdictText.GetLevel)
        );
        Assert.InRange(recovered.Urgency, 1, live.Urgency - 1);
        Assert.Equal(live.Urgency, mixed.Urgency);
    }

    private static async Task<ClusterStatus> PlayAsync(string balance, bool hasOldPage)
    {
        await using var site = await StatusSite.StartAsync(clock =>
        {
            var cluster = new SimulatedCluster(new SimulatorOptions(), clock);
            cluster.SetSwitch("balance", balance);
            return cluster;
        });
        var analysis = site.Polled.Analysis;
        var now = analysis.Snapshot.WallClockAt;
        var old = new Alert("NoLeader", Severity.Page, "", "") { Kind = ConditionKind.NoLeader, FiredAt = now };
        var pending = analysis.FindAlerts().Select(alert => alert with { FiresAt = now.AddMinutes(5), FiredAt = null });
        return new(analysis) { Evaluated = new([.. hasOldPage ? pending.Prepend(old) : pending], "") };
    }
}
