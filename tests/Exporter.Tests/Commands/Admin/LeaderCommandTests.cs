using ClustermgrSimulator.Faults;

namespace ClustermgrExporter.Tests.Commands.Admin;

public sealed class LeaderCommandTests : IDisposable
{
    private readonly AdminCliFixture _acted = new();

    public void Dispose() => _acted.Dispose();

    [Fact]
    public void LeaderShowListsTheLeaderFollowersAndTransferCandidates()
    {
        _acted.Cluster.Lag(2, 40);
        _acted.Cluster.SetReadOnly(3, true);
        Assert.Equal(
            (
                AdminResult.Done,
                """
                prod-z0: node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2
                  transfer    none under way
                  followers   10.0.0.2:9998, 10.0.0.3:9998
                  could lead  node 3 (10.0.0.3:9998) with lag 0, node 2 (10.0.0.2:9998) with lag 40

                """,
                ""
            ),
            _acted.Run("leader show")
        );
        Assert.Equal(
            (
                AdminResult.Done,
                """
                {
                  "version": 2,
                  "cluster": "prod-z0",
                  "leader": {
                    "node": "1",
                    "member": "10.0.0.1:9998",
                    "term": "7",
                    "transferTo": null
                  },
                  "followers": [
                    "10.0.0.2:9998",
                    "10.0.0.3:9998"
                  ],
                  "couldLead": [
                    "3",
                    "2"
                  ]
                }

                """,
                ""
            ),
            _acted.Run("leader show --output=json")
        );
    }

