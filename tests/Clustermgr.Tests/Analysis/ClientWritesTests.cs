using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Whether clients can write. A client decides this from the /stat response of a member.</summary>
public sealed class ClientWritesTests
{
    private static readonly IdcReading Live = new()
    {
        Idc = "z0",
        Available = 8,
        Expired = 0,
        Chunks = 1000,
        ChunksFree = 600,
    };

    private static readonly IdcReading Silent = Live with { Idc = "z1", Expired = 2 };

    [Fact]
    public void ClientsWriteToAHealthyCluster() =>
        Assert.Equal((ClientCan.Yes, "yes"), DescribeWrites(Leading(), Following(2), Following(3)));

    [Fact]
    public void WritesAreIntermittentOnceAPartitionedMemberReportsNoSpace()
    {
        var partitioned = Follower(3, 5, 0).WithSpace(Live);

        Assert.Equal((ClientCan.Yes, "yes"), DescribeWrites(Leading(), Following(2), partitioned));
        Assert.Equal(
            (ClientCan.Sometimes, "intermittently: c is partitioned from the other members"),
            DescribeWrites(Leading(), Following(2), Full(partitioned))
        );
    }

    /// <summary>Hosts expire on all members, because heartbeats that are sent to the partitioned member are
    /// lost.</summary>
    [Fact]
    public void PartitionedMemberIsBlamedForHostsThatExpireOnAllMembers() =>
        Assert.Equal(
            (ClientCan.Sometimes, "intermittently: c is partitioned from the other members"),
            DescribeWrites(
                Full(Leading().WithSpace(Silent)),
                Full(Following(2).WithSpace(Silent)),
                Full(Follower(3, 5, 0).WithSpace(Silent))
            )
        );

    [Fact]
    public void ExpiredDisksAreReportedAsTooFewLiveHostsNotAsFullDisks() =>
        Assert.Equal(
            (ClientCan.No, "no: too few live hosts in z1"),
            DescribeWrites(
                Full(Leading().WithSpace(Live, Silent)),
                Full(Following(2).WithSpace(Live, Silent)),
                Full(Following(3).WithSpace(Live, Silent))
            )
        );

    /// <summary>One disk of a full IDC was replaced: all hosts are live, but a stripe needs more hosts with free
    /// chunks.</summary>
    [Fact]
    public void NoSpaceWithoutExpiredDisksIsReportedAsTooFewHostsWithFreeChunks() =>
        Assert.Equal(
            (ClientCan.No, "no: too few hosts have free chunks"),
            DescribeWrites(
                Full(Leading().WithSpace(Live with { ChunksFree = 60 })),
                Full(Following(2).WithSpace(Live with { ChunksFree = 60 })),
                Full(Following(3).WithSpace(Live with { ChunksFree = 60 }))
            )
        );

    [Fact]
    public void FullDisksAreNotReportedAsTooFewHosts()
    {
        var full = Silent with { ChunksFree = 3 };

        Assert.Equal(
            (ClientCan.No, "no: the disks are full"),
            DescribeWrites(
                Full(Leading().WithSpace(full)),
                Full(Following(2).WithSpace(full)),
                Full(Following(3).WithSpace(full))
            )
        );
    }

    /// <summary>CubeFS master subtracts reserved space from writable_space.</summary>
    [Fact]
    public void ReachingTheReservedSpaceIsReportedAsFullDisks()
    {
        var full = Full(Leading());

        Assert.Equal(
            (ClientCan.No, "no: the disks are full"),
            DescribeWrites(full with { Blobnodes = full.Blobnodes! with { Reserved = 1 << 30 } })
        );
    }

    /// <summary>clustermgr does not count read-only disks as available.</summary>
    [Fact]
    public void ClientsCannotWriteWhenEveryDiskIsReadOnly() =>
        Assert.Equal(
            (ClientCan.No, "no: every disk is read-only"),
            DescribeWrites(Full(Leading().WithSpace(Live with { Available = 0, Readonly = 8 })))
        );

    /// <summary>A member may omit writable_space from /stat.</summary>
    [Fact]
    public void WriteStatusIsUnknownWithOneReadOnlyDiskAndNoWritableSpaceField()
    {
        var leader = Leading().WithSpace(Live with { Readonly = 1 });

        Assert.Null(
            Analyse(leader with { Blobnodes = leader.Blobnodes! with { Writable = null } }).Clients.ForAlerts.Writes
        );
    }

    [Theory]
    [InlineData(0, 0, "no: there is no volume that can be written")] // a new cluster
    [InlineData(6, 0, "no: there is no volume that can be written")] // all volumes are locked
    [InlineData(6, 2, "yes")] // the proxies hold two volumes
    public void ClientsCannotWriteWithoutAnAllocatableOrActiveVolume(long total, long active, string text) =>
        Assert.Equal(
            text,
            DescribeWrites(
                Leading() with
                {
                    Volumes = new()
                    {
                        Total = total,
                        Allocatable = 0,
                        Active = active,
                    },
                }
            ).Text
        );

