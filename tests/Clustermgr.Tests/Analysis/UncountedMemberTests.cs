using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A member that has started empty reports no disks, and so does a cluster without blobnodes.</summary>
public sealed class UncountedMemberTests
{
    [Theory, InlineData(0), InlineData(2)]
    public void ClusterThatIsInstalledAnewIsAsQuietAsUnderAFreshExporter(int leader)
    {
        var stopped = Working()
            .Fails(0, Outcome.Refused, 5, 3)
            .Fails(1, Outcome.Refused, 5, 3)
            .Fails(2, Outcome.Refused, 5, 3);

        var (running, fresh) = (Install(stopped), Install(Of("a", "b", "c")));

        Assert.Equal(
            fresh.Incidents.Select(found => found.Cause.Name),
            running.Incidents.Select(found => found.Cause.Name)
        );
        Assert.False(running.Diagnosis.Holds(ConditionKind.MemberUncounted));
        Assert.Equal(0, running.Snapshot.RecentStatistics!.Blobnodes!.Disks);

        ClusterAnalysis Install(ClusterSnapshot snapshot) =>
            new ClusterAnalysis(Poll(Poll(snapshot, 60, 2, leader, Empty), 65, 2, leader, Empty));

        static StatReading Empty(int index, StatReading reading) => WithoutDisks(reading, volumes: 0);
    }

    [Theory, InlineData(0), InlineData(2)]
    public void ClusterThatIsInstalledAnewBetweenTwoPollsBecomesQuiet(int leader)
    {
        var snapshot = Poll(Poll(Poll(Working(), 5, 6, leader, Empty), 10, 6, leader, Empty), 15, 6, leader, Empty);

        Assert.False(new ClusterAnalysis(snapshot).Diagnosis.Holds(ConditionKind.MemberUncounted));
        Assert.Equal(0, snapshot.RecentStatistics!.Blobnodes!.Disks);

        static StatReading Empty(int index, StatReading reading) => WithoutDisks(reading, volumes: 0);
    }

    [Theory]
    [InlineData(0, 0)] // the follower has not received the volumes yet
    [InlineData(0, 100)]
    [InlineData(2, 100)]
    [InlineData(2, 0)] // the leader has lost its database, and kept its raft log
    public void EmptyMemberOfAWorkingClusterIsNamedAlsoWhileItLeads(int leader, long volumes)
    {
        var snapshot = Poll(Poll(Working(), 5, 6, leader, Read), 10, 6, leader, Read);

        var analysis = new ClusterAnalysis(snapshot);

        Assert.Equal("c", Assert.Single(analysis.Diagnosis.FindHolding(ConditionKind.MemberUncounted)).Subject.Member);
        Assert.Contains(analysis.Incidents, incident => incident.Cause.Name == "member_uncounted");
        Assert.Equal(8, snapshot.RecentStatistics!.Blobnodes!.Disks);

        StatReading Read(int index, StatReading reading) =>
            index == 2 ? WithoutDisks(reading, volumes) : WithDisks(reading);
    }

    [Fact]
    public void EmptyLeaderIsNamedAgainOnceTheOtherMembersAnswer()
    {
        var alone = Poll(Working(), 5, 6, 2, Read)
            .Fails(0, Outcome.Timeout, 10, 1)
            .Fails(1, Outcome.Timeout, 10, 1)
            .Says(2, Read(2, Leader(3, 6, [1, 2, 3])), 10);

        var analysis = new ClusterAnalysis(Poll(Poll(alone, 15, 6, 2, Read), 20, 6, 2, Read));

        Assert.Equal("c", Assert.Single(analysis.Diagnosis.FindHolding(ConditionKind.MemberUncounted)).Subject.Member);
        Assert.Contains(analysis.Incidents, incident => incident.Cause.Name == "member_uncounted");
        Assert.Null(analysis.Snapshot.Members[2].Reading!.Blobnodes);
        Assert.Equal(8, analysis.Snapshot.RecentStatistics!.Blobnodes!.Disks);

        static StatReading Read(int index, StatReading reading) =>
            index == 2 ? WithoutDisks(reading, volumes: 0) : WithDisks(reading);
    }

    [Fact]
    public void AnExporterThatReadsOnlyTheEmptyLeaderDoesNotTakeItForANewCluster()
    {
        var (leader, snapshot) = (Leader(1, 5, [1, 2, 3]), Of("a"));
        var empty = WithoutDisks(leader, volumes: 0);

        snapshot = snapshot.Says(0, WithDisks(leader), 0).Says(0, empty, 5).Says(0, empty, 10).Says(0, empty, 15);

        Assert.True(snapshot.Members[0].Reading!.IsUncounted);
    }

    private static ClusterSnapshot Working() => Poll(Of("a", "b", "c"), 0, 5, 0, (_, reading) => WithDisks(reading));

    private static ClusterSnapshot Poll(
        ClusterSnapshot snapshot,
        double at,
        ulong term,
        int leader,
        Func<int, StatReading, StatReading> fill
    )
    {
        for (var index = 0; index < 3; index++)
        {
            var node = (ulong)index + 1;
            var reading = index == leader ? Leader(node, term, [1, 2, 3]) : Follower(node, term, (ulong)leader + 1);
            snapshot = snapshot.Says(index, fill(index, reading), at);
        }
        return snapshot;
    }

    private static StatReading WithDisks(StatReading reading) =>
        reading.WithSpace(
            new IdcReading
            {
                Idc = "z0",
                Total = 8,
                Available = 8,
            }
        ) with
        {
            Volumes = new() { Total = 100 },
        };

    private static StatReading WithoutDisks(StatReading reading, long volumes) =>
        reading with
        {
            Blobnodes = new()
            {
                Disks = 0,
                Total = 0,
                Writable = 0,
                Idcs = [],
            },
            Volumes = new() { Total = volumes },
        };
}
