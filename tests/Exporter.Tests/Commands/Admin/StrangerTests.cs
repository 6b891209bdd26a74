namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Commands must never write to a "stranger": a member of another cluster that listens at the address which a
/// follower reports for its leader.</summary>
public sealed class StrangerTests : IDisposable
{
    private const string Follower = "http://10.0.0.2:9998";

    private readonly AdminCliFixture _acted = new();
    private readonly List<string> _written = [];
    private readonly HashSet<string> _asked = new(StringComparer.Ordinal);
    private SimulatedCluster? _stranger;

    public void Dispose()
    {
        _stranger?.Dispose();
        _acted.Dispose();
    }

    /// <summary>The other cluster differs from the expected leader in term, node ID, peers or role.</summary>
    [Theory]
    [InlineData(1, 900, 3, 1, "there node 1 answers, as leader in term 900: another cluster's member, or an election ")]
    [InlineData(3, 7, 3, 3, "there node 3 answers, as leader in term 7: ")]
    [InlineData(1, 7, 1, 1, "there the leader that answers has no node 2 among its peers: ")]
    [InlineData(1, 7, 3, 3, "there node 3 answers, as a follower in term 7: ")]
    public void WriteIsRefusedWhenTheLeaderAddressBelongsToAnotherCluster(
        ulong leader,
        ulong term,
        int members,
        int member,
        string why
    )
    {
        StartStranger("10.0.0.9:9999", leader, term, members, member);
        Refused(
            "refused: 10.0.0.2:9998 (node 2) names node 1 as its leader in term 7, at 10.0.0.9:9999, and " + why,
            Follower
        );
    }

    [Theory]
    [InlineData(
        "127.7.7.7:9999",
        "127.7.7.7:9999 is a loopback address of its own machine; query the leader at its own "
    )]
    [InlineData("db.localhost:9999", "db.localhost:9999 is a loopback address of its own machine; query ")]
    [InlineData("localhost.:9999", "localhost.:9999 is a loopback address of its own machine; query ")]
    [InlineData("[::1]:9999", "[::1]:9999 is a loopback address of its own machine; query ")]
    [InlineData("[::ffff:127.0.0.2]:9999", "[::ffff:127.0.0.2]:9999 is a loopback address of its own machine; query ")]
    [InlineData("0.0.0.0:9999", "its address \"0.0.0.0:9999\" is none; query the leader ")]
    [InlineData("[::]:9999", "its address \"[::]:9999\" is none; query the leader ")]
    [InlineData("[::ffff:0.0.0.0]:9999", "its address \"[::ffff:0.0.0.0]:9999\" is none; query the leader ")]
    public void LoopbackOrWildcardLeaderAddressFromARemoteFollowerIsNotContacted(string named, string why)
    {
        StartStranger(named, term: 7);
        Refused($"refused: the leader (node 1) is not asked: {why}", Follower);
        Assert.DoesNotContain(named, _asked);
    }

    /// <summary>Both clusters run on the same host as the command, as in the example configurations of
    /// CubeFS.</summary>
    [Fact]
    public void LoopbackLeaderAddressFromALocalFollowerIsContactedAndVerified()
    {
        StartStranger("127.0.0.1:9999", follower: "127.0.0.1:9998");
        Refused("at 127.0.0.1:9999, and there node 1 answers, as leader in term 900", "http://127.0.0.1:9998");
    }

    [Fact]
    public void WriteGoesToTheVerifiedLeaderThatAFollowerReports()
    {
        RecordRequests();
        var (exit, output, error) = Run("task disable disk_repair --yes", Follower);
        Assert.True(exit == AdminResult.Done, error);
        Assert.Contains("POST http://10.0.0.1:9998/config/set", output, StringComparison.Ordinal);
        Assert.Equal(["10.0.0.1:9998"], _written);
    }

    [Theory]
    [InlineData("leader show")]
    [InlineData("member list")]
    public void ReadCommandsFailWhenTheLeaderAddressBelongsToAnotherCluster(string verb)
    {
        StartStranger("10.0.0.9:9999");
        var (exit, _, error) = Run(verb, Follower);
        Assert.Equal(AdminResult.Undetermined, exit);
        Assert.Contains(
            "cannot tell: 10.0.0.2:9998 (node 2) names node 1 as its leader in term 7, at 10.0.0.9:9999",
            error,
            StringComparison.Ordinal
        );
    }

