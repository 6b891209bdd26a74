namespace ClustermgrExporter.Tests.Commands.Admin;

public sealed class MemberCommandTests : IDisposable
{
    private const string Members =
        "--clustermgr.url=http://10.0.0.1:9998 --clustermgr.url=http://10.0.0.2:9998 "
        + "--clustermgr.url=http://10.0.0.3:9998 --clustermgr.cluster=prod-z0";
    private const string New = "member add --peer=4 --host=10.0.0.4:10110 --node-host=10.0.0.4:9998";

    private readonly AdminCliFixture _acted = new();

    public void Dispose() => _acted.Dispose();

    [Fact]
    public void MemberListShowsTheRoleAndStateOfEachPeerOfTheLeader()
    {
        _acted.Break("kill 3");
        _acted.Cluster.AddMember(5, "10.0.0.5:9998", "10.0.0.5:10110", learner: true);
        _acted.Pass(15);
        Assert.Equal(
            (
                AdminResult.Done,
                """
                prod-z0: node 1 (10.0.0.1:9998) leads in term 7; 3 voters and 1 learner, quorum 2
                  NODE  RAFT HOST       MEMBER         ROLE     STATE      LAG  HEARD  ANSWERS
                  1     10.0.0.1:10110  10.0.0.1:9998  leader   -          -    -      ok
                  2     10.0.0.2:10110  10.0.0.2:9998  voter    replicate  0    yes    ok
                  3     10.0.0.3:10110  -              voter    replicate  1    no     -
                  5     10.0.0.5:10110  -              learner  probe      -    no     -

                """,
                ""
            ),
            _acted.Run("member list")
        );
    }

    [Fact]
    public void MemberListPrintsJson()
    {
        _acted.Cluster.RemoveMember(3);
        var (exit, output, error) = _acted.Run("member list -o json");
        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.Equal(
            """
            {
              "version": 2,
              "cluster": "prod-z0",
              "voters": 2,
              "quorum": 2,
              "members": [
                {
                  "node": "1",
                  "raftHost": "10.0.0.1:10110",
                  "member": "10.0.0.1:9998",
                  "role": "leader",
                  "state": "replicate",
                  "lagEntries": 0,
                  "heard": null,
                  "answers": "ok"
                },
                {
                  "node": "2",
                  "raftHost": "10.0.0.2:10110",
                  "member": "10.0.0.2:9998",
                  "role": "voter",
                  "state": "replicate",
                  "lagEntries": 0,
                  "heard": true,
                  "answers": "ok"
                }
              ],
              "notListed": [
                "10.0.0.3:9998"
              ]
            }

            """,
            output
        );
    }

    [Fact]
    public void MemberListFindsTheLeaderThroughAFollower()
    {
        var (exit, output, _) = _acted.Run("member list --clustermgr.url=http://10.0.0.2:9998");
        Assert.Equal(AdminResult.Done, exit);
        Assert.Contains("  1     10.0.0.1:10110  10.0.0.1:9998  leader", output, StringComparison.Ordinal);
        Assert.Contains("  3     10.0.0.3:10110  10.0.0.3:9998  voter", output, StringComparison.Ordinal);
    }

    [Fact]
    public void MemberListFailsWhenTheLeaderIsDown()
    {
        _acted.Break("kill 1");
        Assert.Equal(
            (
                AdminResult.Undetermined,
                "",
                "cannot tell: only the leader's own list shows the members, and the leader 10.0.0.1:9998 does not "
                    + "answer\n"
            ),
            _acted.Run("member list")
        );
    }

    [Fact]
    public void MemberAddSendsTheRequestAndConfirmsTheNewVoter()
    {
        _acted.Typed = "y";
        Assert.Equal(AdminResult.Done, _acted.Run(New).Exit);
        Assert.Equal(
            """
            prod-z0: node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2
            a member that starts empty reports no space for five minutes: if access services reach 10.0.0.4:9998 meanwhile, their writes fail intermittently
            warning: 4 voters tolerate as many failures as 3: an odd number is better
            addresses from --clustermgr.url
            to be sent, once:
              POST http://10.0.0.1:9998/member/add
              {"peer_id":4,"host":"10.0.0.4:10110","member_type":2,"node_host":"10.0.0.4:9998"}
            send it? [y/N] y
            sent: 200
            done: the leader lists node 4 (10.0.0.4:10110) as a voter; now node 1 (10.0.0.1:9998) leads in term 7; 4 voters, quorum 3
            next: start its process with nodeId 4, empty metadata directories (db_path, raft_wal_dir), a raft_node_config.members of exactly the present members, itself included, and an unused port in bind_addr, so that no client reaches it; when member list shows that it has caught up, restore bind_addr, restart it, and add it to the exporter's configuration

            """,
            _acted.Screen
        );
        Assert.Contains(_acted.Cluster.Members, member =>
            member is { Id: 4, Learner: false, RaftHost: "10.0.0.4:10110", HttpHost: "10.0.0.4:9998" }
        );
    }

