using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Only one member is known, and it has no leader. The other members could be either down or
/// partitioned.</summary>
public sealed class LoneMemberTests
{
    private const string Rejoin =
        "If other members are down, start them. Restore connectivity between a and the other members.";

    [Theory]
    [InlineData(0, 1000, "no leader is elected. Wait: an election takes up to 40 s. " + Rejoin)]
    [InlineData(45, 1000, "a cannot reach a majority. " + Rejoin)]
    [InlineData(0, 0, "a cannot reach a majority. " + Rejoin)]
    public void RemediationCoversBothDeadMembersAndANetworkPartition(double seconds, long writable, string expected)
    {
        var reading = Follower(1, 5, 0).WithSpace(new IdcReading { Idc = "z0", Available = 3 });
        reading = reading with { Blobnodes = reading.Blobnodes! with { Writable = writable } };
        var first = Of(Rules with { Role = new LoneSidecar() }, "a").Says(0, reading);

        var analysis = new ClusterTracker(ClusterMemory.None).Advance(
            new ClusterAnalysis(first),
            first.Says(0, reading, seconds)
        );

        var incident = Assert.Single(analysis.Incidents);
        Assert.Equal(expected, $"{incident.Fault}. {string.Join(' ', incident.Remediation)}");
    }
}