    /// <summary>Members of two clusters are configured by mistake, and the other cluster has the higher term.</summary>
    [Fact]
    public void WriteIsRefusedWhenMembersOfTwoClustersAreConfigured()
    {
        StartStranger("10.0.0.9:9999", leader: 3, member: 3, strangersSubnet: "10.0.9.");
        Refused(
            "refused: 10.0.0.1:9998 lists node 1 at 10.0.0.1:10110, 10.0.0.9:9999 at 10.0.9.1:10110: they belong to "
                + "two clusters; name members of one only",
            "http://10.0.0.1:9998",
            "http://10.0.0.9:9999"
        );
    }

    /// <summary>Another cluster's leader is configured by mistake together with this cluster's followers. In each case,
    /// only one property (peers or term) reveals the mistake.</summary>
    [Theory]
    [InlineData(
        1,
        7,
        "10.0.0.9:9999",
        "follows node 1, and 10.0.0.9:9999 (node 1) leads in term 7 without it among its peers: it was removed, or "
            + "they belong to two clusters; name members of one only"
    )]
    [InlineData(
        3,
        900,
        "10.0.0.1:9999",
        "follows node 1 in term 7, and 10.0.0.1:9999 (node 1) leads in term 900: an election may be in progress, so try again in 20 s, or they belong to two "
    )]
    public void WriteIsRefusedWhenTheConfiguredLeaderBelongsToAnotherCluster(
        int members,
        ulong term,
        string address,
        string why
    )
    {
        // The other cluster's leader reports the same address as this cluster's leader, as happens with the example
        // configurations of CubeFS.
        StartStranger(
            address,
            term: term,
            members: members,
            strangerReportedAddress: "10.0.0.1:9998",
            followerLeaderAddress: "10.0.0.1:9998"
        );
        Refused(
            $"refused: 10.0.0.2:9998 (node 2) {why}",
            $"http://{address}",
            "http://10.0.0.2:9998",
            "http://10.0.0.3:9998"
        );
    }

    /// <summary>The two clusters have the same node IDs and the same term. Only their committed metadata
    /// differs.</summary>
    [Fact]
    public void WriteIsRefusedWhenTheLeaderOfAnotherClusterHasTheSameTerm()
    {
        StartStranger("10.0.0.9:9999", term: 7, strangersSubnet: "10.0.9.", followerLeaderAddress: "10.0.0.1:9998");
        _acted.Cluster.Lag(3, 50);
        Refused(
            "has another address for its leader than 10.0.0.9:9999, and other metadata: they belong to two clusters",
            "http://10.0.0.9:9999",
            "http://10.0.0.2:9998",
            "http://10.0.0.3:9998"
        );
    }

    /// <summary>One URL points to a follower of another cluster, which has a higher term and an unreachable
    /// leader.</summary>
    [Fact]
    public void FollowerOfAnotherClusterIsIgnoredOnlyWhenAFollowerConfirmsTheLeader()
    {
        StartStranger("10.0.0.9:9999", member: 3);
        Refused(
            "they belong to two clusters; name members of one only",
            "http://10.0.0.1:9998",
            "http://10.0.0.9:9999"
        );
        Run("task disable disk_repair --yes", "http://10.0.0.1:9998", "http://10.0.0.3:9998", "http://10.0.0.9:9999");
        Assert.Equal(["10.0.0.1:9998"], _written);
    }

    /// <summary>A removed member keeps reporting its last known leader and term, as it does in a real
    /// cluster.</summary>
    [Fact]
    public void RemovedMemberThatIsStillRunningDoesNotBlockWrites()
    {
        _acted.Cluster.RemoveMember(3);
        RecordRequests();
        var (exit, _, error) = _acted.Run("task disable disk_repair --yes");
        Assert.Equal((AdminResult.Done, ""), (exit, error));
        Assert.Equal(["10.0.0.1:9998"], _written);
    }

