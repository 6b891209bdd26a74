using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Each test case describes member c in a cluster of three whose leader is a.</summary>
public sealed class MemberHealthTests
{
    private static readonly Dictionary<string, Row> Rows = new()
    {
        ["not polled"] = new(Of("a", "b", "c"), HttpState.NotPolled, RaftStanding.Unknown),
        ["follows"] = new(Healthy(), HttpState.Answers, RaftStanding.Working),
        ["refuses"] = new(Healthy().Fails(2, Outcome.Refused), HttpState.Refused, RaftStanding.Unknown),
        ["rejects the token"] = new(Healthy().Fails(2, Outcome.Auth), HttpState.Failing, RaftStanding.Unknown),
        ["rejects the token, and has been inactive for 14 s"] = new(
            ListedAsInactive(ListedAsInactive(Healthy().Fails(2, Outcome.Auth), readings: 2), readings: 1, at: 14),
            HttpState.Failing,
            RaftStanding.Unknown
        ),
        ["rejects the token, and has been inactive for 15 s"] = new(
            ListedAsInactive(ListedAsInactive(Healthy().Fails(2, Outcome.Auth), readings: 2), readings: 1, at: 15),
            HttpState.Failing,
            RaftStanding.Partitioned
        ),
        ["waits for an election"] = new(
            Healthy().Fails(0, Outcome.Refused).Says(2, Follower(3, 5, 0)),
            HttpState.Answers,
            RaftStanding.Leaderless
        ),
        ["has lost a leader that answers"] = new(
            Healthy().Says(2, Follower(3, 5, 0)),
            HttpState.Answers,
            RaftStanding.Partitioned
        ),
        ["is no longer listed"] = new(Healthy().Says(0, Leader(1, 5, [1, 2])), HttpState.Answers, RaftStanding.Removed),
        ["is hung, and inactive in one reading"] = new(
            Silent(Unresponsiveness.Hangs, inactiveReadings: 1),
            HttpState.Hung,
            RaftStanding.Unknown
        ),
        ["is hung, and inactive in two readings"] = new(
            Silent(Unresponsiveness.Hangs, inactiveReadings: 2),
            HttpState.Hung,
            RaftStanding.Unreachable,
            BlocksHeartbeats: true
        ),
        ["is hung in a quorum that works"] = new(
            Silent(Unresponsiveness.Hangs, inactiveReadings: 0) with
            {
                LinearizableReadUp = true,
            },
            HttpState.Hung,
            RaftStanding.Stuck
        ),
        ["is hung, and its leader is down"] = new(
            Silent(Unresponsiveness.Hangs, inactiveReadings: 0).Fails(0, Outcome.Refused),
            HttpState.Hung,
            RaftStanding.Unreachable,
            BlocksHeartbeats: true
        ),
        ["is hung, and has just been elected"] = new(
            Silent(Unresponsiveness.Hangs, inactiveReadings: 0).Says(0, Follower(1, 6, 3)).Says(1, Follower(2, 6, 3)),
            HttpState.Hung,
            RaftStanding.Unknown
        ),
        ["is hung, and no other member responds"] = new(
            Silent(Unresponsiveness.Hangs, inactiveReadings: 0).Fails(0, Outcome.Refused).Fails(1, Outcome.Refused),
            HttpState.Hung,
            RaftStanding.Unknown
        ),
        ["has been unreachable for 959 s"] = new(
            Silent(Unresponsiveness.Unreachable, inactiveReadings: 2, at: 959),
            HttpState.Unreachable,
            RaftStanding.Unreachable,
            BlocksHeartbeats: true
        ),
        ["has been unreachable for 960 s"] = new(
            Silent(Unresponsiveness.Unreachable, inactiveReadings: 2, at: 960),
            HttpState.Unreachable,
            RaftStanding.Unreachable
        ),
    };

    public static TheoryData<string> Situations => [.. Rows.Keys];

