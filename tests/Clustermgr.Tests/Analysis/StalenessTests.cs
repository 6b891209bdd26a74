using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

public sealed class StalenessTests
{
    [Fact]
    public void MemberDataBecomesStaleAfterThreeFailedPolls()
    {
        var twice = Healthy().Fails(0, Outcome.Timeout, times: 2);
        Assert.NotNull(twice.Members[0].Reading);
        Assert.False(twice.Members[0].Up);
        Assert.Null(twice.Fails(0, Outcome.Refused).Members[0].Reading);
    }

    [Fact]
    public void SuccessfulPollResetsTheFailureCount()
    {
        var after = Healthy()
            .Fails(1, Outcome.Timeout, times: 2)
            .Says(1, Follower(2, 5, 1))
            .Fails(1, Outcome.Timeout, times: 2);
        Assert.NotNull(after.Members[1].Reading);
    }

    [Fact]
    public void PollsAreCountedByOutcomeFromZero()
    {
        var polls = Healthy()
            .Fails(1, Outcome.Timeout)
            .Fails(1, Outcome.Refused, times: 2)
            .Members[1]
            .Tallies[(int)Endpoint.Stat]
            .Polls;
        Assert.Equal([1, 2, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0], polls);
    }

    [Fact]
    public void LastSuccessTimeIgnoresFailedPolls()
    {
        var tally = Healthy().Says(1, Follower(2, 5, 1), at: 5).Fails(1, Outcome.Timeout, at: 10).Members[1].Tallies[
            (int)Endpoint.Stat
        ];
        Assert.Equal(Start.AddSeconds(5), tally.LastSuccess);
        Assert.Equal(TimeSpan.FromSeconds(3), tally.Took);
    }

    [Fact]
    public void TaskSwitchIsUnknownAfterThreeIntervalsWithoutARead()
    {
        var read = Healthy().Apply("disk_repair", new SwitchReading("true"), Start);
        Assert.Equal(SwitchState.Enabled, State(read.Says(0, Leader(1, 5, [1, 2, 3]), at: 90)));
        Assert.Equal(SwitchState.Unknown, State(read.Says(0, Leader(1, 5, [1, 2, 3]), at: 91)));

        static SwitchState State(ClusterSnapshot snapshot) =>
            TaskSwitches.GetState("disk_repair", snapshot.Switches[0].Reading);
    }

    [Fact]
    public void DisksAndServicesAreDroppedAfterThreeIntervalsWithoutARead()
    {
        var disk = new DiskReading(5, "http://h", "/d", "z0", "r", false);
        var read = Healthy()
            .Fold(DiskState.Broken, new DiskList(Start, [disk], false))
            .Apply(
                ServiceRecord.Create("proxy", [new ServiceInstance("PROXY", "h", "z0")], new ServiceList([]), Start)
            );
        var fresh = read.Says(0, Leader(1, 5, [1, 2, 3]), at: 180);
        Assert.Single(fresh.Disks.Disks);
        Assert.Single(fresh.Services.Counts);
        var stale = read.Says(0, Leader(1, 5, [1, 2, 3]), at: 181);
        Assert.Null(stale.Disks.ReadAt);
        Assert.Empty(stale.Disks.Disks);
        Assert.Empty(stale.Services.Counts);
    }

    [Fact]
    public void PeerCountsAsInactiveOnlyAfterFifteenSecondsOfInactiveReadings()
    {
        var silent = Leader(1, 5, [Peer(1), Peer(2, active: false), Peer(3)]);
        var snapshot = Healthy();
        for (var at = 5; at <= 15; at += 5)
        {
            snapshot = snapshot.Says(0, silent, at);
        }
        Assert.True(new ClusterAnalysis(snapshot).Raft.Peers[1].Active); // inactive for only 10 s
        snapshot = snapshot.Says(0, silent, 20);
        Assert.False(new ClusterAnalysis(snapshot).Raft.Peers[1].Active);
        snapshot = snapshot.Says(0, Leader(1, 5, [1, 2, 3]), 25).Says(0, silent, 30);
        Assert.True(new ClusterAnalysis(snapshot).Raft.Peers[1].Active);
    }

    [Fact]
    public void PeerCountsAsInactiveOnlyAfterThreeReadingsWhenPollsAreSlow()
    {
        var silent = Leader(1, 5, [Peer(1), Peer(2, active: false), Peer(3)]);
        var snapshot = Healthy().Says(0, silent, 15).Says(0, silent, 30);
        Assert.True(new ClusterAnalysis(snapshot).Raft.Peers[1].Active);
        Assert.False(new ClusterAnalysis(snapshot.Says(0, silent, 45)).Raft.Peers[1].Active);
    }

    [Fact]
    public void UnconfirmedPeerInactivityIsResetByALeaderChange()
    {
        var silent = new[] { Peer(1), Peer(2), Peer(3, active: false) };
        var snapshot = Healthy().Says(0, Leader(1, 5, silent), 5).Says(0, Leader(1, 5, silent), 12);
        snapshot = snapshot.Says(1, Leader(2, 6, silent), 18).Says(1, Leader(2, 6, silent), 25);
        Assert.True(new ClusterAnalysis(snapshot).Raft.Peers[2].Active);
    }

    [Fact]
    public void InactivePeerStaysInactiveAfterALeaderChange()
    {
        var silent = new[] { Peer(1), Peer(2), Peer(3, active: false) };
        var snapshot = Healthy();
        for (var at = 5; at <= 30; at += 5)
        {
            snapshot = snapshot.Says(0, Leader(1, 5, silent), at);
        }
        snapshot = snapshot.Says(1, Leader(2, 6, silent), 35);
        Assert.False(new ClusterAnalysis(snapshot).Raft.Peers[2].Active);
    }

    /// <summary>Right after the exporter starts, active=false could be a momentary flicker or a week-long
    /// outage.</summary>
    [Fact]
    public void InactivePeerInTheFirstPollIsUnknownUnlessItIsDownOrPartitioned()
    {
        var silent = Leader(1, 5, [Peer(1), Peer(2), Peer(3, active: false)]);
        var snapshot = Of("a", "b", "c").Says(0, silent).Says(1, Follower(2, 5, 1)).Says(2, Follower(3, 5, 1));
        Assert.Null(new ClusterAnalysis(snapshot).Raft.Peers[2].Active);
        // c reports the leader.
        Assert.Equal([true, true, true], new ClusterAnalysis(snapshot).Raft.SafeToRestart);

        var dead = Of("a", "b", "c").Says(0, silent).Says(1, Follower(2, 5, 1)).Fails(2, Outcome.Refused);
        Assert.False(new ClusterAnalysis(dead).Raft.Peers[2].Active);
        var partitioned = snapshot.Says(2, Follower(3, 5, 0));
        Assert.False(new ClusterAnalysis(partitioned).Raft.Peers[2].Active);
    }

    [Fact]
    public void LeadersOwnPeerEntryAlwaysCountsAsActive()
    {
        var own = Leader(1, 5, [Peer(1, active: false, state: PeerState.Probe), Peer(2), Peer(3)]);
        var snapshot = Healthy();
        for (var at = 5; at <= 60; at += 5)
        {
            snapshot = snapshot.Says(0, own, at);
        }
        Assert.True(new ClusterAnalysis(snapshot).Raft.Peers[0].Active);
    }
}
