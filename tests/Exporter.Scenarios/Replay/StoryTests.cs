namespace ClustermgrExporter.Scenarios.Replay;

/// <summary>Checks the metrics that an operator must see, second by second, during each recorded incident.</summary>
public sealed class StoryTests
{
    private const string A = "127.0.0.1:9998";
    private const string B = "127.0.0.1:9999";
    private const string C = "127.0.0.1:10000";

    /// <summary>The seconds until a change must be visible: one poll interval, one timeout, and one step of the
    /// test.</summary>
    private const double SeenWithin = 5 + 3 + 1;

    [Theory]
    [InlineData("leader-killed", "kill -9", "restart", C, A)]
    [InlineData("leader-hung", "SIGSTOP", "SIGCONT", B, A)]
    [InlineData("follower-hung", "SIGSTOP", "SIGCONT", A, B)]
    public void AMemberThatFailsIsDownWithinOnePollAndOneTimeout(
        string recording,
        string fails,
        string returns,
        string member,
        string other
    )
    {
        var replayed = ReplayFixture.Of(recording);
        var failed = replayed.Recording.At(fails);
        var returned = replayed.Recording.At(returns);
        foreach (var page in replayed.EverySecond())
        {
            Assert.Equal("1", page.Of("clustermgr_up", other));
            if (page.At > failed + SeenWithin && (page.At < returned || page.At > returned + SeenWithin))
            {
                Assert.Equal(page.At < returned ? "0" : "1", page.Of("clustermgr_up", member));
            }
        }
    }

    [Theory]
    [MemberData(nameof(RecordedMetricsTests.Recordings), MemberType = typeof(RecordedMetricsTests))]
    public void MetricsNeverShowTwoLeadersOrAnInactiveLeader(string recording)
    {
        foreach (var page in ReplayFixture.Of(recording).EverySecond())
        {
            AssertLeadersAreActive(page);
            Assert.True(Leading(page).Count <= 1, $"two leaders shown at {page.At}");
        }
    }

    [Fact]
    public void WhenTheQuorumIsLostReadsFailWhileTheLeaderStillClaimsToLead()
    {
        // /stat reports a leader for another 10 s, but a hung linearizable read reveals the lost quorum earlier.
        var replayed = ReplayFixture.Of("quorum-lost", pollInterval: 1, timeout: 2, taskInterval: 2);
        var killed = replayed.Recording.At("kill -9 both");
        var restarted = replayed.Recording.At("restart node 1");
        var claimedWithoutQuorum = 0;
        foreach (var page in replayed.EverySecond())
        {
            if (page.At > killed + 1 && page.At < restarted)
            {
                Assert.Equal("-1", page.Of("clustermgr_cluster_quorum_margin"));
                if (
                    page.Of("clustermgr_raft_has_leader", B) == "1"
                    && page.Of("clustermgr_linearizable_read_up") == "0"
                )
                {
                    claimedWithoutQuorum++;
                }
            }
            if (page.At > killed + 13 && page.At < restarted)
            {
                Assert.Equal("0", page.Of("clustermgr_raft_has_leader", B));
                Assert.Equal("0", page.Of("clustermgr_linearizable_read_up"));
                Assert.Empty(Leading(page));
                Assert.Equal("0", page.Of("clustermgr_cluster_leaders"));
            }
        }
        Assert.True(claimedWithoutQuorum >= 3, $"{claimedWithoutQuorum} s");
        var end = replayed.ReadPage();
        Assert.Equal(
            ("1", "1"),
            (end.Of("clustermgr_linearizable_read_up"), end.Of("clustermgr_cluster_quorum_margin"))
        );
    }

    [Fact]
    public void LinearizableReadUpTracksALostQuorumWithTheDefaultSettings()
    {
        var replayed = ReplayFixture.Of("quorum-lost");
        var restarted = replayed.Recording.At("restart node 1");
        var pages = replayed.EverySecond().ToList();
        Assert.All(pages.Where(page => page.At > 35 && page.At < restarted), page =>
            Assert.Equal("0", page.Of("clustermgr_linearizable_read_up"))
        );
        // Reads recover within two poll intervals, not a task interval, because a failed read is retried at every tick.
        Assert.All(pages.Where(page => page.At > restarted + 12), page =>
            Assert.Equal("1", page.Of("clustermgr_linearizable_read_up"))
        );
    }

    [Fact]
    public void WrongSecretYieldsAuthErrorsAndNoRaftSeries()
    {
        var replayed = ReplayFixture.Of("v3.3-auth-wrong-secret", pollInterval: 1);
        var end = replayed.EverySecond().Last();
        foreach (var member in replayed.Recording.Members)
        {
            Assert.Equal("0", end.Of("clustermgr_up", member));
            Assert.NotEqual(
                "0",
                end[
                    $"clustermgr_polls_total{{cluster=\"prod\",member=\"{member}\",endpoint=\"stat\",outcome=\"auth\"}}"
                ]
            );
        }
        Assert.DoesNotContain(end.Samples.Keys, series =>
            series.StartsWith("clustermgr_raft_term", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(end.Samples.Keys, series =>
            series.StartsWith("clustermgr_member_safe_to_restart", StringComparison.Ordinal)
        );
        Assert.Null(end.Of("clustermgr_linearizable_read_up"));
        // Each member is logged once, not at every poll.
        Assert.Equal(
            3,
            replayed.LogLines.Count(line =>
                line.Line.Contains("down since the first poll; auth:", StringComparison.Ordinal)
            )
        );
        Assert.Equal(3, replayed.LogLines.Count);
    }

    private static List<string> Leading(Page page) =>
        [
            .. new[] { A, B, C, "127.0.0.1:18001", "127.0.0.1:18002", "127.0.0.1:18003" }.Where(member =>
                page[$"clustermgr_raft_state{{cluster=\"prod\",member=\"{member}\",state=\"leader\"}}"] == "1"
                && page.Of("clustermgr_up", member) == "1"
            ),
        ];

    /// <summary>The leader's own peer entry flickers after elections, but /metrics must never show the leader as
    /// inactive.</summary>
    private static void AssertLeadersAreActive(Page page)
    {
        foreach (var leader in Leading(page))
        {
            var node = page.Of("clustermgr_raft_leader_node_id", leader);
            Assert.DoesNotContain(page.Samples, sample =>
                sample.Value == "0"
                && sample.Key.StartsWith(
                    $"clustermgr_raft_peer_active{{cluster=\"prod\",peer=\"{node}\"",
                    StringComparison.Ordinal
                )
            );
        }
    }
}