    [Theory]
    [MemberData(nameof(Situations))]
    public void ResponsesDecideTheHealthOfAMember(string situation)
    {
        var row = Rows[situation];

        var health = new ClusterAnalysis(row.Snapshot).Raft.Members[2];

        Assert.Equal((row.Http, row.Raft, row.BlocksHeartbeats), (health.Http, health.Raft, health.BlocksHeartbeats));
    }

    [Fact]
    public void TestCasesCoverEveryHttpAndRaftState()
    {
        Assert.Empty(Enum.GetValues<HttpState>().Except(Rows.Values.Select(row => row.Http)));
        Assert.Empty(Enum.GetValues<RaftStanding>().Except(Rows.Values.Select(row => row.Raft)));
    }

    /// <summary>An HTTP proxy answers alike for a stopped member and for a host that is off. Only a timeout shows that
    /// the member can block heartbeats.</summary>
    [Theory]
    [InlineData(true, Outcome.Timeout, 2, 0, HttpState.Unreachable, true)]
    [InlineData(true, Outcome.Timeout, 2, 959, HttpState.Unreachable, true)]
    [InlineData(true, Outcome.Timeout, 2, 960, HttpState.Unreachable, false)]
    [InlineData(true, Outcome.Timeout, 1, 0, HttpState.Failing, false)]
    [InlineData(true, Outcome.HttpError, 2, 0, HttpState.Failing, false)]
    [InlineData(true, Outcome.Refused, 2, 0, HttpState.Refused, false)]
    [InlineData(false, Outcome.Timeout, 2, 0, HttpState.Failing, false)]
    public void AMemberBehindAProxyMayBeHungIfItTimesOutAndTheLeaderMissesIt(
        bool usesProxy,
        Outcome outcome,
        int inactiveReadings,
        int at,
        HttpState http,
        bool blocksHeartbeats
    )
    {
        var snapshot = ListedAsInactive(Healthy().Fails(2, outcome), inactiveReadings, at) with
        {
            Settings = Rules with { UsesHttpProxy = usesProxy },
        };

        var health = new ClusterAnalysis(snapshot).Raft.Members[2];

        Assert.Equal(
            (http, http == HttpState.Unreachable, blocksHeartbeats),
            (health.Http, health.MayBeHung, health.BlocksHeartbeats)
        );
    }

    /// <summary>In these cases, the exporter has never read the node id of c.</summary>
    [Theory]
    [InlineData(Outcome.Refused, new ulong[] { 1, 2 }, true)]
    [InlineData(Outcome.Timeout, new ulong[] { 1, 2 }, true)]
    [InlineData(Outcome.Dns, new ulong[] { 1, 2 }, true)]
    [InlineData(Outcome.Auth, new ulong[] { 1, 2 }, false)]
    [InlineData(Outcome.Refused, new ulong[] { 1, 2, 3 }, false)]
    public void AStoppedMemberIsRetiredIfItCanBeNoneOfThePeers(Outcome outcome, ulong[] peers, bool isRetired)
    {
        var snapshot = Of("a", "b", "c").Says(0, Leader(1, 5, peers)).Says(1, Follower(2, 5, 1)).Fails(2, outcome);

        Assert.Equal(isRetired, new ClusterAnalysis(snapshot).Raft.Members[2].IsRetired);
    }

    private static ClusterSnapshot Silent(Unresponsiveness how, int inactiveReadings, double at = 0)
    {
        var timeout = new Answer<StatReading>(Outcome.Timeout, null, "", Start, TimeSpan.FromSeconds(3));
        return ListedAsInactive(Healthy().Apply(2, timeout with { Unresponsiveness = how }), inactiveReadings, at);
    }

    private static ClusterSnapshot ListedAsInactive(ClusterSnapshot snapshot, int readings, double at = 0)
    {
        for (var i = 0; i < readings; i++)
        {
            snapshot = snapshot.Says(0, Leader(1, 5, [Peer(1), Peer(2), Peer(3, active: false)]), at);
        }

        return snapshot;
    }

    private sealed record Row(
        ClusterSnapshot Snapshot,
        HttpState Http,
        RaftStanding Raft,
        bool BlocksHeartbeats = false
    );
}