    [Fact]
    public void MemberAddAddsALearnerWithoutWarnings()
    {
        var (exit, output, error) = _acted.Run($"{New} --learner --yes");
        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.Contains("\"member_type\":1,", output, StringComparison.Ordinal);
        Assert.Contains("as a learner; now", output, StringComparison.Ordinal);
        Assert.Contains(_acted.Cluster.Members, member => member is { Id: 4, Learner: true });
    }

    [Theory]
    [InlineData(
        "--peer=2 --host=10.0.0.4:10110 --node-host=10.0.0.4:9998",
        "node 2 (10.0.0.2:9998) is listed already; use an ID that no member ever had"
    )]
    [InlineData(
        "--peer=5 --host=10.0.0.4:10110 --node-host=10.0.0.4:9998",
        "node 5 (10.0.0.5:10110) is listed already, as a learner, and a learner is never promoted: remove it, empty "
            + "its metadata directories, and add it under a new id"
    )]
    [InlineData(
        "--peer=4 --host=10.0.0.2:10110 --node-host=10.0.0.4:9998",
        "10.0.0.2:10110 is the raft address of node 2 (10.0.0.2:9998)"
    )]
    [InlineData(
        "--peer=4 --host=10.0.0.4:9998 --node-host=10.0.0.3:10110",
        "10.0.0.3:10110 is the raft address of node 3 (10.0.0.3:9998); --node-host is the HTTP address"
    )]
    public void MemberAddRefusesADuplicateIdOrRaftAddressEvenWithForce(string member, string why)
    {
        _acted.Cluster.AddMember(5, "10.0.0.5:9998", "10.0.0.5:10110", learner: true);
        var (exit, _, error) = _acted.Run($"member add {member} --yes --force");
        Assert.Equal((AdminResult.Refused, $"refused: {why}\n"), (exit, error));
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void MemberAddRefusesADuplicateHttpAddressUnlessForced()
    {
        var call = "member add --peer=4 --host=10.0.0.4:10110 --node-host=10.0.0.3:9998 --learner --yes";
        Assert.Equal(
            (
                AdminResult.Refused,
                "refused: 10.0.0.3:9998 is the HTTP address of node 3 (10.0.0.3:9998); --force sends it\n"
            ),
            _acted.Run(call) is var (exit, _, error) ? (exit, error) : default
        );
        Assert.Equal(AdminResult.Done, _acted.Run($"{call} --force").Exit);
    }

    /// <summary>clustermgr accepts any address, so an unreachable voter would count toward the quorum.</summary>
    [Theory]
    [InlineData("10.0.0.4:28114", "10.0.0.4:28110", "10.0.0.4:28114", 200, "10.0.0.4:28114 answers /stat")]
    [InlineData("10.0.0.4:28114", "10.0.0.4:28110", "10.0.0.4:28114", 403, "10.0.0.4:28114 answers /stat")]
    [InlineData("10.0.0.4:28114", "10.0.0.4:28110", "10.0.0.4:28110", 404, "10.0.0.4:28110 answers and has no /stat")]
    [InlineData(
        "10.0.0.4:9998",
        "10.0.0.4:10110",
        "",
        0,
        "the other members have the raft port 10110 and the HTTP port 9998"
    )]
    [InlineData("127.0.0.1:10110", "10.0.0.4:9998", "", 0, "127.0.0.1:10110 is a loopback address")]
    public void MemberAddRefusesSwappedOrLoopbackAddressesUnlessForced(
        string host,
        string node,
        string answers,
        int status,
        string why
    )
    {
        _acted.Network = cluster => new Answering(answers, status, cluster);
        var call = $"member add --peer=4 --host={host} --node-host={node} --learner --yes";

        var (exit, _, error) = _acted.Run(call);

        Assert.Equal(AdminResult.Refused, exit);
        Assert.StartsWith($"refused: {why}", error, StringComparison.Ordinal);
        Assert.EndsWith("; --force sends it\n", error, StringComparison.Ordinal);
        Assert.Equal(0, _acted.Cluster.WritesReceived);
        Assert.Equal(AdminResult.Done, _acted.Run($"{call} --force").Exit);
    }

    /// <summary>Simulates a process at the given address that responds to every request with one status code.</summary>
    private sealed class Answering(string address, int status, HttpMessageHandler cluster) : DelegatingHandler(cluster)
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct) =>
            request.RequestUri!.Authority == address
                ? Task.FromResult(new HttpResponseMessage((HttpStatusCode)status))
                : base.SendAsync(request, ct);
    }

    [Fact]
    public void MemberAddRefusesAVoterThatWouldBreakTheQuorumUnlessForced()
    {
        _acted.Break("kill 3");
        var (exit, _, error) = _acted.Run($"{New} --yes");
        Assert.Equal(
            (
                AdminResult.Refused,
                """
                warning: 4 voters tolerate as many failures as 3: an odd number is better
                refused: with it 4 voters need a majority of 3, and only 2 of them are healthy until it runs and has caught up: nothing could be stored meanwhile; repair or remove the others first; --force sends it

                """
            ),
            (exit, error)
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
        Assert.StartsWith(
            "forced: ",
            _acted.Run($"{New} --dry-run --force").Error.Split('\n')[1],
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "",
        "--peer is missing; write the node id, such as --peer=4\n--host is missing; write it as --host=10.0.0.4:10110\n"
            + "--node-host is missing; write it as --node-host=10.0.0.4:9998\n"
    )]
    [InlineData("--peer=0 --host=a:1 --node-host=b:2", "--peer is \"0\"; write a node id, a number from 1 on\n")]
    [InlineData(
        "--peer=4 --host=10.0.0.4 --node-host=http://10.0.0.4:9998",
        "--host \"10.0.0.4\" is not a host:port; write it without a scheme, such as 10.0.0.4:10110\n--node-host "
            + "\"http://10.0.0.4:9998\" is not a host:port; write it without a scheme, such as 10.0.0.4:9998\n"
    )]
    [InlineData(
        "--peer=4 --host=10.0.0.4:70000 --node-host=10.0.0.4:9998/",
        "--host \"10.0.0.4:70000\" is not a host:port; write it without a scheme, such as 10.0.0.4:10110\n--node-host "
            + "\"10.0.0.4:9998/\" is not a host:port; write it without a scheme, such as 10.0.0.4:9998\n"
    )]
    [InlineData(
        "--peer=4 --host=a:1 --node-host=a:1",
        "--host and --node-host must differ: the first is for raft, the second for HTTP\n"
    )]
    public void MemberAddRejectsMissingOrMalformedFlags(string member, string why) =>
        Assert.Equal((AdminResult.Undetermined, "", why), _acted.Run($"member add {member} --yes"));

    [Fact]
    public void MemberRemoveSendsTheRequestAndConfirmsTheRemoval()
    {
        Assert.Equal(
            (
                AdminResult.Done,
                """
                prod-z0: node 1 (10.0.0.1:9998) leads in term 7; 3 voters, quorum 2
                from a minute after the removal until its process is stopped, clients' writes fail intermittently
                to remove: node 3 (10.0.0.3:9998), a healthy voter
                addresses from --clustermgr.url
                to be sent, once:
                  POST http://10.0.0.1:9998/member/remove
                  {"peer_id":3}
                sent: 200
                done: the leader no longer lists node 3 (10.0.0.3:9998); now node 1 (10.0.0.1:9998) leads in term 7; 2 voters, quorum 2
                next: stop its process, or clients' writes fail intermittently from about a minute after the removal; then take it out of the configuration of all services and of the exporter

                """,
                "warning: 2 voters remain: an even number; replace the member soon\n"
            ),
            _acted.Run("member remove --peer=3 --yes")
        );
    }

    /// <summary>An operator runs the command on the host that is being decommissioned.</summary>
    [Theory]
    [InlineData("--clustermgr.url=http://10.0.0.3:9998")]
    [InlineData("--clustermgr.url=http://10.0.0.3:9998 --clustermgr.url=http://10.0.0.2:9998")]
    public void MemberRemoveWorksThroughTheUrlOfTheRemovedMember(string members)
    {
        var (exit, output, error) = _acted.Run($"member remove --peer=3 --yes {members}");

        Assert.Equal((AdminResult.Done, true), (exit, error.Contains("warning: 2 voters", StringComparison.Ordinal)));
        Assert.Contains("done: the leader no longer lists node 3", output, StringComparison.Ordinal);
        if (members.Contains("10.0.0.2", StringComparison.Ordinal))
        {
            Assert.Equal(AdminResult.Done, _acted.Run($"member list {members}").Exit);
        }
    }

    [Fact]
    public void MemberAddRefusesAnIdWhoseOldProcessIsStillRunning()
    {
        const string Again = "member add --peer=3 --host=10.0.0.4:10110 --node-host=10.0.0.4:9998 --yes";
        Assert.Equal(AdminResult.Done, _acted.Run("member remove --peer=3 --yes").Exit);

        var (exit, _, error) = _acted.Run(Again);

        Assert.Equal(AdminResult.Refused, exit);
        Assert.Contains("10.0.0.3:9998 still answers as node 3", error, StringComparison.Ordinal);
        Assert.DoesNotContain("10.0.0.3", _acted.Run("leader show").Output, StringComparison.Ordinal);
    }

    [Fact]
    public void MemberRemoveRefusesTheLeaderAndSuggestsATransfer()
    {
        var (exit, _, error) = _acted.Run("member remove --peer=1 --yes --force");
        Assert.Equal(
            (
                AdminResult.Refused,
                "refused: node 1 (10.0.0.1:9998) leads, and the server refuses to remove the leader; "
                    + $"hand leadership over first: clustermgr-exporter leader transfer --peer=2 {Members}\n"
            ),
            (exit, error)
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);

        Assert.Equal(AdminResult.Done, _acted.Run(error.Trim().Split("clustermgr-exporter ")[1] + " --yes").Exit);
        Assert.Equal(AdminResult.Done, _acted.Run("member remove --peer=1 --yes").Exit);
    }

    /// <summary>A voter whose HTTP address cannot be found may be dead, and the leader needs time to detect
    /// that.</summary>
    [Fact]
    public void MemberRemoveWaitsOnceWhenARemainingVoterCannotBeFound()
    {
        _acted.Cluster.SetHost(2, "10.0.0.2:7000");

        var (exit, _, error) = _acted.Run("member remove --peer=3 --yes --force --clustermgr.url=http://10.0.0.1:9998");

        Assert.Equal(AdminResult.Done, exit);
        Assert.Equal(1, Regex.Count(error, "waiting 21 s"));
    }

    [Fact]
    public void MemberRemoveRefusesAnUnknownPeer() =>
        Assert.Equal(
            (AdminResult.Refused, "refused: there is no peer 7; the leader lists 1, 2, 3\n"),
            _acted.Run("member remove --peer=7 --yes --force") is var (exit, _, error) ? (exit, error) : default
        );

    [Fact]
    public void RemovingAHealthyVoterIsRefusedEvenWithForceWhileAnotherIsDead()
    {
        _acted.Break("kill 3"); // the leader still reports node 3 as active
        var (exit, _, error) = _acted.Run("member remove --peer=2 --yes --force");
        Assert.Equal(AdminResult.Refused, exit);
        Assert.StartsWith(
            "waiting 21 s: not every voter that must remain answers here",
            error,
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "refused: 2 voters would remain, of which 2 must be healthy and 1 is: the cluster would stop, and the "
                + "member could not be added again\n",
            error,
            StringComparison.Ordinal
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void MemberRemoveAcceptsADeadVoter()
    {
        _acted.Break("kill 3");
        Assert.Equal(AdminResult.Done, _acted.Run("member remove --peer=3 --yes").Exit);
    }

    [Fact]
    public void MemberRemoveRequiresForceWhenOnlyOneVoterWouldRemain()
    {
        Assert.Equal(AdminResult.Done, _acted.Run("member remove --peer=3 --yes").Exit);
        var (exit, _, error) = _acted.Run("member remove --peer=2 --yes");
        Assert.Equal(AdminResult.Refused, exit);
        Assert.EndsWith(
            "refused: 1 voter would remain, with the only copy of the metadata: add a member first; --force sends it\n",
            error,
            StringComparison.Ordinal
        );
        Assert.Equal(AdminResult.Done, _acted.Run("member remove --peer=2 --yes --force").Exit);
    }

    /// <summary>A variable left over from a script must not decide which member a command changes.</summary>
    [Theory]
    [InlineData("member remove --yes", "PEER", "2", "--peer")]
    [InlineData("leader transfer --yes", "PEER", "2", "--peer")]
    [InlineData("member add --peer=4 --node-host=10.0.0.4:9998 --yes", "HOST", "10.0.0.4:10110", "--host")]
    [InlineData("member add --peer=4 --host=10.0.0.4:10110 --yes", "NODE_HOST", "10.0.0.4:9998", "--node-host")]
    [InlineData(New + " --yes", "LEARNER", "true", "--learner")]
    public void WriteArgumentsFromEnvironmentVariablesAreRejected(
        string call,
        string variable,
        string value,
        string flag
    )
    {
        _acted.Set($"CLUSTERMGR_EXPORTER_{variable}", value);
        var (exit, _, error) = _acted.Run(call);
        Assert.Equal(AdminResult.Undetermined, exit);
        Assert.Contains(
            $"CLUSTERMGR_EXPORTER_{variable} is set to \"{value}\", and a write takes {flag} only from the command line",
            error,
            StringComparison.Ordinal
        );
        Assert.Equal(0, _acted.Cluster.WritesReceived);
    }

    [Fact]
    public void RemovingAHealthyVoterRequiresForceWhileAnotherLags()
    {
        _acted.Cluster.Lag(3, 5000);
        var (exit, _, error) = _acted.Run("member remove --peer=2 --yes");
        Assert.Equal(AdminResult.Refused, exit);
        Assert.EndsWith(
            "and 1 is: it would depend on voters that lag or do not answer; --force sends it\n",
            error,
            StringComparison.Ordinal
        );
        Assert.Equal(AdminResult.Done, _acted.Run("member remove --peer=2 --yes --force").Exit);
    }

    [Fact]
    public void LearnerCanBeRemovedWhileAVoterIsDead()
    {
        _acted.Break("kill 3");
        _acted.Cluster.AddMember(5, "10.0.0.5:9998", "10.0.0.5:10110", learner: true);
        Assert.Equal(
            (AdminResult.Done, ""),
            _acted.Run("member remove --peer=5 --yes") is var (exit, _, error) ? (exit, error) : default
        );
    }

    [Fact]
    public void MemberAddReportsTheServerErrorWhenTheIdIsTakenConcurrently()
    {
        _acted.BeforeSending = () => _acted.Cluster.AddMember(4, "10.0.0.9:9998", "10.0.0.9:10110", learner: false);
        var (exit, _, error) = _acted.Run($"{New} --yes");
        Assert.Equal(AdminResult.Refused, exit);
        Assert.EndsWith(
            "the server refused it, and nothing has changed: HTTP 910: duplicated member info\n",
            error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void MemberRemoveRefusesAMemberThatIsConfiguredUnderTwoNames()
    {
        _acted.Network = cluster => new Alias("node2.example", "10.0.0.2", cluster);
        var (exit, _, error) = _acted.Run(
            $"member remove --peer=2 --dry-run {Members} --clustermgr.url=http://node2.example:9998"
        );
        Assert.Equal(AdminResult.Refused, exit);
        Assert.Matches(
            @"^refused: node 2 \(\S+\) answers, and is listed twice in the configuration: delete \S+ there instead",
            error
        );
    }

    /// <summary>Makes a host reachable under a second name.</summary>
    private sealed class Alias(string name, string host, HttpMessageHandler cluster) : DelegatingHandler(cluster)
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            if (request.RequestUri!.Host == name)
            {
                request.RequestUri = new UriBuilder(request.RequestUri) { Host = host }.Uri;
            }
            return base.SendAsync(request, ct);
        }
    }

    [Fact]
    public void LearnerInAnOldTermDoesNotBlockWritesOrItsOwnRemoval()
    {
        _acted.Cluster.AddMember(4, "10.0.0.4:9998", "10.0.0.4:10110", learner: true);
        _acted.Cluster.Start(4);
        _acted.Pass(10);
        _acted.Break("isolate 4; transfer 2");
        _acted.Pass(60);
        var all = string.Join(
            ' ',
            _acted.Cluster.Members.Select(member => $"--clustermgr.url=http://{member.HttpHost}")
        );

        Assert.Equal((AdminResult.Done, ""), Run($"task disable balance --yes {all}"));
        Assert.Equal((AdminResult.Done, ""), Run($"member remove --peer=4 --yes {all}"));

        (int, string) Run(string line) => _acted.Run(line) is var (exit, _, error) ? (exit, error) : default;
    }
}