    /// <summary>Asserts that every write command is refused and sends nothing, even with --force.</summary>
    private void Refused(string why, params string[] urls)
    {
        foreach (var verb in EveryWriteTests.Lines)
        {
            var (exit, _, error) = Run($"{verb} --yes --force", urls);
            Assert.Equal(AdminResult.Refused, exit);
            Assert.Contains(why, error, StringComparison.Ordinal);
        }
        Assert.Empty(_written);
    }

    private (int Exit, string Output, string Error) Run(string verb, params string[] urls) =>
        _acted.Run(
            $"{verb} --clustermgr.cluster=prod-z0 {string.Join(' ', urls.Select(url => $"--clustermgr.url={url}"))}"
        );

    private void RecordRequests() => _acted.Network = cluster => new InterceptingHandler(cluster, this);

    /// <summary>Starts a second cluster at the address, and makes the follower report it as its leader's
    /// address.</summary>
    private void StartStranger(
        string address,
        ulong leader = 1,
        ulong term = 900,
        int members = 3,
        int member = 1,
        string follower = "10.0.0.2:9998",
        string strangersSubnet = "10.0.0.",
        string? strangerReportedAddress = null,
        string? followerLeaderAddress = null
    )
    {
        _stranger = new SimulatedCluster(
            new SimulatorOptions
            {
                FirstLeader = leader,
                FirstTerm = term,
                Members = members,
                WritesPerSecond = 0,
            },
            _acted.Clock
        );
        _acted.Network = cluster => new InterceptingHandler(cluster, this)
        {
            StrangerAddress = address,
            Stranger = new HttpMessageInvoker(new SimulatorHandler([_stranger], _acted.Clock)),
            StrangersHost = $"10.0.0.{member}:9998",
            Follower = follower,
            StrangersSubnet = strangersSubnet,
            StrangerReportedAddress = strangerReportedAddress,
            FollowerLeaderAddress = followerLeaderAddress ?? address,
        };
    }

    private sealed class InterceptingHandler(HttpMessageHandler cluster, StrangerTests test)
        : DelegatingHandler(cluster)
    {
        public string StrangerAddress { get; init; } = "10.0.0.1:9998";
        public HttpMessageInvoker? Stranger { get; init; }
        public string StrangersHost { get; init; } = "";
        public string Follower { get; init; } = "10.0.0.2:9998";
        public string StrangersSubnet { get; init; } = "10.0.0.";

        /// <summary>The address that the other cluster's leader reports for itself. If null, it reports its real
        /// address.</summary>
        public string? StrangerReportedAddress { get; init; }

        /// <summary>The leader address that the follower reports.</summary>
        public string? FollowerLeaderAddress { get; init; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var asked = request.RequestUri!.Authority;
            test._asked.Add(asked);
            if (request.Method == HttpMethod.Post)
            {
                test._written.Add(asked);
            }
            if (asked == new Uri($"http://{StrangerAddress}").Authority && Stranger is not null)
            {
                request.RequestUri = new Uri($"http://{StrangersHost}{request.RequestUri.PathAndQuery}");
                var strange = await RewrittenAsync(
                    await Stranger.SendAsync(request, cancellationToken),
                    "10.0.0.",
                    StrangersSubnet,
                    cancellationToken
                );
                return await RewrittenAsync(
                    strange,
                    StrangersHost,
                    StrangerReportedAddress ?? StrangersHost,
                    cancellationToken
                );
            }
            if (asked == Follower)
            {
                request.RequestUri = new Uri($"http://10.0.0.2:9998{request.RequestUri.PathAndQuery}");
            }
            var response = await base.SendAsync(request, cancellationToken);
            return asked == Follower
                ? await RewrittenAsync(
                    response,
                    "10.0.0.1:9998",
                    FollowerLeaderAddress ?? StrangerAddress,
                    cancellationToken
                )
                : response;
        }

        private static async Task<HttpResponseMessage> RewrittenAsync(
            HttpResponseMessage response,
            string from,
            string to,
            CancellationToken ct
        )
        {
            if (from == to)
            {
                return response;
            }
            var body = await response.Content.ReadAsStringAsync(ct);
            response.Content = new StringContent(
                body.Replace(from, to, StringComparison.Ordinal),
                Encoding.UTF8,
                "application/json"
            );
            return response;
        }
    }
}