    /// <summary>writable_space does not reveal a dead IDC: it even rises when a whole IDC fails.</summary>
    [Theory]
    [InlineData(0, 8, "no: no volume can be allocated without the expired disks in z1")]
    [InlineData(0, 0, "yes")] // the proxies keep using the volumes that they hold
    [InlineData(5, 8, "yes")]
    public void DeadIdcIsDetectedWhenTheLeaderHasNoAllocatableVolumes(long allocatable, long expired, string text)
    {
        IdcReading[] idcs = [Live, Live with { Idc = "z1", Expired = expired }];

        Assert.Equal(
            text,
            DescribeWrites(
                Leading().WithSpace(idcs) with
                {
                    Volumes = new() { Total = 6, Allocatable = allocatable },
                },
                Following(2).WithSpace(idcs),
                Following(3).WithSpace(idcs)
            ).Text
        );
    }

    [Fact]
    public void WritesAreIntermittentWhenOneMemberIsReadOnly() =>
        Assert.Equal(
            (ClientCan.Sometimes, "intermittently: b is read-only"),
            DescribeWrites(Leading(), Following(2) with { ReadOnly = true }, Following(3))
        );

    [Theory]
    [InlineData("z0 z1", "yes")]
    [InlineData("z0", "not in z1: an IDC has no working proxy")]
    [InlineData("", "no: an IDC has no working proxy")]
    public void ClientsCannotWriteInAnIdcWithoutALiveProxy(string live, string text)
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0"), new("PROXY", "http://10.3.1.1", "z1")];
        var snapshot = Of("a", "b", "c")
            .Says(0, Leading())
            .WithProxies(proxies, _ => true)
            .WithProxies(proxies, proxy => live.Contains(proxy.Idc, StringComparison.Ordinal));