    [Fact]
    public void LeaderShowFailsWhenTheLeaderIsDown()
    {
        _acted.Break("kill 1");
        var (exit, output, error) = _acted.Run("leader show");
        Assert.Equal(
            (
                AdminResult.Undetermined,
                "cannot tell: only the leader's own list shows the members, and the leader 10.0.0.1:9998 does not "
                    + "answer\n"
            ),
            (exit, error)
        );
        Assert.StartsWith("prod-z0: the leader is not known here", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    // Only a follower's URL is given.
    [InlineData("--clustermgr.url=http://10.0.0.3:9998 --clustermgr.cluster=prod-z0")]
    public void LeaderTransferSendsTheRequestAndConfirmsTheNewLeader(string source)
    {
        var (exit, output, error) = _acted.Run($"leader transfer --peer=2 --yes {source}");
        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.Contains(
            "  POST http://10.0.0.1:9998/leadership/transfer\n  {\"peer_id\":2}\nsent: 200\ndone: node 2 "
                + "(10.0.0.2:9998) leads in term 8",
            output,
            StringComparison.Ordinal
        );
        Assert.Equal(2ul, _acted.Cluster.Leader);
    }

    [Theory]
    [InlineData("", 1, "node 1 (10.0.0.1:9998) leads already")]
    [InlineData("", 7, "there is no peer 7; the leader lists 1, 2, 3, 5")]
    [InlineData("", 5, "node 5 (10.0.0.5:10110) is a learner, and the server ignores a transfer to one")]
    [InlineData(
        "kill 2",
        2,
        "the leader has no contact with node 2 (10.0.0.2:10110), and would accept no writes until it gives up the transfer. "
            + "After an election this can last 10 s"
    )]
    public void ImpossibleTransferIsRefusedEvenWithForce(string broken, ulong target, string why)
    {
        _acted.Cluster.AddMember(5, "10.0.0.5:9998", "10.0.0.5:10110", learner: true);
        _acted.Break(broken);
        _acted.Pass(15);
        var (exit, _, error) = _acted.Run($"leader transfer --peer={target} --yes --force");
        Assert.Equal((AdminResult.Refused, $"refused: {why}\n"), (exit, error));
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    /// <summary>The leader occasionally reports even a healthy peer as inactive for about a second.</summary>
    [Fact]
    public void TransferSucceedsWhenAnInactivePeerIsActiveOnRecheck()
    {
        _acted.Break("isolate 2");
        _acted.Pass(20);
        Assert.Contains(
            "has no contact with node 2",
            _acted.Run("leader transfer --peer=2 --yes").Error,
            StringComparison.Ordinal
        );
        _acted.Break("heal 2");

        var (exit, _, error) = _acted.Run("leader transfer --peer=2 --yes");

        Assert.Equal((AdminResult.Done, ""), (exit, error));
    }

    [Fact]
    public void TransferToALaggingPeerIsRefusedUnlessForced()
    {
        _acted.Cluster.Lag(2, 1001);
        Assert.Equal(
            (
                AdminResult.Refused,
                "refused: node 2 (10.0.0.2:9998) lags 1001 entries behind: until it has caught up the leader takes "
                    + "no writes; --force sends it\n"
            ),
            _acted.Run("leader transfer --peer=2 --yes") is var (exit, _, error) ? (exit, error) : default
        );
        Assert.Equal(AdminResult.Done, _acted.Run("leader transfer --peer=2 --yes --force").Exit);

        using var within = new AdminCliFixture();
        within.Cluster.Lag(2, 1000);
        Assert.Equal(AdminResult.Done, within.Run("leader transfer --peer=2 --dry-run").Exit);
    }

    [Fact]
    public void TransferToAPeerThatCannotBePolledIsRefusedUnlessForced()
    {
        _acted.Cluster.SetFaults(2, new MemberFaults { RefuseTokens = true });
        Assert.Equal(
            (
                AdminResult.Refused,
                "refused: node 2 (10.0.0.2:10110) is not among the responding members; it may be 10.0.0.2:9998: "
                    + "HTTP 403: the member requires a token; "
                    + "configure the secret of its auth section; --force sends it\n"
            ),
            _acted.Run("leader transfer --peer=2 --yes") is var (exit, _, error) ? (exit, error) : default
        );
        Assert.Equal(AdminResult.Done, _acted.Run("leader transfer --peer=2 --yes --force").Exit);
    }

    /// <summary>A leader that does not apply committed entries would stall the whole cluster, so no command may
    /// recommend such a follower as the new leader.</summary>
    [Fact]
    public void TransferToAFollowerWithStalledApplyIsRefusedEvenWithForce()
    {
        _acted.Cluster.DelayApply(2, 500);
        var (exit, _, error) = _acted.Run("leader transfer --peer=2 --yes --force");
        Assert.Equal(
            (
                AdminResult.Refused,
                "refused: node 2 (10.0.0.2:9998) does not apply entries that are committed: it must not lead\n"
            ),
            (exit, error)
        );
        Assert.Contains("could lead  node 3 (10.0.0.3:9998) with lag 0\n", _acted.Run("leader show").Output, default);
        _acted.Cluster.DelayApply(3, 500);
        Assert.EndsWith("refuses to remove the leader\n", _acted.Run("member remove --peer=1 --yes").Error, default);
    }

    /// <summary>The read-only flag is meant for clients; clustermgr itself rejects nothing because of it.</summary>
    [Fact]
    public void TransferToAReadOnlyPeerSucceeds()
    {
        _acted.Cluster.SetReadOnly(2, true);
        Assert.Equal(AdminResult.Done, _acted.Run("leader transfer --peer=2 --yes").Exit);
    }

    [Fact]
    public void TransferIsReportedAsUnconfirmedWhenTheTargetIsHung()
    {
        _acted.BeforeSending = () => _acted.Break("hang 2");
        var (exit, output, error) = _acted.Run("leader transfer --peer=2 --yes --wait=4s");
        Assert.Equal(AdminResult.Unseen, exit);
        Assert.EndsWith("sent: 200\n", output, StringComparison.Ordinal);
        Assert.StartsWith(
            "not seen within 4s: node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2; it is still "
                + "handing over to node 2 (10.0.0.2:9998)\nlook again: clustermgr-exporter leader show ",
            error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void ControlCharactersInHostNamesAreEscapedInOutput()
    {
        _acted.Cluster.AddMember(5, "10.0.0.5:9998", "\u001b[31m高可用\u202e:10110", learner: true);
        var (_, output, _) = _acted.Run("member list");
        Assert.DoesNotContain('\u001b', output);
        Assert.DoesNotContain('\u202e', output);
        Assert.Contains("\\u001b[31m高可用\\u202e:10110  -              learner", output, StringComparison.Ordinal);
        var (_, _, error) = _acted.Run("leader transfer --peer=5 --yes");
        Assert.Equal(
            "refused: node 5 (\\u001b[31m高可用\\u202e:10110) is a learner, and the server ignores a transfer to one\n",
            error
        );
    }

    /// <summary>A member that is installing a snapshot forwards /stat to the leader.</summary>
    [Fact]
    public void TransferToAMemberThatForwardsStatIsRefused()
    {
        _acted.Break("fault 2 forward");

        var (exit, _, error) = _acted.Run("leader transfer --peer=2 --yes");

        Assert.Equal(AdminResult.Refused, exit);
        Assert.StartsWith(
            "refused: node 2 (10.0.0.2:10110) is not among the responding members; it may be 10.0.0.2:9998: answered "
                + "with the body of 10.0.0.1:9998 (node_id 1)",
            error,
            StringComparison.Ordinal
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }
}
