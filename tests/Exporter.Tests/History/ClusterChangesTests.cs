using ClustermgrExporter.History;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace ClustermgrExporter.Tests.History;

public sealed class ClusterChangesTests
{
    [Fact]
    public void OngoingMemberFailureIsReportedOnce()
    {
        var up = Healthy();
        var down = up.Fails(2, Outcome.Refused, at: 65);
        Assert.Equal(
            ["member c: member down after being up for at least 1m5s; refused: as seen"],
            DescribeChanges(up, down)
        );
        Assert.Equal([], DescribeChanges(down, down.Fails(2, Outcome.Refused, at: 70)));
        Assert.Equal([], DescribeChanges(down, down.Fails(2, Outcome.Timeout, at: 70)));
        var hung = down.Fails(2, Outcome.Timeout, at: 70, times: 2);
        Assert.Equal(
            ["member c: member still down after 15s; the error has changed to timeout: as seen"],
            DescribeChanges(hung, hung.Fails(2, Outcome.Timeout, at: 80))
        );
        Assert.Equal(
            ["member c: member up again as node 3; it was down for 15s (last error: refused)"],
            DescribeChanges(down, down.Says(2, Follower(3, 5, 1), at: 80))
        );
    }

    [Fact]
    public void UnknownStatFieldIsReportedOnce()
    {
        var odd = Healthy()
            .Says(
                2,
                Follower(3, 5, 1) with
                {
                    SchemaFindings = [new(SchemaFindingKind.UnknownField, "raft_status.new")],
                }
            );

        Assert.Equal(
            ["member c: its /stat response has an unknown field, raft_status.new"],
            DescribeChanges(Healthy(), odd)
        );
        Assert.Equal([], DescribeChanges(odd, odd.Says(0, Leader(1, 5, [1, 2, 3]))));
    }

    [Fact]
    public void MemberThatNeverRespondedIsReportedAsDownFromTheStart() =>
        Assert.Equal(
            ["member a: member down since the first poll; dns: as seen"],
            DescribeChanges(Of("a"), Of("a").Fails(0, Outcome.Dns))
        );

    [Fact]
    public void LosingElectingAndChangingTheLeaderEachReportOneChange()
    {
        var healthy = Healthy();
        var lost = healthy.Says(0, Follower(1, 5, 0)).Says(1, Follower(2, 5, 0)).Says(2, Follower(3, 5, 0));
        Assert.Equal(["leader : no leader, was a (node 1)"], DescribeChanges(healthy, lost));
        var found = lost.Says(1, Leader(2, 6, [1, 2, 3]));
        Assert.Equal(["leader : leader is b (node 2) in term 6"], DescribeChanges(lost, found));
        Assert.Equal(
            ["leader : leader changed from b (node 2) to c (node 3) in term 7"],
            DescribeChanges(found, found.Says(2, Leader(3, 7, [1, 2, 3])))
        );
    }

    [Fact]
    public void NoLeaderChangeIsReportedWhileNoMemberResponds()
    {
        var healthy = Healthy();
        var blind = healthy.Fails(0, Outcome.Timeout).Fails(1, Outcome.Timeout).Fails(2, Outcome.Timeout);
        Assert.DoesNotContain(DescribeChanges(healthy, blind), line =>
            line.StartsWith("leader", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(DescribeChanges(blind, blind.Says(0, Leader(1, 5, [1, 2, 3]))), line =>
            line.StartsWith("leader", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void TaskSwitchIsReportedWhenItChangesButNotWhenItBecomesUnknown()
    {
        var on = Healthy().Apply("balance", new("true"), Start);
        Assert.Equal([], DescribeChanges(Healthy(), on)); // the initial state of a switch is not a change
        var stale = on.Says(0, Leader(1, 5, [1, 2, 3]), at: 100);
        Assert.Null(stale.Switches[1].Reading);
        Assert.Equal([], DescribeChanges(on, stale));
        Assert.Equal([], DescribeChanges(stale, stale.Apply("balance", new("true"), Start.AddSeconds(110))));
        Assert.Equal(
            ["switch balance: switch is unset, was enabled"],
            DescribeChanges(stale, stale.Apply("balance", new(null), Start.AddSeconds(110)))
        );
    }

    [Fact]
    public void QuorumChangeIsReportedWhenLinearizableReadsFailAndRecover()
    {
        var up = Healthy() with { LinearizableReadUp = true };
        var down = Healthy() with { LinearizableReadUp = false };
        Assert.Equal([], DescribeChanges(Healthy(), up));
        Assert.Equal(["quorum : linearizable reads are failing"], DescribeChanges(up, down));
        Assert.Equal(["quorum : linearizable reads succeed again"], DescribeChanges(down, up));
    }

    [Fact]
    public void DiskThatLeavesAListIsReportedUnlessTheListIsTruncatedOrStale()
    {
        var disk = new DiskReading(7, "http://h", "/d7", "z0", "r", false);
        var before = Healthy().Fold(DiskState.Repairing, new DiskList(Start, [disk], false));
        Assert.Equal(["disk 7: disk is repairing: http://h /d7 in z0"], DescribeChanges(Healthy(), before));
        Assert.Equal(
            ["disk 7: disk is no longer repairing: http://h /d7"],
            DescribeChanges(before, before.Fold(DiskState.Repairing, new DiskList(Start, [], false)))
        );
        Assert.Equal([], DescribeChanges(before, before.Fold(DiskState.Repairing, new DiskList(Start, [], true))));
        Assert.DoesNotContain( // a stale list does not mean that the disk was removed
            DescribeChanges(before, before.Says(0, Leader(1, 5, [1, 2, 3]), at: 300)),
            line => line.StartsWith("disk", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void AStateThatDatesFromTheFirstPollHasLastedAtLeastThatLong()
    {
        var back = Of("a").Fails(0, Outcome.Refused).Says(0, Leader(1, 5, [1]), at: 20);

        Assert.Contains(
            "member a: member up again as node 1; it was down for at least 20s (last error: refused)",
            DescribeChanges(Of("a").Fails(0, Outcome.Refused), back)
        );
        Assert.Contains(
            "member a: member down after being up for 30s; refused: as seen",
            DescribeChanges(back, back.Fails(0, Outcome.Refused, at: 50))
        );
    }

    private static string[] DescribeChanges(ClusterSnapshot before, ClusterSnapshot after)
    {
        var known = new ClusterObservation(new(Of("a")), ClusterFacts.None).Next(new(before));
        return
        [
            .. ClusterChanges
                .Between(known, known.Next(new(after)))
                .Select(change => $"{change.Kind} {change.Subject}: {change.Sentence}"),
        ];
    }
}