        Assert.Equal(text, new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!.Describe());
    }

    /// <summary>clustermgr lists a dead proxy as live for up to three minutes. If the proxy is still listed after that,
    /// a firewall is probably refusing the probes.</summary>
    [Theory]
    [InlineData(3, "not in z0: an IDC has no working proxy")]
    [InlineData(4, "yes")]
    public void ProxyThatRefusesProbesCountsAsLiveIfStillListedAfterFourMinutes(int minutes, string text)
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0"), new("PROXY", "http://10.3.1.1", "z1")];
        var analysis = new ClusterAnalysis(
            Of("a", "b", "c")
                .Says(0, Leading())
                .Says(1, Following(2))
                .Says(2, Following(3))
                .WithProxies(proxies, _ => true)
                .Reaching("z0")
                .Probed(Start, (proxies[0].Host, ProbeOutcome.Refused), (proxies[1].Host, ProbeOutcome.Answers))
                .WithProxies(proxies, _ => true, Start.AddMinutes(minutes))
        );

        Assert.Equal(text, analysis.Clients.ForAlerts.Writes!.Describe());
    }

    /// <summary>Proxies are probed directly, because clustermgr lists a dead proxy as live for up to three
    /// minutes.</summary>
    [Theory]
    [InlineData("Refused", "Answers", "not in z0: an IDC has no working proxy")]
    [InlineData("Refused", "Refused", "yes")] // probably a firewall
    [InlineData("Unreachable", "Answers", "yes")] // probably a firewall
    [InlineData("Answers Unreachable", "Unreachable", "not in z0: an IDC has no working proxy")]
    [InlineData("Refused Answers", "Answers", "yes")]
    public void FailedProbesMarkAProxyAsDownUnlessAFirewallIsLikely(string outcomes, string other, string text)
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0"), new("PROXY", "http://10.3.1.1", "z1")];
        var snapshot = Of("a", "b", "c").Says(0, Leading()).Reaching("z0").WithProxies(proxies, _ => true);
        foreach (var outcome in outcomes.Split(' ').Select(Enum.Parse<ProbeOutcome>))
        {
            snapshot = snapshot.Probed(
                Start,
                (proxies[0].Host, outcome),
                (proxies[1].Host, Enum.Parse<ProbeOutcome>(other))
            );
        }

        Assert.Equal(text, new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!.Describe());
    }

    /// <summary>A decommissioned IDC is recognized by having no live blobnode either.</summary>
    [Fact]
    public void ProxiesOfADecommissionedIdcAreIgnored()
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0"), new("PROXY", "http://10.3.9.1", "old")];
        var snapshot = Of("a", "b", "c").Says(0, Leading()).WithProxies(proxies, proxy => proxy.Idc == "z0");

        Assert.Equal("yes", new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!.Describe());
    }

    /// <summary>Clients keep querying a removed member, because their member list is static.</summary>
    [Fact]
    public void WritesAreIntermittentOnceARemovedButRunningMemberReportsNoSpace()
    {
        var removed = Follower(4, 5, 1).WithSpace(Live);

        Assert.Equal((ClientCan.Yes, "yes"), DescribeWrites(Leading(), Following(2), removed));
        Assert.Equal(
            (ClientCan.Sometimes, "intermittently: c was removed, and its process still runs"),
            DescribeWrites(Leading(), Following(2), Full(removed))
        );
    }

    /// <summary>Without a leader, proxies keep the volumes that they hold. Disk heartbeats are lost, so eventually no
    /// member reports writable space.</summary>
    [Theory]
    [InlineData(0, "at risk: no leader reaches a quorum")]
    [InlineData(1, "intermittently: no leader reaches a quorum")]
    [InlineData(3, "no: no leader reaches a quorum")]
    public void WritesWithoutALeaderAreAtRiskAndFailAsMembersReportNoSpace(int withoutSpace, string text) =>
        Assert.Equal(text, DescribeWrites(WithoutSpace(withoutSpace, leader: 0)).Text);

    [Theory]
    [InlineData(0, "at risk: no leader reaches a quorum")]
    [InlineData(3, "no: no leader reaches a quorum")]
    public void WritesAreAtRiskOrFailWhenTheLeaderRespondsButHasNoQuorum(int withoutSpace, string text) =>
        Assert.Equal(
            text,
            new ClusterAnalysis(
                Analyse(WithoutSpace(withoutSpace, leader: 1)).Snapshot.ApplyQuorum(false)
            ).Clients.ForAlerts.Writes!.Describe()
        );

    /// <summary>Members report no disks in a new cluster, and right after they have installed a raft
    /// snapshot.</summary>
    [Fact]
    public void MemberThatReportsNoDisksIsIgnoredForTheWriteStatus()
    {
        Assert.Null(Analyse(Leader(1, 5, [1, 2, 3]), Follower(2, 5, 1), Follower(3, 5, 1)).Clients.ForAlerts.Writes);
        Assert.Equal(
            (ClientCan.Yes, "yes"),
            DescribeWrites(Leading(), Following(2), Full(Follower(3, 5, 1).WithSpace()))
        );
    }

    /// <summary>If no disk has expired, the shortage is attributed to read-only, broken and repairing disks.</summary>
    [Theory]
    [InlineData(1, 0, 0)]
    [InlineData(0, 1, 0)]
    [InlineData(0, 0, 1)]
    public void ReadOnlyOrBrokenDisksAreReportedAsTooFewLiveHostsInTheirIdc(int readOnly, int broken, int repairing)
    {
        var used = Live with { Readonly = 0, Broken = 0, Repairing = 0 };
        var unused = used with { Idc = "z1", Readonly = readOnly, Broken = broken, Repairing = repairing };

        Assert.Equal(
            (ClientCan.No, "no: too few live hosts in z1"),
            DescribeWrites(Full(Leading().WithSpace(used, unused)))
        );
    }

    /// <summary>A member that was hung reports no writable space until its next refresh of the disk
    /// statistics.</summary>
    [Fact]
    public void MemberWithoutSpaceCountsAsALastingFaultAfterTheRefreshInterval()
    {
        var away = Full(Following(2));
        var within = Thresholds.StatisticsRefreshDelay.TotalSeconds;
        var fresh = Of("a", "b", "c").Says(0, Leading()).Says(1, away);
        var hung = Of("a", "b", "c").Says(0, Leading()).Says(1, Following(2)).Says(1, away, at: 5);

        Assert.Null(Lasts(fresh));
        Assert.False(Lasts(hung));
        Assert.False(Lasts(hung.Says(1, away, at: 4 + within)));
        Assert.True(Lasts(hung.Says(1, away, at: 5 + within)));
        Assert.True(Lasts(fresh.Says(1, Full(Leader(2, 5, [1, 2, 3]).WithSpace(Live)))));
        Assert.False(Lasts(hung.Says(1, Following(2) with { ReadOnly = true }, at: 5 + within)));
        // The leader no longer lists member b.
        Assert.True(Lasts(hung.Says(0, Leader(1, 5, [1, 3]).WithSpace(Live), at: 6)));

        static bool? Lasts(ClusterSnapshot snapshot) =>
            new ClusterAnalysis(snapshot).Clients.WritesByMember[1]!.IsLasting;
    }

    private static StatReading Leading() => Leader(1, 5, [1, 2, 3]).WithSpace(Live);

    private static StatReading Following(ulong node) => Follower(node, 5, 1).WithSpace(Live);

    /// <param name="count">How many of the three members report no writable space.</param>
    private static StatReading[] WithoutSpace(int count, ulong leader) =>
        [
            .. new[] { leader == 1 ? Leading() : Follower(1, 5, 0), Follower(2, 5, leader), Follower(3, 5, leader) }
                .Select(member => member.WithSpace(Silent))
                .Select((member, index) => index < count ? Full(member) : member),
        ];

    private static StatReading Full(StatReading reading) =>
        reading with
        {
            Blobnodes = reading.Blobnodes! with { Writable = 0 },
        };

    private static (ClientCan Answer, string Text) DescribeWrites(params StatReading[] members) =>
        Analyse(members).Clients.ForAlerts.Writes is { } writes ? (writes.Answer, writes.Describe()) : default;

    private static ClusterAnalysis Analyse(params StatReading[] members) =>
        new ClusterAnalysis(
            members.Index().Aggregate(Of("a", "b", "c"), (before, member) => before.Says(member.Index, member.Item))
        );
}
